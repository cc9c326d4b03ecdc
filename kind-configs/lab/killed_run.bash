#!/usr/bin/env bash
# killed_run.bash machine|upgrade FOLDER: kills skidpad while it creates a machine, or in the middle of an upgrade.
# Fails if that moment never comes, or if a container, network or volume stays. Nobody else may use the engine meanwhile.
set -euo pipefail
source kind-configs/lab/versions.bash
readonly moment=$1 folder=$2 log=$2.log

die() { echo "FAIL  SIGKILL ($moment): $*; log: $log" >&2; exit 1; }

engine_contents() {
  {
    docker ps --all --format 'container {{.Names}}' && docker network ls --format 'network {{.Name}}' && docker volume ls --format 'volume {{.Name}}'
  } | sort
}

nodes() { docker ps --all --filter "label=io.x-k8s.kind.cluster=skidpad-run-$run" "$@" --format '{{.Names}}'; }
has_new_machine() { [[ -n $(nodes | grep -vxF "$first_nodes") ]]; }

has_new_api_server() {
  local node
  for node in $(nodes --filter label=io.x-k8s.kind.role=control-plane); do
    ! docker exec "$node" grep -qsF "kube-apiserver:${releases[1]}" /etc/kubernetes/manifests/kube-apiserver.yaml || return 0
  done
  return 1
}

# await SECONDS COMMAND...: polls at that interval. The scenario's deadline ends the wait.
await() {
  until "${@:2}"; do
    kill -0 "$run" 2>/dev/null || die "the run ended before it could be killed"
    sleep "$1"
  done
}

scenario=(node-loss)
[[ $moment == machine ]] || scenario=(upgrade --to "${releases[1]}")
before=$(engine_contents)
build/bin/skidpad run "${scenario[@]}" --driver kind --from "${releases[0]}" --out "$folder" >"$log" 2>&1 &
run=$!
trap 'kill "$run" 2>/dev/null' EXIT
await 0.5 grep -qs 'steady state before' "$log"
first_nodes=$(nodes)
if [[ $moment == machine ]]; then await 0.3 has_new_machine; else await 3 has_new_api_server; fi
kill -KILL "$run" || die "the run ended before it could be killed"
trap - EXIT
wait "$run" 2>/dev/null || true

# A container that was being created can appear late, so the engine must stay clean for a while.
clean_count=0
for ((try = 0; try < 30 && clean_count < 4; ++try)); do
  sleep 5
  now=$(engine_contents)
  left=$(comm -13 <(echo "$before") <(echo "$now"))
  if [[ -z $left ]]; then ((++clean_count)); else clean_count=0; fi
done
[[ -z $left ]] || die "left behind: ${left//$'\n'/, }"
echo "PASS  SIGKILL ($moment): no container, network or volume is left"
