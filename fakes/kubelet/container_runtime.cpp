#include "fakes/kubelet/container_runtime.hpp"

namespace skidpad::fakes::kubelet {

ContainerRuntime::ContainerRuntime(runtime::Runtime& runtime, const KubeletOptions& options)
    : runtime_(runtime),
      file_(options.root_directory + "/" + runtime_stopped_file),
      status_period_(options.node_status_update_frequency),
      last_up_(runtime.now()) {
  if (!runtime_.disk().exists(file_)) up_.set();
}

std::optional<std::string> ContainerRuntime::look() {
  if (runtime_.disk().exists(file_)) {
    up_.reset();
    if (runtime_.now() - last_up_ > 3 * status_period_ && !std::exchange(has_told_, true)) return "container runtime is down";
    return std::nullopt;
  }
  last_up_ = runtime_.now();
  if (is_up()) return std::nullopt;
  up_.set();
  for (const auto& action : std::exchange(put_off_, {})) action();
  if (std::exchange(has_told_, false)) return "";
  return std::nullopt;
}

void ContainerRuntime::when_up(std::function<void()> action) {
  if (is_up()) action();
  else put_off_.push_back(std::move(action));
}

}  // namespace skidpad::fakes::kubelet
