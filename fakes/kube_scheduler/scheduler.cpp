#include "fakes/kube_scheduler/scheduler.hpp"

namespace skidpad::fakes::kube_scheduler {

using client::ErrorCode;
using client::EventType;
using client::PatchType;
using runtime::find;
using runtime::list_at;
using runtime::Task;
using runtime::text_at;

namespace types = client::types;

namespace {

client::InformerOptions living_pods() {
  client::InformerOptions options;
  options.field_selector = "status.phase!=Succeeded,status.phase!=Failed";
  return options;
}

client::EventRecorderOptions recorder_options(const std::string& name) {
  client::EventRecorderOptions options;
  options.component = name;
  options.new_style = true;
  return options;
}

/// Which refusals of a pod a new or changed node may undo. @param before  null for a new one
PluginSet helped_by_node(const PodFacts& pod, const Json* before, const Json& now) {
  const auto newly = [&](const auto& fits) { return fits(now) && (before == nullptr || !fits(*before)); };
  PluginSet plugins = 0;
  if (newly([&](const Json& node) { return matches_node_selection(pod.spec(), node); })) plugins = plugins | Plugin::node_affinity;
  if (newly([&](const Json& node) { return !check_taints(pod, node); })) plugins = plugins | Plugin::taint_toleration;
  if (newly([](const Json& node) { return !runtime::bool_at(node, {"spec", "unschedulable"}); })) plugins = plugins | Plugin::node_unschedulable;
  if (before == nullptr) return plugins | Plugin::node_name | Plugin::node_ports | Plugin::node_resources_fit | Plugin::volumes | Plugin::topology_spread | Plugin::inter_pod_affinity;
  if (client::labels_of(*before) != client::labels_of(now)) plugins = plugins | Plugin::topology_spread | Plugin::inter_pod_affinity | Plugin::volumes;
  if (find(*before, {"status", "allocatable"}) != find(now, {"status", "allocatable"})) plugins = plugins | Plugin::node_resources_fit;
  return plugins;
}

/// Whether a rule of the pod about others speaks of one with these labels.
bool speaks_of(const Json& rules, const Json& labels) {
  for (const Json& rule : rules) {
    const auto selector = client::Selector::from_label_selector(find(rule, {"labelSelector"}));
    if (selector && selector.value().matches(labels)) return true;
  }
  return false;
}

/// Which refusals of a pod another pod may undo by coming, changing or going.
/// @param labels_before  what it was called before its labels changed, or null
PluginSet helped_by_pod(const PodFacts& pod, const Json& other, bool gone, const Json* labels_before = nullptr) {
  const Json& labels = client::labels_of(other);
  const char* required = "requiredDuringSchedulingIgnoredDuringExecution";
  PluginSet plugins = 0;
  if (speaks_of(list_at(pod.spec(), {"topologySpreadConstraints"}), labels)) plugins = plugins | Plugin::topology_spread;
  if (gone || speaks_of(list_at(pod.spec(), {"affinity", "podAffinity", required}), labels)) plugins = plugins | Plugin::inter_pod_affinity;
  if (labels_before != nullptr) {
    if (speaks_of(list_at(pod.spec(), {"topologySpreadConstraints"}), *labels_before)) plugins = plugins | Plugin::topology_spread;
    if (speaks_of(list_at(pod.spec(), {"affinity", "podAntiAffinity", required}), *labels_before)) plugins = plugins | Plugin::inter_pod_affinity;
  }
  for (const Json& volume : list_at(pod.spec(), {"volumes"})) {
    const std::string claim = gone ? client::claim_name(*pod.pod, volume) : "";
    if (!claim.empty() && client::mounts_claim(other, claim)) plugins = plugins | Plugin::volumes;
  }
  return gone ? plugins | Plugin::node_resources_fit | Plugin::node_ports : plugins;
}

/// A claim helps only pods that mount it.
PluginSet helped_by_claim(const PodFacts& pod, const Json& claim) {
  const bool mounted = pod.namespace_name == client::namespace_of(claim) && client::mounts_claim(*pod.pod, client::name_of(claim));
  return mounted ? PluginSet(Plugin::volumes) : 0;
}

constexpr runtime::Duration volume_bind_timeout = std::chrono::minutes(10);
constexpr runtime::Duration volume_look_interval = std::chrono::seconds(1);

constexpr PluginSet everything = PluginSet(Plugin::all);

}  // namespace

Scheduler::Scheduler(client::KubernetesClient& client, client::Metrics& metrics, std::string name)
    : client_(client),
      runtime_(client.runtime()),
      metrics_(metrics),
      name_(std::move(name)),
      informers_(client),
      pods_(informers_.informer(types::pods, living_pods())),
      nodes_(informers_.informer(types::nodes)),
      namespaces_(informers_.informer(types::namespaces)),
      services_(informers_.informer(types::services)),
      claims_(informers_.informer(types::persistent_volume_claims)),
      volumes_(informers_.informer(types::persistent_volumes)),
      classes_(informers_.informer(types::storage_classes)),
      budgets_(informers_.informer(types::pod_disruption_budgets)),
      events_(client, recorder_options(name_)),
      queue_(runtime_) {
  watch_nodes();
  watch_pods();
  watch_others();
}

bool Scheduler::is_mine(const Json& pod) const { return text_at(pod, {"spec", "schedulerName"}, "default-scheduler") == name_; }

const Json& Scheduler::labels(const std::string& namespace_name) const {
  static const Json none = Json::object();
  const auto found = namespaces_.store().objects().find(namespace_name);
  return found == namespaces_.store().objects().end() ? none : client::labels_of(*found->second);
}

void Scheduler::watch_nodes() {
  client::InformerHandler handler;
  handler.added = [this](const ObjectPointer& node) {
    cluster_.set_node(node);
    queue_.wake([&](const PodFacts& pod) { return helped_by_node(pod, nullptr, *node); });
  };
  handler.updated = [this](const ObjectPointer& before, const ObjectPointer& now) {
    cluster_.set_node(now);
    queue_.wake([&](const PodFacts& pod) { return helped_by_node(pod, before.get(), *now); });
  };
  handler.deleted = [this](const ObjectPointer& node) {
    cluster_.remove_node(client::name_of(*node));
    queue_.wake(PluginSet(Plugin::topology_spread));
  };
  nodes_.add_handler(std::move(handler));
}

void Scheduler::watch_pods() {
  const auto put = [this](const ObjectPointer& pod, bool may_help_others, const Json* labels_before) {
    const std::string key = client::key_of(*pod);
    const std::string nominated = text_at(*pod, {"status", "nominatedNodeName"});
    const bool waits = text_at(*pod, {"spec", "nodeName"}).empty() && !client::is_deleting(*pod);
    if (!waits) {
      nominated_.erase(key);
    } else if (!nominated.empty() && is_mine(*pod)) {
      nominated_[key] = Nomination{std::make_shared<const PodFacts>(pod), nominated};
    }
    if (!text_at(*pod, {"spec", "nodeName"}).empty()) {
      queue_.settled(key);
      cluster_.set_pod(pod);
      if (may_help_others) queue_.wake([&](const PodFacts& waiting) { return helped_by_pod(waiting, *pod, false, labels_before); });
    } else if (client::is_deleting(*pod) || !is_mine(*pod) || !list_at(*pod, {"spec", "schedulingGates"}).empty()) {
      queue_.remove(key);
    } else if (!cluster_.is_assumed(key)) {
      queue_.put(std::make_shared<const PodFacts>(pod));
    }
  };
  client::InformerHandler handler;
  handler.added = [put](const ObjectPointer& pod) { put(pod, true, nullptr); };
  handler.updated = [put](const ObjectPointer& before, const ObjectPointer& now) {
    const bool renamed = client::labels_of(*before) != client::labels_of(*now);
    put(now, renamed || text_at(*before, {"spec", "nodeName"}).empty(), renamed ? &client::labels_of(*before) : nullptr);
  };
  handler.deleted = [this](const ObjectPointer& pod) {
    const std::string key = client::key_of(*pod);
    queue_.remove(key);
    nominated_.erase(key);
    cluster_.remove_pod(key);
    if (!text_at(*pod, {"spec", "nodeName"}).empty()) queue_.wake([&](const PodFacts& waiting) { return helped_by_pod(waiting, *pod, true); });
  };
  pods_.add_handler(std::move(handler));
}

void Scheduler::watch_others() {
  claims_.add_handler(client::on_any_change([this](const ObjectPointer& claim) {
    queue_.wake([&](const PodFacts& pod) { return helped_by_claim(pod, *claim); });
  }));
  for (client::Informer* informer : {&volumes_, &classes_}) {
    informer->add_handler(client::on_any_change([this](const ObjectPointer&) { queue_.wake(PluginSet(Plugin::volumes)); }));
  }
}

SpreadPeers Scheduler::peers_of(const PodFacts& pod) const {
  SpreadPeers peers;
  for (const ObjectPointer& service : services_.store().in_namespace(pod.namespace_name)) {
    const Json& map = find(*service, {"spec", "selector"});
    if (!map.is_object() || map.empty()) continue;
    client::Selector selector = client::Selector::from_map(map);
    if (selector.matches(pod.labels())) peers.service_selectors.push_back(std::move(selector));
  }
  return peers;
}

std::string Scheduler::choose(const PodFacts& pod, const std::vector<const NodeFacts*>& nodes) {
  ASSERT(!nodes.empty());
  if (nodes.size() == 1) return nodes.front()->name();
  const std::vector<std::int64_t> scores = score_nodes(pod, nodes, cluster_, peers_of(pod));
  const std::int64_t best = *std::max_element(scores.begin(), scores.end());
  std::vector<const NodeFacts*> equals;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (scores[i] == best) equals.push_back(nodes[i]);
  }
  return equals[runtime_.random().below(equals.size())]->name();
}

