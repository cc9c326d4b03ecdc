# ./dev tune, which sources this file: records where the simulator spends its time, for cmake/tuned.cmake and cmake/layout.cmake.

readonly tune_build=$build/tune tune_profile=cmake/tuned.profdata.tar.xz tune_layout=cmake/layout.yaml.tar.xz
readonly tune_scenarios=(node-loss healer-frozen zone-dies-slowly drained-worker-refilled etcd-member-loss managed-etcd-restore managed-etcd-upgrade
  managed-etcd-tls upgrade-cancelled upgrade-with-etcd checkpointer-withdrawn-twice rescue-pod-on-hanging-node managed-etcd-slow-restore replacements-lost
  upgrade-locks-kubelets-out-self-hosted power-cut-outlasts-authorities)
# What ran less often is left out. It would be taken for cold, and may be hot in real processes or on long histories.
readonly tune_count_min=10000
readonly tune_branches_min=20000  # in a function, for the layout

# Of a profile in text form, in which a function's counters follow its name, its hash and their number.
hot_functions() {
  awk -v RS='' -v ORS='\n\n' -v least="$tune_count_min" '{
    counters = substr($0, index($0, "# Counter Values:"))
    for (i = split(counters, counts, "\n"); i > 1; i--) if (counts[i] + 0 >= least) { print; next }
  }'
}

# explore_for_tuning PROGRAM: with one job, since two would fight over the counters.
explore_for_tuning() {
  local name code=0
  local -a files=()
  for name in "${tune_scenarios[@]}"; do files+=("$(scenario_file "$name")"); done
  rm -rf "$tune_build/found"
  "$1" explore "${files[@]}" --runs 200 --jobs 1 --shrink-runs 0 --out "$tune_build/found" || code=$?
  ((code < 64)) || exit "$code"
}

tune_compiler() {
  build_in "$tune_build" "-DSKIDPAD_COUNTING=ON -DSKIDPAD_TESTS=OFF -DSKIDPAD_UNIT_FILES=24" skidpad || die "the counting build failed"
  rm -f "$tune_build"/*.profraw
  LLVM_PROFILE_FILE=$PWD/$tune_build/all%c.profraw explore_for_tuning "$tune_build/bin/skidpad"
  llvm-profdata-19 merge --sparse --text -o - "$tune_build/all.profraw" | hot_functions >"$tune_build/hot.proftext"
  llvm-profdata-19 merge -o "$tune_build/tuned.profdata" "$tune_build/hot.proftext"
  cmake -E chdir "$tune_build" cmake -E tar cJf "$PWD/$tune_profile" tuned.profdata
  say "$tune_profile has $(grep -c '^# Func Hash' "$tune_build/hot.proftext") functions"
}

# hot_branches FILE: of BOLT's counts, a line for each branch or call: its function second, its count eighth.
hot_branches() {
  awk -v least="$tune_branches_min" 'NR == FNR { sum[$2] += $8; next } $8 > 0 && sum[$2] >= least && sum[$5] >= least' "$1" "$1"
}

tune_layout() {
  local bolt=/usr/lib/llvm-19/bin/llvm-bolt folder=$PWD/$tune_build
  mkdir -p "$folder"
  rm -f "$build/bin/skidpad"  # it may be laid out already
  [[ ! -f $build/build.ninja ]] || configure "$build" ON -DSKIDPAD_COMPILED_ALONE=  # the same units as in a new clone
  build skidpad
  say "adding counters to the program"
  "$bolt" "$build/bin/skidpad" -o "$folder/counting" --instrument --instrumentation-file="$folder/all.fdata" >"$folder/bolt.log" 2>&1 || die "BOLT failed; log: $folder/bolt.log"
  SKIDPAD_SMALL_PAGES=1 explore_for_tuning "$folder/counting"
  hot_branches "$folder/all.fdata" >"$folder/hot.fdata"
  # Only in this form does a profile fit a program that has changed since.
  (cd "$build" && "$bolt" bin/skidpad -o "$folder/counting" --data="$folder/hot.fdata" -w "$folder/layout.yaml" --profile-format=yaml) >"$folder/bolt.log" 2>&1 ||
    die "BOLT failed; log: $folder/bolt.log"
  cmake -E chdir "$folder" cmake -E tar cJf "$PWD/$tune_layout" layout.yaml
  say "$tune_layout has $(grep -c '^  - name:' "$folder/layout.yaml") functions"
}

tune() {
  [[ ${1:-layout} == layout ]] || die "./dev tune takes nothing, or: layout"
  [[ -z $(edited) ]] || die "commit your sources first: edited ones are compiled alone, which gives different code"
  setup llvm-19
  (($#)) || tune_compiler
  if [[ $HOSTTYPE == x86_64 ]]; then tune_layout; else say "the layout is recorded on x86-64 only"; fi
}
