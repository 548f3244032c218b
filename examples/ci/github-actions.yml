# The hardened pipeline for GitHub Actions. Copy it to .github/workflows/database.yml. If everyone who can push a
# branch is trusted with the servers, github-actions-simple.yml is enough. Matriarch's docs/automate/pipelines.md explains both.
#
# A pull request gets its plan as a comment. After a merge, the main branch is planned again, and that plan is
# applied once a reviewer approves it. An hourly run renews the certificates that are due, and fails if the cluster
# has drifted from the manifest or is unhealthy. GitHub then notifies the user who last edited the schedule.
#
# Someone who can only push a branch cannot run commands in a job that holds an SSH key, and only the approved
# job holds the SSH key for the servers. These guarantees depend on the following settings:
#
#   repository     Make it private. In a public repository, anyone can open a pull request that runs its own
#                  workflow on your runners.
#   action         Replace OWNER/matriarch@COMMIT with Matriarch's repository and a full commit ID. Never use a
#                  local path (./…), because `propose` would then run the pull request's copy of the action.
#   branch main    Protect it: require pull requests, approved by someone other than the author. Make the
#                  reviewers of the `database` environment the code owners of this file.
#   environments   Restrict all three to the main branch. Do not copy their secrets to the repository secrets,
#                  which every branch can read. In a private repository, environments require a paid plan.
#     database-look  No reviewers. Secret DATABASE_LOOK_KEY: the read-only SSH key for the plan host.
#                    Variable DATABASE_LOOKOUT: the plan host, as user@host. docs/automate/pipelines.md explains both.
#     database-plan  No reviewers. Secret DATABASE_PLAN_KEY: the SSH key that can only request the plan of the
#                    main branch. Secret DATABASE_RENEW_KEY: the SSH key that can only request the renewal of
#                    certificates. Variable DATABASE_LOOKOUT: as above.
#     database       Secrets: DATABASE_SSH_KEY, and every secret that the manifest names. Add required
#                    reviewers, who read the plan and the change to the manifest before it is applied.
#                    In a private repository, required reviewers need GitHub Enterprise. Without reviewers,
#                    a merge is applied immediately.
#   runners        A branch can add its own workflow, which could leave a process behind to steal the SSH key of
#                  a later job. Either use each runner for one job only, on a freshly created machine
#                  (./config.sh --ephemeral), or restrict the runner group to this workflow: Selected
#                  workflows, OWNER/REPOSITORY/.github/workflows/database.yml@main (GitHub Enterprise).
#     database-look  Needs git, ssh and gh. It must reach the plan host, and none of the servers.
#     database       Needs matriarch, installed from a package. Let it reach only the SSH ports of the plan host
#                    and the servers, because etcd has no authentication unless the manifest sets `tls`.
#                    On both runners, ~/.ssh/known_hosts must list the hosts that the runner connects to.
name: database

on:
  # This event runs the workflow from the main branch, so a pull request cannot change the commands that
  # have access to the SSH key. Only the manifest is taken from the pull request.
  pull_request_target:
    branches: [main]
    paths: ["**.yaml", "**.yml", "**.sops.*"]
  push:
    branches: [main]
    paths: ["**.yaml", "**.yml", "**.sops.*"]
  schedule:
    - cron: "17 * * * *"

permissions: { contents: read }

