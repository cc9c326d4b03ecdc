// From the first steady state on, the API, etcd and the probed Services never stop serving, and no node is lost, unless something explains it.
// How long an outage with a cause may last is for the limits of recovery and downtime.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Findings judge_outages(const Observed& run) {
  Findings found;
  const auto steady = std::ranges::find_if(run.events, [](const Seen& event) { return event.as<history::SteadyStateLook>() != nullptr && event.as<history::SteadyStateLook>()->ok; });
  if (steady == run.events.end()) return found.nothing_to_judge("the cluster was never in its steady state");
  const auto accuse = [&](const Charge& charge, const std::vector<Interval>& outages, const std::string& evidence) {
    for (const Interval outage : outages) {
      if (outage.begin >= steady->time && total_of(without(outage, run.leaps())) > outage_noticed_after) found.began(charge, outage, evidence);
    }
  };
  accuse({"etcd", "etcd"}, run.outages("etcd"), "too few members of etcd were healthy for a quorum");
  accuse({"api", "api"}, run.outages("api"), "no API server was ready");
  for (const ProbeSummary& probe : summarise_probes(run)) accuse({probe.asks_api ? "api" : "service", probe.probe}, probe.gap_times(), "probe " + probe.probe + " was not answered");

  std::map<std::string, Periods> absences;  ///< of nodes that have been Ready
  for (const Seen& event : run.events) {
    const ObjectSeen* const node = event.node();
    if (node != nullptr && (node->is_healthy() || absences.contains(node->name()))) absences[node->name()].set(event.time, !node->is_healthy());
  }
  for (const auto& [node, absence] : absences) accuse({"node", node}, absence.until(run.end), "node " + node + " was not Ready");
  return found.held("no outage of more than " + describe(outage_noticed_after));
}

}  // namespace

const GuaranteeType guarantee::no_outage_without_cause{
    .name = "no_outage_without_cause",
    .claim = "The API, etcd, the nodes and the probed Services had no outage that no fault explains",
    .meaning = "the API, etcd, the nodes and the probed Services have no outage that no fault explains",
    .judge = judge_outages};

}  // namespace skidpad::suites::core
