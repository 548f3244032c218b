# A merge request gets the plan as a comment; on the main branch a person starts the apply. A scheduled
# pipeline (Build > Pipeline schedules) looks whether the servers are still as declared and well, and
# fails if not.
#
# Whoever can push a branch runs no command beside a key, and only the job that a person starts has the
# servers' key. These settings of the project see to it:
#
#   this file            is in a project of its own, where no developer can push. CI/CD > General
#                        pipelines > CI/CD configuration file names it: .gitlab-ci.yml@group/pipelines
#   pipeline variables   are for nobody: CI/CD > Variables > Minimum role to use pipeline variables. They
#                        would win over all that the rules below ask for.
#   branches and tags    Repository > Protected branches, Protected tags: who can push to or make a
#                        protected one gets the protected variables. Let that be those who can merge to
#                        main.
#   environment          CI/CD > Protected environments: who may deploy to `database` starts the apply,
#                        and is root on the servers.
#   forks                Run none of their pipelines in this project.
#   runners              both are this project's own, and locked to it (CI/CD > Runners).
#     database-look        needs git, ssh, curl and jq. It reaches the lookout, and no server.
#     database             is Protected. It needs matriarch, from a package or in the image that
#                          packaging/Dockerfile makes. It reaches the lookout and the servers.
#   variables
#     DATABASE_LOOK_KEY    type file, not protected, as merge requests get no protected ones. A key that
#                          can only look: Matriarch's docs/pipelines.md says how to make it
#     DATABASE_LOOKOUT     where it looks from: user@host
#     COMMENT_TOKEN        masked. A project access token with the scope api and the role Reporter: with
#                          a higher one it could merge
#     DATABASE_PLAN_KEY    type file, protected. A key that can only ask for the plan of main
#     DATABASE_SSH_KEY     type file, protected, for the environment `database` alone
#     DATABASE_HOST_KEYS   type file: host keys of the lookout and the servers, as known_hosts has them
#     what the manifest names as secrets: masked, protected, for the environment `database` alone
stages: [propose, plan, apply]

default:
  timeout: 10 minutes
  before_script:
    - mkdir -p -m 700 ~/.ssh
    - cp "$DATABASE_HOST_KEYS" ~/.ssh/known_hosts

# Nobody has reviewed this manifest. It is planned elsewhere, by a key that can only look.
propose:
  stage: propose
  tags: [database-look]
  script:
    - plan=$(mktemp)
    - status=0
    # From git, as the file in this folder may be a link to another one. The agent ends with the command
    # that it is given.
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
    # One comment, which each push brings up to date.
    - >-
      if test -s "$plan"; then
      printf '\n%s\n' "$mark" >>"$plan";
      old=$(ask "$notes?per_page=100" |
      jq -r --arg mark "$mark" '[.[] | select(.body | contains($mark)) | .id][0] // empty');
      ask --output /dev/null --request "$(test -n "$old" && echo PUT || echo POST)"
      --data-urlencode "body@$plan" "$notes${old:+/$old}";
      fi
    - rm -f "$plan"
    # 2 says that there are changes.
    - test "$status" = 2 || exit "$status"
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"

# Ends with 2 when something is not as declared, with 1 when something is down or does not answer.
# Whoever can push a branch can schedule a pipeline for it: nobody may have reviewed this manifest either.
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

# The lookout plans main, with its secrets. This job has none of them.
plan:
  stage: plan
  tags: [database]
  script:
    - status=0
    - >-
      ssh-agent sh -ec 'ssh-add -q - <"$DATABASE_PLAN_KEY"; ssh -nT "$DATABASE_LOOKOUT"'
      >plan.json || status=$?
    - test ! -s plan.json || matriarch show plan.json
    # What is in the way comes first: apply would refuse this plan, whoever starts it.
    - >-
      if [ "$status" = 2 ] && grep -q '"is_blocked": true' plan.json; then exit 1; fi
    - exit "$status"
  # 2 says that there are changes: shown as a warning. Any other code fails the pipeline.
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
  # More than your longest apply. One that is cut off is finished by the next.
  timeout: 4 hours
  environment: database
  script:
    # Does the reviewed steps, or refuses (3) and says what is different by now.
    - >-
      ssh-agent sh -ec 'ssh-add -q - <"$DATABASE_SSH_KEY";
      matriarch apply cluster.yaml --plan plan.json --yes'
  rules:
    - if: >-
        $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_COMMIT_REF_PROTECTED == "true"
        && $CI_PIPELINE_SOURCE != "schedule"
      when: manual
      # The pipeline is done without it: often there is nothing to apply.
      allow_failure: true
  # One apply at a time, and none is cut off by a newer pipeline.
  resource_group: database
  interruptible: false
