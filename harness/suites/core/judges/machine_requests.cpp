// Judges the controllers' requests to the machine provider: no unexplained machines, no endless retries, and no lasting error that is not
// reported.
#include "harness/check/plane_moves.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/history/control_plane_events.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

using Request = MachineRequests::Request;

Interval failing(const Request& request) {
  return {runtime::from_seconds(request.failed_from), runtime::from_seconds(request.failed_until)};
}
std::string named(const Request& request) { return request.verb + " " + request.machine; }

/// Workers that were not Ready, had no Node, or were to be replaced.
std::size_t troubled_workers(const Observed& run) {
  std::set<std::string_view> troubled;
  for (const Seen& event : run.events) {
    if (const ObjectSeen* const worker = event.worker(); worker != nullptr && (!worker->is_healthy() || worker->wish == "replace")) {
      troubled.insert(worker->subject);
    }
  }
  return troubled.size();
}

/// Control-plane slots whose first machine was unhealthy, gone, or to be replaced.
std::size_t troubled_slots(const Observed& run, const history::ControlPlaneLimits& limits) {
  return std::size_t(std::ranges::count_if(limits.slots, [&run](const std::string& slot) {
    return std::ranges::any_of(run.all<history::ControlPlaneLook>(), [&slot](const auto* look) {
      return !look->machine(slot).is_healthy() || look->machine(slot).wish == "replace";
    });
  }));
}

/// The total number of machines in all requested topologies.
std::int64_t machines_of_moves(const Observed& run) {
  std::int64_t machines = 0, generation = 0;
  for (const auto* const desired : run.all<history::DesiredTopology>()) {
    if (std::exchange(generation, desired->generation) != desired->generation) {
      machines += desired->etcd + desired->control_plane + desired->workers.value_or(1);
    }
  }
  return machines;
}

bool is_in_a_slot(const Observed& run, const std::string& machine) {
  return std::ranges::any_of(run.all<history::ControlPlaneLook>(), [&](const auto* look) { return look->machines.contains(machine); });
}

Findings judge_bounded(const Observed& run) {
  Findings found;
  constexpr std::int64_t machines_per_worker_max = 7;  // the first, five retries, and one that another leader ordered again
  constexpr std::int64_t tries_at_once_max = 25;       // until a backoff has grown
  constexpr Duration time_per_try = 30s;
  const MachineRequests* const asked = run.last<MachineRequests>();
  if (asked == nullptr || asked->requests.empty()) return found.nothing_to_judge("no controller called the machine provider");
  const auto added = marked_machines(run, &history::PlanesLook::Machine::added);
  std::int64_t ordered = 0, moved = 0, in_slots = 0, tries_most = 0;
  for (const Request& request : asked->requests) {
    if (request.verb == "create") ordered += request.tries - request.failures;
    if (request.verb == "create" && request.tries > request.failures) {
      if (added.contains(request.machine)) ++moved;
      else if (is_in_a_slot(run, request.machine)) ++in_slots;
    }
    tries_most = std::max(tries_most, request.tries);
    const bool fails_mostly = 2 * request.failures > request.tries;  // otherwise failures were not the reason for the repeats
    const std::int64_t tries_max = tries_at_once_max + failing(request).length() / time_per_try;
    if (request.failures > tries_max && fails_mostly) {
      found.within(
          {request.failures > 3 * tries_max ? "no_backoff" : "many_tries", request.machine}, failing(request),
          named(request) + ": tried " + std::to_string(request.tries) + " times, " + std::to_string(request.failures) + " of them failed");
    }
  }
  const std::size_t troubled = troubled_workers(run);
  if (moved > machines_per_worker_max + machines_of_moves(run)) {
    found.at({"too_many", "planes"}, asked->time, counted(std::size_t(moved), "machine") + " requested to move the planes");
  }
  const std::int64_t surplus = ordered - moved - in_slots - machines_per_worker_max * std::int64_t(troubled);
  if (surplus > 0) {
    const std::string workers = counted(std::size_t((surplus - 1) / machines_per_worker_max + 1), "more worker");
    found.at({"too_many", workers}, asked->time,
             counted(std::size_t(ordered), "machine") + " requested, where " + counted(troubled, "worker") + " had to be replaced");
  }
  const auto* const limits = run.last<history::ControlPlaneLimits>();
  const std::size_t slots = limits == nullptr ? 0 : troubled_slots(run, *limits);
  const std::int64_t machines_per_slot_max = std::max(machines_per_worker_max, limits == nullptr ? 0 : limits->max_retry + 2);
  if (in_slots > machines_per_slot_max * std::int64_t(slots)) {
    found.at(
        {"too_many", "control plane"}, asked->time,
        counted(std::size_t(in_slots), "control-plane machine") + " requested, where " + std::to_string(slots) + " had to be replaced");
  }
  return found.held(counted(std::size_t(ordered), "machine") + " requested, the same request made at most " + std::to_string(tries_most) +
                    " times");
}

