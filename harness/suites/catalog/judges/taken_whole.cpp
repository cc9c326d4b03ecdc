// How each upgrade to a template and each rollback ended.
#include "harness/suites/catalog/judges.hpp"
#include "harness/suites/catalog/rollout/events.hpp"
#include "harness/suites/core/templates/events.hpp"

namespace skidpad::suites::catalog {
namespace {

/// Every state in which the ClusterTemplate comes to rest after a request.
class RolloutEnds {
 public:
  RolloutEnds(const RolloutPlanned& plan, Findings& found) : plan_(plan), found_(found) {}

  void see(const RolloutState& now) {
    if (now.upgrades_asked > state_.upgrades_asked) is_next_wanted_ = true;
    if (now.rollbacks_asked > state_.rollbacks_asked && !(state_.state == state::active && state_.version == plan_.subject)) {
      is_next_wanted_ = false;
    }
    const bool is_under_way = now.state == state::upgrading || now.state == state::rolling_back;
    if (is_under_way || now.upgrades_asked > state_.upgrades_asked) is_open_ = true;
    if (now.state == state::upgraded && !plan_.fails_with.empty()) {
      found_.at({"bad_version_kept", plan_.subject}, now.time,
                plan_.subject + " was taken, though it should fail with " + plan_.fails_with);
    }
    state_ = now;
  }

  void see(const RolloutEnd& end) {
    is_open_ = false;
    ends_.push_back(end.subject);
    for (const std::string& difference : end.differences) {
      found_.at({"incomplete", end.subject}, end.time, "the status said that " + end.subject + " runs, but " + difference);
    }
    if (!is_next_wanted_ && end.subject != plan_.from) {
      found_.at({"not_rolled_back", end.subject}, end.time, end.subject + " stayed after a request to go back");
    }
    if (!is_next_wanted_ || end.subject == plan_.subject) return;
    if (plan_.fails_with.empty()) {
      found_.at({"failed", plan_.subject}, end.time, "the upgrade from " + plan_.from + " failed: " + state_.message);
    } else if (state_.message.find(plan_.fails_with) == std::string::npos) {
      found_.at({"cause_not_named", plan_.subject}, end.time, "the status does not name " + plan_.fails_with + ": " + state_.message);
    }
  }

  void see(const templates::TemplateLook& look) {
    if (!ends_.empty()) looks_.push_back(look.subject);
  }

  Findings conclude(const Observed& run) {
    if (is_open_) {
      found_.missed({"unfinished", plan_.subject}, {state_.time, run.end},
                    "when the run ended, the ClusterTemplate said " + state_.state + ": " + state_.message);
    }
    if (ends_.empty()) return found_.nothing_to_judge("no upgrade ended");
    if (looks_ != ends_) return found_.cannot_tell("the machines' processes were not seen at each end");
    if (!is_next_wanted_ && ends_.back() != plan_.from) return found_.cannot_tell("the end of the rollback was not seen");
    return found_.held_if(run.has_ended, "from " + plan_.from + " the cluster came to rest at " + listed(ends_) +
                                             ", each time with nothing of the other version");
  }

 private:
  const RolloutPlanned& plan_;
  Findings& found_;
  RolloutState state_;
  bool is_next_wanted_ = false, is_open_ = false;
  std::vector<std::string> ends_, looks_;
};

Findings judge_taken_whole(const Observed& run) {
  Findings found;
  const auto* const plan = run.last<RolloutPlanned>();
  if (plan == nullptr) {
    return run.header.blueprint.contains("upgrade_to") ? found.cannot_tell("the next version was never served") : found.left_out();
  }
  RolloutEnds ends(*plan, found);
  for (const Seen& event : run.events) {
    if (const auto* const state = event.as<RolloutState>()) ends.see(*state);
    if (const auto* const end = event.as<RolloutEnd>()) ends.see(*end);
    if (const auto* const look = event.as<templates::TemplateLook>()) ends.see(*look);
  }
  return ends.conclude(run);
}

}  // namespace

const GuaranteeType guarantee::template_taken_whole{
    .name = "template_taken_whole",
    .claim = "Each upgrade to a template, and each rollback, ended with all of one version and nothing of the other",
    .when = "the cluster upgrades from one version of a template to another",
    .details =
        "Reads `template_rollout_end` for releases, flags, health checks, strategies and services; `template_runs` judges processes, "
        "scales and planes at the same moments. "
        "A requested upgrade must succeed. With `fails_with` it must be rolled back, and the status must name that cause.",
    .requestable = true,
    .extent = Extent::outcome,
    .judge = judge_taken_whole,
    .traits = about_recovery};

}  // namespace skidpad::suites::catalog
