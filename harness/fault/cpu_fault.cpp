#include "harness/fault/hog_fault.hpp"
#include "harness/fault/pod_trouble_fault.hpp"
#include "harness/fault/shortage_fault.hpp"
#include "harness/fault/slowed_containers.hpp"

namespace skidpad::fault::types {

FaultType cpu_pressure() {
  const auto in_pods = [](Order order) {
    return has_our_kubelet(*order.pods.front()) ? make_throttling(order) : make_processor_hog(order);
  };
  return {.word = "cpu_pressure",
          .about = "other programs use the CPU time of the pods or nodes",
          .details =
              "On `process`, pods are frozen for that share of every 100 ms, up to 90%. Elsewhere, a busy loop runs in the container for "
              "each CPU of that share, rounded up.",
          .witness = "a check on the node or in the pod",
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_on_one_node,
          .keys = {Key{"load", Need::optional, "share that they use of the container's CPU limit, or else of all CPUs",
                       language::ShareRule{}, runtime::Ratio{1, 1}},
                   pod_scope()},
          .needs = driver::Capability::withhold_processors,
          .effects = {history::Effect::member_hit, history::Effect::member_slowed},
          .make =
              [](Order order) {
    client::machines::Shortage shortage{.of = client::machines::Supply::processors, .share = *order.settings.share("load")};
    return make_shortage_fault(order.scene, std::move(shortage), std::move(order.targets));
  },
          .on_pods = {.make = in_pods, .falls_back = any_pod, .needs_only_real_pods = true}};
}

}  // namespace skidpad::fault::types
