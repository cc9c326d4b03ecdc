#include "harness/fault/hog_fault.hpp"
#include "harness/fault/pod_trouble_fault.hpp"
#include "harness/fault/shortage_fault.hpp"

namespace skidpad::fault::types {
namespace {

bool is_memory_size(std::string_view text) {
  const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  return digits >= 1 && digits <= 6 && text.front() != '0' && (text.substr(digits) == "Mi" || text.substr(digits) == "Gi");
}

std::optional<Objection> check_amount(const Circumstances& it) {
  const bool has_size = it.settings.has("size");
  if (has_size && !it.is_on_pods) return Objection{"size", "is for pods; expected `used`, or a target such as {pods: \"app=db\"}"};
  if (has_size != it.settings.has("used")) return std::nullopt;
  return Objection{
      "used", has_size ? "contradicts `size`; expected one of the two" : "is missing; expected a share such as 95%, or `size` for pods"};
}

}  // namespace

FaultType memory_pressure() {
  return {.word = "memory_pressure",
          .about = "another program uses up the memory of the pods or nodes",
          .details =
              "If a node runs out of memory, the kernel kills that program first. A container that exceeds its limit is OOMKilled, and "
              "restarts without the program; under cgroup v1, only its largest process is killed.",
          .witness = "a check on the node or in the pod",
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_on_one_node,
          .keys = {Key{"used", Need::optional,
                       "share of the node's memory in use, such as 95%; for pods, the share of the container's limit that it takes",
                       language::ShareRule{}},
                   Key{"size", Need::optional, "for pods, in place of `used`: how much it takes",
                       language::TextRule{"^[1-9][0-9]{0,5}[MG]i$", is_memory_size, "a size such as 256Mi or 2Gi"}},
                   pod_scope()},
          .needs = driver::Capability::withhold_memory,
          .effects = {history::Effect::member_hit, history::Effect::member_slowed},
          .object = check_amount,
          .make =
              [](Order order) {
    client::machines::Shortage shortage{.of = client::machines::Supply::memory, .share = *order.settings.share("used")};
    return make_shortage_fault(order.scene, std::move(shortage), std::move(order.targets));
  },
          .on_pods = {.make = make_memory_hog, .falls_back = any_pod, .needs_only_real_pods = true}};
}

}  // namespace skidpad::fault::types
