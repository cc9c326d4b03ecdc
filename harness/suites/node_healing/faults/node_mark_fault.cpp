#include "harness/suites/node_healing/faults/node_mark_fault.hpp"

#include "harness/fault/fault_type.hpp"
#include "harness/fault/stored_metadata.hpp"

namespace skidpad::fault {
namespace {

class NodeMarkFault final : public Fault {
 public:
  NodeMarkFault(Scene scene, NodeMark mark, std::vector<TargetMachine> targets) : scene_(scene), mark_(std::move(mark)), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    Json patch;
    if (!mark_.annotation.empty()) patch["metadata"]["annotations"][mark_.annotation] = "true";
    if (!mark_.label.empty()) patch["metadata"]["labels"][mark_.label] = nullptr;
    return change(std::move(patch));
  }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    Json patch;
    if (!mark_.annotation.empty()) patch["metadata"]["annotations"][mark_.annotation] = nullptr;
    if (!mark_.label.empty()) patch["metadata"]["labels"][mark_.label] = mark_.label_value;
    return change(std::move(patch));
  }
  std::string nothing_to_heal() const override { return gone_ == targets_.size() ? "its Node is gone, and the mark with it" : ""; }

  /// The API server said that it is written; whether it is, its store tells.
  Task<Sighting> witness() override {
    Sighting sighting;
    sighting.witness = "etcd";
    sighting.independent = sighting.confirmed = true;
    const std::string& word = mark_.annotation.empty() ? mark_.label : mark_.annotation;
    for (const TargetMachine& target : targets_) {
      const std::string key = "/registry/minions/" + target.name;
      auto stored = co_await scene_.etcd.get(key);
      const bool read = stored && stored.value();
      const StoredMetadata node = read ? stored_metadata(stored.value()->value) : StoredMetadata();
      const bool holds = (mark_.annotation.empty() ? node.labels : node.annotations).contains(word);
      // A healer may have been quicker than this look: a Node that is gone was marked.
      const bool as_wished = stored && (!read || holds == !mark_.annotation.empty());
      sighting.confirmed = sighting.confirmed && as_wished;
      sighting.evidence += (sighting.evidence.empty() ? "" : "; ") + key + (read ? (holds ? " holds " : " does not hold ") + word : " is not there");
    }
    co_return sighting;
  }

 private:
  Task<Result<void>> change(Json patch) {
    gone_ = 0;
    Result<void> done = runtime::success();
    for (const TargetMachine& target : targets_) {
      auto changed = co_await scene_.admin.patch(client::types::nodes, "", target.name, client::PatchType::merge, patch);
      if (!changed && changed.error().code == runtime::ErrorCode::not_found) ++gone_;
      else if (!changed && done) done = runtime::wrap(changed.error(), "marking node " + target.name);
    }
    co_return done;
  }

  Scene scene_;
  NodeMark mark_;
  std::vector<TargetMachine> targets_;
  std::size_t gone_ = 0;
};

}  // namespace

std::unique_ptr<Fault> make_node_mark(Scene scene, NodeMark mark, std::vector<TargetMachine> targets) {
  return std::make_unique<NodeMarkFault>(scene, std::move(mark), std::move(targets));
}

namespace {

constexpr char no_healer[] = "the node healer does not run; expected controllers.node_healer, enabled";

/// What its owner wants of a node.
struct Wish {
  NodeMark mark;
  bool for_healer = true;  ///< else for a control plane that hosts itself
};
const std::array marks{
    language::Word<Wish>{{{"skidpad.dev/skip-remediation", ""}}, "leave_alone", "the node healer never replaces it"},
    language::Word<Wish>{{{"skidpad.dev/paused", ""}}, "pause", "the node healer does nothing about it for now"},
    language::Word<Wish>{{{"skidpad.dev/remediate", ""}}, "replace", "the node healer replaces it although it is well"},
    language::Word<Wish>{{{"", "skidpad.dev/control-plane"}, false}, "retire", "it gives up its part in a control plane that is self_hosted"},
    language::Word<Wish>{{{"", "node-role.kubernetes.io/control-plane", ""}}, "unlabel", "its Node does not say any more that it is of the control plane"},
    language::Word<Wish>{{{"", "skidpad.dev/checkpoints"}, false}, "unprotect", "no checkpointer works there any more, and all else stays"},
};

std::optional<Objection> check_mark(const Circumstances& it) {
  const std::string word = it.settings.text("mark");
  if (language::meaning(marks, word).for_healer) {
    if (!it.controllers.contains("node_healer")) return Objection{"mark", no_healer};
    std::string why = word == "unlabel" ? it.lacks_process("node_healer") : "";
    return why.empty() ? std::nullopt : std::optional(Objection{"target", std::move(why)});
  }
  const NodeSet& planes = it.nodes.at(Role::control_plane);
  const bool all_of_it = std::includes(planes.begin(), planes.end(), it.pool.begin(), it.pool.end());
  if (it.self_hosted && all_of_it && it.count < planes.size()) return std::nullopt;
  return Objection{"mark", "nothing of a control plane could leave the node, or none would be left; expected topology.hosting: self_hosted, and fewer than all control-plane nodes"};
}

}  // namespace

namespace types {

FaultType mark_node() {
  return {.word = "mark_node",
          .about = "an owner's action, not a fault: the Node is marked",
          .lasts = Lasts::as_long_as_asked,
          .keys = {Key{"mark", Need::required, "what its owner wants", language::one_of(marks)}},
          .needs_in_cluster = "the node healer, or a control plane that hosts itself",
          .touches = "Node",
          .touches_how = "marks a Node",
          .effects = {history::Effect::node_marked},
          .object = check_mark,
          .make = [](Order order) { return make_node_mark(order.scene, language::meaning(marks, order.settings.text("mark")).mark, std::move(order.targets)); }};
}

}  // namespace types

}  // namespace skidpad::fault
