# ./dev tune, which sources this file: records where the simulator spends its time, for cmake/tuned.cmake.

readonly tune_build=$build/tune tune_profile=cmake/tuned.profdata.tar.xz
readonly tune_scenarios=(node-loss healer-frozen zone-dies-slowly drained-worker-refilled etcd-member-loss managed-etcd-restore managed-etcd-upgrade
  managed-etcd-tls upgrade-cancelled upgrade-with-etcd checkpointer-withdrawn-twice rescue-pod-on-hanging-node managed-etcd-slow-restore replacements-lost
  upgrade-locks-kubelets-out-self-hosted power-cut-outlasts-authorities)
# What ran less often is left out. It would be taken for cold, and may be hot in real processes or on long histories.
readonly tune_count_min=10000

# Of a profile in text form, in which a function's counters follow its name, its hash and their number.
hot_functions() {
  awk -v RS='' -v ORS='\n\n' -v least="$tune_count_min" '{
    counters = substr($0, index($0, "# Counter Values:"))
    for (i = split(counters, counts, "\n"); i > 1; i--) if (counts[i] + 0 >= least) { print; next }
  }'
}

tune() {
  setup llvm-19
  build_in "$tune_build" "-DSKIDPAD_COUNTING=ON -DSKIDPAD_TESTS=OFF -DSKIDPAD_UNIT_FILES=24" skidpad || die "the counting build failed"
  rm -rf "$tune_build/found" "$tune_build"/*.profraw
  local name code=0
  local -a files=()
  for name in "${tune_scenarios[@]}"; do files+=("$(scenario_file "$name")"); done
  # One job: two would fight over the counters.
  LLVM_PROFILE_FILE=$PWD/$tune_build/all%c.profraw "$tune_build/bin/skidpad" explore "${files[@]}" --runs 200 --jobs 1 --shrink-runs 0 --out "$tune_build/found" || code=$?
  ((code < 64)) || exit "$code"
  llvm-profdata-19 merge --sparse --text -o - "$tune_build/all.profraw" | hot_functions >"$tune_build/hot.proftext"
  llvm-profdata-19 merge -o "$tune_build/tuned.profdata" "$tune_build/hot.proftext"
  cmake -E chdir "$tune_build" cmake -E tar cJf "$PWD/$tune_profile" tuned.profdata
  say "$tune_profile has $(grep -c '^# Func Hash' "$tune_build/hot.proftext") functions; the next build compiles everything again"
}
