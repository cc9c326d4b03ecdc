// Requests to a Service by name reach each of its Ready pods, and no other pod.
#include "harness/check/tolerances.hpp"
#include "harness/suites/scaling/judges.hpp"

namespace skidpad::suites::scaling {
namespace {

struct Share {
  double due = 0;
  std::int64_t got = 0;
  Interval time;
};

Findings judge_balance(const Observed& run) {
  Findings found;
  std::map<std::string, Share> shares;               ///< by pod
  std::map<std::string, Interval> strays;            ///< by pod: from its first answer while it was not Ready to its last
  std::map<std::string, const ServiceAnswers*> last;  ///< by Service
  std::int64_t total = 0;
  const auto end_stray = [&found](const std::string& pod, Interval time) {
    found.lasted({"not_ready", pod}, time, endpoints_delay, pod + " got requests while it was not a Ready pod of the Service");
  };
  for (const ServiceAnswers* const round : run.all<ServiceAnswers>()) {
    last[round->subject] = round;
    std::int64_t answered = 0;
    for (const auto& [pod, count] : round->answers) {
      answered += count;
      if (std::ranges::count(round->ready, pod) == 0) {
        strays.try_emplace(pod, Interval{round->time, round->time}).first->second.end = round->time;
      }
    }
    total += answered;
    for (const std::string& pod : round->ready) {
      if (const auto stray = strays.extract(pod)) end_stray(pod, stray.mapped());
      if (round->failed > 0) continue;  // nobody knows where that request went
      Share& share = shares.try_emplace(pod, Share{.time = {round->time, round->time}}).first->second;
      share.due += double(answered) / double(round->ready.size());
      share.got += round->answers.contains(pod) ? round->answers.at(pod) : 0;
      share.time.end = round->time;
    }
  }
  if (last.empty()) return found.nothing_to_judge("no Service of the workload has traffic or a probe with `from: pod`");
  for (const auto& [pod, time] : strays) end_stray(pod, time);
  std::erase_if(shares, [](const auto& share) { return share.second.due < double(judged_share_min); });
  for (const auto& [pod, share] : shares) {
    if (4 * double(share.got) < share.due) {
      found.within(
          {"starved", pod}, share.time,
          pod + " answered " + std::to_string(share.got) + " requests, where its share was " + std::to_string(std::int64_t(share.due)));
    }
  }
  for (const auto& [service, round] : last) {
    if (round->failed > 0 || round->ready.empty()) return found.cannot_tell("Service " + service + " did not answer in the end");
    for (const std::string& pod : round->ready) {
      if (!shares.contains(pod)) return found.cannot_tell("too few requests were answered while " + pod + " was Ready");
    }
  }
  if (shares.size() <= last.size()) return found.nothing_to_judge("no Service had several pods");
  return found.held_if(
      run.has_ended, counted(std::size_t(total), "request") + " by name, and each of " + counted(shares.size(), "pod") + " got its share");
}

}  // namespace

const GuaranteeType guarantee::load_balanced{
    .name = "load_balanced",
    .claim = "Requests to a Service's name reached each of its Ready pods, and no other pod",
    .details =
        "For the workload's Services that have traffic or a probe with `from: pod`. Each pod must answer at least a quarter of an equal "
        "share, once that is 32 requests, and none for more than 10 s while it is not Ready. Reads `service_answers`.",
    .judged = Judged::when_asked,
    .judge = judge_balance,
    .traits = about_the_end};

}  // namespace skidpad::suites::scaling
