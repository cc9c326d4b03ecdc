#!/usr/bin/env bash
# Tests `./dev test real` and the lab's `docker` in a copy of this folder, where all programs that they call are mocks.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
cp -r --parents kind-configs/lab cmake/kubernetes.bash "$copy"
cd "$copy"
mkdir -p build/bin
export PATH=$copy/build/bin:$PATH
unset SKIDPAD_IMAGES

# mock FILE [SCRIPT]
mock() {
  printf '#!/bin/bash\necho "${0##*/} $*" >>calls\n%s\n' "${2:-}" >"$1"
  chmod +x "$1"
}

fail() { echo "line ${BASH_LINENO[1]}: $*"; cat calls; exit 1; }
saw() { grep -qe "$1" calls || fail "expected: $1"; }
never_saw() { ! grep -qe "$1" calls || fail "unexpected: $1"; }

# exits_with CODE SCRIPT ARGUMENT...
exits_with() {
  local status=0
  rm -f calls new-machine
  "kind-configs/lab/$2" "${@:3}" >>calls 2>&1 || status=$?
  ((status == $1)) || fail "exit code $status; expected $1"
}

printf '\xef\xbb\xbf# comment\r\none\r\n\r\ntwo # comment\r\n' >kind-configs/lab/scenarios.txt
mock dev
mock build/bin/kind
mock build/bin/docker '[[ $1 != manifest || -z $OFFLINE ]]'
mock kind-configs/lab/lab.bash '"${@:2}"'
mock build/bin/skidpad '[[ $1 != compare ]] || { echo "table $COMPARED"; exit "$COMPARED"; }
  for name in ${PASSING:-one two}; do mkdir -p "${!#}/$name"; echo "  \"verdict\": \"pass\"," >"${!#}/$name/result.json"; done'

# kind's images are the default where its registry answers, and a choice asks no registry.
exits_with 0 test_real.bash kind
saw 'skidpad run one two --driver kind'
never_saw lab.bash
OFFLINE=1 exits_with 0 test_real.bash kind
saw 'lab.bash exec .*skidpad run'
SKIDPAD_IMAGES=lab exits_with 0 test_real.bash kind
saw 'lab.bash up'
never_saw docker
exits_with 64 test_real.bash --images other
never_saw 'dev build'

# A listed scenario must pass, and its earlier result does not count.
PASSING=one exits_with 1 test_real.bash kind
saw 'two did not pass'

# Disagreement is written down, and an error keeps the page.
COMPARED=1 exits_with 1 test_real.bash table
COMPARED=64 exits_with 1 test_real.bash table
grep -qx 'table 1' run/real/agreement.md

# A resumed step repeats only what was interrupted, and an earlier failure still counts.
mock build/bin/skidpad 'mkdir -p "${!#}"; echo "  \"verdict\": \"${!2}\"," >"${!#}/result.json"; [[ ${!2} == pass ]]'
one=pass two=unknown exits_with 1 test_real.bash sim
two=pass exits_with 0 test_real.bash --resume sim
saw 'skidpad run two'
never_saw 'skidpad run one'
one=fail two=pass exits_with 1 test_real.bash sim
one=pass exits_with 1 test_real.bash --resume sim
never_saw 'skidpad run'

# A step in which nothing applied has not passed.
mock build/bin/skidpad 'exit 3'
exits_with 1 test_real.bash sim
saw 'no scenario passed on sim'

# The check of SIGKILL needs its moment, and notices what stays.
mock build/bin/sleep
mock build/bin/docker 'case $* in
    *kind.cluster*) echo old; cat new-machine; echo new >new-machine ;;
    volume*) echo volume older; [[ -z $LEAKS || ! -e new-machine ]] || echo volume leaked ;;
  esac'
mock build/bin/skidpad
exits_with 1 killed_run.bash machine ended
saw 'ended before'
mock build/bin/skidpad 'echo steady state before; exec /bin/sleep 600'
exits_with 0 killed_run.bash machine clean
LEAKS=1 exits_with 1 killed_run.bash machine leaking
saw 'left behind: volume leaked;'

# Nodes are never privileged.
mock kind-configs/lab/docker-client
exits_with 0 docker run --privileged --volume /lib/modules:/lib/modules:ro --volume /var image
saw 'run --cap-add=SYS_ADMIN .* --volume /var image$'
never_saw 'privileged\|modules'
exits_with 0 docker exec --privileged node echo --privileged
saw 'exec node echo --privileged$'
