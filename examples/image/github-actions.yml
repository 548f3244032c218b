# Rebuilds the database image every week. Copy this file to .github/workflows/image.yml, and the Dockerfile to image/.
#
# Each build gets a new tag, and changes no cluster. To roll one out, put its name into postgres.image in a pull request.
# The servers must be able to pull the image: make the package public, or run `docker login ghcr.io` on each server.
name: database image

on:
  schedule:
    # PostgreSQL's minor releases appear on Thursdays.
    - cron: "41 5 * * 6"
  workflow_dispatch:

permissions: { contents: read }

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions: { contents: read, packages: write }
    env:
      BASE: ghcr.io/zalando/spilo-18:4.1-p2
      EXTENSIONS: ""
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - name: Build and push
        env:
          TOKEN: ${{ github.token }}
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}/database:$(date -u +%F).$GITHUB_RUN_NUMBER"
          docker build --pull --no-cache --build-arg BASE --build-arg EXTENSIONS --tag "$image" image
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker push "$image"
          echo "Built \`$image\`" >>"$GITHUB_STEP_SUMMARY"
