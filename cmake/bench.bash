# ./dev bench, which sources this file.

readonly cold_build_seconds_aim=600

# Prints, as a row of the table, the processor time of what the first `./dev run` compiles.
cold_build_cost() {
  local folder=$build/cold TIMEFORMAT='%U %S' LC_ALL=C times
  rm -rf "$folder"
  times=$({ time CCACHE_DISABLE=1 build_in "$folder" "" skidpad 2>&3; } 3>&2 2>&1) || die "the build failed"
  rm -rf "$folder"
  awk -v aim="$cold_build_seconds_aim" '{ printf "%-38s %10.0f %-12s %8d  %.2f\n", "cold build, without a compiler cache", $1 + $2, "processor s", aim, aim / ($1 + $2) }' <<<"$times"
}

# bench [build | PROGRAM] [--assets DIR]
bench() {
  local code=0
  setup
  if [[ ${1:-} != build ]]; then
    build_release skidpad benchmarks
    "$release_build/bin/benchmarks/bench_table" "$@" || code=$?
  fi
  [[ $code == 64 || " $* " == *"_bench "* ]] || cold_build_cost
  return "$code"
}
