#include "harness/driver/adopted/killed_runs.hpp"

#include <unistd.h>

#include "harness/cluster/existing_cluster.hpp"
#include "harness/cluster/installed_controllers.hpp"
#include "harness/cluster/installed_objects.hpp"
#include "harness/cluster/object_undo.hpp"
#include "harness/driver/process/process_table.hpp"

namespace skidpad::driver::adopted {

using runtime::Error;
using runtime::ErrorCode;
using namespace std::chrono_literals;

namespace {

/// A namespace is deleted only after its pods, which have a grace period.
constexpr runtime::Duration namespace_gone_max = 3min;

}  // namespace

RunNamespace::Run state_of_run(const std::string& owner, const std::string& this_host) {
  const std::size_t slash = owner.rfind('/');
  if (slash == std::string::npos) return RunNamespace::Run::over;
  if (owner.substr(0, slash) != this_host) return RunNamespace::Run::elsewhere;
  const std::string process = owner.substr(slash + 1);
  const bool is_number = !process.empty() && process.find_first_not_of("0123456789") == std::string::npos;
  if (!is_number || process == std::to_string(::getpid())) return RunNamespace::Run::over;
  // A killed process remains as a zombie until its parent reaps it.
  const auto found = process::find_process(std::strtoll(process.c_str(), nullptr, 10));
  const bool goes_on = found ? found->state != 'Z' : ::access(("/proc/" + process).c_str(), F_OK) == 0;
  return goes_on ? RunNamespace::Run::goes_on : RunNamespace::Run::over;
}

Task<Result<std::vector<RunNamespace>>> namespaces_of_runs(client::KubernetesClient& api) {
  client::ListOptions of_runs;
  of_runs.label_selector = cluster::run_label;
  auto listed = co_await api.list_all(client::types::namespaces, std::move(of_runs));
  if (!listed) co_return listed.error();
  std::vector<RunNamespace> all;
  for (const auto& one : listed.value().items) {
    const std::string owner = client::annotation(*one, cluster::run_owner_annotation);
    all.push_back({client::name_of(*one), owner, state_of_run(owner, api.runtime().host_name())});
  }
  co_return all;
}

Task<Result<void>> remove_run_namespace(client::KubernetesClient& api, std::string name, std::vector<std::string>& undone) {
  runtime::Instant due = api.runtime().now() + namespace_gone_max;
  std::string last = "it is still there";
  bool is_undone = false;
  Result<void> uninstalled = Error(ErrorCode::unavailable, "not tried yet");
  while (api.runtime().now() < due) {
    auto there = co_await api.get(client::types::namespaces, "", name);
    if (!there && there.error().code == ErrorCode::not_found) co_return runtime::success();
    if (!there) last = there.error().message;
    if (there && !is_undone) {
      auto taken_back = co_await cluster::undo_all(api, there.value(), undone);
      // Uninstalls even if an undo has failed, because an installed webhook may be blocking that undo.
      if (!uninstalled && uninstalled.error().code != ErrorCode::invalid) {
        uninstalled = co_await cluster::remove_installed(api, there.value(), undone);
        if (uninstalled || uninstalled.error().code == ErrorCode::invalid) due = api.runtime().now() + namespace_gone_max;
        if (!taken_back && uninstalled) continue;
      }
      if (taken_back) taken_back = co_await cluster::uninstall_controllers(api, there.value());
      if (taken_back) taken_back = uninstalled;
      is_undone = taken_back.has_value();
      if (!is_undone && taken_back.error().code == ErrorCode::invalid) co_return taken_back.error();
      if (!is_undone) last = taken_back.error().message;
    }
    if (there && is_undone && !client::is_deleting(there.value())) {
      auto removed = co_await api.remove(client::types::namespaces, "", name);
      if (!removed && removed.error().code != ErrorCode::not_found) last = removed.error().message;
    }
    co_await api.runtime().sleep_for(500ms);
  }
  co_return Error(ErrorCode::timeout, last);
}

}  // namespace skidpad::driver::adopted
