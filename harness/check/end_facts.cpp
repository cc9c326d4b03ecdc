#include "harness/check/end_facts.hpp"

#include "harness/check/describe.hpp"

namespace skidpad::check {

std::vector<std::string> facts_of_end(const history::RunRecord& record) {
  std::vector<std::string> facts;
  for (const auto& [what, value] : end_facts(JudgedRun(record))) {
    if (!what.starts_with("object ") && what != unlabelled_workers) facts.push_back(std::string(what).append(": ").append(value));
  }
  return facts;
}

Guarantee check_same_end(const history::RunRecord& with_crash, const history::RunRecord& without) {
  if (with_crash.header.seed != without.header.seed || with_crash.header.topology != without.header.topology) {
    return {.reason = "the runs are of different seeds or topologies"};
  }
  const JudgedRun crashed_run(with_crash), calm_run(without);
  if (!crashed_run.is_whole() || !calm_run.is_whole()) {
    return {.reason = std::string("the run ") + (crashed_run.is_whole() ? "without" : "with") + " the crash did not finish"};
  }
  const EndFacts crashed = end_facts(crashed_run), calm = end_facts(calm_run);
  std::vector<std::string> evidence;
  for (const auto& [what, value] : crashed) {
    if (!calm.contains(what)) evidence.push_back(what + ": " + value + " only with the crash");
    else if (calm.at(what) != value) evidence.push_back(what + ": " + value + " with the crash, " + calm.at(what) + " without");
  }
  for (const auto& [what, value] : calm) {
    if (!crashed.contains(what)) evidence.push_back(what + ": " + value + " only without the crash");
  }
  if (evidence.empty()) return {.verdict = Verdict::pass, .reason = counted(calm.size(), "fact") + " the same with and without the crash"};
  return {.verdict = Verdict::fail, .reason = evidence.front(), .evidence = evidence};
}

}  // namespace skidpad::check
