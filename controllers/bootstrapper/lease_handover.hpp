/// @file lease_handover.hpp
/// kube-controller-manager does not give its Lease back when it ends, and kube-scheduler cannot once the temporary API server is gone:
/// after the pivot nothing would be controlled or scheduled until both run out, 15 s with the timers of real clusters. So whoever ended
/// the two gives the Leases back in their place.
///
/// Limit: if the two had to start again, as after a power cut, nobody can tell whether a Lease is theirs, and it is left to expire.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::bootstrapper {

/// Waits until nothing listens at `component` any more, and frees the Lease in kube-system if its first holder has it still: that was the
/// temporary one, as no other's pod existed before it led. Gives up after a while; then the Lease runs out.
runtime::Task<void> hand_over_lease(client::KubernetesClient& client, std::string lease_name, runtime::Endpoint component);

}  // namespace skidpad::controllers::bootstrapper
