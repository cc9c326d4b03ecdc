#include "harness/machines/node_container_shell.hpp"

namespace skidpad::machines {
namespace {

// k3s and RKE2 have a containerd of their own, possibly beside another.
constexpr const char* container_shell_script = R"SH(
PATH=$PATH:/var/lib/rancher/rke2/bin
for socket in "$2" /run/k3s/containerd/containerd.sock /run/containerd/containerd.sock /run/crio/crio.sock /run/cri-dockerd.sock; do
  [ -S "$socket" ] || continue
  if crictl -r "unix://$socket" inspect "$1" >/dev/null 2>&1 </dev/null; then exec crictl -r "unix://$socket" exec -i "$1" /bin/sh; fi
  case $socket in *containerd*) ;; *) continue ;; esac
  if ctr -a "$socket" -n k8s.io containers info "$1" >/dev/null 2>&1 </dev/null; then
    exec ctr -a "$socket" -n k8s.io tasks exec --exec-id "skidpad-$$" "$1" /bin/sh
  fi
done
echo 'neither crictl nor ctr finds the container' >&2
exit 1
)SH";

}  // namespace

std::vector<std::string> container_shell_command(const std::string& container_id, const std::string& socket) {
  return {"/bin/sh", "-c", container_shell_script, "sh", container_id.substr(container_id.rfind('/') + 1), socket};
}

}  // namespace skidpad::machines
