// From the first steady state on, the API, etcd, the workload and their clients never stop being served, and no node is lost, unless
// something explains it.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

class Accuser {
 public:
  Accuser(const Observed& run, Duration steady, Findings& found) : run_(run), steady_(steady), found_(found) {}

  /// Outages that follow each other closely count as one.
  void operator()(const Charge& charge, const std::vector<Interval>& outages, const std::string& evidence) const {
    std::vector<Interval> chain;
    const auto close = [&] {
      if (chain.size() == 1) found_.lasted(charge, chain.front(), outage_noticed_after, evidence);
      if (chain.size() > 1) {
        found_.added_up(charge, chain, outage_noticed_after,
                        "from " + describe(chain.front().begin) + " to " + describe(chain.back().end) + ", for " +
                            describe(total_of(chain)) + " in all: " + evidence);
      }
      chain.clear();
    };
    for (const Interval outage : outages) {
      if (outage.begin < steady_) continue;
      for (const Interval part : without(outage, run_.leaps())) {
        if (!chain.empty() && part.begin - chain.back().end >= outage_noticed_after) close();
        chain.push_back(part);
      }
    }
    close();
  }

 private:
  const Observed& run_;
  Duration steady_;
  Findings& found_;
};

std::string_view rule_for(std::string_view target) {
  return target == "etcd" ? "etcd_client" : target.starts_with("ConfigMap/") ? "api_client" : "service";
}

/// An outage of a store lasts from a failed read or write to the next successful one, or for the duration of a slow one.
void accuse_stores(const Observed& run, const Accuser& accuse) {
  struct Waits {
    Periods periods;
    Duration served{}, asked{};
    std::string_view rule;
  };
  std::map<std::pair<std::string_view, std::string_view>, Waits> all;  ///< by workload and kind of request
  for (const history::Operation& request : run.operations) {
    if (request.operation == "probe" || request.operation.starts_with("watch_") || history::is_about_data(request) || !request.returned) {
      continue;
    }
    Waits& waits = all[{request.workload, request.operation == "get" ? "read" : "write"}];
    const Duration since = std::max(request.call, waits.served);
    const bool is_served = request.outcome == history::Outcome::ok;
    if (!is_served || *request.returned - since > outage_noticed_after) waits.periods.set(since, true);
    if (is_served) waits.periods.set(waits.served = *request.returned, false);
    waits.asked = *request.returned;
    waits.rule = rule_for(request.target);
  }
  for (const auto& [of, waits] : all) {
    accuse({waits.rule, std::string(of.first)}, waits.periods.until(waits.asked),
           "no " + std::string(of.second) + " of " + std::string(of.first) + " succeeded");
  }
}

void accuse_objects(const Observed& run, Duration steady, const Accuser& accuse, Findings& found) {
  std::map<std::string, Periods> absences;  ///< of nodes that have been Ready
  std::set<std::string_view> ready_pods;
  Periods no_pod;
  for (const Seen& event : run.events) {
    const ObjectSeen* const node = event.node();
    if (node != nullptr && (node->is_healthy() || absences.contains(node->name()))) {
      Periods& absence = absences[node->name()];
      if (node->is_deleted() && !absence.is_open() && event.time >= steady) {
        found.at({"node_gone", node->name()}, event.time, "node " + node->name() + " was deleted while it was Ready");
      }
      absence.set(event.time, !node->is_healthy() && !node->is_deleted());
    }
    const ObjectSeen* const pod = event.workload_pod();
    if (pod != nullptr && (pod->is_healthy() ? ready_pods.insert(pod->subject).second : ready_pods.erase(pod->subject) > 0)) {
      no_pod.set(event.time, ready_pods.empty());
    }
  }
  for (const auto& [node, absence] : absences) accuse({"node", node}, absence.until(run.end), "node " + node + " was not Ready");
  accuse({"service", "workload"}, no_pod.until(run.end), "no pod of the workload was Ready");
}

/// Skips subjects with a downtime limit, which are judged by that limit. An outage of a Service is blamed on the Service only while its
/// workloads are healthy.
void accuse_subjects(const Observed& run, const Subjects& subjects, const Accuser& accuse) {
  std::set<std::string> limited;
  for (const auto& [id, subject] : subjects) {
    if (!subject.has_limit(run.expected)) continue;
    limited.insert(id);
    limited.insert(subject.last().workloads.begin(), subject.last().workloads.end());
  }
  for (const auto& [id, subject] : subjects) {
    if (!subject.last().required || limited.contains(id) || !(subject.is_workload() || subject.is_service())) continue;
    std::vector<Interval> outages;
    for (const Interval time : subject.down) {
      std::vector<Interval> explained;
      for (const std::string& workload : subject.at(time.begin).workloads) {
        if (subjects.contains(workload)) std::ranges::copy(subjects.at(workload).degraded, std::back_inserter(explained));
      }
      std::ranges::copy(without(time, explained), std::back_inserter(outages));
    }
    accuse({"subject", id}, outages, subject_title(id) + " was down; no `downtime_max` is set");
  }
}

bool is_probe_limited(const Observed& run, const Subjects& subjects, const std::string& probe) {
  const auto counts_it = [&](const auto& limit) {
    const auto is_asked = [&](const auto& one) { return one.second.probes.contains(probe) && one.second.is_called(limit.first); };
    return limit.first == probe || std::ranges::any_of(subjects, is_asked);
  };
  return std::ranges::any_of(run.expected.downtime_max, counts_it) || std::ranges::any_of(run.expected.gap_max, counts_it);
}

Findings judge_outages(const Observed& run) {
  Findings found;
  const auto steady = std::ranges::find_if(run.events, [](const Seen& event) {
    return event.as<history::SteadyStateLook>() != nullptr && event.as<history::SteadyStateLook>()->ok;
  });
  if (steady == run.events.end()) return found.nothing_to_judge("the cluster was never in its steady state");
  const Accuser accuse(run, steady->time, found);
  const Subjects subjects = subjects_of(run);
  accuse({"etcd", "etcd"}, run.outages("etcd"), "too few members of etcd were healthy for a quorum");
  accuse({"api", "api"}, run.outages("api"), "no API server was ready");
  for (const ProbeSummary& probe : summarise_probes(run)) {
    if (!probe.is_users) {
      accuse({probe.asks_api ? "api_client" : "service", probe.probe}, probe.gap_times(), "probe " + probe.probe + " was not answered");
    }
    if (!probe.is_users || is_probe_limited(run, subjects, probe.probe)) continue;
    accuse({"subject", probe.probe}, probe.gap_times(),
           "probe " + probe.probe + " failed (" + probe.main_cause() + "); no `downtime_max` is set");
  }
  accuse_subjects(run, subjects, accuse);
  accuse_stores(run, accuse);
  accuse_objects(run, steady->time, accuse, found);
  return found.held("no outage of more than " + describe(outage_noticed_after));
}

}  // namespace

const GuaranteeType guarantee::no_outage_without_cause{
    .name = "no_outage_without_cause",
    .claim = "The API, etcd, the nodes and the workload had no unexplained outage",
    .details =
        "Reads `level`, `object` events of nodes and pods, probes, reads and writes. Every outage of more than 5 s is a violation and "
        "needs a waiver. Outages less than 5 s apart are added up. This includes your own workloads, Services and probes, unless "
        "`downtime_max` or `gap_max` limits them.",
    .requestable = true,
    .judge = judge_outages};

}  // namespace skidpad::suites::core
