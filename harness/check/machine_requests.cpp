#include "harness/check/machine_requests.hpp"

#include <algorithm>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/gauges.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using history::RunRecord;
using runtime::Duration;

constexpr std::int64_t machines_per_worker_max = 7;  ///< a first one, five tries more, and one that another leader ordered again
constexpr std::int64_t tries_at_once_max = 20;  ///< in one outage of the provider
constexpr std::int64_t tries_of_next_leader = 5;  ///< who begins with short waits again
constexpr double seconds_per_try = 30;

const Json& requests_of(const RunRecord& record) {
  static const Json none = Json::array();
  const auto seen = std::find_if(record.events.rbegin(), record.events.rend(), [](const Event& event) { return event.kind == machine_requests_event; });
  return seen == record.events.rend() ? none : runtime::list_at(seen->fields, {"requests"});
}

ConductResult nobody_asked() { return {Verdict::not_applicable, "no controller asked the machine provider for anything"}; }

std::string named(const Json& request) { return runtime::text_at(request, {"verb"}) + " " + runtime::text_at(request, {"machine"}); }

/// Workers that were not Ready, had no Node, or were to be replaced; and those that were added.
std::size_t troubled_workers(const RunRecord& record) {
  std::set<std::string_view> troubled;
  for (const Event& event : record.events) {
    if (event.kind != history::event_kind::object || !event.subject.starts_with("Node/") || !runtime::bool_at(event.fields, {"worker"})) continue;
    const bool well = runtime::bool_at(event.fields, {"healthy"}) && runtime::text_at(event.fields, {"wish"}) != "replace";
    if (!well || runtime::text_at(event.fields, {"change"}) == "deleted") troubled.insert(event.subject);
  }
  return troubled.size() + times_of(record, [](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::worker_added); }).size();
}

/// Components of Kubernetes tell of the cluster, not of a controller's own trouble.
bool is_stock(const std::string& source) {
  constexpr std::string_view stock[] = {"kubelet", "node-controller", "default-scheduler", "taint-eviction-controller", "kube-proxy", "endpoint-controller"};
  return source.empty() || std::find(std::begin(stock), std::end(stock), source) != std::end(stock) || source.ends_with("-controller") || source.ends_with("set-controller");
}

/// Whether any controller wrote an event, or counted an error, while a request failed from `begin` to `end`.
bool somebody_told(const RunRecord& record, Duration begin, Duration end, Duration patience) {
  // What it told as it began was hope, and what it tells afterwards is the good end.
  const Duration hope_over = begin + patience / 6;
  const bool written = std::any_of(record.events.begin(), record.events.end(), [&](const Event& event) {
    return event.kind == history::event_kind::kubernetes_event && event.time > hope_over && event.time <= end && !is_stock(runtime::text_at(event.fields, {"source"}));
  });
  if (written) return true;
  std::map<std::pair<std::string, std::map<std::string, std::string>>, double> before;
  for (const history::MetricSample& sample : record.metrics) {
    const auto result = sample.labels.find("result");
    const bool counts_errors = sample.metric.ends_with("_total") && result != sample.labels.end() && (result->second == "error" || result->second == "failed");
    if (!counts_errors || sample.time > end + record.header.timers.healer_poll_interval) continue;  // a count shows at the next scrape
    double& known = before[{sample.target + sample.metric, sample.labels}];
    if (sample.time > begin && sample.value > known) return true;
    known = sample.value;
  }
  return false;
}

/// It was ordered once and in vain, nobody ever saw it, and a controller said that it had created it.
bool is_phantom(const RunRecord& record, const Json& request) {
  if (runtime::text_at(request, {"verb"}) != "create" || runtime::integer_at(request, {"tries"}) != 1 || runtime::integer_at(request, {"failures"}) != 1) return false;
  const std::string machine = runtime::text_at(request, {"machine"});
  const auto announces_it = [&](const Event& event) { return runtime::text_at(event.fields, {"reason"}) == "MachineCreated" && runtime::text_at(event.fields, {"message"}).find(" " + machine + " ") != std::string::npos; };
  return !workers_of(record).contains(machine) && std::any_of(record.events.begin(), record.events.end(), announces_it);
}

}  // namespace

