# The simple pipeline for GitLab CI/CD. Copy it to .gitlab-ci.yml. A merge request shows its plan in the job log, a
# merge to the default branch is applied, and a scheduled pipeline renews the certificates that are due. Matriarch's
# docs/automate/pipelines.md explains the setup.
#
# This pipeline trusts everyone who can push a branch. They can edit this file and read the SSH key, and therefore
# have root access to the servers. If that is not acceptable, use the hardened pipeline in gitlab-ci.yml.
#
#   project     Make it private, protect the default branch, and never run the pipelines of a fork in it.
#   runner      A project runner with the shell executor and the tag `database`. It needs matriarch, git and
#               ssh-agent, and the host keys of the servers in ~/.ssh/known_hosts.
#   schedule    Create a weekly schedule for the default branch under Build > Pipeline schedules. Without a
#               schedule, the certificates are never renewed.
#   variables   DATABASE_SSH_KEY: the private SSH key for the servers, including its final newline. Type file,
#               visible, and not protected, because merge request pipelines do not receive protected variables.
#               SHOP_AUTHORITY_SECRET: masked and protected.
#               SHOP_SUPERUSER_PASSWORD, SHOP_REPLICATION_PASSWORD, SHOP_PATRONI_PASSWORD and SHOP_APP_PASSWORD: masked, protected, and
#               limited to the `database` environment. Add every other variable of NAME.secrets.env in the same
#               way, such as SHOP_POOLER_PASSWORD or SHOP_BACKUP_ENCRYPTION_KEY.
default:
  tags: [database]

# Runs for branches of this project, but not for forks.
plan:
  timeout: 10 minutes
  script:
    # ssh-agent keeps the SSH key in memory, and exits when its command does.
    - >-
      ssh-agent sh -ec 'ssh-add -q - <"$DATABASE_SSH_KEY";
      matriarch plan cluster.yaml --without-secrets --fail-if-blocked'
  rules:
    - if: >-
        $CI_PIPELINE_SOURCE == "merge_request_event"
        && $CI_MERGE_REQUEST_SOURCE_PROJECT_ID == $CI_MERGE_REQUEST_PROJECT_ID
      changes: ["**/*.{yaml,yml}", "**/*.sops.*"]

apply:
  # Set this higher than your longest apply. If an apply is interrupted, the next apply finishes the work.
  timeout: 4 hours
  environment: database
  script:
    - >-
      ssh-agent sh -ec 'ssh-add -q - <"$DATABASE_SSH_KEY";
      matriarch apply cluster.yaml --yes'
  rules:
    # A scheduled pipeline also runs for the default branch, so the source has to be checked too.
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      changes: ["**/*.{yaml,yml}", "**/*.sops.*"]
  # Run one apply at a time, and never let a newer pipeline cancel it.
  resource_group: database
  interruptible: false

# Renews the certificates that are due. It never applies a change to the manifest.
renew:
  timeout: 30 minutes
  script:
    - >-
      ssh-agent sh -ec 'ssh-add -q - <"$DATABASE_SSH_KEY";
      matriarch renew cluster.yaml --yes'
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
