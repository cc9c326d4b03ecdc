#include "harness/suites/core/watchers/disruption_budget_watch.hpp"

#include "harness/client/kubernetes/informer.hpp"
#include "harness/client/kubernetes/selector.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {
namespace {

using client::ObjectPointer;
using runtime::Task;
using runtime::text_at;

client::InformerOptions informers_of(std::string namespace_name) {
  client::InformerOptions options;
  options.namespace_name = std::move(namespace_name);
  return options;
}

/// How many pods must be healthy. Where the budget itself gives no number its controller has worked it out.
std::int64_t demand_of(const Json& budget) {
  const Json& available = runtime::find(budget, {"spec", "minAvailable"});
  return available.is_number_integer() ? available.get<std::int64_t>() : runtime::integer_at(budget, {"status", "desiredHealthy"});
}

class BudgetWatch {
 public:
  BudgetWatch(client::KubernetesClient& api, history::Recorder& recorder, runtime::Instant start, const std::string& namespace_name)
      : runtime_(api.runtime()),
        recorder_(recorder),
        start_(start),
        informers_(api),
        budgets_(informers_.informer(client::types::pod_disruption_budgets, informers_of(namespace_name))),
        pods_(informers_.informer(client::types::pods, informers_of(namespace_name))) {
    for (client::Informer* informer : {&budgets_, &pods_}) {
      informer->add_handler(client::on_any_change([this](const ObjectPointer&) { changed_.set(); }));
    }
  }

  Task<void> run() {
    runtime::StopState& stop = co_await runtime::CurrentStop();
    runtime::TaskGroup tasks(stop);
    informers_.start(tasks);
    tasks.spawn("look", look_after_changes());
    co_await tasks.join();
  }

 private:
  using Pods = std::map<std::string, suites::core::BudgetSeen::Pod>;  ///< by UID
  struct Observation {
    Pods healthy;
    std::int64_t demanded = -1;
  };

  /// After a broken watch, many changes arrive at once. Only the state after all of them is valid.
  Task<void> look_after_changes() {
    co_await informers_.wait_until_synced();
    for (;;) {
      changed_.reset();
      for (const auto& [key, budget] : budgets_.store().objects()) look(key, *budget);
      co_await changed_.wait();
    }
  }

  Pods healthy_pods_of(const Json& budget) const {
    Pods healthy;
    const auto selector = client::Selector::from_label_selector(runtime::find(budget, {"spec", "selector"}));
    if (!selector) return healthy;
    for (const auto& [key, pod] : pods_.store().objects()) {
      if (!client::is_pod_ready(*pod) || client::is_deleting(*pod) || !selector.value().matches(client::labels_of(*pod))) continue;
      healthy[client::uid_of(*pod)] = {client::name_of(*pod), text_at(*pod, {"spec", "nodeName"})};
    }
    return healthy;
  }

  /// True if the pod was deleted; false if it exists and is only unhealthy.
  bool is_taken(const Json& budget, const std::string& uid, const std::string& pod) const {
    const ObjectPointer now = pods_.store().find(client::namespace_of(budget), pod);
    return now == nullptr || client::uid_of(*now) != uid || client::is_deleting(*now);
  }

  void look(const std::string& key, const Json& budget) {
    Observation& before = seen_[key];
    Observation now{healthy_pods_of(budget), demand_of(budget)};
    suites::core::BudgetSeen seen{.healthy = std::ssize(now.healthy), .demanded = now.demanded};
    for (const auto& [uid, pod] : now.healthy) {
      if (!before.healthy.contains(uid)) seen.came.push_back(pod);
    }
    for (const auto& [uid, pod] : before.healthy) {
      if (!now.healthy.contains(uid)) (is_taken(budget, uid, pod.pod) ? seen.taken : seen.failed).push_back(pod);
    }
    const bool tells = !seen.came.empty() || !seen.taken.empty() || !seen.failed.empty() || now.demanded != before.demanded;
    before = std::move(now);
    if (tells) recorder_.event(runtime_.now() - start_, key, std::move(seen));
  }

  runtime::Runtime& runtime_;
  history::Recorder& recorder_;
  runtime::Instant start_;
  client::InformerSet informers_;
  client::Informer& budgets_;
  client::Informer& pods_;
  runtime::Event changed_;
  std::map<std::string, Observation> seen_;  ///< by budget
};

}  // namespace

Task<void> watch_disruption_budgets(client::KubernetesClient& api, history::Recorder& recorder, runtime::Instant start,
                                    std::string namespace_name) {
  BudgetWatch watch(api, recorder, start, namespace_name);
  co_await watch.run();
}

}  // namespace skidpad::scenario
