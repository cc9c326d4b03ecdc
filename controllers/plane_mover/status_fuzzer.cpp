// Instrumented: controllers/plane_mover/status.cpp harness/client/kubernetes/cluster_topology.cpp
#include "controllers/plane_mover/status.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::controllers::plane_mover {

/// Administrators can edit the whole ClusterTopology.
SKIDPAD_FUZZ(
    status,
    {R"({"spec":{"type":"separated-planes","etcd":5,"controlPlane":2,"workers":1,"etcdScalePolicy":{"min":1,"max":3,"increment":2}}})",
     R"({"status":{"seats":[{"name":"a","role":"etcd","etcd":true}],"step":{"action":"AddingMember","seat":{"name":"a"}},)"
     R"("lastNumber":{"etcd":2},"conditions":[{"type":"Settled"}]}})"}) {
  const auto object = runtime::parse_json(input, 50);
  if (!object) return false;
  const auto status = status_of(object.value());
  if (!status) return false;
  const Json written = status_json(object.value(), status.value(), "", {});
  const auto same = status_of({{"status", written}});
  fuzzing::expect(same && status_json(object.value(), same.value(), "", {}) == written, "the status does not come back as it was written");
  return true;
}

}  // namespace skidpad::controllers::plane_mover
