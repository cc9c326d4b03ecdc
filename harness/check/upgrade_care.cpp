#include "harness/check/upgrade_care.hpp"

#include <algorithm>
#include <utility>

#include "harness/check/api_server_start.hpp"
#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/own_etcd_care.hpp"
#include "harness/check/own_etcd_exchanges.hpp"
#include "harness/check/placed_workload.hpp"
#include "harness/check/release_events.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using history::FaultInterval;
using runtime::bool_at;
using runtime::text_at;

class Care {
 public:
  explicit Care(const history::RunRecord& record) : record_(record), faults_(history::fault_intervals(record.events)) {}

  void follow(const Event& event) {
    if (event.kind == history::event_kind::object) follow_object(event);
    if (event.kind == instance_event) follow_instance(event);
    if (event.kind != cluster_version_event) return;
    if (const Event* before = std::exchange(status_, &event)) follow_status(*before, event);
  }

  std::size_t upgrades = 0;
  std::vector<std::string> evidence;

 private:
  void blame(const Event& event, const std::string& what) { evidence.push_back("at " + describe(event.time) + ": " + what); }

  void follow_object(const Event& event) {
    workload_.follow(event);
    if (!event.subject.starts_with("Node/")) return;
    const std::string node = event.subject.substr(std::string_view("Node/").size());
    if (bool_at(event.fields, {"healthy"}) || text_at(event.fields, {"change"}) == "deleted") unwell_since_.erase(node);
    else unwell_since_.try_emplace(node, event.time);
    if (bool_at(event.fields, {"unschedulable"})) closed_since_.try_emplace(node, event.time);
    else closed_since_.erase(node);
  }

  void follow_instance(const Event& event) {
    const std::optional<ReleaseInstance> before = instances_.apply(event);
    const ReleaseInstance* now = instances_.find(event.subject);
    if (before && before->component == api_server_component && is_taken(before, now)) judge_turn(event, *before);
    if (now != nullptr && !now->ready) down_since_.try_emplace(event.subject, event.time);
    else down_since_.erase(event.subject);
    if (now != nullptr && !bool_at(event.fields, {"runs"})) ended_at_[event.subject] = event.time;
    if (upgrades == 0 || !before || now == nullptr || now->component != "kubelet" || before->version.text == now->version.text) return;
    const auto was_hit = [&](const std::string& node) {
      return std::any_of(faults_.begin(), faults_.end(), [&](const FaultInterval& fault) { return !is_upgrade_wish(fault) && fault.injected <= event.time && fault.is_on(node); });
    };
    const Duration closed = closed_since_.contains(now->node) ? closed_since_.at(now->node) : event.time;
    const auto is_refuge = [&](const auto& worker) { return worker.first != now->node && worker.second + time_to_look(record_) < closed && !was_hit(worker.first); };
    const auto stayed = std::find_if(workload_.node_of.begin(), workload_.node_of.end(), [&](const auto& pod) { return pod.second == now->node; });
    // The pods of a node that is called silent stay, whatever silenced it.
    if (stayed == workload_.node_of.end() || !before->ready || was_hit(now->node)) return;
    if (std::any_of(workload_.workers.begin(), workload_.workers.end(), is_refuge)) blame(event, "the kubelet of " + now->node + " was exchanged while " + stayed->first + " ran there");
  }

  /// An API server that is down comes first: its exchange costs nobody anything, while that of a sound one leaves the cluster two short.
  void judge_turn(const Event& event, const ReleaseInstance& taken) {
    if (status_ == nullptr || !status_->fields.contains("going_to") || bool_at(status_->fields, {"back"}) || is_faults_doing(faults_, taken, event.time)) return;
    for (const auto& [subject, other] : instances_.all()) {
      if (other.component != api_server_component || other.ready || other.leaves || other.node == taken.node || other.release() != taken.release()) continue;
      const Duration since = down_since_.at(subject);
      const Duration told_late_max = heard_late_max + 2 * api_server_start_max(record_);  // a real one ends and starts before its mirror pod goes
      // Anything else may have made the operator act on an old look.
      const auto only_took_it = [&node = other.node](const FaultInterval& fault) { return fault.process == "kube_apiserver" && fault.targets == std::vector{node}; };
      if (event.time - since <= told_late_max || overlaps(hits_on_control_plane(record_, only_took_it), since - time_to_look(record_), event.time)) continue;
      // One that hangs also holds up the news of an exchange that was ordered before it was called down.
      const auto ended = ended_at_.find(event.subject);
      if (ended != ended_at_.end() && ended->second < since && overlaps(times_of(record_, freezes_api_server), ended->second, ended->second)) continue;
      blame(event, "the API server of " + taken.node + " was exchanged before that of " + other.node + ", which had been down since " + describe(since));
    }
  }

