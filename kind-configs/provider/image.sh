#!/bin/sh
# Packs an installation of skidpad as a container image, so that kind's nodes need neither a registry nor a build.
#     image.sh ARCHIVE IMAGE SKIDPAD PROGRAM...    PROGRAM: fakes/NAME or controllers/NAME
# The programs are where the image of the Dockerfile has them. There is no shell.
set -eu
umask 022
archive=$1 image=$2 skidpad=$3
shift 3
work=$archive.parts
own=$work/root/usr/libexec/skidpad
trap 'rm -rf "$work"' EXIT
mkdir -p "$own/bin" "$own/fakes" "$own/controllers" "$work/root/tmp"
chmod 1777 "$work/root/tmp"

# take PROGRAM NAME: with the libraries that it needs.
take() {
  install -m 755 "$1" "$own/bin/$2"
  ldd "$1" 2>/dev/null | sed -n 's|^[^/]*\(/.*\) (0x.*|\1|p' | while read -r library; do install -D -m 755 "$library" "$work/root$library"; done
}

if [ -e "${skidpad%/*}/../lib/ld.so" ]; then # the release archive, which has its own libraries
  cp -R "${skidpad%/*}" "${skidpad%/*}/../lib" "$own/"
  chmod -R a+rX "$own"
else
  take "$skidpad" skidpad
  strip "$own/bin/skidpad" 2>/dev/null || true
  if etcdctl=$(command -v etcdctl); then take "$etcdctl" etcdctl; fi
fi
ln -s libexec/skidpad/bin "$work/root/usr/bin"
for program; do ln -s ../bin/skidpad "$own/$program"; done

cd "$work"
libraries=$(cd root && find . -name '*.so*' | sed 's|^\.||; s|/[^/]*$||' | sort -u | paste -sd: -)
tar -C root --owner=0 --group=0 --sort=name --mtime=@0 -cf layer.tar .
cat >config.json <<END
{"architecture": "$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')", "os": "linux",
 "config": {"Entrypoint": ["/usr/libexec/skidpad/fakes/workload"],
            "Env": ["PATH=/usr/libexec/skidpad/bin:/usr/libexec/skidpad/controllers", "LD_LIBRARY_PATH=$libraries"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -d' ' -f1)"]}}
END
printf '[{"Config": "config.json", "RepoTags": ["%s"], "Layers": ["layer.tar"]}]\n' "$image" >manifest.json
tar -cf "$archive" manifest.json config.json layer.tar
