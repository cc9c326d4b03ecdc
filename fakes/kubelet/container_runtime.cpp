#include "fakes/kubelet/container_runtime.hpp"

namespace skidpad::fakes::kubelet {

ContainerRuntime::ContainerRuntime(runtime::Runtime& runtime, const KubeletOptions& options)
    : runtime_(runtime), file_(options.root_directory + "/" + runtime_stopped_file), status_period_(options.node_status_update_frequency) {
  if (!runtime_.disk().exists(file_)) up_.set();
}

runtime::Task<void> ContainerRuntime::watch(std::function<void(std::string not_ready)> tell) {
  runtime::Instant last_up = runtime_.now();
  bool has_told = false;
  for (;;) {
    co_await runtime_.sleep_for(status_period_ / 2);
    if (runtime_.disk().exists(file_)) {
      up_.reset();
      if (runtime_.now() - last_up > 3 * status_period_ && !std::exchange(has_told, true)) tell("container runtime is down");
      continue;
    }
    last_up = runtime_.now();
    if (is_up()) continue;
    up_.set();
    if (std::exchange(has_told, false)) tell("");
    for (const auto& action : std::exchange(put_off_, {})) action();
  }
}

void ContainerRuntime::when_up(std::function<void()> action) {
  if (is_up()) action();
  else put_off_.push_back(std::move(action));
}

}  // namespace skidpad::fakes::kubelet
