# clang-format, clang-tidy and ShellCheck for ./dev, which sources this file: over files that are new since a commit, for older ones were written without.

readonly lint_since=c5e0331
lint_packages=(clang-format-19 clang-tidy-19 shellcheck)

# Sources and headers that are new since then, renamed ones aside, by path. Fails where the history does not reach back so far.
new_files() {
  local file
  local -A gone=()
  git cat-file -e "$lint_since^{commit}" 2>/dev/null || return 1
  while read -r file; do gone[$file]=1; done < <(git diff --name-only --diff-filter=D --no-renames "$lint_since" -- '*.cpp' '*.hpp')
  { git diff --name-only --diff-filter=A --find-renames "$lint_since" -- '*.cpp' '*.hpp'; git ls-files -o --exclude-standard -- '*.cpp' '*.hpp'; } | sort -u |
    while read -r file; do
      # git does not recognise a file that has both changed much and moved into a subfolder.
      [[ -n ${gone[${file%/*/*}/${file##*/}]:-} ]] || echo "$file"
    done
}

# tidy GROUP: all its files in one go, for most of the time goes into headers, whether they serve one file or a hundred. Those that compile, but not
# beside the others, are checked again apart from them. Expects folder, tidy_flags, tidy_headers and headers_hash.
tidy() {
  local group=$1 known
  local -a files apart
  mapfile -t files < <(sed -n 's/^#include "\(.*\)"$/\1/p' "$group")
  known=$headers_hash$(sha256sum .clang-tidy "${files[@]}" | sha256sum)
  [[ -f $group.fine && $(<"$group.fine") == "$known" ]] && return
  if ! env -C "$folder" GLIBC_TUNABLES="$compiler_heap" "$PWD/cmake/low_priority.bash" clang-tidy-19 --quiet --header-filter="$tidy_headers" "$PWD/$group" -- "${tidy_flags[@]}" >"$group.log" 2>/dev/null; then
    if ((${#files[@]} == 1)) || ! grep -q 'clang-diagnostic-error' "$group.log"; then
      cat "$group.log" >&2
      return 1
    fi
    # Files with any error, findings included. A header among them does not say which sources are affected.
    mapfile -t apart < <(sed -n 's/^\([^:]*\):[0-9]*:[0-9]*: error: .*/\1/p' "$group.log" | sort -u)
    if ((${#apart[@]} == 0 || ${#apart[@]} >= ${#files[@]})) || printf '%s\n' "${apart[@]}" | grep -qv '\.cpp$'; then
      apart=("${files[@]:${#files[@]}/2}")
      write_group "${group%.cpp}a.cpp" "${files[@]:0:${#files[@]}/2}"
      tidy "${group%.cpp}a.cpp" || return 1
    fi
    write_group "${group%.cpp}b.cpp" "${apart[@]}"
    tidy "${group%.cpp}b.cpp" || return 1
  fi
  echo "$known" >"$group.fine"
}

# write_group GROUP FILE...
write_group() {
  local group=$1 file main=0
  shift
  for file in "$@"; do
    # Several programs in one go: each needs a main of its own name.
    [[ $file == */main.cpp || $file == */launcher.cpp || $file == */benchmarks/* ]] && echo "#define main(...) main_of_$((++main))(__VA_ARGS__)"
    echo "#include \"$file\""
    [[ $file == */main.cpp || $file == */launcher.cpp || $file == */benchmarks/* ]] && echo "#undef main"
    true
  done >"$group"
}

# lint FOLDER: of the build whose flags and precompiled header are used.
lint() {
  local folder=$1 began=$SECONDS failed=0 file group files flags i
  local -a linted=() tidy_flags=()
  files=$(new_files) || { say "no lint: this clone's history does not reach back to $lint_since, so nobody knows which files are new (git fetch --unshallow)"; return 0; }
  mapfile -t linted < <(printf %s "$files")
  ((${#linted[@]})) || return 0
  clang-format-19 --dry-run -Werror "${linted[@]}" || { say "./dev format puts that right"; failed=1; }
  shellcheck --shell=bash --severity=warning --external-sources --check-sourced dev cmake/{cached_compiler,low_priority}.bash packaging/{action.bash,assemble.bash,entrypoint.sh} \
    examples/greeter/greeter.sh kind-configs/provider/*.sh kind-configs/lab/{lab,dockerd,*_cluster,test_real*,killed_run}.bash kind-configs/lab/{docker,coredns.sh,envoy.sh,node/usr/local/bin/*} || failed=1
  lint_examples || failed=1

  flags=$(ninja -C "$folder" -t commands unit_and_sim_tests 2>/dev/null | sed -En 's/^.*clang\+\+[^ ]* (.*test_pch.*) -MD -MT [^ ]*_test\.dir.*$/\1/p' | head -n 1) || true
  [[ -n $flags ]] || { say "no clang-tidy: $folder is not built by clang"; return "$failed"; }
  eval "tidy_flags=($flags -w -ferror-limit=0 -fconstexpr-steps=100000)"
  local tidy_headers headers_hash
  headers_hash=$(grep '\.hpp$' <<<"$files" | xargs sha256sum | sha256sum)
  tidy_headers="^($PWD|.*source)/($(printf '%s\n' "${linted[@]}" | sed 's/\./\\./g' | paste -sd '|'))\$"
  mkdir -p "$folder/lint"
  rm -f "$folder"/lint/*.cpp
  for group in tests harness others; do
    local -a files_of_group=()
    for file in "${linted[@]}"; do
      [[ $file == *.cpp ]] || continue
      case $file in
        *_test.cpp) [[ $group == tests ]] ;;
        harness/*) [[ $group == harness ]] ;;
        *) [[ $group == others ]] ;;
      esac && files_of_group+=("$PWD/$file")
    done
    ((${#files_of_group[@]} == 0)) || write_group "$folder/lint/$group.cpp" "${files_of_group[@]}"
  done
  local -a groups workers=()
  mapfile -t groups < <(ls -S "$folder"/lint/*.cpp)  # the largest first, so that the workers end together
  local worker cores
  cores=$(nproc)
  for ((worker = 0; worker < cores; ++worker)); do
    (
      failed=0
      for ((i = worker; i < ${#groups[@]}; i += cores)); do tidy "${groups[i]}" || failed=1; done
      exit "$failed"
    ) &
    workers+=($!)
  done
  for worker in "${workers[@]}"; do wait "$worker" || failed=1; done
  say "read ${#linted[@]} new files in $((SECONDS - began)) s"
  return "$failed"
}