jobs:
  # The manifest has not been reviewed yet, so it is planned on the plan host, with the read-only key.
  propose:
    if: >-
      github.event_name == 'pull_request_target'
      && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: [self-hosted, database-look]
    environment: database-look
    timeout-minutes: 10
    permissions: { contents: read, pull-requests: write }
    # An older run must not overwrite the comment of a newer run.
    concurrency: { group: "database-plan-${{ github.event.pull_request.number }}", cancel-in-progress: true }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          ref: refs/pull/${{ github.event.pull_request.number }}/merge
          persist-credentials: false
      # GitHub updates that merge in the background, so it can still be the merge of an earlier push.
      - name: Check that the merge has the newest commit
        env:
          COMMIT: ${{ github.event.pull_request.head.sha }}
        run: |
          git cat-file commit HEAD | sed '/^$/q' | grep -q "^parent $COMMIT" ||
            { echo "::error::GitHub has not merged $COMMIT yet. Resolve any conflicts, and run this job again."; exit 1; }
      - uses: OWNER/matriarch@COMMIT
        with:
          command: plan
          plan-host: ${{ vars.DATABASE_LOOKOUT }}
          ssh-key: ${{ secrets.DATABASE_LOOK_KEY }}

  # The plan host renews the certificates that are due. This job has neither the servers' SSH key nor the CA's
  # secret, so it needs no approval.
  renew:
    if: github.event_name == 'schedule'
    runs-on: [self-hosted, database]
    environment: database-plan
    timeout-minutes: 35
    steps:
      - name: Renew
        env:
          RENEW_KEY: ${{ secrets.DATABASE_RENEW_KEY }}
          LOOKOUT: ${{ vars.DATABASE_LOOKOUT }}
        run: |
          ssh-agent bash -ec '
            ssh-add -q - <<<"$RENEW_KEY"
            unset RENEW_KEY
            ssh -nT "$LOOKOUT"
          '

  # Exits with 2 if the cluster has drifted from the manifest, and with 1 if something is down or
  # unreachable. Secrets are not compared.
  drift:
    # A certificate that is due counts as drift, so wait for the renewal. Run even if the renewal has failed.
    needs: renew
    if: github.event_name == 'schedule' && !cancelled()
    runs-on: [self-hosted, database-look]
    environment: database-look
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: OWNER/matriarch@COMMIT
        with:
          command: plan
          plan-host: ${{ vars.DATABASE_LOOKOUT }}
          ssh-key: ${{ secrets.DATABASE_LOOK_KEY }}

  # The plan host plans the main branch with its own copy of the secrets. This job has none of them.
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
        # Exit code 0 means no changes, and 2 means changes. Any other code fails the job.
        run: |
          status=0
          ssh-agent bash -ec '
            ssh-add -q - <<<"$PLAN_KEY"
            unset PLAN_KEY
            ssh -nT "$LOOKOUT"
          ' >plan.json || status=$?
          test ! -s plan.json || matriarch show plan.json --format markdown >>"$GITHUB_STEP_SUMMARY"
          # Do not request approval for a blocked plan, because apply would refuse it.
          if [ "$status" = 2 ] && grep -q '"is_blocked": true' plan.json; then
            echo "::error::The plan is blocked. See the job summary for the reason."
            exit 1
          fi
          case $status in
            0) echo changes=false >>"$GITHUB_OUTPUT" ;;
            2) echo changes=true >>"$GITHUB_OUTPUT" ;;
            *) exit "$status" ;;
          esac
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        # Re-running the job replaces the saved plan.
        with: { name: plan, path: plan.json, overwrite: true }

  apply:
    needs: plan
    if: needs.plan.outputs.changes == 'true'
    runs-on: [self-hosted, database]
    environment: database
    # Set this higher than your longest apply. If an apply is interrupted, the next apply finishes the work.
    timeout-minutes: 240
    # If several merges are waiting for approval, only the latest is kept. Its plan includes the earlier changes.
    concurrency: { group: database-apply, cancel-in-progress: false }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with: { name: plan }
      # Runs exactly the reviewed steps. If the plan has changed since, apply shows the difference and exits with 3.
      - name: Apply
        env:
          SSH_KEY: ${{ secrets.DATABASE_SSH_KEY }}
          SHOP_SUPERUSER_PASSWORD: ${{ secrets.SHOP_SUPERUSER_PASSWORD }}
          SHOP_REPLICATION_PASSWORD: ${{ secrets.SHOP_REPLICATION_PASSWORD }}
          SHOP_PATRONI_PASSWORD: ${{ secrets.SHOP_PATRONI_PASSWORD }}
          SHOP_APP_PASSWORD: ${{ secrets.SHOP_APP_PASSWORD }}
          SHOP_AUTHORITY_SECRET: ${{ secrets.SHOP_AUTHORITY_SECRET }}
          # Add every other variable that cluster.yaml names under `secrets`.
        run: |
          ssh-agent bash -ec '
            ssh-add -q - <<<"$SSH_KEY"
            unset SSH_KEY
            matriarch apply cluster.yaml --plan plan.json --yes
          '
