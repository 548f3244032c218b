# .github/workflows/database.yml: a pull request gets the plan as a comment; what was merged is
# planned again, and applied once somebody approved it. Every hour a job looks whether the servers are
# still as declared and well, and fails if not: GitHub tells whoever wrote its schedule.
#
# Whoever can push a branch runs no command beside a key, and only the job behind the approval has the
# servers' key. These settings see to it:
#
#   repository     private. Elsewhere anybody may have a pull request run its own workflow on your runners.
#   branch main    protected: changes come by pull requests, and somebody else has to approve them.
#                  Make the reviewers of the environment `database` the code owners of this file.
#   environments   all three for the branch main only. Keep no copy of their secrets among those of the
#                  repository: every branch can read these. A private repository needs a paid plan for them.
#     database-look  no reviewers. Secret DATABASE_LOOK_KEY, variable DATABASE_LOOKOUT (user@host):
#                    a key that can only look, and where. Matriarch's docs/pipelines.md says how to make it.
#     database-plan  no reviewers. Secret DATABASE_PLAN_KEY, variable DATABASE_LOOKOUT: a key that can
#                    only ask for the plan of main. The same page has it.
#     database       Secrets DATABASE_SSH_KEY and those that the manifest names. Required reviewers,
#                    who read the plan and the manifest's change before it is applied.
#                    Private repositories have reviewers with GitHub Enterprise alone. Without them
#                    a merge is applied at once.
#   runners        A branch can bring a workflow of its own, which may leave a program behind that waits
#                  for the next job's key. So let every runner live for one job, on a machine made anew
#                  (./config.sh --ephemeral). Or let only this workflow use their group: Selected
#                  workflows, OWNER/REPOSITORY/.github/workflows/database.yml@main (GitHub Enterprise).
#     database-look  needs git, ssh and gh. It reaches the lookout, and no server.
#     database       needs matriarch, from a package. It reaches the SSH port of the lookout and of
#                    the servers alone: without `tls`, etcd asks nobody for a password.
#                    Both have the host keys of whom they reach in their user's ~/.ssh/known_hosts.
name: database

on:
  # Runs this file as main has it, so a pull request cannot change what is done beside the key. It
  # can change the manifest, which is all that is taken from it.
  pull_request_target:
    branches: [main]
    paths: [cluster.yaml]
  push:
    branches: [main]
    paths: [cluster.yaml]
  schedule:
    - cron: "17 * * * *"

permissions: { contents: read }

