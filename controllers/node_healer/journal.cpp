#include "controllers/node_healer/journal.hpp"

namespace skidpad::controllers::node_healer {

using runtime::ErrorCode;

Journal::Journal(client::KubernetesClient& client, client::Metrics& metrics, std::string component)
    : client_(client), metrics_(metrics), component_(std::move(component)) {
  metrics_.describe(metric::remediations, "Replacements of nodes, by what became of them.");
  // A counter that is there from the start shows its first step as one.
  for (const char* result : {"started", "finished", "failed", "restricted"}) metrics_.count(metric::remediations, {{"result", result}}, 0);
}

Task<Result<void>> Journal::tell(Entry entry) {
  CO_TRY(co_await report_once(client_, component_, entry));
  if (!entry.counted_as.empty() && counted_.insert(event_name(entry)).second) {
    client::Metrics::Labels labels;
    labels["result"] = entry.counted_as;
    metrics_.count(metric::remediations, labels);
  }
  co_return runtime::success();
}

Task<Result<bool>> Journal::was_told(Entry entry) {
  auto event = co_await client_.get(client::types::events, "default", event_name(entry));
  if (!event && event.error().code != ErrorCode::not_found) co_return event.error();
  co_return static_cast<bool>(event);
}

}  // namespace skidpad::controllers::node_healer
