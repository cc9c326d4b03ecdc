#include "controllers/version_operator/workload_exchange.hpp"

#include "harness/client/kubernetes/emulated_version.hpp"
#include "harness/client/kubernetes/selector.hpp"
#include "harness/client/machines/template_flags.hpp"

namespace skidpad::controllers::version_operator {

using runtime::ErrorCode;
using runtime::find;
using runtime::integer_at;
using runtime::text_at;

namespace {

/// The DaemonSet's updateStrategy before the operator took over the replacement of its pods.
constexpr char strategy_annotation[] = "skidpad.dev/update-strategy-before";

bool belongs_to(const Json& pod, const Json& workload, const client::ResourceType& type) {
  // A Deployment's pods belong to its ReplicaSets, so the pods of two Deployments are told apart by their selectors.
  return type == client::types::daemon_sets ? client::is_controlled_by(pod, workload)
                                            : text_at(client::controller_of(pod), {"kind"}) == "ReplicaSet";
}

}  // namespace

WorkloadExchange::WorkloadExchange(client::KubernetesClient& client, Workload workload, ApiServerProbe* probe)
    : client_(client), workload_(std::move(workload)), probe_(probe) {}

Task<Result<Component>> WorkloadExchange::look(Nodes nodes) {
  auto read = co_await client_.get_shared(workload_.type, system_namespace, workload_.name);
  if (!read) co_return read.error();
  last_read_ = read.value();
  const Json& object = *read.value();
  const bool daemons = workload_.type == client::types::daemon_sets;
  Component component;
  component.name = workload_.name;
  component.kind = workload_.type.kind;
  component.rollout = workload_.rollout;
  const Json& pod_template = find(object, {"spec", "template"});
  const Json& container = container_of(find(pod_template, {"spec"}), workload_.name);
  component.image = text_at(container, {"image"});
  component.offered = version_of_image(component.image);
  component.offered_emulated = client::annotation(pod_template, client::emulated_version_annotation);
  component.owner_emulates = client::emulates_for_its_owner(pod_template, text_at(container, {"name"}));
  component.wanted =
      std::size_t(daemons ? integer_at(object, {"status", "desiredNumberScheduled"}) : integer_at(object, {"spec", "replicas"}, 1));
  component.prepared = client::annotations_of(object).contains(strategy_annotation);
  const std::int64_t generation = integer_at(object, {"metadata", "generation"});
  component.is_offer_unheard = daemons && integer_at(object, {"status", "observedGeneration"}, generation) < generation;
  auto pods = co_await pods_of(read.value());
  if (!pods) co_return pods.error();
  PodQuestion question(workload_.name, workload_.ready_min, probe_);
  question.oldest_kubelet = oldest_kubelet(nodes);
  for (const client::ObjectPointer& pod : pods.value().items) {
    if (!belongs_to(*pod, object, workload_.type) || client::is_pod_finished(*pod)) continue;
    if (client::is_deleting(*pod) && !daemons) continue;
    Instance instance = co_await instance_of(client_, pod, question);
    component.instances.push_back(std::move(instance));
  }
  co_return component;
}

Task<Result<client::ObjectList>> WorkloadExchange::pods_of(client::ObjectPointer workload) {
  client::ListOptions options;
  options.namespace_name = system_namespace;
  for (const auto& [label, value] : find(*workload, {"spec", "selector", "matchLabels"}).items()) {
    options.label_selector += (options.label_selector.empty() ? "" : ",") + label + "=" + value.get<std::string>();
  }
  co_return co_await client_.list(client::types::pods, std::move(options));
}

Task<Result<void>> WorkloadExchange::change(client::KubernetesClient::Change how) {
  auto changed = co_await client_.update_with_retry(workload_.type, system_namespace, workload_.name, std::move(how));
  if (!changed) co_return changed.error();
  co_return runtime::success();
}

Task<Result<void>> WorkloadExchange::offer(PodProgram program) {
  const bool takes_over = workload_.rollout == Rollout::one_by_one;
  client::KubernetesClient::Change set_program = [this, takes_over, program](Json& object) {
    const std::string name = text_at(container_of(find(object, {"spec", "template", "spec"}), workload_.name), {"name"});
    for (Json& container : object["spec"]["template"]["spec"]["containers"]) {
      if (text_at(container, {"name"}) == name) container["image"] = program.image;
    }
    client::emulate_version(object["spec"]["template"], name, program.emulated_version);
    if (program.template_flags) client::machines::set_template_flags(object["spec"]["template"], name, *program.template_flags);
    if (!takes_over || client::annotations_of(object).contains(strategy_annotation)) return true;
    object["metadata"]["annotations"][strategy_annotation] = object["spec"].value("updateStrategy", Json::object()).dump();
    object["spec"]["updateStrategy"] = {{"type", "OnDelete"}};
    return true;
  };
  co_return co_await change(std::move(set_program));
}

Task<Result<void>> WorkloadExchange::replace(Instance instance, PodProgram) {
  client::DeleteOptions this_one;
  this_one.uid = instance.uid;
  auto deleted = co_await client_.remove(client::types::pods, system_namespace, instance.name, std::move(this_one));
  // The pod was already deleted or replaced. The next reconcile observes what is there now.
  const bool gone = !deleted && (deleted.error().code == ErrorCode::not_found || deleted.error().code == ErrorCode::conflict);
  if (!deleted && !gone) co_return deleted.error();
  co_return runtime::success();
}

Task<Result<void>> WorkloadExchange::put_back() {
  client::KubernetesClient::Change give_back = [](Json& object) {
    const std::string before = client::annotation(object, strategy_annotation);
    if (before.empty()) return false;
    object["metadata"]["annotations"].erase(strategy_annotation);
    const auto strategy = runtime::parse_json(before);
    // If somebody changed the strategy meanwhile, keep their change.
    if (strategy && text_at(object, {"spec", "updateStrategy", "type"}) == "OnDelete") object["spec"]["updateStrategy"] = strategy.value();
    return true;
  };
  co_return co_await change(std::move(give_back));
}

}  // namespace skidpad::controllers::version_operator
