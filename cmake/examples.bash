# shellcheck shell=bash
# The Go programs in examples/, for ./dev, which sources this file.

# Without optimisation, controller-runtime compiles in half the time. `go vet` reuses what was compiled only if its flags are the same.
readonly example_flags=(-trimpath -buildvcs=false '-gcflags=all=-N -l -dwarf=false')

# Prints the path of a Go that is new enough for the examples, which Debian 12's is not.
find_go() {
  if command -v go >/dev/null && env -C examples go list -find ./guestbook >/dev/null 2>&1; then
    command -v go
  else
    install_from_conda build/go 'go-nocgo>=1.25' && echo "$PWD/build/go/bin/go"
  fi
}

# Into examples/bin. Ends with 2 if there is no Go for it.
build_examples() {
  local go
  go=$(find_go) || { say "the programs of the examples are skipped: they need Go 1.25, or micromamba with access to conda-forge"; return 2; }
  say "building the programs of the examples, which takes a few minutes the first time"
  env -C examples CGO_ENABLED=0 GOGC=400 "$go" build "${example_flags[@]}" -ldflags='-s -w' -o bin/ ./... || return 1
}

lint_examples() {
  local go
  go=$(find_go) || { say "no lint for the examples: it needs Go 1.25"; return 0; }
  ! "$(env -C examples "$go" env GOROOT)/bin/gofmt" -d examples | grep '' >&2 || return 1
  env -C examples CGO_ENABLED=0 GOGC=400 "$go" vet "${example_flags[@]}" ./...
}
