#include "controllers/version_operator/etcd_upgrade.hpp"

#include "controllers/version_operator/version.hpp"
#include "harness/client/message_codes.hpp"

namespace skidpad::controllers::version_operator {
namespace {

/// The registry's image tags end in a build number: "3.5.21-0".
std::string image_of(const EtcdMember& member, const EtcdVersion& version) {
  return repository_of(member.image) + ":" + version.text() + "-0";
}

class EtcdUpgradeDecider {
 public:
  EtcdUpgradeDecider(const EtcdStatus& before, const ObservedEtcd& observation, Duration progress_deadline, Duration ready_min)
      : observation_(observation), progress_deadline_(progress_deadline), ready_min_(ready_min) {
    decision_.status = before;
  }

  EtcdDecision decide() {
    const auto oldest = oldest_given();
    if (!observation_.goal || !oldest) return rest();
    decision_.status.version = oldest->text();
    const std::optional<EtcdVersion> stop = EtcdVersion::parse(decision_.status.to);
    return stop ? go_on(*stop) : consider(*oldest);
  }

 private:
  /// With no upgrade in progress, decides whether there is a next version, and whether its upgrade may begin.
  EtcdDecision consider(const EtcdVersion& now) {
    EtcdStatus& status = decision_.status;
    if (now >= *observation_.goal) return rest();
    const auto next = next_stop(now, *observation_.goal, observation_.offered);
    if (next && status.failed == next->text()) return refuse("etcd " + status.failed + " was taken back, and is not tried again");
    if (!next) {
      const std::string why = why_no_upgrade(now, *observation_.goal);
      return refuse("etcd " + now.text() + " cannot go to " + observation_.goal->text() + " by what is offered: " + why);
    }
    if (const std::string trouble = trouble_now(); !trouble.empty()) return refuse("etcd stays at " + now.text() + ": " + trouble);
    status = EtcdStatus();
    status.version = status.from = now.text();
    status.to = next->text();
    status.started = std::chrono::floor<std::chrono::microseconds>(observation_.now);  // the precision of a backup's time
    status.progressed = observation_.now;
    tell("EtcdUpgradeStarted", "from " + status.from + " to " + status.to);
    return go_on(*next);
  }

  EtcdDecision rest() {
    decision_.status.message.clear();
    return decision_;
  }
  EtcdDecision refuse(std::string why) {
    if (decision_.status.message != why) tell("EtcdUpgradeRefused", why);
    decision_.status.message = std::move(why);
    return decision_;
  }
  EtcdDecision wait(std::string why) {
    decision_.step = EtcdStep(EtcdStep::Deed::wait, why);
    decision_.status.message = std::move(why);
    return decision_;
  }
  void tell(const char* reason, std::string message) { decision_.events.emplace_back(reason, std::move(message)); }

  Duration since_progress() const {
    return decision_.status.progressed == observation_.now ? Duration::zero() : observation_.unchanged_for;
  }
  bool is_overdue() const { return since_progress() >= progress_deadline_; }

  std::optional<EtcdVersion> oldest_given() const {
    std::optional<EtcdVersion> oldest;
    for (const EtcdMember& member : observation_.members) {
      if (!member.given) return std::nullopt;  // a custom image
      oldest = oldest ? std::min(*oldest, *member.given) : member.given;
    }
    return oldest;
  }

  /// Why no member may be stopped; "" if one may.
  std::string trouble_now() const {
    client::Revision newest = 0;
    for (const EtcdMember& member : observation_.members) newest = std::max(newest, member.revision);
    for (const EtcdMember& member : observation_.members) {
      if (!member.healthy) return "member " + member.name + " is unwell";
      if (member.learner) return "member " + member.name + " is a learner, and has to be promoted first";
      if (member.runs != member.given) return "member " + member.name + " does not run what it was given yet";
      if (member.revision * 10 < newest * 9) return "member " + member.name + " is behind the others";
    }
    if (observation_.listed != observation_.members.size()) {
      return std::to_string(observation_.listed) + " members are listed, and " + std::to_string(observation_.members.size()) + " have pods";
    }
    return "";
  }

  /// Whether all other members are healthy. Without a quorum, the intact ones look unhealthy too.
  bool is_only_trouble(const EtcdMember& member) const {
    return std::all_of(observation_.members.begin(), observation_.members.end(),
                       [&](const EtcdMember& other) { return &other == &member || other.healthy; });
  }

