#include "harness/check/release_status.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/gauges.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/outdated_status.hpp"
#include "harness/check/release_events.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::check {
namespace {

using runtime::Duration;
using runtime::list_at;
using runtime::text_at;

/// Objects of two kinds come by two watches: what one says may be seen so much before the other.
constexpr Duration sight_delay_max = std::chrono::seconds(2);

/// What the status counts as the cluster's release: the components that it lists.
std::set<std::string> counted_components(const history::Event& status) {
  std::set<std::string> names;
  for (const Json& component : list_at(status.fields, {"components"})) names.insert(text_at(component, {"name"}));
  return names;
}

/// "Everything", or a component, is said to run a version.
struct Claim {
  std::set<std::string> components;  ///< empty: all there are
  std::string version;
  Duration time{};
  Duration news_within{};  ///< what changed so shortly before we heard of it refutes nothing
};

/// @param before  the version that the status said last, if any was seen. While an upgrade is under way it goes on saying the old one: that is no claim.
/// @param listed  the components that it has ever listed: it cannot leave one out to be done sooner
/// @param heard_last  of the status
std::vector<Claim> claims_of(const history::Event& event, const std::string& before, const std::set<std::string>& listed, Duration heard_last) {
  std::vector<Claim> claims;
  // An exchange for the other way may just take effect when an upgrade turns back.
  const Duration news_within = runtime::bool_at(event.fields, {"back"}) ? sight_delay_max : Duration::zero();
  const std::string version = text_at(event.fields, {"version"});
  const bool is_news = before.empty() ? version == text_at(event.fields, {"desired"}) : version != before;
  // With the next upgrade under way, we have missed the status that made the claim.
  const bool has_gone_on = text_at(event.fields, {"going_to"}, version) != version;
  if (!version.empty() && is_news) claims.push_back({listed, version, event.time, has_gone_on ? std::max(news_within, event.time - heard_last) : news_within});
  for (const Json& component : list_at(event.fields, {"components"})) {
    if (text_at(component, {"state"}) == "Completed") claims.push_back({{text_at(component, {"name"})}, text_at(component, {"to"}), event.time, news_within});
  }
  return claims;
}

/// Who has run another version since before the claim; "" if nobody.
std::string refuted_by(const Claim& claim, const ReleaseInstances& instances, const std::vector<history::FaultInterval>& faults) {
  for (const auto& [subject, instance] : instances.all()) {
    const bool concerned = claim.components.empty() || claim.components.contains(instance.component);
    if (!concerned || !instance.runs || instance.leaves || instance.seen + claim.news_within > claim.time || instance.version.text == claim.version) continue;
    // A node that a fault keeps away still has the pods that it had.
    const bool is_excused = std::any_of(faults.begin(), faults.end(), [&](const auto& fault) {
      return (fault.injected >= instance.seen || fault.effects.has(history::Effect::machine_gone)) && takes_instance(fault, instance);
    });
    if (!is_excused) return instance.component + " on " + instance.node + " ran " + instance.version.text;
  }
  return "";
}

/// It can only discredit its own new version: by ending again and again, or by hanging while another instance looks on.
bool is_operators_own_affair(const history::RunRecord& record, const history::FaultInterval& fault, const std::string& failure) {
  if (fault.process != "version_operator") return false;
  const std::vector<Duration> elections = handovers(record, "version-operator");
  const bool was_watched = std::any_of(elections.begin(), elections.end(), [&](Duration time) { return fault.injected < time && time < fault.healed.value_or(Duration::max()); });
  return failure.find("version-operator") == std::string::npos || (fault.effects.has(history::Effect::process_frozen) && !was_watched);
}

/// Whether faults can make a sound release fail in this way and at that time. One program that ends once cannot, nor one of several workers whose machine is
/// seen to be off. A wrong clock can, but not at once: a pod that it calls Ready in the future holds a rollout up.
bool may_discredit_a_release(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults, const std::string& failure, Duration failed_at) {
  const std::set<std::string> workers = workers_of(record);
  bool one_ended = false, one_was_off = false;
  for (const history::FaultInterval& fault : faults) {
    const Duration takes = moves_clock(fault) ? record.header.timers.node_monitor_grace_period : Duration::zero();
    if (fault.effects == history::Effects() || fault.injected + takes > failed_at || is_operators_own_affair(record, fault, failure)) continue;
    const bool ends = fault.effects.has(history::Effect::process_ended) && !fault.healed;
    const bool is_off = fault.effects.has(history::Effect::power_lost) && workers.size() > 1 && is_on(workers, fault);
    if (fault.targets.size() != 1 || (!ends && !is_off) || std::exchange(ends ? one_ended : one_was_off, true)) return true;
  }
  return false;
}

}  // namespace

ConductResult check_release_status(const history::RunRecord& record) {
  const auto faults = history::fault_intervals(record.events);
  ReleaseInstances instances;
  std::vector<Claim> open;
  std::set<std::string> claimed;  ///< by the status before
  std::string version;            ///< likewise
  Duration heard_last{};          ///< likewise
  std::set<std::string> listed;
  std::vector<std::string> evidence = outdated_statements(record);
  std::size_t claim_count = 0;
  bool ended = false;
  const auto judge_until = [&](Duration now) {
    std::erase_if(open, [&](const Claim& claim) {
      if (now < claim.time + sight_delay_max) return false;
      const std::string who = refuted_by(claim, instances, faults);
      const std::string what = claim.components.size() == 1 ? *claim.components.begin() : "everything";
      if (!who.empty()) evidence.push_back("at " + describe(claim.time) + ": the status said that " + what + " runs " + claim.version + ", and " + who);
      return true;
    });
  };
  for (const history::Event& event : record.events) {
    judge_until(event.time);
    if ((ended = history::is_cleanup(event))) break;
    instances.apply(event);
    if (event.kind != cluster_version_event) continue;
    std::set<std::string> now;
    listed.merge(counted_components(event));
    for (Claim& claim : claims_of(event, version, listed, heard_last)) {
      const std::string key = runtime::joined(claim.components) + " " + claim.version;
      now.insert(key);
      if (claimed.contains(key)) continue;
      ++claim_count;
      open.push_back(std::move(claim));
    }
    claimed = std::move(now);
    version = text_at(event.fields, {"version"});
    heard_last = event.time;
  }
  if (claim_count == 0) return {Verdict::not_applicable, "no ClusterVersion said what runs"};
  return concluded(std::move(evidence), ended, counted(claim_count, "claim") + " of the status, each true when it was made");
}

