# The simple pipeline for GitHub Actions. Copy it to .github/workflows/database.yml. A pull request gets its plan
# as a comment, a merge to the main branch is applied, and a weekly job renews the certificates that are due.
# Matriarch's docs/automate/pipelines.md explains the secrets, the variables and the placeholder OWNER/matriarch@COMMIT.
#
# This pipeline trusts everyone who can push a branch. They can edit this workflow and read its secrets, and
# therefore have root access to the servers. If that is not acceptable, use the hardened pipeline in github-actions.yml.
name: database

on:
  pull_request:
    branches: [main]
    paths: ["**.yaml", "**.yml", "**.sops.*"]
  push:
    branches: [main]
    paths: ["**.yaml", "**.yml", "**.sops.*"]
  schedule:
    - cron: "17 4 * * 1"

permissions: { contents: read }

jobs:
  # Runs for branches of this repository, but not for forks.
  plan:
    if: >-
      github.event_name == 'pull_request'
      && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions: { contents: read, pull-requests: write }
    # An older run must not overwrite the comment of a newer run.
    concurrency: { group: "database-plan-${{ github.event.pull_request.number }}", cancel-in-progress: true }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: OWNER/matriarch@COMMIT
        with:
          command: plan
          image: ${{ vars.MATRIARCH_IMAGE }}
          ssh-key: ${{ secrets.DATABASE_SSH_KEY }}
          known-hosts: ${{ vars.DATABASE_HOST_KEYS }}

  apply:
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    # Set this higher than your longest apply. If an apply is interrupted, the next apply finishes the work.
    timeout-minutes: 240
    # Run one apply at a time, and never let a newer merge cancel a running apply.
    concurrency: { group: database-apply, cancel-in-progress: false }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: OWNER/matriarch@COMMIT
        with:
          command: apply
          image: ${{ vars.MATRIARCH_IMAGE }}
          ssh-key: ${{ secrets.DATABASE_SSH_KEY }}
          known-hosts: ${{ vars.DATABASE_HOST_KEYS }}
        env:
          SHOP_SUPERUSER_PASSWORD: ${{ secrets.SHOP_SUPERUSER_PASSWORD }}
          SHOP_REPLICATION_PASSWORD: ${{ secrets.SHOP_REPLICATION_PASSWORD }}
          SHOP_PATRONI_PASSWORD: ${{ secrets.SHOP_PATRONI_PASSWORD }}
          SHOP_APP_PASSWORD: ${{ secrets.SHOP_APP_PASSWORD }}
          SHOP_AUTHORITY_SECRET: ${{ secrets.SHOP_AUTHORITY_SECRET }}
          # Add every other variable that cluster.yaml names under `secrets`, such as SHOP_POOLER_PASSWORD or
          # SHOP_BACKUP_ENCRYPTION_KEY, in the same way.

  # Renews the certificates that are due. It never applies a change to the manifest.
  renew:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: OWNER/matriarch@COMMIT
        with:
          command: renew
          image: ${{ vars.MATRIARCH_IMAGE }}
          ssh-key: ${{ secrets.DATABASE_SSH_KEY }}
          known-hosts: ${{ vars.DATABASE_HOST_KEYS }}
        env:
          SHOP_AUTHORITY_SECRET: ${{ secrets.SHOP_AUTHORITY_SECRET }}
