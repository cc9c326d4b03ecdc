#include "harness/scenario/own/called_resources.hpp"

#include "harness/client/kubernetes/discovery.hpp"
#include "harness/driver/proxy/built_in_resources.hpp"
#include "harness/fault/chosen_calls.hpp"

namespace skidpad::scenario {
namespace {

bool is_in_bundled_role(const RunContext& run, const std::string& resource) {
  for (const cluster::Addon* const controller : cluster::addons()) {
    for (const std::string_view own : controller->wildcard_resources) {
      if (run.plan.scenario.controllers.runs(controller->word) && (resource == own || resource == std::string(own) + "/status")) {
        return true;
      }
    }
  }
  for (const Json& object : run.assets.objects) {
    for (const Json& rule : runtime::list_at(object, {"rules"})) {
      const Json& resources = runtime::list_at(rule, {"resources"});
      if (std::find(resources.begin(), resources.end(), resource) != resources.end()) return true;
    }
  }
  return false;
}

/// "" if it is served, or if the API does not say.
Task<std::string> why_not_served(client::KubernetesClient& api, std::string resource, std::string subresource) {
  const auto served = co_await client::discover(api);
  if (!served) co_return "";
  std::vector<std::string_view> plurals;
  bool is_served = false;
  for (const client::ServedResource& each : served.value()) {
    const client::ResourceType& type = each.type;
    plurals.push_back(type.plural);
    if (resource != type.plural && resource != type.plural + "." + type.group) continue;
    if (subresource.empty()) co_return "";
    is_served = true;
    const std::string path = (type.group.empty() ? "/api/" : "/apis/") + type.api_version();
    const auto listed = co_await api.raw("GET", path);
    if (!listed || listed.value().find('"' + type.plural + "/" + subresource + '"') != std::string::npos) co_return "";
  }
  if (is_served) co_return in_quotes(resource) + " has no subresource " + in_quotes(subresource) + "; expected one that the cluster serves";
  const std::string_view near = nearest(resource, plurals);
  co_return "the cluster has no resource " + in_quotes(resource) + (near.empty() ? "" : ", did you mean " + in_quotes(near) + "?") +
      "; expected a plural name that `kubectl api-resources` lists";
}

}  // namespace

Task<void> check_called_resources(const RunContext& run, std::size_t first) {
  const std::vector<Fault>& faults = run.plan.scenario.faults;
  for (std::size_t index = first; index < faults.size() && !faults[index].kind->is_step; ++index) {
    if (faults[index].kind->needs_our != "kube-apiserver") continue;
    for (const std::string& named : fault::called_resources(faults[index].settings)) {
      const std::string resource = named.substr(0, named.find('/')),
                        subresource = named.substr(std::min(resource.size() + 1, named.size()));
      if (driver::proxy::is_built_in_resource(resource, subresource) || is_in_bundled_role(run, named)) continue;
      std::string why = co_await why_not_served(*run.admin, resource, subresource);
      if (!why.empty()) {
        co_await run.runtime.sleep_for(std::chrono::seconds(1));  // a new definition takes a moment
        why = co_await why_not_served(*run.admin, resource, subresource);
      }
      if (!why.empty()) run.refuse("faults[" + std::to_string(index) + "].calls", why);
    }
  }
}

}  // namespace skidpad::scenario