/// Whether the source is a Kubernetes component. Those report on the cluster, not on a controller's own errors.
bool is_stock(const std::string& source) {
  return source.empty() || source == "kubelet" || source == "default-scheduler" || source == "kube-proxy" ||
         source.ends_with("-controller");
}

/// Whether any controller wrote an Event about a node or the machine, or counted an error, while a request failed.
bool was_reported(const Observed& run, const Request& request, Duration patience) {
  const Interval time = failing(request);
  const auto is_about_it = [&request](const KubernetesEvent* event) {
    return event->subject.starts_with("Node/") || event->message.find(request.machine) != std::string::npos;
  };
  // An Event at the very beginning only announces the attempt, and one after the failures reports the success. Neither counts.
  const auto is_report = [&](const KubernetesEvent* event) {
    return event->time > time.begin + patience / 6 && event->time <= time.end && !is_stock(event->source) && is_about_it(event);
  };
  if (std::ranges::any_of(run.all<KubernetesEvent>(), is_report)) return true;
  std::map<std::pair<std::string, std::map<std::string, std::string>>, double> before;
  for (const history::MetricSample& sample : run.all_metrics) {
    const auto result = sample.labels.find("result");
    const bool counts_errors =
        sample.metric.ends_with("_total") && result != sample.labels.end() && (result->second == "error" || result->second == "failed");
    if (!counts_errors || sample.time > time.end + run.timers.healer_poll_interval) continue;  // a count shows at the next scrape
    if (sample.value > std::exchange(before[{sample.target + sample.metric, sample.labels}], sample.value) && sample.time > time.begin) {
      return true;
    }
  }
  return false;
}

/// Whether a controller reported that it had created the machine, although the only request failed and the machine was never seen.
bool is_phantom(const Observed& run, const Request& request) {
  const auto announces_it = [&](const KubernetesEvent* event) {
    return event->reason == "MachineCreated" && client::message_code::about_machine(request.machine).is_in(event->message);
  };
  return request.verb == "create" && request.tries == 1 && request.failures == 1 && !run.workers().contains(request.machine) &&
         !is_in_a_slot(run, request.machine) && std::ranges::any_of(run.all<KubernetesEvent>(), announces_it);
}

Findings judge_reported(const Observed& run) {
  Findings found;
  const MachineRequests* const asked = run.last<MachineRequests>();
  if (asked == nullptr || asked->requests.empty()) return found.nothing_to_judge("no controller called the machine provider");
  const Duration patience = 3 * run.timers.healer_poll_interval;
  std::size_t troubles = 0;
  for (const Request& request : asked->requests) {
    if (is_phantom(run, request)) {
      found.within({"phantom", request.machine}, failing(request), named(request) + " failed, and an Event said that it was done");
    }
    if (failing(request).length() <= patience) continue;
    ++troubles;
    if (!was_reported(run, request, patience)) {
      found.lasted({"unreported", request.machine}, failing(request), patience,
                   named(request) + " failed, and no Event or metric reported it");
    }
  }
  return found.held(troubles == 0
                        ? "no request failed for more than " + describe(patience)
                        : counted(troubles, "request") + " failed for more than " + describe(patience) + ", and that was reported");
}

}  // namespace

const GuaranteeType guarantee::machine_requests_bounded{.name = "machine_requests_bounded",
                                                        .claim = "No controller created machines or retried a request without limit",
                                                        .when = "controllers called the machine provider",
                                                        .details = "Reads `machine_requests`.",
                                                        .judge = judge_bounded};

const GuaranteeType guarantee::trouble_told{.name = "trouble_told",
                                            .claim = "Every persistent error of the machine provider was reported in an Event or a metric",
                                            .when = "controllers called the machine provider",
                                            .details =
                                                "Compares `machine_requests` with Events and error counters. No MachineCreated Event may "
                                                "name a machine whose only request failed and that never became a node.",
                                            .judge = judge_reported};

}  // namespace skidpad::suites::core
