/// The administrator upgrades a cluster with the tools of its distribution, such as `kubeadm upgrade`. Only what runs afterwards is judged,
/// not how it got there.
#include <map>

#include "harness/cluster/existing_cluster.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::fault {
namespace {

class OwnerUpgrade final : public LastingFault {
 public:
  OwnerUpgrade(Scene scene, driver::ReleaseChange change) : scene_(scene), change_(change) {}

  Task<Result<void>> inject() override {
    CO_TRY(before_, co_await versions());
    co_return co_await scene_.driver.upgrade(change_);
  }

  Task<bool> is_under_way() override {
    const auto now = co_await versions();
    if (!now || before_.api.empty()) co_return false;
    const auto is_new = [this](const auto& kubelets) { return kubelets.second > before_.kubelets[kubelets.first]; };
    co_return now.value().api != before_.api || std::ranges::any_of(now.value().kubelets, is_new);
  }

  /// Checks the versions that the API servers and kubelets report, not the command's result. A kubelet that has just restarted gets time to
  /// report.
  Task<Confirmation> witness() override {
    runtime::Runtime& runtime = scene_.driver.runtime();
    const runtime::Instant due = runtime.now() + std::chrono::minutes(1);
    auto after = co_await versions();
    while ((!after || (after.value().api != before_.api && !has_arrived(after.value()))) && runtime.now() < due) {
      co_await runtime.sleep_for(std::chrono::seconds(1));
      after = co_await versions();
    }
    Confirmation confirmation{.witness = "versions", .independent = true};
    if (!after) {
      confirmation.evidence = after.error().message;
      co_return confirmation;
    }
    std::vector<std::string> counted;
    for (const auto& [version, count] : after.value().kubelets) counted.push_back(std::to_string(count) + " of " + version);
    confirmation.confirmed = after.value().api != before_.api && has_arrived(after.value());
    confirmation.evidence =
        "the API is " + after.value().api + ", before it was " + before_.api + "; kubelets: " + runtime::joined(counted, ", ");
    if (!has_arrived(after.value())) confirmation.evidence += "; expected " + goal() + " everywhere";
    co_return confirmation;
  }

 private:
  struct Versions {
    std::string api;
    std::map<std::string, std::size_t> kubelets;
  };

  Task<Result<Versions>> versions() {
    auto version = co_await scene_.admin.raw("GET", "/version");
    if (!version) co_return runtime::wrap(version.error(), "asking for the cluster's version");
    CO_TRY(const Json told, runtime::parse_json(version.value()));
    CO_TRY(const auto nodes, co_await scene_.admin.list(client::types::nodes));
    Versions found{runtime::text_at(told, {"gitVersion"})};
    for (const client::ObjectPointer& node : nodes.items) {
      ++found.kubelets[runtime::text_at(*node, {"status", "nodeInfo", "kubeletVersion"})];
    }
    co_return found;
  }

  /// "" if any other release will do.
  std::string goal() const {
    const cluster::ExistingCluster* const existing = scene_.driver.existing();
    if (existing == nullptr) return "";
    return change_ == driver::ReleaseChange::rollback ? existing->spec.release : existing->upgrade_to;
  }

  bool has_arrived(const Versions& now) const {
    const auto wanted = runtime::parse_version(goal());
    const auto is_wanted = [&wanted](const std::string& text) {
      const auto version = runtime::parse_version(text);
      return version && runtime::compare(version.value(), wanted.value()) == 0;
    };
    return !wanted ||
           (is_wanted(now.api) && std::ranges::all_of(now.kubelets, [&](const auto& kubelets) { return is_wanted(kubelets.first); }));
  }

  Scene scene_;
  driver::ReleaseChange change_;
  Versions before_;
};

std::unique_ptr<Fault> make_owner_upgrade(Order order) {
  return std::make_unique<OwnerUpgrade>(order.scene,
                                        order.settings.flag("rollback") ? driver::ReleaseChange::rollback : driver::ReleaseChange::upgrade);
}

}  // namespace

namespace types {

FaultType owner_upgrade() {
  return {.word = "owner_upgrade",
          .about =
              "an administrator's action: the cluster is upgraded by a command that the inventory names, such as a script around `kubeadm "
              "upgrade`",
          .witness = "the versions that the components report",
          .keys = {Key{"rollback", Need::optional,
                       "true: the command `rollback` runs instead, and must bring back the release with which the run began",
                       language::FlagRule{}},
                   Key{"background", Need::optional,
                       "true: the next fault begins as soon as an API server or a kubelet has another release", language::FlagRule{}}},
          .needs = driver::Capability::owner_upgrade,
          .effects = {history::Effect::upgrade_asked},
          .make = make_owner_upgrade};
}

}  // namespace types
}  // namespace skidpad::fault
