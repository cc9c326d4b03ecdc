#!/usr/bin/env bash
# The step of action.yml. Inputs come as variables and stay single arguments, so no shell ever evaluates them.
set -euo pipefail

report_verdict() {
  local code=$? verdicts=(pass fail unknown not_applicable)
  [[ -n ${has_run:-} ]] || verdicts=()
  echo "verdict=${verdicts[code]:-error}" >>"$GITHUB_OUTPUT"
}

refuse() { echo "error: $*" >&2; exit 64; }

# add_lines TEXT: each line that is not empty becomes an argument.
add_lines() {
  local line
  while read -r line; do [[ -z $line ]] || arguments+=("$line"); done <<<"${1//$'\r'/}"
}

# download FOLDER: sets `archive` to the file, once its checksum is right.
download() {
  local version architecture name file
  version=${INPUT_VERSION:-$(sed -n 's/^project(skidpad VERSION \([0-9.]*\) .*/\1/p' "$GITHUB_ACTION_PATH/CMakeLists.txt")}
  [[ $version =~ ^v?[0-9]+\.[0-9]+\.[0-9]+$ ]] || refuse "version: expected a release such as 0.2.0"
  case $(uname -sm) in
    'Linux x86_64') architecture=amd64 ;;
    'Linux aarch64') architecture=arm64 ;;
    *) refuse "skidpad needs a Linux runner, amd64 or arm64" ;;
  esac
  name=skidpad-${version#v}-linux-$architecture.tar.gz
  for file in SHA256SUMS "$name"; do
    curl --fail --silent --show-error --location --retry 3 --output "$1/$file" "$RELEASES/v${version#v}/$file" || refuse "version: release $version has no $file"
  done
  (cd "$1" && grep -qxF "$(sha256sum "$name")" SHA256SUMS) || refuse "$name does not match SHA256SUMS"
  archive=$1/$name
}

trap report_verdict EXIT
arguments=()
given=$(for input in "${INPUT_SCENARIO:-}" "${INPUT_MATRIX:-}" "${INPUT_EXPLORE:-}" "${INPUT_CHART:-}"; do [[ -z ${input//[[:space:]]/} ]] || printf x; done)
[[ $given == x ]] || refuse "expected exactly one of the inputs scenario, matrix, explore and chart"
[[ -n ${INPUT_EXPLORE:-} || -z ${INPUT_KNOWN:-}${INPUT_TIME:-} ]] || refuse "known and time are for explore"
[[ -n ${INPUT_CHART:-} || -z ${INPUT_REPO:-} ]] || refuse "repo is for chart"
out_flag=--out
if [[ -n ${INPUT_CHART:-} ]]; then
  [[ -z ${INPUT_DRIVER:-}${INPUT_SEED:-} ]] || refuse "driver and seed are for a scenario; a chart's policy names its own"
  arguments=(gate "--chart=$INPUT_CHART" ${INPUT_REPO:+"--repo=$INPUT_REPO"} --run)
  out_flag=--results
elif [[ -n ${INPUT_MATRIX:-} ]]; then
  [[ -z ${INPUT_DRIVER:-}${INPUT_SEED:-} ]] || refuse "driver and seed are for a scenario; a matrix names its own"
  arguments=(matrix "$INPUT_MATRIX")
else
  add_lines "${INPUT_EXPLORE:-}"
  if ((${#arguments[@]})); then
    arguments=(explore "${arguments[@]}" --trials ${INPUT_KNOWN:+"--known=$INPUT_KNOWN"} ${INPUT_TIME:+"--for=$INPUT_TIME"})
  else
    arguments=(run)
    add_lines "$INPUT_SCENARIO"
  fi
  arguments+=(${INPUT_DRIVER:+"--driver=$INPUT_DRIVER"} ${INPUT_SEED:+"--seed=$INPUT_SEED"})
fi
add_lines "${INPUT_ARGUMENTS:-}"
for argument in "${arguments[@]}"; do
  [[ ! $argument =~ ^(--dry-run|--help|-h) ]] || refuse "$argument would succeed without a verdict"
done

folder=$(mktemp -d "$RUNNER_TEMP/skidpad-XXXXXX")
archive=${INPUT_ARCHIVE:-}
[[ -n $archive ]] || download "$folder"
tar --force-local -xf "$archive" -C "$folder" --strip-components=1 || refuse "archive: expected a release archive of skidpad"
echo "$folder/bin" >>"$GITHUB_PATH"

# GitHub's Ubuntu runners restrict user namespaces, which the process driver needs, but allow sudo.
as_root=()
if [[ ${INPUT_DRIVER:-process} == process ]] && ((EUID != 0)) && ! unshare -Urn true 2>/dev/null && sudo -n true 2>/dev/null; then
  echo "This runner restricts user namespaces, so skidpad runs with sudo."
  # sudo-rs ignores -E, and arguments are visible to every user. So the variables go through a private file.
  (umask 077 && export -p >"$folder/environment")
  # shellcheck disable=SC2016
  as_root=(sudo bash -c 'source "$0" && rm "$0" && SKIDPAD_STATE=/var/tmp/skidpad exec "$@"' "$folder/environment")
fi
code=0
"${as_root[@]}" "$folder/bin/skidpad" "${arguments[@]}" "$out_flag=$INPUT_OUT" | tee "$folder/output" || code=$?
[[ ${#as_root[@]} == 0 || ! -e $INPUT_OUT ]] || sudo chown -R --from=0 "$EUID" -- "$INPUT_OUT"
tail -n 500 "$folder/output" | sed 's/^/    /' >>"$GITHUB_STEP_SUMMARY"
has_run=1
exit "$code"