  EtcdDecision go_on(const EtcdVersion& stop) {
    EtcdStatus& status = decision_.status;
    const EtcdVersion goal = status.back ? EtcdVersion::parse(status.from).value_or(stop) : stop;
    std::size_t done = 0;
    const EtcdMember* next = nullptr;
    const EtcdMember* leader = nullptr;
    const EtcdMember* heir = nullptr;
    for (const EtcdMember& member : observation_.members) {
      if (member.given == goal) {
        heir = &member;
        done += member.healthy && member.runs == goal;
      } else if (member.leader) {
        leader = &member;
      } else if (next == nullptr) {
        next = &member;
      }
    }
    if (done > status.done) {
      status.progressed = observation_.now;
      tell("EtcdMemberReplaced", std::to_string(done) + " of " + std::to_string(observation_.members.size()) + " run " + goal.text());
    }
    status.done = done;
    status.of = observation_.members.size();
    if (done == observation_.members.size() && trouble_now().empty()) return finish(goal);
    if (const std::string trouble = trouble_now(); !trouble.empty()) return mend(goal, trouble);
    status.halted = false;
    if (done > 0 && since_progress() < ready_min_) return wait("waits whether the member that was exchanged last stays well");
    // Dated by a clock that was ahead.
    const bool is_misdated = observation_.backup_taken && *observation_.backup_taken > observation_.now + std::chrono::minutes(1);
    if (!status.back && done == 0 && (is_misdated || !observation_.backup_taken || *observation_.backup_taken < status.started)) {
      decision_.step = EtcdStep(EtcdStep::Deed::back_up, "a backup comes first");
      decision_.step.member = next != nullptr ? *next : *leader;
      status.message = decision_.step.why;
      return decision_;
    }
    if (next == nullptr && heir != nullptr) {
      decision_.step = EtcdStep(EtcdStep::Deed::move_leader, "the leader goes last");
      decision_.step.member = *leader;
      decision_.step.other = *heir;
      status.message = decision_.step.why;
      return decision_;
    }
    return replace(next != nullptr ? *next : *leader, goal);
  }

  EtcdDecision replace(const EtcdMember& member, const EtcdVersion& goal) {
    decision_.step = EtcdStep(EtcdStep::Deed::replace, "exchanges " + member.name);
    decision_.step.member = member;
    decision_.step.image = image_of(member, goal);
    decision_.status.message =
        decision_.step.why + (is_overdue() ? ", with no progress for " + runtime::format_go_duration(progress_deadline_) : "");
    return decision_;
  }

  /// Handles a problem in the middle of an upgrade. Until every member runs the new version, etcd keeps the old version's format.
  EtcdDecision mend(const EtcdVersion& goal, const std::string& trouble) {
    EtcdStatus& status = decision_.status;
    // A rollback is recorded before its first step is taken, so that step may have failed.
    const auto is_left_broken = [&](const EtcdMember& member) { return status.back && member.given != goal && !member.healthy; };
    if (const auto broken = std::find_if(observation_.members.begin(), observation_.members.end(), is_left_broken);
        broken != observation_.members.end() && is_only_trouble(*broken)) {
      return replace(*broken, goal);
    }
    if (!is_overdue()) return wait("waits, since " + trouble);
    const auto from = EtcdVersion::parse(status.from);
    for (const EtcdMember& member : observation_.members) {
      const bool is_stuck = member.given == goal && (!member.healthy || member.runs != goal);
      if (!is_stuck || !from) continue;
      const bool others_wait = std::any_of(observation_.members.begin(), observation_.members.end(),
                                           [&](const EtcdMember& other) { return other.given == from; });
      if (status.back || !(others_wait || from->is_same_minor(goal))) continue;
      tell("EtcdUpgradeFailed", goal.text() + " does not come up: " + trouble);
      status.back = true;
      status.done = 0;
      status.progressed = observation_.now;
      return replace(member, *from);
    }
    status.halted = true;
    return wait(client::message_code::needs_administrator().text + ": for " + runtime::format_go_duration(progress_deadline_) + ", " +
                trouble);
  }

  EtcdDecision finish(const EtcdVersion& goal) {
    EtcdStatus& status = decision_.status;
    EtcdStatus after;
    after.version = goal.text();
    if (status.back) after.failed = status.to;
    tell(status.back ? "EtcdRollbackCompleted" : "EtcdUpgradeCompleted", "all members run " + goal.text());
    status = after;
    return consider(goal);
  }

  const ObservedEtcd& observation_;
  Duration progress_deadline_, ready_min_;
  EtcdDecision decision_;
};

}  // namespace

bool ObservedEtcd::is_blind() const {
  return members.size() > 1 && 2 * static_cast<std::size_t>(std::ranges::count_if(members, &EtcdMember::healthy)) <= members.size();
}

std::string_view to_text(EtcdStep::Deed deed) {
  switch (deed) {
    case EtcdStep::Deed::nothing: return "nothing";
    case EtcdStep::Deed::wait: return "wait";
    case EtcdStep::Deed::back_up: return "back_up";
    case EtcdStep::Deed::move_leader: return "move_leader";
    case EtcdStep::Deed::replace: return "replace";
  }
  return "?";
}

EtcdDecision decide_etcd(const EtcdStatus& before, const ObservedEtcd& observation, Duration progress_deadline, Duration ready_min) {
  return EtcdUpgradeDecider(before, observation, progress_deadline, ready_min).decide();
}

}  // namespace skidpad::controllers::version_operator
