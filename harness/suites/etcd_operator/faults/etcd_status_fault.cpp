/// The status of the etcd operator's cluster is emptied, as when its object is brought back from a copy without one.
/// Promise: spec, pods and data stay as they are.
/// Witness: etcd, which has the revision that the API server answered with, or a later one: the operator soon fills the status in again.
#include "harness/cluster/managed_etcd.hpp"
#include "harness/fault/written_object.hpp"
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"

namespace skidpad::fault {
namespace {

class EmptiedStatus final : public LastingFault {
 public:
  explicit EmptiedStatus(Scene scene) : scene_(scene) {}

  Task<Result<void>> inject() override {
    const auto empty = [](Json& object) {
      object["status"] = Json::object();
      return true;
    };
    CO_TRY(const Json written, co_await scene_.admin.update_with_retry(etcd_clusters, cluster::managed_etcd_namespace,
                                                                       cluster::managed_etcd_cluster, empty, /*status=*/true));
    written_at_ = revision_of(written);
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    return witness_write(scene_.etcd,
                         "/registry/" + etcd_clusters.group + "/" + etcd_clusters.plural + "/" + cluster::managed_etcd_namespace + "/" +
                             cluster::managed_etcd_cluster,
                         written_at_);
  }

 private:
  Scene scene_;
  client::Revision written_at_{};
};

}  // namespace

namespace types {

FaultType empty_etcd_status() {
  return {.word = "empty_etcd_status",
          .about = "the status of the EtcdCluster is cleared while its members keep running; the target is ignored",
          .witness = "the object as stored in etcd",
          .needs_in_cluster = "the etcd operator",
          .default_controller = "etcd_operator",
          .effects = {history::Effect::member_hit, history::Effect::etcd_changed},
          .object = needs_operator,
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<EmptiedStatus>(std::move(order).scene); }};
}

}  // namespace types

}  // namespace skidpad::fault
