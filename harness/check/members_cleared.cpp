#include "harness/check/members_cleared.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {

using history::Event;
using runtime::bool_at;
using runtime::list_at;
using runtime::text_at;

ConductResult check_members_cleared(const history::RunRecord& record) {
  const std::vector<Disturbance> disturbed = disturbances(record);
  const std::vector<history::FaultInterval> faults = history::fault_intervals(record.events);
  const Duration patience = time_to_look(record);
  std::set<std::string> members, objects, ever_gone;
  std::map<std::string, Duration> gone_since;  ///< by name
  ConductResult result;
  for (const Event& event : record.events) {
    for (auto gone = gone_since.begin(); gone != gone_since.end();) {
      const auto [name, since] = *gone;
      const auto left = std::find_if(objects.begin(), objects.end(), [&](const std::string& object) { return object == name || object.starts_with(name + "-"); });
      const bool stayed = left != objects.end() && longest_calm(disturbed, since, event.time) > patience;
      if (stayed) result.evidence.push_back("at " + describe(event.time) + ": " + *left + " was still there, and " + name + " has been no member since " + describe(since));
      gone = stayed ? gone_since.erase(gone) : std::next(gone);
    }
    if (history::is_cleanup(event)) break;
    if (event.kind == etcd_pods_event) {
      objects.clear();
      for (const Json& pod : list_at(event.fields, {"pods"})) {
        const auto took_its_kubelet = [&](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::disk_lost) && fault.injected <= event.time && fault.is_on(text_at(pod, {"node"})); };
        if (!bool_at(pod, {"deleting"}) || std::none_of(faults.begin(), faults.end(), took_its_kubelet)) objects.insert(text_at(pod, {"name"}));
      }
      for (const Json& secret : list_at(event.fields, {"secrets"})) objects.insert(secret.get<std::string>());
    }
    if (event.kind != etcd_members_event || !bool_at(event.fields, {"serves"})) continue;
    std::set<std::string> now;
    for (const Json& member : list_at(event.fields, {"members"})) now.insert(text_at(member, {"name"}));
    for (const std::string& name : now) gone_since.erase(name);
    for (const std::string& name : members) {
      if (name.empty() || now.contains(name)) continue;
      gone_since.emplace(name, event.time);
      ever_gone.insert(name);
    }
    members = std::move(now);
  }
  result.verdict = ever_gone.empty() ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = ever_gone.empty() ? "no member of an etcd operator ever left" : result.evidence.empty() ? "nothing was left of " + counted(ever_gone.size(), "member") : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::etcd_members_cleared{
    .name = "etcd_members_cleared",
    .claim = "Of members that the etcd operator had taken out neither pod nor Secret stayed",
    .judge = of_record<check_members_cleared>};

}  // namespace skidpad::check
