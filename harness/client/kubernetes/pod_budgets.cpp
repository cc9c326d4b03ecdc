#include "harness/client/kubernetes/pod_budgets.hpp"

#include "harness/client/kubernetes/selector.hpp"

namespace skidpad::client {

Task<std::string> budgets_of(KubernetesClient& api, ObjectPointer pod) {
  ListOptions beside_it;
  beside_it.namespace_name = namespace_of(*pod);
  const auto budgets = co_await api.list_all(types::pod_disruption_budgets, std::move(beside_it));
  if (!budgets) co_return "";
  std::string told;
  for (const ObjectPointer& budget : budgets.value().items) {
    const auto selector = Selector::from_label_selector(runtime::find(*budget, {"spec", "selector"}));
    if (!selector || !selector.value().matches(labels_of(*pod))) continue;
    told += (told.empty() ? "" : "; ") + ("PodDisruptionBudget " + key_of(*budget)) + " needs " +
            std::to_string(runtime::integer_at(*budget, {"status", "desiredHealthy"})) + " healthy pods and has " +
            std::to_string(runtime::integer_at(*budget, {"status", "currentHealthy"}));
  }
  co_return told;
}

}  // namespace skidpad::client
