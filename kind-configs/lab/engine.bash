# shellcheck shell=bash
# Starts, enters and stops the lab's Docker engine.

# Not in build/, because the path of a socket must be short.
engine=/run/skidpad-lab-$(sha256sum <<<"$lab" | cut -c1-8)

# Prints the engine's process ID, or fails if it does not run.
engine_process() {
  local process
  process=$(cat "$engine/dockerd.pid" 2>/dev/null) && grep -qsF "$engine/docker.sock" "/proc/$process/cmdline" && echo "$process"
}

# From here on, `docker` and `kind` are the lab's.
select_engine() {
  export PATH=$lab/bin:$PWD/build/bin:$PATH DOCKER_HOST=unix://$engine/docker.sock DOCKER_CONFIG=$lab/docker-config KIND_EXPERIMENTAL_PROVIDER=docker
  unset DOCKER_CONTEXT DOCKER_TLS_VERIFY {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
}

start_engine() {
  local try
  cmp -s "$recipes/docker" "$lab/bin/docker" || install -D "$recipes/docker" "$lab/bin/docker"
  ! engine_process >/dev/null || return 0
  # The client that came with the engine.
  ln -sf "$(PATH=$(dirname "$(command -v dockerd)"):/usr/bin command -v docker)" "$lab/bin/docker-client"
  rm -rf "$engine"
  mkdir -m 700 "$engine"
  setsid --fork "$recipes/dockerd.bash" "$lab/engine" "$engine" </dev/null >"$lab/logs/dockerd.log" 2>&1 8>&-
  for ((try = 0; try < 300; ++try)); do
    ! docker version &>/dev/null || return 0
    sleep 0.2
  done
  die "the lab's Docker engine did not start; log: $lab/logs/dockerd.log"
}

# Removes all containers too. Images stay.
stop_engine() {
  local process hierarchy
  if process=$(engine_process); then
    docker ps --all --quiet | xargs --no-run-if-empty docker rm --force --volumes >/dev/null
    kill "$process"
    timeout 60 tail --pid="$process" --follow /dev/null || die "the lab's Docker engine, process $process, did not stop"
  fi
  for hierarchy in /sys/fs/cgroup{,/*}/"${engine##*/}"; do [[ ! -d $hierarchy ]] || find "$hierarchy" -depth -type d -delete; done
  rm -rf "$engine" "$lab"/{*kubeconfig,inventory.yaml}
}

# enter_lab COMMAND...: replaces this shell, so that signals reach the command.
enter_lab() {
  export SKIDPAD_NODE_IMAGE=${SKIDPAD_NODE_IMAGE:-$node_repository:${releases[0]}} KUBECONFIG=$lab/kubeconfig
  exec nsenter --net --target "$(engine_process)" -- "$@"
}