ConductResult check_upgrade_whole(const history::RunRecord& record) {
  const auto faults = history::fault_intervals(record.events);
  bool is_cancelled = false;
  Duration failed_at{};  ///< when the status began to say what it says now
  std::set<std::string> flawed, tried;                   ///< releases; the latter since the newest wish
  ReleaseInstances instances;
  std::map<std::string, std::int64_t> storage_versions;  ///< by release
  std::map<std::string, std::string> served;             ///< by node: the release of the API server that last was Ready there
  std::vector<std::string> evidence;
  const history::Event* status = nullptr;
  std::set<std::string> desired;
  bool ended = false;
  for (const history::Event& event : record.events) {
    if ((ended = history::is_cleanup(event))) break;
    if (event.kind == offered_event) {
      storage_versions[event.subject] = runtime::integer_at(event.fields, {"storage_version"});
      if (event.fields.contains("flaw")) flawed.insert(event.subject);
    }
    if (event.kind == cluster_version_event) {
      const std::string wish = text_at(event.fields, {"desired"});
      if (status != nullptr && wish != text_at(status->fields, {"desired"})) tried.clear();
      if (status == nullptr || text_at(event.fields, {"failure"}) != text_at(status->fields, {"failure"})) failed_at = event.time;
      status = &event;
      desired.insert(wish);
      is_cancelled = is_cancelled || runtime::bool_at(event.fields, {"cancelled"});
    }
    if (event.kind != instance_event) continue;
    instances.apply(event);
    const ReleaseInstance* now = instances.find(event.subject);
    if (now == nullptr || now->component != api_server_component || !now->runs) continue;
    tried.insert(now->version.text);
    const std::string before = served[now->node];
    if (storage_versions.contains(before) && storage_versions.contains(now->version.text) && storage_versions[before] > storage_versions[now->version.text])
      evidence.push_back("at " + describe(event.time) + ": the API server on " + now->node + " went from " + before + " back to " + now->version.text + ", which cannot read what is stored");
    // One that behaves as another version stores what that one can read.
    if (now->emulated.empty() && (now->ready || !evidence.empty())) served[now->node] = now->version.text;
  }
  if (status == nullptr) return {Verdict::not_applicable, "no ClusterVersion was watched"};
  if (desired.size() < 2) return {Verdict::not_applicable, "no other release was desired"};
  const std::string wanted = text_at(status->fields, {"desired"}), claimed = text_at(status->fields, {"version"}), failure = text_at(status->fields, {"failure"});
  std::map<std::string, std::vector<std::string>> by_version;
  const std::set<std::string> counted = counted_components(*status);
  for (const auto& [subject, instance] : instances.all()) {
    if (instance.runs && (counted.empty() || counted.contains(instance.component))) by_version[instance.release()].push_back(instance.component + " on " + instance.node);
  }
  if (by_version.size() > 1) {
    std::string seen;
    for (const auto& [version, who] : by_version) seen += (seen.empty() ? "" : "; ") + version + ": " + listed(who);
    evidence.push_back("in the end several releases run: " + seen);
  }
  const std::string runs = by_version.empty() ? "" : by_version.begin()->first;
  const bool is_held_by_owner = runtime::bool_at(status->fields, {"cancelled"}) && !tried.contains(wanted);
  if (by_version.size() == 1 && runs != wanted && failure.empty() && !is_held_by_owner) evidence.push_back("in the end everything runs " + runs + " where " + wanted + " is desired, and the status names no failure");
  if (by_version.size() == 1 && runs != wanted && tried.contains(wanted) && !flawed.contains(wanted) && !is_cancelled && !may_discredit_a_release(record, faults, failure, failed_at))
    evidence.push_back("everything was taken back to " + runs + ", though " + wanted + " has no flaw and no fault made it look bad: " + failure);
  if (by_version.size() == 1 && runs != claimed) evidence.push_back("in the end everything runs " + runs + ", and the status says " + (claimed.empty() ? "nothing" : claimed));
  ConductResult result = concluded(std::move(evidence), ended, "everything runs " + runs + (runs == wanted || failure.empty() ? "" : ", and the status says why it is not " + wanted));
  return result.verdict == Verdict::fail ? by_absence(std::move(result)) : result;
}

const GuaranteeType guarantee::release_status_truthful{
    .name = "release_status_truthful",
    .claim = "The ClusterVersion never said that a release runs before it did, and kept no failure or trial that was over",
    .meaning = "the ClusterVersion never says that a release runs before it does, and keeps no failure or trial that is over",
    .judge = of_record<check_release_status>};

const GuaranteeType guarantee::upgrades_whole{
    .name = "upgrades_whole",
    .claim = "In the end everything ran one release, the one that was desired or the one before, and the ClusterVersion says which and why",
    .meaning = "in the end everything runs one release: that which is desired, or the one before and the reason for it",
    .judge = of_record<check_upgrade_whole>};

}  // namespace skidpad::check
