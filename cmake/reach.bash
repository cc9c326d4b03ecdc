# ./dev reach, which sources this file: explores with controllers that count what they execute, and lists the code that no run came to.
#
# A mistake there cannot be found. Counters lie in a mapped file, so that all forked runs add to the same ones.

readonly reach_folder=$build/reach

# The simulator with counting controllers, as reach_folder/skidpad. All else is taken from build/.
build_counting() {
  local folder=$PWD/$reach_folder commands compile link library object objects=''
  commands=$(ninja -C "$build" -t commands bin/skidpad)
  printf '[clang]\nsource:*controllers/*=allow\ndefault:forbid\n' >"$folder/counted.txt"
  link=$(grep -F -- " -o bin/skidpad " <<<"$commands")
  link=${link#: && }
  link=${link% && :}
  link=$(sed -E 's# [^ ]*/skidpad_controller_[a-z_]*_hot\.dir/[^ ]*##g' <<<"$link")
  for library in $(grep -o 'libskidpad_controller_[a-z_]*\.a' <<<"$link" | sort -u); do
    [[ $library != *_catalog.a ]] || continue  # no part of a cluster
    objects=''
    while IFS= read -r compile; do
      object=$(mktemp "$folder/XXXXXX.o")
      objects+=" '$object'"
      (cd "$build" && eval "${compile%% -MD *} -fprofile-instr-generate -fcoverage-mapping -fcoverage-compilation-dir=. -fcoverage-prefix-map=source='$OLDPWD' -fprofile-list='$folder/counted.txt' -mllvm -runtime-counter-relocation -o '$object' -c ${compile##* -c }") ||
        die "$library cannot be compiled with counters; that needs clang"
    done < <(library=${library#lib}; grep -E -- " -o CMakeFiles/${library%.a}(_hot)?\.dir/.* -c " <<<"$commands")
    link=${link// $library / $objects }
  done
  (cd "$build" && eval "${link/ -o bin\/skidpad / -fprofile-instr-generate -o \"$folder/skidpad\" }") || die "the counting simulator cannot be linked"
}

# From what `llvm-cov show` prints: FILE:LINE and text of each line of which all, or a part, was never executed.
unreached_lines() {
  awk -F'|' -v root="$PWD/" '
    /^\/.*:$/ { file = substr($0, length(root) + 1); next }
    /^ *[0-9]+\|/ { text = $0; sub(/^[^|]*\|[^|]*\| */, "", text); line = file ($1 + 0) ": " text; told = ($2 ~ /^ *0$/); if (told && text !~ /^[{}]*$/) print line; next }
    /^ .*\^0( |$)/ && !told { print line; told = 1 }'
}

# reach [ARGUMENT...]: those of `skidpad explore`.
reach() {
  local -a cover=("$reach_folder/skidpad" -instr-profile "$reach_folder/all.profdata")
  install_packages llvm-19 libclang-rt-19-dev
  build skidpad
  rm -rf "$reach_folder"
  mkdir -p "$reach_folder"
  build_counting
  local code=0
  LLVM_PROFILE_FILE=$PWD/$reach_folder/all%c.profraw "$reach_folder/skidpad" explore --out "$reach_folder/found" "$@" || code=$?
  ((code < 64)) || exit "$code"
  llvm-profdata-19 merge -o "$reach_folder/all.profdata" "$reach_folder/all.profraw"
  llvm-cov-19 show "${cover[@]}" -show-line-counts -show-regions -show-instantiations=false "$PWD/controllers" 2>/dev/null | unreached_lines >"$reach_folder/unreached.txt"
  llvm-cov-19 report "${cover[@]}" "$PWD/controllers" 2>/dev/null |
    awk '$1 ~ /\.[ch]pp$/ && $2 > 0 { sub(/\/.*/, "", $1); all[$1] += $2; missed[$1] += $3 }
      END { for (name in all) printf "%-18s %5d of %5d regions of code reached, %.0f%%\n", name, all[name] - missed[name], all[name], 100 - 100 * missed[name] / all[name] }' | sort
  say "what no run came to is in $reach_folder/unreached.txt"
}
