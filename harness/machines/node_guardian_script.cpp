#include "harness/machines/node_guardian.hpp"

namespace skidpad::machines {

// Works in any POSIX shell with the usual tools, including busybox. Times come from /proc/uptime, because a fault may set the wall clock.
const char* const guardian_script =
    R"SH(# skidpad's guardian. It keeps the undo of every fault that a run made on this machine, and takes all of them back when it hears
# nothing from the run any more, or when the run's time is up.   sh guardian RUN_DIRECTORY KEPT_DIRECTORY VERB [ARGUMENT...]
# What ends with a reboot has its undo in RUN_DIRECTORY, the rest in KEPT_DIRECTORY.
run=$1 kept=$2 verb=$3
shift 3
umask 077
cd /

# As `uptime` in whole seconds.
look_at_clock() {
  read -r uptime rest </proc/uptime
  uptime=${uptime%%.*}
}

undo_names() {
  { ls "$run/undo"; ls "$kept/undo"; } 2>/dev/null | sort -u
}

# A later process may have the same number: its start time tells.
start_of() {
  start=
  { read -r start <"/proc/$1/stat"; } 2>/dev/null || return 1
  set -- ${start##*") "}
  start=${20}
}

# Waits for a fault that is just being made: what its script still did would come after the undo.
wait_for_maker() {
  patience=60
  while { read -r maker begun <"$run/.maker-$1"; } 2>/dev/null && start_of "$maker" && [ "$start" = "$begun" ] && [ "$patience" -gt 0 ]; do
    sleep 1
    patience=$((patience - 1))
  done
}

# Prints what it undid. What fails is tried again; at last it stays, for `skidpad clean`.
take_back() {
  tries=$1
  [ ! -d "$run" ] || : >"$run/closed"
  while :; do
    failed=
    for name in $(undo_names); do
      wait_for_maker "$name"
      for undo in "$run/undo/$name" "$kept/undo/$name"; do
        title=
        { read -r title <"$undo"; } 2>/dev/null || continue
        if sh "$undo" </dev/null >/dev/null; then
          rm -f "$undo"
          echo "undone ${title#"# "}"
        else
          failed="$failed, ${title#"# "}"
        fi
      done
    done
    [ -n "$failed" ] || break
    tries=$((tries - 1))
    if [ "$tries" -le 0 ]; then
      echo "failed${failed#,}"
      return 1
    fi
    sleep 2
  done
  # A fault that was just being made may still write here; it finds its undo gone and ends itself.
  for round in 1 2 3 4 5; do
    rm -rf "$run" "$kept" 2>/dev/null
    [ -e "$run" ] || [ -e "$kept" ] || break
  done
  rmdir "${run%/*}" "${kept%/*}" 2>/dev/null
  return 0
}

guardian_lives() {
  { read -r guardian started <"$run/guardian.pid"; } 2>/dev/null && start_of "$guardian" && [ "$start" = "$started" ]
}

launch() {
  read -r lost_after deadline <"$run/limits" || return 1
  detached=setsid
  command -v setsid >/dev/null || detached=
  $detached sh "$run/guardian" "$run" "$kept" watch "$lost_after" "$deadline" </dev/null >>"$run/log" 2>&1 &
  start_of $! && echo "$! $start" >"$run/guardian.pid"
}

case $verb in
arm) # LOST_AFTER TIME_LEFT SCRIPT: starts the guardian, unless it is there; times in seconds, SCRIPT is this text
  mkdir -p "$run/undo" && printf '%s' "$3" >"$run/.guardian" && mv -f "$run/.guardian" "$run/guardian" || exit 74
  look_at_clock
  [ -f "$run/limits" ] || echo "$1 $((uptime + $2))" >"$run/limits"
  guardian_lives || launch
  ;;
watch) # LOST_AFTER DEADLINE
  trap '' HUP INT PIPE
  start_of $$ && echo "$$ $start" >"$run/guardian.pid"
  { echo -900 >/proc/$$/oom_score_adj; } 2>/dev/null
  # Out of the session that started it: some systems end all of a session's processes with it.
  for group in /sys/fs/cgroup/cgroup.procs /sys/fs/cgroup/systemd/cgroup.procs; do
    [ ! -w "$group" ] || echo $$ >"$group"
  done 2>/dev/null
  look_at_clock
  heard=$uptime last=
  while [ -d "$run/undo" ]; do
    beat=
    { read -r beat <"$run/heartbeat"; } 2>/dev/null
    look_at_clock
    [ "$beat" = "$last" ] || heard=$uptime
    last=$beat
    if [ $((uptime - heard)) -ge "$1" ] || [ "$uptime" -ge "$2" ]; then
      take_back 300
      exit
    fi
    sleep 1
  done
  ;;