std::optional<Refusal> Scheduler::check_beside_nominated(const PodFacts& pod, const PodFilter& filter, const NodeFacts& node) const {
  if (auto refusal = filter.check(node)) return refusal;
  std::optional<NodeFacts> with_them;
  for (const auto& [key, nomination] : nominated_) {
    if (nomination.node != node.name() || key == pod.key || nomination.pod->priority < pod.priority || node.pods.count(key) != 0) continue;
    if (!with_them) with_them = node;
    with_them->add(nomination.pod);
  }
  return with_them ? filter.check(*with_them) : std::nullopt;
}

Task<void> Scheduler::schedule(PodFactsPointer pod) {
  const auto nodes = cluster_.nodes();
  if (nodes.empty()) {
    co_await refuse(pod, everything, "no nodes available to schedule pods", "");
    co_return;
  }
  const std::string available = "0/" + std::to_string(nodes.size()) + " nodes are available: ";
  const VolumeBinding volumes(*pod, VolumeStores{claims_.store(), volumes_.store(), classes_.store()}, cluster_);
  if (!volumes.problem().empty()) {
    std::string message = available + volumes.problem() + ". preemption: " + available + std::to_string(nodes.size()) +
                          " Preemption is not helpful for scheduling.";
    co_await refuse(pod, PluginSet(Plugin::volumes), std::move(message), "");
    co_return;
  }
  const PodFilter filter(*pod, cluster_, *this, &volumes);
  std::vector<const NodeFacts*> feasible;
  Refusals refusals;
  std::map<std::string, std::size_t> count_by_reason;
  PluginSet plugins = 0;
  if (nodes.size() <= scored_nodes_max) next_node_ = 0;
  const std::string promised = text_at(*pod->pod, {"status", "nominatedNodeName"});
  // What it was promised it takes, if it can; and the pod of a DaemonSet needs no search.
  const NodeFacts* const known = cluster_.node(promised.empty() ? filter.only_node() : promised);
  const bool is_placed = known != nullptr && !check_beside_nominated(*pod, filter, *known);
  if (is_placed) feasible.push_back(known);
  for (std::size_t tried = 0; !is_placed && tried < nodes.size() && feasible.size() < scored_nodes_max; ++tried) {
    const NodeFacts* const node = nodes[next_node_++ % nodes.size()];
    auto refusal = check_beside_nominated(*pod, filter, *node);
    if (!refusal) {
      feasible.push_back(node);
      continue;
    }
    plugins = plugins | refusal->plugin;
    for (const std::string& reason : refusal->reasons) ++count_by_reason[reason];
    refusals.emplace(node->name(), std::move(*refusal));
  }
  if (!feasible.empty()) {
    std::string node = choose(*pod, feasible);
    std::vector<VolumeBinding::Step> steps = volumes.steps_on(*cluster_.node(node)->node);
    nominated_.erase(pod->key);
    cluster_.assume(pod, node);
    tasks_->spawn("bind", bind(pod, std::move(node), std::move(steps)));
    co_return;
  }
  std::vector<ObjectPointer> budgets;
  for (const auto& [key, budget] : budgets_.store().objects()) budgets.push_back(budget);
  PreemptionPlan plan = plan_preemption(*pod, cluster_, refusals, *this, budgets);
  const bool clears_nomination = plan.node.empty() && !plan.keeps_nomination && !text_at(*pod->pod, {"status", "nominatedNodeName"}).empty();
  std::string message = describe_refusals(nodes.size(), count_by_reason);
  std::string nominated = plan.node;
  if (nominated.empty()) {
    message += " preemption: " + plan.message;
  } else {
    nominated_[pod->key] = Nomination{pod, nominated};
    co_await preempt(pod, std::move(plan));
  }
  if (clears_nomination) nominated_.erase(pod->key);
  co_await refuse(pod, plugins, std::move(message), std::move(nominated), clears_nomination);
}

