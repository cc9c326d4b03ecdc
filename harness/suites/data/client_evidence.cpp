// Whether the clients put the store to the test: they worked, they wrote near each fault, and skidpad heard from them before and after it.
#include "harness/check/tolerances.hpp"
#include "harness/suites/data/judges.hpp"

namespace skidpad::suites::data {
namespace {

/// From the first fault until the store was seen to work after the last. Only in this period can a request hang although the client works.
Interval troubled_time(const JudgedRun& run, const std::vector<Duration>& acknowledgements) {
  Duration over = run.recovery.recovered.value_or(Duration::zero());
  for (const FaultInterval& fault : run.faults) over = std::max(over, fault.over());
  const auto works = std::ranges::upper_bound(acknowledgements, over);
  return {run.recovery.injected.value_or(run.end), works == acknowledgements.end() ? run.end : *works + endpoints_delay};
}

std::string first_client_failure(const JudgedRun& run, const std::vector<Duration>& acknowledgements) {
  const Interval troubled = troubled_time(run, acknowledgements);
  const Duration faults_began = run.phase("faults").value_or(run.end);
  for (const auto* const failed : run.all<history::DataClientFailed>()) {
    const std::string client = "the client in " + failed->subject, at = " at " + describe(failed->time);
    if (failed->hung_for == Duration::zero()) return client + " failed" + at + ": " + failed->why;
    if (failed->time < faults_began || troubled.touches({failed->time - failed->hung_for, failed->time})) continue;
    return client + " hung" + at + ", when no fault explains that: " + failed->why;
  }
  return "";
}

std::string fault_without_writes(const JudgedRun& run, const std::vector<Duration>& acknowledgements) {
  for (const FaultInterval& fault : run.faults) {
    if (fault.injected < run.data->began.time) continue;
    const auto next = std::ranges::lower_bound(acknowledgements, fault.injected - data_write_near);
    if (next != acknowledgements.end() && *next <= fault.over() + data_write_near) continue;
    return "no write was acknowledged within " + describe(data_write_near) + " of " + fault.id;
  }
  return "";
}

std::string client_cut_off(const JudgedRun& run) {
  for (const auto* const client : run.all<history::DataClientBegan>()) {
    for (const FaultInterval& fault : run.faults) {
      const bool cuts = fault.effects.has_any({Effect::node_silent, Effect::packets_spoiled}) && !fault.effects.has(Effect::power_lost);
      if (!client->through_api || !cuts || !fault.is_on(client->node)) continue;
      return "skidpad reaches the client in " + client->subject + " only through the API, and " + fault.id + " was in the way";
    }
  }
  return "";
}

}  // namespace

std::string doubt_about_clients(const JudgedRun& run) {
  const std::vector<Duration> acknowledgements = data_acknowledgements(run);
  std::string doubt = first_client_failure(run, acknowledgements);
  if (doubt.empty() && acknowledgements.empty()) doubt = "no write was acknowledged";
  if (doubt.empty()) doubt = fault_without_writes(run, acknowledgements);
  return doubt.empty() ? client_cut_off(run) : doubt;
}

}  // namespace skidpad::suites::data