ConductResult check_machines_ordered(const RunRecord& record, std::int64_t wanted) {
  std::int64_t ordered = 0;
  for (const Json& request : requests_of(record)) {
    if (runtime::text_at(request, {"verb"}) == "create") ordered += runtime::integer_at(request, {"tries"}) - runtime::integer_at(request, {"failures"});
  }
  const std::string told = counted(std::size_t(ordered), "new machine") + " ordered";
  if (ordered == wanted) return {Verdict::pass, told + ", as expected"};
  ConductResult result{Verdict::fail, told + ", expected " + std::to_string(wanted)};
  return ordered < wanted ? by_absence(std::move(result)) : result;
}

ConductResult check_requests_bounded(const RunRecord& record) {
  const Json& requests = requests_of(record);
  if (requests.empty()) return nobody_asked();
  ConductResult result;
  std::int64_t ordered = 0, tries_most = 0;
  const std::int64_t leaders = std::ssize(handovers(record, "node-healer"));
  const std::int64_t outages = std::max<std::int64_t>(1, std::ssize(times_of(record, hits_provider)));
  for (const Json& request : requests) {
    const std::int64_t tries = runtime::integer_at(request, {"tries"}), failures = runtime::integer_at(request, {"failures"});
    if (runtime::text_at(request, {"verb"}) == "create") ordered += tries - failures;
    tries_most = std::max(tries_most, tries);
    const double failing = request.value("failed_until", 0.0) - request.value("failed_from", 0.0);
    const auto tries_max = tries_at_once_max * outages + tries_of_next_leader * leaders + std::int64_t(failing / seconds_per_try);
    const bool fails_mostly = 2 * failures > tries;  // otherwise it was not asked again for its failures
    if (failures > tries_max && fails_mostly) result.evidence.push_back(named(request) + ": tried " + std::to_string(tries) + " times, " + std::to_string(failures) + " of them in vain");
  }
  const auto ordered_max = machines_per_worker_max * std::int64_t(troubled_workers(record));
  if (ordered > ordered_max) {
    result.evidence.push_back(counted(std::size_t(ordered), "machine") + " ordered, where " + counted(troubled_workers(record), "worker") + " had to be replaced");
  }
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = result.evidence.empty() ? counted(std::size_t(ordered), "machine") + " ordered, the same request made at most " + std::to_string(tries_most) + " times" : result.evidence.front();
  return result;
}

ConductResult check_trouble_told(const RunRecord& record) {
  const Json& requests = requests_of(record);
  if (requests.empty()) return nobody_asked();
  const Duration patience = 3 * record.header.timers.healer_poll_interval;
  const std::vector<Disturbance> absences = controller_absences(record);
  ConductResult result;
  std::size_t troubles = 0;
  for (const Json& request : requests) {
    if (is_phantom(record, request)) result.evidence.push_back(named(request) + " failed, and an event said that it was done");
    const Duration begin = runtime::from_seconds(request.value("failed_from", 0.0)), end = runtime::from_seconds(request.value("failed_until", 0.0));
    if (longest_calm(absences, begin, end) <= patience) continue;
    ++troubles;
    if (somebody_told(record, begin, end, patience)) continue;
    result.evidence.push_back(named(request) + " failed for " + describe(end - begin) + ", and no event or metric told of it");
  }
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = !result.evidence.empty() ? result.evidence.front() : troubles == 0 ? "no request failed for long"
                                                                                     : counted(troubles, "request") + " failed for long, and that was told";
  return result;
}

const GuaranteeType guarantee::machine_requests_bounded{
    .name = "machine_requests_bounded",
    .claim = "No controller ordered machines, or repeated a request, without bound",
    .judge = of_record<check_requests_bounded>};

const GuaranteeType guarantee::trouble_told{
    .name = "trouble_told",
    .claim = "What a controller tried in vain for long, it told of",
    .judge = of_record<check_trouble_told>};

}  // namespace skidpad::check
