#include "harness/machines/kubeadm_exchange.hpp"

#include "harness/client/machines/unit_program.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::machines {
namespace {

constexpr int exit_not_staged = 66;

constexpr const char* staged_release_prelude = R"SH(set -ef
root=$1 releases=$1$2 release=$3 file=$1$4 bytes=$5
[ -x "$releases/$release/kubelet" ] || exit 66
)SH";

// The kubelet ignores files whose names begin with a dot.
constexpr const char* replace_manifest_script = R"SH(new=${file%/*}/.${file##*/}.new
trap 'rm -f "$new"' EXIT
cp -p "$file" "$new"
cat >"$new"
[ "$(wc -c <"$new")" -eq "$bytes" ] || { echo "the manifest did not arrive whole" >&2; exit 1; }
sync "$new"
mv -f "$new" "$file"
)SH";

constexpr const char* replace_kubelet_script = R"SH(kubelet=$releases/$release/kubelet
[ "$(cat "$releases/running" 2>/dev/null)" != "$release" ] || exit 0
"$kubelet" --version >/dev/null
rm -f "$releases/running"

knows() { ! "$kubelet" "$1" --version 2>&1 | grep -q 'unknown flag'; }
settings=$root/var/lib/kubelet/kubeadm-flags.env original=$releases/kubeadm-flags.env
[ -s "$original" ] || cp "$settings" "$original"
flags=$(sed -n 's/^KUBELET_KUBEADM_ARGS="\(.*\)"$/\1/p' "$original")
# From v1.35 on, a kubelet refuses cgroup v1 by default.
[ ! -d "$root/sys/fs/cgroup/memory" ] || flags="$flags --fail-cgroupv1=false"
kept=
for flag in $flags; do
  if knows "$flag"; then kept="$kept $flag"; fi
done
printf 'KUBELET_KUBEADM_ARGS="%s"\n' "${kept# }" >"$settings.new"
mv -f "$settings.new" "$settings"

ln -sf "$kubelet" "$file.new"
mv -f "$file.new" "$file"
systemctl restart --no-block kubelet
echo "$release" >"$releases/running"
)SH";

}  // namespace

Task<Result<void>> KubeadmExchange::exchange_kubelet(std::string node, std::string image) {
  CO_TRY(co_await run_for_release(std::move(node), std::move(image), replace_kubelet_script, "/usr/bin/kubelet", ""));
  co_return runtime::success();
}

Task<Result<void>> KubeadmExchange::exchange_static_pod(std::string node, std::string pod, PodProgram program) {
  const std::string file = std::string(static_pod_directory) + "/" + pod + ".yaml";
  CO_TRY(const std::string before, co_await run_for_release(node, program.image, "cat \"$file\"", file, ""));
  const auto after = with_image(before, pod, program);
  if (!after) co_return wrap(after.error(), "node " + node + ": " + file);
  if (after.value() == before) co_return runtime::success();
  CO_TRY(co_await run_for_release(node, program.image, replace_manifest_script, file, after.value()));
  co_return runtime::success();
}

Task<Result<std::string>> KubeadmExchange::run_for_release(std::string node, std::string image, std::string script, std::string file,
                                                           std::string input) {
  const std::string release = image.substr(image.rfind(':') + 1);
  const runtime::Error not_staged(runtime::ErrorCode::not_found, "node " + node + " has no image " + image);
  if (!runtime::parse_version(release) || release.find('/') != std::string::npos) co_return not_staged;
  std::vector<std::string> command = words("/bin/sh", "-c", staged_release_prelude + script, "sh", root_, staged_releases_directory,
                                           release, file, std::to_string(input.size()));
  CO_TRY(CommandOutput done, co_await run_(node, std::move(command), std::move(input), std::chrono::minutes(1)));
  if (done.exit_code == exit_not_staged) co_return not_staged;
  if (done.exit_code != 0) co_return runtime::Error(runtime::ErrorCode::io, "node " + node + ": replacing " + file + ": " + done.error);
  co_return std::move(done.output);
}

}  // namespace skidpad::machines
