#include "controllers/health_agent/outage_decision.hpp"

#include <algorithm>

#include "controllers/common/health/rules.hpp"

namespace skidpad::controllers::health_agent {
namespace {

using health::Vote;

/// The votes of the reporters that have answered. A reporter whose latest check failed does not vouch for the target (behaviour H10).
std::vector<Vote> votes_on(const AssignedCheck& check, const AssignedTarget& target, const Poll& poll) {
  std::vector<Vote> votes;
  for (const std::string& reporter : target.reporters) {
    const auto answer = poll.answers.find(reporter);
    if (answer == poll.answers.end()) continue;
    const auto found = answer->second.findings.find({check.key(), target.name});
    const ProbeStatus status = found == answer->second.findings.end() || found->second.failing ? ProbeStatus::init : found->second.status;
    votes.push_back(status == ProbeStatus::up ? Vote::up : status == ProbeStatus::down ? Vote::down : Vote::init);
  }
  return votes;
}

bool is_storm(const AssignedCheck& check, const Poll& poll) {
  std::vector<Duration> ages;
  for (const auto& [host, report] : poll.answers) {
    for (const health::Recreation& recreation : report.recreations) {
      if (recreation.target.first == check.key()) ages.push_back(recreation.age);
    }
  }
  return std::ssize(ages) >= health::replacements_before_storm && std::ranges::min(ages) < check.outage->storm_interval;
}

}  // namespace

Census take_census(const AssignedCheck& check, const Poll& poll) {
  Census census{.requested = check.outage->scale, .created = std::ssize(check.targets)};
  for (const AssignedTarget& target : check.targets) {
    const Vote vote = target.in_recovery ? Vote::init : health::aggregate(votes_on(check, target, poll));
    if (vote == Vote::up) ++census.healthy;
    else if (!poll.answers.contains(target.host)) ++census.bad;
    else if (vote == Vote::down) ++census.unhealthy;
    else ++census.incomplete;
  }
  return census;
}

std::string_view reason_to_hold(const AssignedCheck& check, const AssignedTarget& target, const Poll& poll) {
  ASSERT(check.outage.has_value());
  if (target.in_recovery) return "it is in recovery";
  const std::vector<Vote> votes = votes_on(check, target, poll);
  if (2 * poll.answers.size() <= poll.asked_count || 2 * votes.size() <= target.reporters.size()) return cut_off;
  if (take_census(check, poll).healthy < check.outage->quorum) return below_quorum;
  if (health::aggregate(votes) != Vote::down) return "a reporter does not find it down";
  for (const auto& [host, report] : poll.answers) {
    if (!report.api_away && std::ranges::count(target.reporters, host) > 0) return "a reporter reaches the API";
    if (host != target.host && std::ranges::count(report.busy, check.key()) > 0) return "another member is being replaced";
  }
  if (is_storm(check, poll)) return "there were too many replacements";
  return "";
}

}  // namespace skidpad::controllers::health_agent
