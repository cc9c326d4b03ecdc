#include "harness/check/rescues.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/workload_spread.hpp"
#include "harness/history/rescue_patience.hpp"

namespace skidpad::check {
namespace {

using runtime::bool_at;
using runtime::text_at;

constexpr std::string_view ending = "-rescue";

/// Of a Deployment's own pods, as the API tells it.
struct Readiness {
  std::set<std::string> pods;     ///< that are Ready
  std::optional<Duration> since;  ///< one is, or none is any more; none: none ever was
  Duration missed_since{};        ///< like `since`, to one who may not have seen a pod that was Ready for less than a look
  std::size_t most = 0;

  void follow(const std::string& pod, bool ready, Duration now, Duration look) {
    const bool was_ready = !pods.empty();
    if (was_ready && now - since.value_or(now) >= look) missed_since = now;
    if (ready) pods.insert(pod);
    else pods.erase(pod);
    if (was_ready == pods.empty()) since = now;
    most = std::max(most, pods.size());
  }
};

/// Whether none of its pods has been Ready for so long that a rescue could have failed on one node, and succeeded on another.
bool is_left_lost(const history::RunRecord& record, const std::string& deployment, const Readiness& readiness, Duration heard_since, Duration now) {
  const Duration time_max = 5 * history::rescue_patience(record.header.timers) + record.header.timers.termination_grace_period + std::chrono::seconds(30);
  if ((deployment != "kube-system/kube-scheduler" && deployment != "kube-system/kube-controller-manager") || !readiness.pods.empty() || now - readiness.since.value_or(now) <= time_max) return false;
  const auto hinders = [&readiness](const history::FaultInterval& fault) {
    const bool is_frozen = fault.effects.has(history::Effect::process_frozen);
    if (fault.process == "kubelet") return !is_frozen || fault.targets.size() > 1 || readiness.most < 3;
    return !is_frozen || (fault.process != "kube_scheduler" && fault.process != "kube_controller_manager");
  };
  return longest_calm(times_of(record, hinders), std::max(*readiness.since, heard_since), now) > time_max;
}

/// A pod in the place of a scheduler that its owner has scaled to zero. Other faults may keep it, or the news of its end.
void judge_unwanted(const history::RunRecord& record, const history::Event& made, std::vector<std::string>& evidence) {
  const auto is_its_end = [&](const history::Event& event) { return event.time > made.time && event.subject == "Pod/kube-scheduler-rescue" && text_at(event.fields, {"reason"}) == "Killing"; };
  const auto end = std::find_if(record.events.begin(), record.events.end(), is_its_end);
  const Duration gone = end == record.events.end() ? begin_of_cleanup(record) : end->time;
  const auto is_wish = [](const history::FaultInterval& fault) { return fault.kind == "no_scheduler"; };
  const std::vector<Disturbance> others = times_of(record, std::not_fn(is_wish));
  for (const Disturbance& unwanted : times_of(record, is_wish)) {
    const Duration due = std::max(made.time, unwanted.begin) + 2 * history::rescue_patience(record.header.timers) + heard_late_max;
    if (due < std::min(gone, unwanted.end) && !overlaps(others, made.time, due)) evidence.push_back("at " + describe(due) + ": a pod ran in place of kube-scheduler, which its owner had scaled to zero at " + describe(unwanted.begin));
  }
}

/// An Event that the API has refused is sent again, when the pod has long been running.
bool is_told_late(const history::RunRecord& record, const history::Event& rescued, const std::string& pod) {
  const std::vector<Disturbance> troubles = times_of(record, hits_checkpointer);
  return std::any_of(record.events.data(), &rescued, [&](const history::Event& event) {
    const Duration ago = rescued.time - event.time;
    return ago > heard_late_max && ago < std::chrono::minutes(2) && event.subject.ends_with(pod) && text_at(event.fields, {"reason"}) == "Created" && overlaps(troubles, event.time, event.time);
  });
}

}  // namespace

ConductResult check_rescues(const history::RunRecord& record) {
  // The checkpointer looks six times in this time, and may see a change a look before us.
  const Duration patience = history::rescue_patience(record.header.timers) * 2 / 3 - std::chrono::seconds(1);
  std::map<std::string, Readiness> deployments;
  std::optional<Duration> disturbed;
  Duration heard_since = Duration::max() / 2;  ///< pods and events of before are told late, and pods not as they were
  ConductResult result;
  std::size_t rescues = 0;
  bool api_away = false;
  Duration away_since{}, unheard_until{};  ///< after an outage our watch of pods may back off for as long again, unless it has told of one
  const bool has_rescuer = std::any_of(record.events.begin(), record.events.end(), [](const history::Event& event) { return event.subject.find("/pod-checkpointer-") != std::string::npos; });
  for (const history::Event& event : record.events) {
    const bool is_news = history::is_cleanup(event) || (event.subject.starts_with("Pod/kube-system/") && bool_at(event.fields, {"healthy"}));
    for (auto& [name, readiness] : deployments) {
      if (!has_rescuer || !is_news || api_away || !is_left_lost(record, name, readiness, heard_since, event.time)) continue;
      result.evidence.push_back("at " + describe(event.time) + ": no pod of " + name + " has been Ready for " + describe(event.time - *std::exchange(readiness.since, event.time)));
    }
    if (history::is_cleanup(event)) break;
    if (event.kind == history::event_kind::fault_injected) disturbed = event.time;
    if (event.kind == history::event_kind::phase && event.subject == "faults") heard_since = event.time + heard_late_max;
    if (event.kind == history::event_kind::level && event.subject == "api") {
      const bool is_away = runtime::integer_at(event.fields, {"healthy"}) == 0;
      if (is_away || api_away) heard_since = event.time + 2 * patience;
      if (is_away && !api_away) away_since = event.time;
      if (api_away && !is_away) unheard_until = event.time + std::min<Duration>(event.time - away_since, std::chrono::minutes(1));
      api_away = is_away;
    }
    if (event.kind == history::event_kind::object && event.subject.starts_with("Pod/") && event.time < unheard_until) unheard_until = std::min(unheard_until, event.time + patience);
    if (event.kind == history::event_kind::object && event.subject.starts_with("Pod/kube-system/") && !event.subject.ends_with(ending)) {
      const bool ready = text_at(event.fields, {"change"}) != "deleted" && bool_at(event.fields, {"healthy"});
      deployments[deployment_of(event.subject)].follow(event.subject, ready, event.time, history::rescue_patience(record.header.timers) / 6);
    }
    if (event.kind != history::event_kind::kubernetes_event || api_away || event.time < std::max(heard_since, unheard_until)) continue;
    const std::string reason = text_at(event.fields, {"reason"});
    const bool is_made = reason == "Rescued" && event.subject.starts_with("Deployment/");
    const bool is_taken = reason == "Killing" && event.subject.ends_with(ending) && text_at(event.fields, {"message"}).starts_with("Stopping") && !(disturbed && event.time - *disturbed < patience);
    if (!is_made && !is_taken) continue;
    const std::string name = event.subject.substr(event.subject.find('/') + 1, event.subject.size() - event.subject.find('/') - 1 - (is_taken ? ending.size() : 0));
    const auto deployment = deployments.find("kube-system/" + name);
    if (deployment == deployments.end() || !deployment->second.since) continue;
    const bool is_ready = !deployment->second.pods.empty();
    const Duration lasting = event.time - *deployment->second.since;
    rescues += is_made;
    if (is_made && name == "kube-scheduler") judge_unwanted(record, event, result.evidence);
    if (is_made && is_told_late(record, event, name + std::string(ending))) continue;
    const bool is_back_just_now = is_ready && lasting <= heard_late_max;
    if (is_made && !is_back_just_now && (is_ready || event.time - deployment->second.missed_since < patience))
      result.evidence.push_back("at " + describe(event.time) + ": a pod was made in place of " + name + ", of which one was Ready" + (is_ready ? "" : " " + describe(lasting) + " before"));
    if (is_taken && is_ready && lasting < patience) result.evidence.push_back("at " + describe(event.time) + ": the pod in place of " + name + " was stopped when one of these had been Ready for only " + describe(lasting));
  }
  result.verdict = !result.evidence.empty() ? Verdict::fail : rescues > 0 ? Verdict::pass
                                                                          : Verdict::not_applicable;
  result.reason = !result.evidence.empty() ? result.evidence.front() : rescues > 0 ? counted(rescues, "pod") + " made in place of a scheduler or controller-manager, in time"
                                                                                   : "no scheduler or controller-manager had to be replaced";
  return result;
}

const GuaranteeType guarantee::rescues_patient{
    .name = "rescues_patient",
    .claim = "No scheduler or controller-manager was replaced, or left by its stand-in, too soon, none stayed lost, and none ran against its owner's wish",
    .judge = of_record<check_rescues>};

}  // namespace skidpad::check
