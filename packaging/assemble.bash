#!/usr/bin/env bash
# assemble.bash BUILD FOLDER [ROOT]: makes FOLDER what the release archive unpacks to: an installation that needs nothing of its host but the kernel.
# etcd, strace and all libraries come from the Debian system below ROOT, by default this one.
set -euo pipefail
readonly build=$1 folder=$2 root=${3:-}
readonly own=$folder/libexec/skidpad licences=$folder/share/doc/skidpad/third-party

# take_licence FILE: that of the package which it came with.
take_licence() {
  local path=${1#"$root"} package
  package=$(grep -lxF -e "$path" -e "${path#/usr}" "$root"/var/lib/dpkg/info/*.list) || { echo "error: $1 is in no package" >&2; exit 1; }
  package=$(basename "$package" .list)
  cp "$root/usr/share/doc/${package%:*}/copyright" "$licences/${package%:*}"
}

# library NAME: prints its path.
library() {
  local file
  for file in "$root"{/usr,}"/lib/$machine-linux-gnu/$1"; do
    [[ ! -e $file ]] || { echo "$file"; return; }
  done
  echo "error: there is no $1 for $machine below $root/" >&2
  exit 1
}

# take FILE: with its licence and the libraries that it needs.
take() {
  cp "$1" "$own/lib/"
  take_licence "$1"
  take_libraries_of "$1"
}

take_libraries_of() {
  local name file
  for name in $(readelf -d "$1" | sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p'); do
    file=$(library "$name")
    [[ -e $own/lib/$name ]] || take "$file"
  done
}

machine=x86_64
[[ $(readelf -h "$build/bin/skidpad") != *AArch64* ]] || machine=aarch64

cmake --install "$build" --prefix "$folder" >/dev/null
mkdir -p "$own/bin" "$own/lib" "$licences"
mv "$folder/bin/skidpad" "$own/lib/"
take_libraries_of "$own/lib/skidpad"
cp "$build/launcher" "$own/bin/skidpad"
for tool in etcd etcdctl strace; do
  take "$root/usr/bin/$tool"
  ln "$own/bin/skidpad" "$own/bin/$tool"
done
mv "$own"/lib/ld-linux-* "$own/lib/ld.so"

# What is compiled into skidpad.
for file in archive.h boost/version.hpp CLI/CLI.hpp nlohmann/json.hpp spdlog/spdlog.h fmt/core.h; do take_licence "$root/usr/include/$file"; done
cp -r /usr/share/common-licenses "$licences/"

ln -s ../libexec/skidpad/bin/skidpad "$folder/bin/skidpad"
for link in "$own"/{fakes,controllers}/*; do ln -sf ../bin/skidpad "$link"; done
