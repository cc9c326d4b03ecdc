#!/bin/sh
# Tests how images get onto new nodes, with an engine whose containers are folders.
set -eu
scripts=$(cd "${0%/*}" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir -p bin nodes state/images state/addresses state/balanced
touch state/flags state/image
ln -s first state/addresses/127.0.0.2
export PATH="$work/bin:$PATH"

cat >bin/engine <<'END'
#!/bin/bash
case $1 in
  container) [[ -d nodes/$3 ]] ;;
  ps) ls nodes ;;
  rm) rm -r "nodes/$4" ;;
  run) mkdir -p "nodes/$3/store" && echo "$3" >"nodes/$3/store/own" && sleep 0.05 && touch "nodes/$3/machine-id" ;;
  exec)
    ! rm booting 2>/dev/null || exit 1
    [[ $2 != -i ]] || shift
    node=$PWD/nodes/$2
    shift 2
    set -- "${@//\/var\/lib\/containerd/$node/store}"
    case $1 in
      ctr) read -r image && [[ $image != "$REFUSED" ]] && touch "$node/store/$image" && echo "$image" >>imports ;;
      sh) "${@//\/etc/$node}" ;;
    esac
    ;;
esac
END
printf '#!/bin/sh\n' >bin/systemctl
chmod +x bin/*

images() { : >imports && sh "$scripts/node_images.sh" engine test "$work/state" "$@" >/dev/null; }
new_node() { rm -rf nodes/new && engine run --name new && images provide new; }

# expect CLAIM EXPECTED COMMAND...
expect() {
  claim=$1 expected=$2
  shift 2
  found=$("$@" | paste -sd' ' -)
  [ "$found" = "$expected" ] || { echo "$claim: found \"$found\"; expected \"$expected\"" && exit 1; }
}

echo a >state/images/1.tar
echo b >state/images/2.tar
images prepare
expect "the temporary node is removed" "" ls nodes
new_node
expect "a new node has the images" "a b own" ls nodes/new/store
expect "it imports nothing" "" cat imports
expect "what the node image holds is not copied" new cat nodes/new/store/own

touch booting
new_node
expect "a node that refuses a command while it boots is asked again" "a b own" ls nodes/new/store

images prepare
expect "the same archives are unpacked once" "" cat imports

echo c >state/images/2.tar
images prepare
new_node
expect "an archive that has changed is unpacked again" "a c own" ls nodes/new/store

rm state/images/2.tar
images prepare
new_node
expect "an earlier scenario's image is left out" "a own" ls nodes/new/store

echo d >state/images/3.tar
! (export REFUSED=d && images prepare) || { echo "a failed import is not reported" && exit 1; }
expect "the temporary node is removed after a failure" new ls nodes
new_node
expect "a new node then imports the archives" "a d" cat imports
