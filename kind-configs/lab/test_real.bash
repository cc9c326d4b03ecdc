#!/usr/bin/env bash
# `./dev test real`: scenarios on kind with every component real, compared with the other drivers.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
source cmake/kubernetes.bash
source kind-configs/lab/versions.bash
readonly out=run/real skidpad=build/bin/skidpad
readonly page=$out/agreement.md

help() {
  cat <<TEXT
./dev test real [--all] [--resume] [--images kind|lab] [STEP...]
  STEP      sim, process, kind  run the scenarios with that driver, into $out/DRIVER; process takes real binaries
            kill                check that SIGKILL of skidpad leaves nothing in the engine
            table               write $page from what is in $out
            Default: all of them, but process only with --all.
  --all     all of conformance, instead of kind-configs/lab/scenarios.txt
  --resume  keep the runs in $out, and make only those that are missing
  --images  kind's own on the host's Docker, or the lab's. Default: \$SKIDPAD_IMAGES, or kind's if kind is installed and its registry answers.
TEXT
}

say() { printf '[%4ds] %s\n' "$SECONDS" "$*" >&2; }
refuse() { printf 'error: %s\n' "$*" >&2; exit 64; }

can_pull() { command -v kind && docker info && timeout 20 docker manifest inspect "kindest/node:${releases[0]}"; } &>/dev/null

prepare_images() {
  if [[ -z $images ]]; then can_pull && images=kind || images=lab; fi
  say "node images: $images"
  [[ $images == kind ]] || kind-configs/lab/lab.bash up
}

with_engine() { if [[ $images == lab ]]; then kind-configs/lab/lab.bash exec "$@"; else "$@"; fi; }

# run_locally DRIVER OPTION...: each scenario that has no result yet. On kind, skidpad resumes by itself.
run_locally() {
  local scenario code status=0
  local -a names=("${scenarios[@]}")
  [[ -z $all ]] || mapfile -t names < <("$skidpad" list conformance | awk 'NR > 1 { print $1 }')
  for scenario in "${names[@]}"; do
    code=0
    grep -qsxE '  "verdict": "(pass|fail|not_applicable)",' "$out/$1/$scenario/result.json" ||
      "$skidpad" run "$scenario" --driver "$1" --profile kind "${@:2}" --out "$out/$1/$scenario" || code=$?
    [[ $code == [03] ]] && ! grep -qsx '  "verdict": "fail",' "$out/$1/$scenario/result.json" || status=1
  done
  grep -qsx '  "verdict": "pass",' "$out/$1"/*/result.json || { say "no scenario passed on $1"; status=1; }
  return "$status"
}

step_sim() { run_locally sim --quiet; }

step_process() {
  local release
  for release in "${releases[@]}"; do
    install_kubernetes "$release" || { say "process is skipped: Kubernetes $release comes from conda-forge, by micromamba"; return 1; }
  done
  run_locally process --assets build/kubernetes --from "${releases[0]}"
}

step_kind() {
  local scenario status=0
  with_engine "$skidpad" run "${scenarios[@]}" --driver kind --from "${releases[0]}" --out "$out/kind" || return
  [[ -z $all ]] || return 0
  for scenario in "${scenarios[@]}"; do
    grep -qsx '  "verdict": "pass",' "$out/kind/$scenario/result.json" || { say "$scenario did not pass on kind"; status=1; }
  done
  return "$status"
}

step_kill() {
  local moment status=0
  mkdir -p "$out/kill"
  for moment in machine upgrade; do with_engine kind-configs/lab/killed_run.bash "$moment" "$out/kill/$moment" || status=1; done
  return "$status"
}

step_table() {
  local table status=0
  local -a compared=("$out/sim" "$out/kind")
  [[ ! -d $out/process ]] || compared=("$out/sim" "$out/process" "$out/kind")
  mkdir -p "${compared[@]}"
  table=$("$skidpad" compare "${compared[@]}") || status=$?
  ((status <= 1)) || return "$status"
  tee "$page" <<TEXT
# Agreement of the drivers

Written by \`./dev test real\` on $(nproc) cores ($(uname -m)).

$table
TEXT
  return "$status"
}

all='' resume='' images=${SKIDPAD_IMAGES:-} steps=() failed=()
while (($#)); do
  case $1 in
    -h | --help) help; exit ;;
    --all) all=yes ;;
    --resume) resume=yes ;;
    --images=*) images=${1#*=} ;;
    --images)
      (($# > 1)) || refuse "--images: no value; expected kind or lab"
      images=$2
      shift
      ;;
    sim | process | kind | kill | table) steps+=("$1") ;;
    *) refuse "$1: unknown; expected --all, --resume, --images, sim, process, kind, kill or table" ;;
  esac
  shift
done
[[ $images =~ ^(kind|lab|)$ ]] || refuse "--images: $images; expected kind or lab"
scenarios=(conformance)
[[ -n $all ]] || mapfile -t scenarios < <(sed 's/#.*//' kind-configs/lab/scenarios.txt | LC_ALL=C grep -o '[!-~]\+')
[[ -n $all ]] || ((${#scenarios[@]} > 1)) || refuse "kind-configs/lab/scenarios.txt: too few scenarios; expected at least two"

./dev build programs launcher
[[ ! ${steps[*]:-kind} =~ kind|kill ]] || prepare_images
if ((${#steps[@]} == 0)); then
  steps=(sim ${all:+process} kind kill table)
  [[ -n $resume ]] || rm -rf "$out"
fi
for step in "${steps[@]}"; do
  say "step $step"
  [[ -n $resume ]] || rm -rf "${out:?}/$step"
  "step_$step" || failed+=("$step")
done
((${#failed[@]} == 0)) || { say "failed: ${failed[*]}; the runs are in $out"; exit 1; }
say "passed: ${steps[*]}; the runs are in $out"
