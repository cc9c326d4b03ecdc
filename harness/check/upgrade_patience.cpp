#include "harness/check/upgrade_patience.hpp"

#include <algorithm>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/gauges.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/release_events.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using runtime::bool_at;
using runtime::integer_at;
using runtime::text_at;

/// Follows the ClusterVersion from one change to the next.
class Waits {
 public:
  explicit Waits(const history::RunRecord& record) : record_(record), hits_(hits_on_control_plane(record, [](const history::FaultInterval& fault) { return fault.process == "version_operator"; })) {}

  void follow(const Event& before, const Event& now) {
    follow_pause(before, now);
    follow_trial(before, now);
    follow_etcd(before, now);
  }

  std::size_t count = 0;
  std::vector<std::string> evidence;

 private:
  void blame(const Event& event, const std::string& what) { evidence.push_back("at " + describe(event.time) + ": " + what); }

  /// What is under way is finished, and so is what the operator set out to do in the look that found the pause.
  void follow_pause(const Event& before, const Event& now) {
    if (!bool_at(now.fields, {"paused"}) || bool_at(now.fields, {"back"}) || text_at(now.fields, {"desired"}) != text_at(before.fields, {"desired"})) {
      paused_ = nullptr;
      return;
    }
    if (paused_ == nullptr) {
      if (bool_at(now.fields, {"seen"})) paused_ = &now;
      count += paused_ != nullptr;
      return;
    }
    for (const Json& component : runtime::list_at(now.fields, {"components"})) {
      const std::string name = text_at(component, {"name"});
      const auto had_not_begun = [&](const Json& old) { return text_at(old, {"name"}) == name && text_at(old, {"state"}) == "NotStarted"; };
      const auto has_less = [&](const Json& old) { return text_at(old, {"name"}) == name && integer_at(old, {"done"}) < integer_at(component, {"done"}); };
      const Json &at_pause = runtime::list_at(paused_->fields, {"components"}), &last = runtime::list_at(before.fields, {"components"});
      // Each node is a step of its own: only the one in work is finished.
      const auto was_two_behind = [&](const Json& old) { return name == "kubelet" && text_at(old, {"name"}) == name && integer_at(old, {"done"}) + 1 < integer_at(component, {"done"}); };
      if ((std::none_of(at_pause.begin(), at_pause.end(), had_not_begun) && std::none_of(at_pause.begin(), at_pause.end(), was_two_behind)) || std::none_of(last.begin(), last.end(), has_less)) continue;
      blame(now, name + " was upgraded during the pause that began at " + describe(paused_->time));
    }
    const std::int64_t members = integer_at(now.fields, {"etcd", "done"});
    if (members > integer_at(paused_->fields, {"etcd", "done"}) + 1 && members > integer_at(before.fields, {"etcd", "done"})) blame(now, "members of etcd were exchanged during the pause that began at " + describe(paused_->time));
  }

  void follow_trial(const Event& before, const Event& now) {
    const bool has_other_target = text_at(now.fields, {"going_to"}) != text_at(before.fields, {"going_to"});
    if (!before.fields.contains("on_trial_ms") || has_other_target) trial_began_ = now.time;
    if (!before.fields.contains("on_trial_ms") || now.fields.contains("on_trial_ms")) return;
    const bool is_given_up = bool_at(now.fields, {"back"}) || has_other_target || !text_at(now.fields, {"failure"}).empty();
    if (is_given_up) return;
    ++count;
    if (bool_at(before.fields, {"paused"}) && bool_at(now.fields, {"paused"})) blame(now, "the second step began during a pause");
    const Duration wanted = std::chrono::milliseconds(integer_at(before.fields, {"on_trial_ms"}));
    if (now.time - trial_began_ + heard_late_max >= wanted || overlaps(hits_, trial_began_ - time_to_look(record_), trial_began_)) return;
    // A new leader has only the calendar to go by.
    const std::vector<Duration> elections = handovers(record_, "version-operator");
    const auto is_meanwhile = [&](Duration time) { return trial_began_ <= time && time <= now.time + heard_late_max; };
    if (overlaps(times_of(record_, moves_clock), trial_began_ - heard_late_max, now.time) && std::any_of(elections.begin(), elections.end(), is_meanwhile)) return;
    blame(now, "the second step began after " + describe(now.time - trial_began_) + " of a proving time of " + describe(wanted));
  }

  void follow_etcd(const Event& before, const Event& now) {
    const std::string release = text_at(before.fields, {"etcd", "to"});
    if (release.empty()) etcd_began_ = now.time;
    const bool is_recorded = runtime::find(now.fields, {"etcd"}).contains("version");  // older records do not tell of a way back
    count += is_recorded && release.empty() && !text_at(now.fields, {"etcd", "to"}).empty();
    if (release.empty() || !now.fields.contains("etcd_back") || overlaps(hits_, etcd_began_, now.time)) return;
    blame(now, "etcd " + release + " was taken back, though no fault had hit the control plane");
  }

  const history::RunRecord& record_;
  std::vector<Disturbance> hits_;  ///< on the control plane; a fault that only misleads the operator is none
  const Event* paused_ = nullptr;  ///< the first status that knew of it
  Duration trial_began_{}, etcd_began_{};
};

}  // namespace

ConductResult check_upgrade_patience(const history::RunRecord& record) {
  Waits waits(record);
  const Duration setback = first_setback(record);
  const Event* before = nullptr;
  bool ended = false;
  for (const Event& event : record.events) {
    if ((ended = history::is_cleanup(event))) break;
    if (event.kind != cluster_version_event || event.time >= setback) continue;
    if (const Event* last = std::exchange(before, &event)) waits.follow(*last, event);
  }
  if (waits.count == 0) return {Verdict::not_applicable, "no upgrade had anything to wait for"};
  return concluded(std::move(waits.evidence), ended, counted(waits.count, "wait") + " kept");
}

const GuaranteeType guarantee::upgrades_patient{
    .name = "upgrades_patient",
    .claim = "An upgrade kept its pauses and its proving time, and gave etcd time to come up",
    .judge = of_record<check_upgrade_patience>};

}  // namespace skidpad::check
