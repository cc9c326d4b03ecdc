#include "harness/suites/node_healing/faults/node_mark_fault.hpp"

#include "harness/fault/fault_type.hpp"
#include "harness/fault/node_edit.hpp"
#include "harness/fault/stored_metadata.hpp"
#include "harness/fault/stored_object.hpp"

namespace skidpad::fault {
namespace {

NodeEdit edit_for(const Scene& scene, const NodeMark& mark) {
  return mark.annotation.empty() ? NodeEdit(scene, "label " + mark.label, std::nullopt)
                                 : NodeEdit(scene, "annotation " + mark.annotation, "true");
}

class NodeMarkFault final : public Fault {
 public:
  NodeMarkFault(Scene scene, NodeMark mark, std::vector<TargetMachine> targets)
      : scene_(scene), mark_(std::move(mark)), edit_(edit_for(scene, mark_)), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      const auto marked = co_await edit_.apply(target.name);
      if (!marked && marked.error().code != runtime::ErrorCode::not_found) {
        co_return runtime::wrap(marked.error(), "marking node " + target.name);
      }
      missing_ += marked ? 0 : 1;
    }
    co_return runtime::success();
  }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override { return edit_.take_back(); }
  std::string without_effect() const override { return missing_ == targets_.size() ? "there is no Node to mark" : edit_.without_effect(); }
  std::string nothing_to_heal() const override {
    return missing_ + edit_.gone() == targets_.size() ? "its Node is gone, and the mark with it" : "";
  }

  /// The API server has acknowledged the write; its store shows whether it really happened.
  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = store_name(scene_);
    confirmation.independent = confirmation.confirmed = true;
    const std::string& word = mark_.annotation.empty() ? mark_.label : mark_.annotation;
    for (const TargetMachine& target : targets_) {
      const std::string key = "/registry/minions/" + target.name;
      auto stored = co_await read_stored(scene_, key);
      const bool read = stored && stored.value();
      const StoredMetadata node = read ? stored_metadata(stored.value()->value) : StoredMetadata();
      const bool holds = (mark_.annotation.empty() ? node.labels : node.annotations).contains(word);
      // A healer may have been faster than this check: a Node that is gone counts as marked.
      const bool as_requested = stored && (!read || holds == !mark_.annotation.empty());
      confirmation.confirmed = confirmation.confirmed && as_requested;
      confirmation.evidence +=
          (confirmation.evidence.empty() ? "" : "; ") + key + (read ? (holds ? " holds " : " does not hold ") + word : " is not there");
    }
    co_return confirmation;
  }

 private:
  Scene scene_;
  NodeMark mark_;
  NodeEdit edit_;
  std::vector<TargetMachine> targets_;
  std::size_t missing_ = 0;  ///< targets without a Node
};

}  // namespace

std::unique_ptr<Fault> make_node_mark(Scene scene, NodeMark mark, std::vector<TargetMachine> targets) {
  return std::make_unique<NodeMarkFault>(scene, std::move(mark), std::move(targets));
}

namespace {

constexpr char no_healer[] = "the node healer does not run; expected controllers.node_healer, enabled";

/// What the administrator requests for a node.
struct MarkRequest {
  NodeMark mark;
  bool for_healer = true;  ///< if false, it is meant for a self-hosted control plane
};
const std::array marks{
    language::Word<MarkRequest>{{{"skidpad.dev/skip-remediation", ""}}, "leave_alone", "no healer ever replaces it"},
    language::Word<MarkRequest>{{{"skidpad.dev/paused", ""}}, "pause", "its healer pauses its work on the node"},
    language::Word<MarkRequest>{{{"skidpad.dev/remediate", ""}}, "replace", "its healer replaces it although it is healthy"},
    language::Word<MarkRequest>{{{"", "skidpad.dev/control-plane"}, false}, "retire", "the node leaves the self-hosted control plane"},
    language::Word<MarkRequest>{{{"", "node-role.kubernetes.io/control-plane"}}, "unlabel", "the Node loses its control plane label"},
    language::Word<MarkRequest>{
        {{"", "skidpad.dev/checkpoints"}, false}, "unprotect", "the checkpointer is removed from the node, and everything else stays"},
};

std::optional<Objection> check_mark(const Circumstances& it) {
  const std::string word = it.settings.text("mark");
  if (language::meaning(marks, word).for_healer) {
    const NodeSet& workers = it.nodes.at(Role::worker);
    const bool spares_workers = std::ranges::find_first_of(it.pool, workers) == it.pool.end();
    if (spares_workers && it.controllers.contains("control_plane_healer")) return std::nullopt;
    if (!it.controllers.contains("node_healer")) return Objection{"mark", no_healer};
    std::string why = word == "unlabel" ? it.lacks_process("node_healer") : "";
    return why.empty() ? std::nullopt : std::optional(Objection{"target", std::move(why)});
  }
  const NodeSet& planes = it.nodes.at(Role::control_plane);
  const bool all_of_it = std::includes(planes.begin(), planes.end(), it.pool.begin(), it.pool.end());
  if (it.self_hosted && all_of_it && it.count < planes.size()) return std::nullopt;
  return Objection{"mark",
                   "nothing of a control plane could leave the node, or none would be left; expected topology.hosting: self_hosted, and "
                   "fewer than all control-plane nodes"};
}

}  // namespace

namespace types {

FaultType mark_node() {
  return {.word = "mark_node",
          .about = "an administrator's action: a label or annotation that controllers act on is changed on the Node",
          .witness = "the object as stored in etcd",
          .lasts = Lasts::as_long_as_asked,
          .keys = {Key{"mark", Need::required, "what the administrator requests", language::one_of(marks)}},
          .needs_in_cluster = "the node healer, or a self-hosted control plane",
          .touches = "Node",
          .touches_how = "marks a Node",
          .effects = {history::Effect::node_marked},
          .object = check_mark,
          .make = [](Order order) {
    return make_node_mark(order.scene, language::meaning(marks, order.settings.text("mark")).mark, std::move(order.targets));
  }};
}

}  // namespace types

}  // namespace skidpad::fault