  void follow_status(const Event& before, const Event& now) {
    const std::string going_to = text_at(now.fields, {"going_to"}), desired = text_at(now.fields, {"desired"});
    if (!going_to.empty() && !before.fields.contains("going_to")) judge_beginning(now);
    if (!going_to.empty()) judge_components(before, now);
    const bool goes_on = !going_to.empty() && !bool_at(now.fields, {"back"}) && !bool_at(now.fields, {"halted"});
    if (goes_on && bool_at(now.fields, {"cancelled"}) && bool_at(now.fields, {"seen"})) blame(now, "the upgrade to " + going_to + " goes on, though it is cancelled");
    was_automatic_ = was_automatic_ || bool_at(now.fields, {"automatic"});
    if (bool_at(now.fields, {"back"})) taken_back_.insert(going_to);
    if (desired == text_at(before.fields, {"desired"}) || !bool_at(now.fields, {"own_wish"})) return;
    // A cluster that was made for the run has been offered nothing before that began.
    const bool is_young = record_.header.driver == "sim" || record_.header.driver == "process";
    const Duration delay = std::chrono::milliseconds(std::min(runtime::integer_at(before.fields, {"delay_ms"}), runtime::integer_at(now.fields, {"delay_ms"})));
    if (taken_back_.contains(desired)) blame(now, "the operator chose " + desired + ", which had been taken back");
    else if (is_young && now.time < delay && !overlaps(times_of(record_, moves_clock), Duration::zero(), now.time)) blame(now, "the operator chose " + desired + " before the delay of " + describe(delay) + " was over");
    else if (!was_automatic_) blame(now, "the operator chose " + desired + ", and nobody had allowed that");
  }

  /// One that it decides without is overtaken by those that should follow it. The operator's own pods may be somebody else's business.
  void judge_components(const Event& before, const Event& now) {
    const Json& listed = runtime::list_at(now.fields, {"components"});
    for (const Json& component : runtime::list_at(before.fields, {"components"})) {
      const std::string name = text_at(component, {"name"});
      const auto is_it = [&](const Json& other) { return text_at(other, {"name"}) == name; };
      if (name != "version-operator" && std::none_of(listed.begin(), listed.end(), is_it)) blame(now, "the upgrade went on without " + name);
    }
  }

  void judge_beginning(const Event& now) {
    ++upgrades;
    if (bool_at(now.fields, {"force"})) return;
    const std::vector<Disturbance> delayed = hits_on_control_plane(record_);  // it may act on an old look, or we hear of it late
    for (const auto& [node, since] : unwell_since_) {
      if (now.time - since <= time_to_look(record_) || overlaps(delayed, since - time_to_look(record_), now.time)) continue;
      blame(now, "an upgrade began, and " + node + " had not been Ready since " + describe(since));
    }
  }

  const history::RunRecord& record_;
  std::vector<FaultInterval> faults_;
  PlacedWorkload workload_;
  ReleaseInstances instances_;
  const Event* status_ = nullptr;
  std::map<std::string, Duration> unwell_since_, closed_since_;  ///< by node
  std::map<std::string, Duration> down_since_;                   ///< by instance
  std::map<std::string, Duration> ended_at_;  ///< when an instance was last seen not to run
  std::set<std::string> taken_back_;
  bool was_automatic_ = false;
};

}  // namespace

ConductResult check_upgrade_care(const history::RunRecord& record) {
  const auto is_begun = [](const Event& event) { return event.kind == cluster_version_event && event.fields.contains("going_to"); };
  if (std::none_of(record.events.begin(), record.events.end(), is_begun)) return {Verdict::not_applicable, "no upgrade began"};
  Care care(record);
  const Duration setback = first_setback(record);
  bool ended = false;
  for (const Event& event : record.events) {
    if ((ended = history::is_cleanup(event))) break;
    if (event.time < setback) care.follow(event);
  }
  for (std::string& mistake : mistakes_with_own_etcd(record, setback)) care.evidence.push_back(std::move(mistake));
  for (std::string& mistake : mistakes_in_etcd_exchanges(record, setback)) care.evidence.push_back(std::move(mistake));
  return concluded(std::move(care.evidence), ended, counted(care.upgrades, "upgrade") + " begun and carried out with care");
}

const GuaranteeType guarantee::upgrades_careful{
    .name = "upgrades_careful",
    .claim = "The version operator did only what its owner allows, began no upgrade on a sick cluster, and drained each worker first",
    .judge = of_record<check_upgrade_care>};

}  // namespace skidpad::check