Task<runtime::Result<void>> Scheduler::bind_volumes(std::string node, std::vector<VolumeBinding::Step> volumes) {
  for (const VolumeBinding::Step& step : volumes) {
    if (step.volume == nullptr) {
      Json claim = *step.claim;
      claim["metadata"]["annotations"]["volume.kubernetes.io/selected-node"] = node;  // its provisioner waits for that
      auto updated = co_await client_.update(types::persistent_volume_claims, std::move(claim));
      if (!updated) co_return updated.error();
      continue;
    }
    Json volume = *step.volume;
    volume["metadata"]["annotations"]["pv.kubernetes.io/bound-by-controller"] = "yes";
    volume["spec"]["claimRef"] = client::object_reference(*step.claim, types::persistent_volume_claims);
    auto updated = co_await client_.update(types::persistent_volumes, std::move(volume));
    if (!updated) co_return updated.error();
  }
  const runtime::Instant due = runtime_.now() + volume_bind_timeout;
  const auto is_bound = [this](const VolumeBinding::Step& step) {
    const ObjectPointer claim = claims_.store().find(client::key_of(*step.claim));
    return claim != nullptr && is_claim_bound(*claim);
  };
  while (!std::all_of(volumes.begin(), volumes.end(), is_bound)) {
    if (runtime_.now() >= due) {
      runtime::Error late(ErrorCode::timeout, "binding volumes: context deadline exceeded");
      co_return late;
    }
    co_await runtime_.sleep_for(volume_look_interval);
  }
  co_return runtime::success();
}

