/// The administrator asks the etcd operator for a second cluster, on other ports of the same workers, and later deletes it.
/// Promise: each such fault uses the same name, so that a later one runs into any leftovers of an earlier one. Before the deletion each
/// member is asked for a linearizable read.
#include "harness/cluster/managed_etcd.hpp"
#include "harness/suites/etcd_operator/faults/asked_object_fault.hpp"
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"

namespace skidpad::fault {
namespace {

constexpr char name[] = "added";
constexpr std::uint16_t client_port = 2479;

class AddedEtcd final : public AskedObjectFault {
 public:
  AddedEtcd(Scene scene, std::uint32_t size) : AskedObjectFault(scene, etcd_clusters, cluster::managed_etcd_cluster, name), size_(size) {}

 private:
  void adapt(Json& spec) const override {
    for (const char* of_the_first : {"TLS", "paused"}) spec.erase(of_the_first);
    spec["size"] = size_;
    spec["pod"].update(Json{{"clientPort", client_port}, {"peerPort", client_port + 1}, {"metricsPort", client_port + 3}});
  }

  Task<Result<Json>> outcome_of(Json object) override {
    client::ListOptions members;
    members.namespace_name = cluster::managed_etcd_namespace;
    members.label_selector = std::string("etcd_cluster=") + name;
    CO_TRY(const client::ObjectList pods, co_await scene().admin.list_all(client::types::pods, std::move(members)));
    std::size_t serving = 0;
    for (const client::ObjectPointer& pod : pods.items) {
      std::string address = runtime::text_at(*pod, {"status", "hostIP"});
      const bool answers = co_await serves(std::move(address));
      serving += answers ? 1 : 0;
    }
    Json outcome = {{"size", size_},
                    {"serving", serving},
                    {"phase", runtime::text_at(object, {"status", "phase"})},
                    {"reason", runtime::text_at(object, {"status", "reason"})}};
    co_return outcome;
  }

  Task<bool> serves(std::string address) {
    if (address.empty()) co_return false;
    client::EtcdClientOptions options;
    options.endpoints.push_back({std::move(address), client_port});
    client::EtcdClient member(scene().driver.runtime(), std::move(options));
    const auto read = co_await member.get("health");
    co_return read.has_value();
  }

  std::uint32_t size_;
};

std::optional<Objection> needs_hosts(const Circumstances& it) {
  if (auto found = needs_operator(it)) return found;
  return check_etcd_size(it.settings.count("size").value_or(1), it);
}

}  // namespace

namespace types {

FaultType add_etcd() {
  return {.word = "add_etcd",
          .about = "an administrator's action: a second EtcdCluster is created, and deleted after `duration`; the target is ignored",
          .witness = "the object as stored in etcd",
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_in_the_cluster,
          .keys = {Key{"size", Need::optional, "number of voting members: 1, 3, 5 or 7; 1 when absent", language::CountRule{1, 7}}},
          .needs_in_cluster = "the etcd operator",
          .default_controller = "etcd_operator",
          .effects = {history::Effect::object_asked},
          .object = needs_hosts,
          .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<AddedEtcd>(order.scene, order.settings.count("size").value_or(1));
  }};
}

}  // namespace types

}  // namespace skidpad::fault
