# docs/automate/pipelines.md explains this action, and examples/ci has complete workflows.
name: Matriarch
description: Plans or applies a PostgreSQL cluster's manifest, and keeps one plan comment current on a pull request.

inputs:
  command:
    description: plan, apply or renew. Pass the manifest's secrets in the step's `env`.
    required: true
  ssh-key:
    description: A private SSH key without a passphrase.
    required: true
  image:
    description: Matriarch's container image. Required unless plan-host is set.
  known-hosts:
    description: The servers' host keys, in known_hosts format. Required unless plan-host is set.
  ssh-config:
    description: The contents of ~/.ssh/config, for example to use a bastion host.
  manifest:
    description: The path of the manifest in the repository.
    default: cluster.yaml
  arguments:
    description: More options for the command, separated by spaces.
  plan-host:
    description: Request the plan from this user@host, with the runner's own SSH configuration, instead of running the image.

runs:
  using: composite
  steps:
    - name: Run Matriarch
      shell: bash
      env:
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_SSH_KEY: ${{ inputs.ssh-key }}
        INPUT_IMAGE: ${{ inputs.image }}
        INPUT_KNOWN_HOSTS: ${{ inputs.known-hosts }}
        INPUT_SSH_CONFIG: ${{ inputs.ssh-config }}
        INPUT_MANIFEST: ${{ inputs.manifest }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_PLAN_HOST: ${{ inputs.plan-host }}
        PULL_REQUEST: ${{ github.event.pull_request.number }}
      # ssh-agent keeps the SSH key in memory, and exits when its command does.
      run: exec ssh-agent "$GITHUB_ACTION_PATH/packaging/action/run"
    - name: Comment
      # Also after a failure, so that an earlier plan does not appear to be current.
      if: inputs.command == 'plan' && github.event.pull_request.number && !cancelled()
      shell: bash
      env:
        GH_TOKEN: ${{ github.token }}
        INPUT_MANIFEST: ${{ inputs.manifest }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        PULL_REQUEST: ${{ github.event.pull_request.number }}
        HEAD_COMMIT: ${{ github.event.pull_request.head.sha }}
      run: exec "$GITHUB_ACTION_PATH/packaging/action/comment"