Task<void> Scheduler::bind(PodFactsPointer pod, std::string node, std::vector<VolumeBinding::Step> volumes) {
  const runtime::Instant began = runtime_.now();
  std::string failure;
  if (auto ready = co_await bind_volumes(node, std::move(volumes)); !ready) failure = ready.error().message;
  if (failure.empty()) {
    auto bound = co_await client_.bind(pod->namespace_name, client::name_of(*pod->pod), pod->uid, node);
    if (!bound) failure = bound.error().message;
  }
  client::Metrics::Labels labels;
  labels["profile"] = name_;
  if (failure.empty()) {
    labels["result"] = "scheduled";
    metrics_.count("scheduler_schedule_attempts_total", labels);
    metrics_.observe("scheduler_scheduling_attempt_duration_seconds", runtime::seconds(runtime_.now() - began), labels);
    std::string message = "Successfully assigned " + pod->key + " to " + node;
    events_.record(*pod->pod, types::pods, EventType::normal, "Scheduled", std::move(message), "Binding");
    co_return;
  }
  labels["result"] = "error";
  metrics_.count("scheduler_schedule_attempts_total", labels);
  cluster_.forget(pod->key);
  queue_.wake([&](const PodFacts& waiting) { return helped_by_pod(waiting, *pod->pod, true); });
  // The pod may be gone, or bound by a request whose answer we did not get: what the informer knows decides.
  const ObjectPointer known = pods_.store().find(pod->key);
  if (known == nullptr || client::uid_of(*known) != pod->uid || client::is_deleting(*known) || !text_at(*known, {"spec", "nodeName"}).empty()) co_return;
  queue_.put(std::make_shared<const PodFacts>(known));
  queue_.refused(pod->key, 0);  // again after its back-off
  std::string message = "binding rejected: " + failure;
  events_.record(*pod->pod, types::pods, EventType::warning, "FailedScheduling", std::move(message), "Scheduling");
}

