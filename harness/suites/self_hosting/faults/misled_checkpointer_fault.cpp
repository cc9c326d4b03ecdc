#include "harness/suites/self_hosting/faults/misled_checkpointer_fault.hpp"

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {
namespace {

constexpr char checkpointer[] = "skidpad:pod-checkpointer";
constexpr int questions_max = 60;

class MisledCheckpointer final : public Fault {
 public:
  MisledCheckpointer(Scene scene, Misleading how, std::vector<TargetMachine> targets) : scene_(scene), how_(std::move(how)), targets_(std::move(targets)) {
    for (const std::string& server : scene_.admin.config().servers) {
      client::Kubeconfig config = scene_.admin.config();
      config.servers = {server};
      servers_.push_back(std::make_unique<client::KubernetesClient>(scene_.driver.runtime(), std::move(config)));
    }
  }

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      std::string lists = how_.lists;
      if (how_.before_newest) {
        CO_TRY(const client::Revision newest, co_await newest_pod_of(target.name));
        lists = "resourceVersionMatch=Exact&resourceVersion=" + std::to_string(newest - 1);
      }
      const Json answers = {{"user", checkpointer}, {"lists", lists}, {"objects", how_.objects}};
      CO_TRY(co_await tell_all("PUT", target, answers.dump()));
    }
    co_return runtime::success();
  }

  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    Result<void> healed = runtime::success();
    for (const TargetMachine& target : targets_) {
      auto told = co_await tell_all("DELETE", target, "");
      if (!told && healed) healed = std::move(told);
    }
    co_return healed;
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "API servers";
    confirmation.independent = confirmation.confirmed = true;
    for (const TargetMachine& target : targets_) {
      bool misled = false;
      for (int look = 0; look < questions_max && !misled; ++look) {
        co_await scene_.driver.runtime().sleep_for(std::chrono::milliseconds(500));
        for (const auto& server : servers_) {
          auto count = co_await server->raw("GET", path_of(target));
          misled = misled || (count && count.value() != "0");
        }
      }
      confirmation.confirmed = confirmation.confirmed && misled;
      confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + std::string("they misled ") + (misled ? "" : "nobody on ") + target.name;
    }
    co_return confirmation;
  }

 private:
  static std::string path_of(const TargetMachine& target) { return "/debug/wrong-answers/" + target.address; }

  /// To mislead, one that hears it is enough. To end it all must, but those that have never heard it.
  Task<Result<void>> tell_all(std::string method, const TargetMachine& target, std::string body) {
    const bool begins = method == "PUT";
    Result<void> told = runtime::success();
    for (std::size_t index = 0; index < servers_.size(); ++index) {
      if (!begins && !told_.contains({target.name, index})) continue;
      if (begins) told_.emplace(target.name, index);
      auto answer = co_await servers_[index]->raw(method, path_of(target), body);
      if (!answer) told = answer.error();
      if (answer.has_value() != begins) told_.erase({target.name, index});
    }
    const auto first = told_.lower_bound({target.name, 0});
    co_return begins&& first != told_.end() && first->first == target.name ? runtime::success() : told;
  }

  Task<Result<client::Revision>> newest_pod_of(std::string node) {
    client::ListOptions there;
    there.field_selector = "spec.nodeName=" + node;
    CO_TRY(const client::ObjectList pods, co_await scene_.admin.list_all(client::types::pods, std::move(there)));
    client::Revision newest = 0;
    for (const auto& pod : pods.items) {
      CO_TRY(const auto stored, co_await scene_.etcd.get("/registry/pods/" + client::key_of(*pod)));
      if (stored) newest = std::max(newest, stored->create_revision);
    }
    co_return newest;
  }

  Scene scene_;
  Misleading how_;
  std::vector<TargetMachine> targets_;
  std::vector<std::unique_ptr<client::KubernetesClient>> servers_;
  std::set<std::pair<std::string, std::size_t>> told_;  ///< targets, and servers that mislead them
};

}  // namespace

std::unique_ptr<Fault> make_misled_checkpointer(Scene scene, Misleading how, std::vector<TargetMachine> targets) {
  return std::make_unique<MisledCheckpointer>(scene, std::move(how), std::move(targets));
}

namespace {

const std::array wrong_answers{
    language::Word<Misleading>{{.lists = "labelSelector=component%21%3Dkube-apiserver", .objects = true}, "partial", "lists lack the node's API server"},
    language::Word<Misleading>{{.before_newest = true}, "old", "lists are from before the node's newest pod was created"},
    language::Word<Misleading>{{.lists = "labelSelector=nothing"}, "nothing", "the API seems to hold no object"},
};

}  // namespace

std::optional<Objection> needs_checkpoints(const Circumstances& it) {
  if (it.self_hosted) return std::nullopt;
  return Objection{"kind", "there is no checkpointer; expected topology.hosting to be self_hosted"};
}

namespace types {

FaultType mislead_checkpointer() {
  return {.word = "mislead_checkpointer",
          .about = "API servers give wrong answers to the node's checkpointer only; needs skidpad's own kube-apiserver",
          .witness = "the API servers' own report",
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_on_one_node,
          .keys = {Key{"answers", Need::required, "what is wrong with them", language::one_of(wrong_answers)}},
          .needs_in_cluster = "a self-hosted control plane",
          .self_hosted_only = true,
          .needs_our = "kube-apiserver",
          .needs_our_because = "the real kube-apiserver cannot be made to give wrong responses",
          .effects = {history::Effect::calls_failing},
          .object = needs_checkpoints,
          .make = [](Order order) {
            return make_misled_checkpointer(order.scene, language::meaning(wrong_answers, order.settings.text("answers")), std::move(order.targets));
          }};
}

}  // namespace types

}  // namespace skidpad::fault
