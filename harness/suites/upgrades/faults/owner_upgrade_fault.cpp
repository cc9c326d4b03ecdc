/// The owner of a cluster upgrades it by the means of its distribution, such as `kubeadm upgrade`. What runs afterwards is judged, not how it came there.
#include <map>

#include "harness/fault/fault_type.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::fault {
namespace {

class OwnerUpgrade final : public LastingFault {
 public:
  explicit OwnerUpgrade(Scene scene) : scene_(scene) {}

  Task<Result<void>> inject() override {
    CO_TRY(before_, co_await release());
    co_return co_await scene_.driver.upgrade();
  }

  /// What the API servers and kubelets say that they are, not the command.
  Task<Sighting> witness() override {
    Sighting sighting;
    sighting.witness = "versions";
    sighting.independent = true;
    auto after = co_await release();
    auto nodes = co_await scene_.admin.list(client::types::nodes);
    if (!after || !nodes) {
      sighting.evidence = after ? nodes.error().message : after.error().message;
      co_return sighting;
    }
    std::map<std::string, std::size_t> kubelets;
    for (const client::ObjectPointer& node : nodes.value().items) ++kubelets[runtime::text_at(*node, {"status", "nodeInfo", "kubeletVersion"})];
    std::vector<std::string> counted;
    for (const auto& [version, count] : kubelets) counted.push_back(std::to_string(count) + " of " + version);
    sighting.confirmed = after.value() != before_;
    sighting.evidence = "the API is " + after.value() + ", before it was " + before_ + "; kubelets: " + runtime::joined(counted, ", ");
    co_return sighting;
  }

 private:
  Task<Result<std::string>> release() {
    auto version = co_await scene_.admin.raw("GET", "/version");
    if (!version) co_return runtime::wrap(version.error(), "asking for the cluster's version");
    CO_TRY(const Json told, runtime::parse_json(version.value()));
    co_return runtime::text_at(told, {"gitVersion"});
  }

  Scene scene_;
  std::string before_;
};

}  // namespace

namespace types {

FaultType owner_upgrade() {
  return {.word = "owner_upgrade",
          .about = "an administrator's action: the cluster is upgraded by a command that the inventory names, such as a script around `kubeadm upgrade`",
          .witness = "the versions that the components report",
          .needs = driver::Capability::owner_upgrade,
          .effects = {history::Effect::upgrade_asked},
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<OwnerUpgrade>(order.scene); }};
}

}  // namespace types
}  // namespace skidpad::fault
