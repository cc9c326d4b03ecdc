name: skidpad
description: Break a Kubernetes cluster by script, and fail the job unless it recovers correctly and in time.

inputs:
  scenario:
    description: Scenario names, groups or files, one per line. Give either this or `matrix`.
  matrix:
    description: A matrix file.
  driver:
    description: For `scenario`. One of process (the default), sim, kind and remote.
  seed:
    description: For `scenario`. The seed of all random choices.
  arguments:
    description: More arguments for `skidpad run` or `skidpad matrix`, one per line, such as `--profile=eased`.
  out:
    description: The folder for records and reports. Each step of a job needs its own.
    default: skidpad-report
  version:
    description: The release of skidpad to download. The default is the action's own version.
  archive:
    description: A release archive on the runner, to use instead of a download.

outputs:
  verdict:
    description: One of pass, fail, unknown, not_applicable and error. The step succeeds only with pass.
    value: ${{ steps.skidpad.outputs.verdict }}

runs:
  using: composite
  steps:
    - id: skidpad
      shell: bash
      run: '"$GITHUB_ACTION_PATH/packaging/action.bash"'
      env:
        INPUT_SCENARIO: ${{ inputs.scenario }}
        INPUT_MATRIX: ${{ inputs.matrix }}
        INPUT_DRIVER: ${{ inputs.driver }}
        INPUT_SEED: ${{ inputs.seed }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_OUT: ${{ inputs.out }}
        INPUT_VERSION: ${{ inputs.version }}
        INPUT_ARCHIVE: ${{ inputs.archive }}
        RELEASES: ${{ github.server_url }}/${{ github.action_repository || github.repository }}/releases/download
