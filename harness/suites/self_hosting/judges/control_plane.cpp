// There are never two API servers on one port of a node, nor a temporary one beside one that has long been serving. The temporary one is
// removed in the end.
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

Findings judge_doubles(const Observed& run) {
  Findings found;
  // How long a copy may serve beside the successor of its deleted parent.
  const Duration longest = checkpoint_grace(run.timers) + 6 * checkpoint_poll(run.timers) + api_server_start_max(run);
  LastingConditions doubled(found, "doubled", longest);
  std::map<std::string, Duration> serving;  ///< since when a node has an API server that is not temporary
  std::set<std::string> temporary;          ///< nodes
  Periods any_temporary;
  Duration left{};  ///< when the last temporary one terminated
  const std::vector<const ApiServers*> looks = run.all<ApiServers>();
  for (const ApiServers* const look : looks) {
    const std::string& node = look->subject;
    bool has_own = false, has_temporary = false;
    std::string twice;
    for (const auto& [port, count] : look->ports) {
      if (count > 1) twice = "on " + node + " two API servers served port " + port;
      (port == temporary_port ? has_temporary : has_own) |= count > 0;
    }
    doubled.keep(node, look->time, twice);
    if (!has_temporary) {
      if (temporary.erase(node) > 0) left = look->time;
    } else if (temporary.insert(node).second) {
      for (const auto& [other, since] : serving) {
        if (look->time - since > longest || since < left) {
          found.at({"temporary_beside", node}, look->time,
                   "a temporary API server came up on " + node + ", and " + other + " had had one since " + describe(since));
        }
      }
    }
    any_temporary.set(look->time, !temporary.empty());
    if (has_own) serving.try_emplace(node, look->time);
    else serving.erase(node);
  }
  doubled.end(run.end);
  const auto steady = std::ranges::find_if(run.events, [](const Seen& event) {
    return event.as<history::SteadyStateLook>() != nullptr && event.as<history::SteadyStateLook>()->ok;
  });
  for (const Interval time : any_temporary.until(run.end)) {
    if (steady != run.events.end() && time.contains(steady->time)) {
      found.lasted({"temporary_stays", "api"}, {steady->time, time.end}, longest,
                   "a temporary API server served, though the cluster had reached its steady state");
    }
  }
  for (const std::string& node : temporary) {
    found.missed({"temporary_stays", node}, {run.end, run.end}, "on " + node + " the temporary API server was never removed");
  }
  return looks.empty() ? found.cannot_tell("API server processes were not watched")
                       : found.held(counted(looks.size(), "change") + " of the machines' API servers seen, never two on one port");
}

}  // namespace

const GuaranteeType guarantee::no_double_control_plane{
    .name = "no_double_control_plane",
    .claim = "No node ran two API servers on one port, and no temporary API server ran beside a working control plane",
    .details = "Reads `api_servers`.",
    .judged = Judged::when_asked,
    .judge = judge_doubles};

}  // namespace skidpad::suites::self_hosting
