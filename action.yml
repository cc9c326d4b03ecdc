name: skidpad
description: Break a Kubernetes cluster by script, and fail the job unless it recovers correctly and in time.

inputs:
  scenario:
    description: Scenario names, groups or files, one per line. Give one of `scenario`, `matrix`, `explore` and `chart`.
  matrix:
    description: A matrix file.
  explore:
    description: Scenarios of operators to explore, one per line. Each new finding fails the step and gets an annotation.
  chart:
    description: Folder or package of a Helm chart to gate. The runner needs helm.
  repo:
    description: For `chart`. Folder or URL with its published versions, the newest of which is upgraded.
  known:
    description: For `explore`. A known.yaml with the findings that you accept.
  time:
    description: For `explore`. How long it may take, such as 30m. The default is 10m.
  driver:
    description: For `scenario`, one of process (the default), sim, kind and remote. For `explore`, process or sim.
  seed:
    description: For `scenario` and `explore`. The seed of all random choices.
  arguments:
    description: More arguments for `skidpad run`, `skidpad matrix`, `skidpad explore` or `skidpad gate`, one per line, such as `--profile=eased`.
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
        INPUT_EXPLORE: ${{ inputs.explore }}
        INPUT_CHART: ${{ inputs.chart }}
        INPUT_REPO: ${{ inputs.repo }}
        INPUT_KNOWN: ${{ inputs.known }}
        INPUT_TIME: ${{ inputs.time }}
        INPUT_DRIVER: ${{ inputs.driver }}
        INPUT_SEED: ${{ inputs.seed }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_OUT: ${{ inputs.out }}
        INPUT_VERSION: ${{ inputs.version }}
        INPUT_ARCHIVE: ${{ inputs.archive }}
        RELEASES: ${{ github.server_url }}/${{ github.action_repository || github.repository }}/releases/download
