# shellcheck shell=bash
# The programs in examples/, for ./dev, which sources this file.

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

# A Python environment in examples/bin/python, with kopf and the linters.
install_python_example() (
  local folder=examples/bin/python
  mkdir -p build examples/bin
  exec 9>>build/python.log
  flock 9
  [[ ! -e $folder/installed ]] || return 0
  { python3 -m venv --clear "$folder" && "$folder/bin/pip" install --quiet kopf==1.45.2 mypy==2.5.0 ruff==0.17.8; } >&9 2>&1 && touch "$folder/installed"
)

# Fails only if Maven has the libraries, and the example does not compile.
build_java_example() {
  local maven=(mvn --batch-mode --quiet --file examples/greeter/pom.xml)
  if { javac --release 17 --version && "${maven[@]}" dependency:resolve; } >build/maven.log 2>&1; then
    "${maven[@]}" >&2
  else
    say "the example in Java is skipped: it needs Maven, Java 17 and access to Maven Central; log: build/maven.log"
  fi
}

# Into examples/bin. Ends with 2 if there is no Go for it.
build_examples() {
  local go
  install_python_example || say "the example in Python is skipped: it needs python3 with venv, and access to PyPI; log: build/python.log"
  build_java_example || return 1
  go=$(find_go) || { say "the programs of the examples are skipped: they need Go 1.25, or micromamba with access to conda-forge"; return 2; }
  say "building the programs of the examples, which takes a few minutes the first time"
  env -C examples CGO_ENABLED=0 GOGC=400 "$go" build "${example_flags[@]}" -ldflags='-s -w' -o bin/ ./... || return 1
}

lint_examples() {
  local go python=examples/bin/python/bin
  if install_python_example; then
    "$python/ruff" check --quiet --no-cache examples/greeter && "$python/ruff" format --quiet --no-cache --diff examples/greeter || return 1
    "$python/mypy" --strict --no-error-summary --cache-dir=build/mypy examples/greeter/greeter.py || return 1
  else
    say "no lint for the example in Python: it needs python3 with venv, and access to PyPI"
  fi
  go=$(find_go) || { say "no lint for the examples: it needs Go 1.25"; return 0; }
  ! "$(env -C examples "$go" env GOROOT)/bin/gofmt" -d examples | grep '' >&2 || return 1
  env -C examples CGO_ENABLED=0 GOGC=400 "$go" vet "${example_flags[@]}" ./...
}
