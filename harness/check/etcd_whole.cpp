#include "harness/check/etcd_whole.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/etcd_looks.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/history/etcd_patience.hpp"

namespace skidpad::check {
namespace {

using history::Effect;
using history::Event;
using runtime::bool_at;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

}  // namespace

ConductResult check_whole_in_time(const history::RunRecord& record) {
  const Duration allowed = std::chrono::minutes(1) + history::etcd_member_patience(record.header.timers) + time_to_look(record);
  const std::vector<Disturbance> disturbed = disturbances(record);
  const auto workers = record.header.topology.find("workers");
  std::set<std::string> lost;               ///< nodes that no fault gives back
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    const bool for_good = fault.effects.has_any({Effect::machine_gone, Effect::node_deleted}) || (fault.effects.has(Effect::power_lost) && !fault.healed);
    if (for_good) lost.insert(fault.targets.begin(), fault.targets.end());
  }
  std::optional<Duration> wanting_since;
  std::optional<Duration> begun;            ///< when the first member ran, until one serves
  bool watched = false, served = false, idle = false;
  ConductResult result;
  const auto judge = [&](Duration now) {
    const Duration waited = wanting_since ? longest_calm(disturbed, *wanting_since, now) : Duration::zero();
    if (waited > allowed) result.evidence.push_back("at " + describe(now) + ": for " + describe(waited) + " it had fewer members than wanted");
  };
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) {
      judge(event.time);
      const bool is_calm = disturbed.size() == 1;  // by the silence alone
      if (begun && is_calm && event.time - *begun > allowed) result.evidence.push_back("for " + describe(event.time - *begun) + " members ran, and the cluster never served");
      break;
    }
    if (event.kind == etcd_status_event) idle = bool_at(event.fields, {"paused"});
    if (idle) wanting_since.reset();
    if (event.kind == etcd_pods_event && !served && !begun) {
      const Json& pods = list_at(event.fields, {"pods"});
      if (std::any_of(pods.begin(), pods.end(), [](const Json& pod) { return text_at(pod, {"phase"}) == "Running"; })) begun = event.time;
    }
    if (event.kind != etcd_members_event) continue;
    watched = true;
    served |= bool_at(event.fields, {"serves"});
    if (served) begun.reset();
    std::size_t healthy = 0;
    for (const Json& member : list_at(event.fields, {"members"})) healthy += bool_at(member, {"voter"}) && bool_at(member, {"healthy"});
    const auto wanted = static_cast<std::size_t>(integer_at(event.fields, {"wanted"}));
    const bool possible = workers == record.header.topology.end() || wanted + lost.size() <= std::strtoul(workers->second.c_str(), nullptr, 10);
    const bool wanting = healthy < wanted && possible && !idle;
    if (!wanting) judge(event.time);
    if (wanting) wanting_since = wanting_since.value_or(event.time);
    else wanting_since.reset();
  }
  return concluded_of_members(std::move(result), watched, true, "it had all its members, or got them soon");
}

const GuaranteeType guarantee::etcd_whole_in_time{
    .name = "etcd_whole_in_time",
    .claim = "The etcd operator's cluster had all its members within a minute wherever it could",
    .judge = of_record<check_whole_in_time>};

}  // namespace skidpad::check
