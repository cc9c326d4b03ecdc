# ./dev package, which sources this file: the files of a release.

readonly bundled_packages=(etcd-server etcd-client strace)

# unpack_system ARCHITECTURE ROOT: the libraries and bundled programs of another architecture. This machine's packages and apt's state stay as they are.
unpack_system() {
  local root=$2 file link
  local -a wanted=(libstdc++-12-dev "${library_packages[@]}" "${bundled_packages[@]}")
  local -a apt=(apt-get -qq -o "APT::Architecture=$1" -o "APT::Architectures=$1" -o "Dir::State=$root/apt" -o "Dir::State::status=$root/apt/status"
    -o "Dir::Cache=$root/apt" -o Debug::NoLocking=1)
  [[ ! -f $root/packages || $(<"$root/packages") != "${wanted[*]}" ]] || return 0
  say "downloading Debian's packages for $1"
  rm -rf "$root"
  mkdir -p "$root"/apt/{lists,archives}/partial "$root/var/lib/dpkg/info" "$root"/usr/lib{,64}
  ln -s usr/lib usr/lib64 "$root"
  touch "$root/apt/status"
  "${apt[@]}" update >"$root/apt/log" 2>&1 || true # a third party's repository need not have this architecture
  "${apt[@]}" install --download-only --no-install-recommends "${wanted[@]}" >>"$root/apt/log" 2>&1 || die "no packages for $1; log: $root/apt/log"
  for file in "$root"/apt/archives/*.deb; do
    dpkg-deb --fsys-tarfile "$file" | tar -xv --keep-directory-symlink --no-same-permissions -C "$root" | cut -c 2- >"$root/var/lib/dpkg/info/$(dpkg-deb -f "$file" Package).list"
  done
  find "$root/usr" -lname '/*' | while IFS= read -r link; do ln -sfn "$root$(readlink "$link")" "$link"; done
  rm -rf "$root/apt"
  echo "${wanted[*]}" >"$root/packages"
}

# make_archive FOLDER ARCHITECTURE [ROOT]: of the build in FOLDER.
make_archive() {
  local name stage=$PWD/$1/archive
  name=skidpad-$(cached "$1" CMAKE_PROJECT_VERSION)-linux-$2
  rm -rf "$stage" "$build"/skidpad-*-linux-"$2".tar.gz
  packaging/assemble.bash "$1" "$stage/$name" "${3:-}"
  llvm-strip-19 "$stage/$name/libexec/skidpad/lib/skidpad"
  tar -C "$stage" --sort=name --owner=0 --group=0 --mode=go=rX -c "$name" | gzip -9n >"$build/$name.tar.gz"
  say "made $build/$name.tar.gz, $(du --si --apparent-size "$build/$name.tar.gz" | cut -f 1)B"
}

package_natively() {
  build_release skidpad launcher
  make_archive "$release_build" "$1"
  (cd "$release_build" && cpack -G DEB) >"$build/package.log" 2>&1 || { cat "$build/package.log" >&2; die "cpack failed"; }
  rm -f "$build"/skidpad_*.deb
  mv "$release_build"/skidpad_*.deb "$build/"
  say made "$build"/skidpad_*.deb
}

package_across() {
  local folder=$release_build-$1 processor=x86_64
  [[ $1 == amd64 ]] || processor=aarch64
  install_packages qemu-user
  unpack_system "$1" "$PWD/$folder/root"
  configure "$folder" ON -DSKIDPAD_RELEASE=ON -DSKIDPAD_TESTS=OFF --toolchain "$PWD/packaging/cross.cmake" "-DCMAKE_SYSTEM_PROCESSOR=$processor" "-DCMAKE_SYSROOT=$PWD/$folder/root"
  build_in "$folder" "" skidpad launcher || die "the build failed"
  make_archive "$folder" "$1" "$PWD/$folder/root"
}

# package [ARCHITECTURE...]
package() {
  local own architecture
  for architecture in "$@"; do
    [[ $architecture =~ ^(amd64|arm64)$ ]] || { say "no package for $architecture; expected amd64 or arm64"; exit 64; }
  done
  has_apt || die "the archive takes its libraries from Debian's packages: run ./dev package in a container of Debian 12"
  own=$(dpkg --print-architecture)
  setup dpkg-dev file llvm-19 "${bundled_packages[@]}"
  for architecture in "${@:-$own}"; do
    if [[ $architecture == "$own" ]]; then package_natively "$own"; else package_across "$architecture"; fi
  done
  (cd "$build" && shopt -s nullglob && sha256sum skidpad-*.tar.gz skidpad_*.deb >SHA256SUMS)
}