jobs:
  # Nobody has reviewed this manifest. It is planned elsewhere, by a key that can only look.
  propose:
    if: >-
      github.event_name == 'pull_request_target'
      && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: [self-hosted, database-look]
    environment: database-look
    timeout-minutes: 10
    permissions: { contents: read, pull-requests: write }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          ref: refs/pull/${{ github.event.pull_request.number }}/merge
          persist-credentials: false
      - name: Plan
        env:
          LOOK_KEY: ${{ secrets.DATABASE_LOOK_KEY }}
          LOOKOUT: ${{ vars.DATABASE_LOOKOUT }}
        # From git, as the file in this folder may be a link to another one. The agent ends with the
        # command that it is given. 2 says that there are changes.
        run: |
          status=0
          git cat-file blob HEAD:cluster.yaml >"$RUNNER_TEMP/proposed.yaml"
          ssh-agent bash -ec '
            ssh-add -q - <<<"$LOOK_KEY"
            unset LOOK_KEY
            ssh -T "$LOOKOUT"
          ' <"$RUNNER_TEMP/proposed.yaml" >"$RUNNER_TEMP/plan.md" || status=$?
          test "$status" = 0 || test "$status" = 2
      - name: Comment
        # Also when the plan says that something is down or cannot be reached.
        if: success() || failure()
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          NUMBER: ${{ github.event.pull_request.number }}
        run: |
          test -s "$RUNNER_TEMP/plan.md" || exit 0
          comment=$RUNNER_TEMP/comment.md
          mark='<!-- the plan of cluster.yaml -->'
          { echo "$mark"; cat "$RUNNER_TEMP/plan.md"; } >"$comment"
          id=$(gh api "repos/$GH_REPO/issues/$NUMBER/comments" --paginate --jq \
            ".[] | select(.user.type == \"Bot\" and (.body | startswith(\"$mark\"))) | .id" | tail -n 1)
          if [ -n "$id" ]; then
            gh api --silent --method PATCH "repos/$GH_REPO/issues/comments/$id" -F "body=@$comment"
          else
            gh pr comment "$NUMBER" --body-file "$comment"
          fi

  # Ends with 2 when something is not as declared, with 1 when something is down or does not answer.
  # Secrets are not compared.
  drift:
    if: github.event_name == 'schedule'
    runs-on: [self-hosted, database-look]
    environment: database-look
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - name: Compare
        env:
          LOOK_KEY: ${{ secrets.DATABASE_LOOK_KEY }}
          LOOKOUT: ${{ vars.DATABASE_LOOKOUT }}
        run: |
          ssh-agent bash -ec '
            ssh-add -q - <<<"$LOOK_KEY"
            unset LOOK_KEY
            ssh -T "$LOOKOUT"
          ' <cluster.yaml >>"$GITHUB_STEP_SUMMARY"

  # The lookout plans main, with its secrets. This job has none of them.
  plan:
    if: github.event_name == 'push'
    runs-on: [self-hosted, database]
    environment: database-plan
    timeout-minutes: 10
    outputs:
      changes: ${{ steps.plan.outputs.changes }}
    steps:
      - name: Plan
        id: plan
        env:
          PLAN_KEY: ${{ secrets.DATABASE_PLAN_KEY }}
          LOOKOUT: ${{ vars.DATABASE_LOOKOUT }}
        # 0: nothing to do. 2: changes. Anything else is an error, and the job's.
        run: |
          status=0
          ssh-agent bash -ec '
            ssh-add -q - <<<"$PLAN_KEY"
            unset PLAN_KEY
            ssh -nT "$LOOKOUT"
          ' >plan.json || status=$?
          test ! -s plan.json || matriarch show plan.json --format markdown >>"$GITHUB_STEP_SUMMARY"
          # What is in the way comes first: apply would refuse this plan, whoever approves it.
          if [ "$status" = 2 ] && grep -q '"is_blocked": true' plan.json; then
            echo "::error::Something is in the way of this plan. See its summary."
            exit 1
          fi
          case $status in
            0) echo changes=false >>"$GITHUB_OUTPUT" ;;
            2) echo changes=true >>"$GITHUB_OUTPUT" ;;
            *) exit "$status" ;;
          esac
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        # A job that is run again brings a new plan.
        with: { name: plan, path: plan.json, overwrite: true }

  apply:
    needs: plan
    if: needs.plan.outputs.changes == 'true'
    runs-on: [self-hosted, database]
    environment: database
    # More than your longest apply. One that is cut off is finished by the next.
    timeout-minutes: 240
    # Of several merges that wait for their approval, the last one stays: its plan has them all.
    concurrency: { group: database-apply, cancel-in-progress: false }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with: { name: plan }
      # Does the reviewed steps, or refuses (3) and says what is different by now.
      - name: Apply
        env:
          SSH_KEY: ${{ secrets.DATABASE_SSH_KEY }}
          PGPASSWORD_SUPERUSER: ${{ secrets.PGPASSWORD_SUPERUSER }}
          PGPASSWORD_STANDBY: ${{ secrets.PGPASSWORD_STANDBY }}
          # And each other variable that cluster.yaml names below secrets.
        run: |
          ssh-agent bash -ec '
            ssh-add -q - <<<"$SSH_KEY"
            unset SSH_KEY
            matriarch apply cluster.yaml --plan plan.json --yes
          '
