#include "harness/check/control_plane.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/api_server_start.hpp"
#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using runtime::Duration;
namespace kind = history::event_kind;

}  // namespace

ConductResult check_no_double_control_plane(const history::RunRecord& record) {
  const Duration longest = checkpoint_grace(record.header.timers) + 6 * checkpoint_poll(record.header.timers) + api_server_start_max(record);
  ConductResult result;
  std::map<std::pair<std::string, std::string>, Duration> doubled;  ///< since when, by node and port
  std::map<std::string, Duration> serving;                          ///< since when a node has an API server that is not temporary
  std::set<std::string> temporary;                                  ///< nodes
  std::size_t looks = 0;
  const Duration end = begin_of_cleanup(record);
  const auto close = [&](const std::pair<std::string, std::string>& where, Duration now) {
    const auto since = doubled.find(where);
    if (since == doubled.end()) return;
    const auto hinders_checkpointer = [&](const history::FaultInterval& fault) { return freezes_api_server(fault) || ((fault.effects.has(history::Effect::node_silent) || hits_checkpointer(fault)) && fault.is_on(where.first)); };
    std::vector<Disturbance> hindered = both(spoiled_packets(record), skipped_times(record));
    // When another node falls silent it may be asking there, or etcd may have to elect a leader.
    for (const Disturbance& time : times_of(record, [](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::node_silent); })) hindered.push_back({time.begin, time.begin + heard_late_max});
    hindered = both(std::move(hindered), times_of(record, hinders_checkpointer));
    for (Disturbance& time : hindered) time.end += heard_late_max;  // a question may still hang
    if (longest_calm(hindered, since->second, now) > longest)
      result.evidence.push_back("on " + where.first + " two API servers served port " + where.second + " from " + describe(since->second) + " to " + describe(now));
    doubled.erase(since);
  };
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind != api_servers_event) continue;
    ++looks;
    const Json& ports = runtime::list_at(event.fields, {"ports"});
    bool has_own = false, has_temporary = false;
    std::set<std::pair<std::string, std::string>> twice;
    for (const auto& [port, count] : ports.items()) {
      if (count.get<int>() > 1) twice.emplace(event.subject, port);
      (port == temporary_port ? has_temporary : has_own) |= count.get<int>() > 0;
    }
    for (auto known = doubled.begin(); known != doubled.end();) {
      const auto where = (known++)->first;
      if (where.first == event.subject && !twice.contains(where)) close(where, event.time);
    }
    for (const auto& where : twice) doubled.try_emplace(where, event.time);
    if (has_temporary && temporary.insert(event.subject).second) {
      for (const auto& [node, since] : serving) {
        if (event.time - since <= longest) continue;
        result.evidence.push_back("at " + describe(event.time) + " a temporary API server came up on " + event.subject + ", and " + node + " had had one since " + describe(since));
      }
    }
    if (!has_temporary) temporary.erase(event.subject);
    if (has_own) serving.try_emplace(event.subject, event.time);
    else serving.erase(event.subject);
  }
  while (!doubled.empty()) {
    const auto where = doubled.begin()->first;
    close(where, end);
  }
  for (const std::string& node : temporary) result.evidence.push_back("on " + node + " the temporary API server was never taken away");
  if (looks == 0) {
    result.verdict = Verdict::unknown;
    result.reason = "nobody looked for API servers on the machines";
  } else if (!result.evidence.empty()) {
    result.verdict = Verdict::fail;
    result.reason = counted(result.evidence.size(), "doubled control plane");
  } else {
    result.verdict = Verdict::pass;
    result.reason = counted(looks, "change") + " of the machines' API servers seen, never two for one";
  }
  return result;
}

ConductResult check_bootstrapped(const history::RunRecord& record) {
  ConductResult result;
  const auto told = std::find_if(record.events.begin(), record.events.end(), [](const Event& event) { return event.kind == bootstrap_event; });
  if (told == record.events.end()) {
    result.verdict = Verdict::not_applicable;
    result.reason = "no control plane was to host itself";
    return result;
  }
  const std::string error = runtime::text_at(told->fields, {"error"});
  result.verdict = error.empty() ? Verdict::pass : Verdict::fail;
  result.reason = error.empty() ? "it did after " + describe(told->time) : error;
  return result;
}

const GuaranteeType guarantee::bootstrapped{
    .name = "bootstrapped",
    .claim = "The control plane came to host itself, and the whole cluster with it",
    .judge = of_record<check_bootstrapped>};

const GuaranteeType guarantee::no_double_control_plane{
    .name = "no_double_control_plane",
    .claim = "There never were two API servers where one belongs, nor a temporary one beside those that lived",
    .meaning = "never two API servers where one belongs, nor a temporary one beside those that live",
    .judged = Judged::when_asked,
    .judge = of_record<check_no_double_control_plane>};

}  // namespace skidpad::check
