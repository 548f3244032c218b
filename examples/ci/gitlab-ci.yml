# The hardened pipeline for GitLab CI/CD. If everyone who can push a branch is trusted with the servers,
# gitlab-ci-simple.yml is enough. Matriarch's docs/automate/pipelines.md explains both.
#
# A merge request gets its plan as a comment. On the main branch, a person starts the apply manually. A scheduled
# pipeline for the main branch (Build > Pipeline schedules) renews the certificates that are due, and fails if the
# cluster has drifted from the manifest or is unhealthy.
#
# Someone who can only push a branch cannot run commands in a job that holds an SSH key, and only the manual job
# holds the SSH key for the servers. These guarantees depend on the following project settings:
#
#   this file            Keep it in a separate project to which developers cannot push. Refer to it under CI/CD >
#                        General pipelines > CI/CD configuration file: .gitlab-ci.yml@group/pipelines
#   pipeline variables   Allow no one to set them: CI/CD > Variables > Minimum role to use pipeline variables.
#                        They would override every variable that the rules below check.
#   branches and tags    Repository > Protected branches, Protected tags. Anyone who can create or push to a
#                        protected branch or tag can read the protected variables, so allow this only for users
#                        who can merge to main.
#   environment          CI/CD > Protected environments. Anyone who may deploy to `database` can start the
#                        apply, and therefore has root access to the servers.
#   forks                Never run the pipelines of a fork in this project.
#   runners              Use two runners that belong to this project and are locked to it (CI/CD > Runners).
#     database-look        Needs git, ssh, curl and jq. It must reach the plan host, and none of the servers.
#     database             Mark it as Protected. Needs matriarch, from a package or in the image that
#                          packaging/Dockerfile builds. It must reach the plan host and the servers.
#   variables
#     DATABASE_LOOK_KEY    Type file. The read-only SSH key for the plan host (see docs/automate/pipelines.md). Do not
#                          protect it, because merge request pipelines do not receive protected variables.
#     DATABASE_LOOKOUT     The plan host, as user@host.
#     COMMENT_TOKEN        Masked. A project access token with the api scope and the Reporter role. With a higher
#                          role, the token could merge.
#     DATABASE_PLAN_KEY    Type file, protected. The SSH key that can only request the plan of the main branch.
#     DATABASE_RENEW_KEY   Type file, protected. The SSH key that can only request the renewal of certificates.
#     DATABASE_SSH_KEY     Type file, protected, limited to the `database` environment. The SSH key for the servers.
#     DATABASE_HOST_KEYS   Type file. The host keys of the plan host and the servers, in known_hosts format.
#     The secrets that the manifest names, such as SHOP_SUPERUSER_PASSWORD: masked, protected, and limited to the
#     `database` environment.
stages: [propose, renew, plan, apply]

default:
  timeout: 10 minutes
  before_script:
    - mkdir -p -m 700 ~/.ssh
    - cp "$DATABASE_HOST_KEYS" ~/.ssh/known_hosts

# The manifest has not been reviewed yet, so it is planned on the plan host, with the read-only key.
propose:
  stage: propose
  tags: [database-look]
  script:
    - plan=$(mktemp)
    - status=0
    # Read the manifest from git, because the checked-out file could be a symbolic link to another file.
    # ssh-agent exits when its command does.
    - >-
      git cat-file blob HEAD:cluster.yaml |
      ssh-agent sh -ec 'ssh-add -q - <"$DATABASE_LOOK_KEY"; ssh -T "$DATABASE_LOOKOUT"'
      >"$plan" || status=$?
    - notes="$CI_API_V4_URL/projects/$CI_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes"
    - mark="<!-- the plan of matriarch -->"
    - >-
      ask() {
      curl --silent --show-error --fail --header "PRIVATE-TOKEN: $COMMENT_TOKEN" "$@";
      }
    # Post a single comment, and update it after each push.
    - >-
      if test -s "$plan"; then
      printf '\n%s\n' "$mark" >>"$plan";
      old=$(ask "$notes?per_page=100" |
      jq -r --arg mark "$mark" '[.[] | select(.body | contains($mark)) | .id][0] // empty');
      ask --output /dev/null --request "$(test -n "$old" && echo PUT || echo POST)"
      --data-urlencode "body@$plan" "$notes${old:+/$old}";
      fi
    - rm -f "$plan"
    # Exit code 2 means that the plan has changes.
    - test "$status" = 2 || exit "$status"
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"

# The plan host renews the certificates that are due. This job has neither the servers' SSH key nor the CA's secret,
# so it needs no approval.
renew:
  stage: renew
  tags: [database]
  timeout: 35 minutes
  script:
    - ssh-agent sh -ec 'ssh-add -q - <"$DATABASE_RENEW_KEY"; ssh -nT "$DATABASE_LOOKOUT"'
  rules:
    - if: >-
        $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_COMMIT_REF_PROTECTED == "true"
        && $CI_PIPELINE_SOURCE == "schedule"

# Exits with 2 if the cluster has drifted from the manifest, and with 1 if something is down or unreachable.
# Anyone who can push a branch can schedule a pipeline for it, so this job also treats the manifest as unreviewed.
# Secrets are not compared.
drift:
  stage: plan
  tags: [database-look]
  script:
    - >-
      git cat-file blob HEAD:cluster.yaml |
      ssh-agent sh -ec 'ssh-add -q - <"$DATABASE_LOOK_KEY"; ssh -T "$DATABASE_LOOKOUT"'
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      # A certificate that is due counts as drift, so this job follows the renewal. Run even if the renewal has failed.
      when: always

# The plan host plans the main branch with its own copy of the secrets. This job has none of them.
plan:
  stage: plan
  tags: [database]
  script:
    - status=0
    - >-
      ssh-agent sh -ec 'ssh-add -q - <"$DATABASE_PLAN_KEY"; ssh -nT "$DATABASE_LOOKOUT"'
      >plan.json || status=$?
    - test ! -s plan.json || matriarch show plan.json
    # Fail if the plan is blocked, because apply would refuse it.
    - >-
      if [ "$status" = 2 ] && grep -q '"is_blocked": true' plan.json; then exit 1; fi
    - exit "$status"
  # Exit code 2 means that the plan has changes, and is shown as a warning. Any other error fails the pipeline.
  allow_failure: { exit_codes: [2] }
  artifacts:
    when: always
    paths: [plan.json]
    expire_in: 1 week
  rules:
    - if: >-
        $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_COMMIT_REF_PROTECTED == "true"
        && $CI_PIPELINE_SOURCE != "schedule"

apply:
  stage: apply
  tags: [database]
  # Set this higher than your longest apply. If an apply is interrupted, the next apply finishes the work.
  timeout: 4 hours
  environment: database
  script:
    # Runs exactly the reviewed steps. If the plan has changed since, apply shows the difference and exits with 3.
    - >-
      ssh-agent sh -ec 'ssh-add -q - <"$DATABASE_SSH_KEY";
      matriarch apply cluster.yaml --plan plan.json --yes'
  rules:
    - if: >-
        $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_COMMIT_REF_PROTECTED == "true"
        && $CI_PIPELINE_SOURCE != "schedule"
      when: manual
      # Let the pipeline finish without this job, because there is often nothing to apply.
      allow_failure: true
  # Run one apply at a time, and never let a newer pipeline cancel it.
  resource_group: database
  interruptible: false
