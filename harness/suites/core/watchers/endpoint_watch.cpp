#include "harness/suites/core/watchers/endpoint_watch.hpp"

#include <set>

#include "harness/client/kubernetes/informer.hpp"
#include "harness/scenario/running/change_log.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {
namespace {

/// Nodes by slice; a Service may have several slices.
using NodesOfSlices = std::map<std::string, std::set<std::string>>;

/// A Service with publishNotReadyAddresses calls every endpoint ready, but not serving.
std::set<std::string> ready_nodes(const Json& slice) {
  std::set<std::string> nodes;
  for (const Json& endpoint : runtime::list_at(slice, {"endpoints"})) {
    if (runtime::bool_at(endpoint, {"conditions", "ready"}) && runtime::bool_at(endpoint, {"conditions", "serving"}, true)) {
      nodes.insert(runtime::text_at(endpoint, {"nodeName"}));
    }
  }
  return nodes;
}

}  // namespace

runtime::Task<void> watch_endpoints(client::KubernetesClient& api, history::Recorder& recorder, runtime::Instant start,
                                    std::string namespace_name) {
  client::InformerSet informers(api);
  client::InformerOptions options;
  options.namespace_name = namespace_name;
  client::Informer& slices = informers.informer(client::types::endpoint_slices, std::move(options));
  std::map<std::string, NodesOfSlices> services;
  ChangeLog log(api.runtime(), recorder, start);
  const auto tell = [&](const client::ObjectPointer& slice, std::set<std::string> nodes) {
    const std::string service = runtime::text_at(client::labels_of(*slice), {"kubernetes.io/service-name"});
    if (service.empty()) return;
    services[service][client::name_of(*slice)] = std::move(nodes);
    std::set<std::string> all;
    for (const auto& [name, of_slice] : services[service]) all.insert(of_slice.begin(), of_slice.end());
    log.tell("Service/" + namespace_name + "/" + service, suites::core::EndpointsSeen{.nodes = {all.begin(), all.end()}});
  };
  client::InformerHandler handler;
  handler.added = [tell](const client::ObjectPointer& slice) { tell(slice, ready_nodes(*slice)); };
  handler.updated = [tell](const client::ObjectPointer&, const client::ObjectPointer& slice) { tell(slice, ready_nodes(*slice)); };
  handler.deleted = [tell](const client::ObjectPointer& slice) { tell(slice, {}); };
  slices.add_handler(std::move(handler));
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup tasks(stop);
  informers.start(tasks);
  co_await tasks.join();
}

}  // namespace skidpad::scenario