Task<void> Scheduler::preempt(PodFactsPointer pod, PreemptionPlan plan) {
  metrics_.count("scheduler_preemption_attempts_total");
  for (const PodFactsPointer& victim : plan.victims) {
    if (client::is_deleting(*victim->pod)) continue;
    Json condition = Json::object();
    condition["type"] = "DisruptionTarget";
    condition["status"] = "True";
    condition["reason"] = "PreemptionByScheduler";
    condition["message"] = name_ + ": preempting to accommodate a higher priority pod";
    condition["lastTransitionTime"] = runtime::format_rfc3339(runtime_.wall_now());
    Json patch = client::condition_patch(*victim->pod, std::move(condition));
    const std::string victim_name = client::name_of(*victim->pod);
    auto marked = co_await client_.patch(types::pods, victim->namespace_name, victim_name, PatchType::strategic, std::move(patch), "status");
    if (!marked && marked.error().code == ErrorCode::not_found) continue;
    client::DeleteOptions options;
    options.uid = victim->uid;
    auto removed = co_await client_.remove(types::pods, victim->namespace_name, victim_name, options);
    if (!removed) continue;
    metrics_.count("scheduler_preemption_victims");
    events_.record(*victim->pod, types::pods, EventType::normal, "Preempted", "Preempted by pod " + pod->uid + " on node " + plan.node,
                   "Preempting");
  }
}

Task<void> Scheduler::refuse(PodFactsPointer pod, PluginSet plugins, std::string message, std::string nominated_node, bool clears_nomination) {
  client::Metrics::Labels labels;
  labels["profile"] = name_;
  labels["result"] = "unschedulable";
  metrics_.count("scheduler_schedule_attempts_total", labels);
  events_.record(*pod->pod, types::pods, EventType::warning, "FailedScheduling", message, "Scheduling");
  // Asleep before the status is written: what happens during the write counts as news.
  queue_.refused(pod->key, plugins);
  const Json& before = client::condition_of(*pod->pod, "PodScheduled");
  const bool same = text_at(before, {"status"}) == "False" && text_at(before, {"reason"}) == "Unschedulable" &&
                    text_at(before, {"message"}) == message;
  if (same && nominated_node.empty() && !clears_nomination) co_return;
  Json condition = Json::object();
  condition["type"] = "PodScheduled";
  condition["status"] = "False";
  condition["reason"] = "Unschedulable";
  condition["message"] = message;
  condition["lastProbeTime"] = nullptr;
  if (text_at(before, {"status"}) != "False") condition["lastTransitionTime"] = runtime::format_rfc3339(runtime_.wall_now());
  Json patch = Json::object();
  patch["metadata"]["uid"] = pod->uid;
  patch["status"]["conditions"] = Json::array();
  patch["status"]["conditions"].push_back(std::move(condition));
  if (!nominated_node.empty()) patch["status"]["nominatedNodeName"] = nominated_node;
  if (clears_nomination) patch["status"]["nominatedNodeName"] = nullptr;
  auto patched = co_await client_.patch(types::pods, pod->namespace_name, client::name_of(*pod->pod), PatchType::strategic,
                                        std::move(patch), "status");
  if (!patched && patched.error().code != ErrorCode::not_found) {
    Json fields = Json::object();
    fields["pod"] = pod->key;
    fields["error"] = patched.error().message;
    runtime_.log().info("pod_condition_not_written", fields);
  }
}

Task<void> Scheduler::run() {
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup group(stop);
  tasks_ = &group;
  group.spawn("events", events_.run());
  informers_.start(group);
  co_await informers_.wait_until_synced();
  synced_ = true;
  for (;;) {
    PodFactsPointer pod = co_await queue_.pop();
    // One placement at a time, so that each sees the one before.
    co_await schedule(std::move(pod));
  }
}

}  // namespace skidpad::fakes::kube_scheduler