beat) # a line of input each time; ends when the run's time here is over
  while read -r beat; do
    [ -d "$run/undo" ] && [ ! -e "$run/closed" ] || exit 75
    look_at_clock
    echo "$uptime" >"$run/heartbeat"
    guardian_lives || launch
  done
  ;;
apply) # run|kept NAME UNDO ACTION: writes the undo down, then acts; input goes to the action
  trap '' HUP PIPE
  place=$run name=$2 undo=$3 action=$4
  [ -d "$run/undo" ] && [ ! -e "$run/closed" ] || exit 75
  if [ "$1" = kept ]; then
    place=$kept
    mkdir -p "$kept/undo" || exit 74
  fi
  start_of $$ && echo "$$ $start" >"$run/.maker-$name" || exit 74
  printf '%s\n' "$undo" >"$place/.$name" && mv -f "$place/.$name" "$place/undo/$name" || exit 74
  [ "$place" = "$run" ] || sync "$place/undo/$name" 2>/dev/null || sync
  sh -c "$action"
  code=$?
  [ "$code" -ne 75 ] || code=1
  [ -e "$place/undo/$name" ] && [ ! -e "$run/closed" ] || code=75
  if [ "$code" -ne 0 ]; then
    sh -c "$undo" </dev/null >/dev/null && rm -f "$place/undo/$name"
    [ -d "$run" ] || rm -rf "$kept"
  fi
  rm -f "$run/.maker-$name"
  exit "$code"
  ;;
undo) # NAME
  [ -d "$run/undo" ] || exit 75
  wait_for_maker "$1"
  for undo in "$run/undo/$1" "$kept/undo/$1"; do
    [ -f "$undo" ] || continue
    sh "$undo" </dev/null && rm -f "$undo"
    exit
  done
  exit 3
  ;;
alive) # succeeds if a sign of life comes
  [ -d "$run/undo" ] && [ ! -e "$run/closed" ] && { read -r lost_after deadline <"$run/limits"; } 2>/dev/null || exit 1
  before= tries=$((lost_after / 5 + 2))
  [ "$tries" -le 7 ] || tries=7  # signs come every five seconds at least
  { read -r before <"$run/heartbeat"; } 2>/dev/null
  while [ "$tries" -gt 0 ]; do
    sleep 1
    beat=
    { read -r beat <"$run/heartbeat"; } 2>/dev/null || exit 1
    [ "$beat" = "$before" ] || exit 0
    tries=$((tries - 1))
  done
  exit 1
  ;;
faults) # their titles
  for name in $(undo_names); do
    for undo in "$run/undo/$name" "$kept/undo/$name"; do
      { read -r title <"$undo"; } 2>/dev/null && echo "${title#"# "}"
    done
  done
  exit 0
  ;;
take-back) # TRIES
  # What the guardian is doing just now is done again from its beginning.
  ! guardian_lives || kill -- "-$guardian" 2>/dev/null || kill "$guardian"
  if ! take_back "$1"; then
    launch
    exit 1
  fi
  ;;
esac
)SH";

}  // namespace skidpad::machines
