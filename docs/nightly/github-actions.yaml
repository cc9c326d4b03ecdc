# Copy to .github/workflows/nightly.yaml. MATRIX names the releases and scenarios.
# Builds the default branch, runs the matrix, and keeps sixty nights for the trend. Further jobs run all of skidpad's own tests,
# run the five families on real Kubernetes, explore variations of the scenarios, and fuzz each parser for an hour.
# A night with a failed run fails its job, which still keeps and uploads everything.
name: nightly

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

env:
  MATRIX: scenarios/nights/nightly.yaml

jobs:
  night:
    runs-on: ubuntu-latest
    timeout-minutes: 350
    container:
      image: debian:12
      options: --privileged  # for driver process; sim needs nothing
    defaults:
      run:
        shell: bash
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - run: ./dev package
      - run: apt-get install -y ./build/skidpad_*.deb
      - uses: actions/cache/restore@v6
        with:
          path: nights
          key: nights-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: nights-
      - name: Night
        id: night
        run: |
          mkdir -p nights
          shopt -s nullglob
          before=(nights/*/night.json)
          night="nights/$(date -u +%F)-$GITHUB_RUN_ID-$GITHUB_RUN_ATTEMPT"
          echo "folder=$night" >> "$GITHUB_OUTPUT"
          # Stopped in time, it still reports what it has. GitHub would skip all that follows.
          timeout --signal=INT 280m skidpad matrix "$MATRIX" --out "$night" ${before:+--before "${before[-1]%/night.json}"}
      - name: Trend
        if: ${{ !cancelled() && steps.night.outputs.folder }}
        run: |
          skidpad trend nights --out trend.html | tee trend.txt
          { echo '```'; cat trend.txt; echo '```'; } >> "$GITHUB_STEP_SUMMARY"
      - name: Pack failed runs, to be repeated with skidpad replay
        if: ${{ failure() && steps.night.outputs.folder }}
        run: |
          mkdir -p failed
          number=0
          { grep -rl --include=result.json '"verdict": "fail",$' "${{ steps.night.outputs.folder }}/runs" || true; } | xargs -r -n 1 dirname | sort -u | awk 'NR <= 20' | while read -r run; do
            number=$((number + 1))
            skidpad bundle "$run" --out "failed/$number-$(basename "$run").tar.gz"
          done
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() && steps.night.outputs.folder }}
        with:
          name: night
          path: |
            ${{ steps.night.outputs.folder }}
            trend.html
            failed
      - name: Remove the run directories, keep the results
        if: ${{ !cancelled() && steps.night.outputs.folder }}
        run: |
          rm -rf nights/*/runs
          printf '%s\0' nights/* | head -z -n -60 | xargs -0r rm -rf
      # actions/cache alone would keep nights without a failure only.
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() && steps.night.outputs.folder }}
        with:
          path: nights
          key: nights-${{ github.run_id }}-${{ github.run_attempt }}

  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 350
    container:
      image: debian:12
      options: --privileged  # for tests with real processes
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0  # lint looks at files that are new since a commit
      - run: git config --global --add safe.directory "$PWD"
      - run: ./dev test --all

  real:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    container:
      image: debian:12
      options: --privileged --cgroupns=host --init --volume /var/lib/docker  # for a Docker engine whose nodes skidpad can reach
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git docker.io procps
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with: {go-version: stable, cache: false}
      - run: GOBIN=/usr/local/bin go install sigs.k8s.io/kind@v0.32.0
      - run: sysctl fs.inotify.max_user_instances=512 fs.inotify.max_user_watches=524288
      - run: setsid --fork dockerd >/var/log/dockerd.log 2>&1 && timeout 60 sh -c 'until docker ps; do sleep 1; done'
      - run: ./dev test real --images kind
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: real
          path: |
            run/real
            ~/.local/state/skidpad/kind-logs

  explore:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container: debian:12
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - run: ./dev build skidpad
      - run: build/bin/skidpad explore --for 2h --seed "$GITHUB_RUN_NUMBER" --out findings
      - uses: actions/upload-artifact@v7
        if: ${{ failure() }}
        with:
          name: findings
          path: findings

  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container: debian:12
    strategy:
      fail-fast: false
      matrix:
        parser: [scenario, history_file, edn, kubeconfig, snapshot, go_template, yaml_tree, metrics_text, http]
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - run: FUZZ_SECONDS=3600 ./dev fuzz ${{ matrix.parser }}
      - uses: actions/upload-artifact@v7
        if: ${{ failure() }}
        with:
          name: fuzz-${{ matrix.parser }}
          path: build/fuzz
