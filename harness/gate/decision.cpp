#include "harness/gate/decision.hpp"

#include <algorithm>
#include <map>

#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/gate/night_log.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::gate {
namespace {

using check::Verdict;
using Kind = Finding::Kind;

constexpr std::chrono::minutes clocks_differ_by(5);
constexpr char other_template[] = "other_template", left_out[] = "left_out";

std::string short_digest(const std::string& digest) { return digest.substr(0, 12); }

std::string age_text(Duration age) {
  const auto days = std::chrono::duration_cast<std::chrono::days>(age).count();
  return days < 2 ? check::describe(age) : std::to_string(days) + " days";
}

/// A run whose header gives no reason to refuse it.
struct Counting {
  std::string directory;
  RunHeader header;
};

class Judging {
 public:
  explicit Judging(const Question& question) : question_(question), scope_(question.expected.scope()), policy_(scope_.policy()) {}

  Decision decide() {
    decision_.wanted_count = scope_.cells().size();
    std::vector<Evidence> evidence = read_all(runs_that_count());
    refuse_copies(evidence);
    look_for_removed(evidence);
    for (const Evidence& run : evidence) weigh(run);
    for (auto& [cell, finding] : undecided_) {
      if (!passed_.contains(cell) && !failed_.contains(cell)) decision_.findings.push_back(std::move(finding));
    }
    for (const Cell& cell : scope_.cells()) {
      if (passed_.contains(cell) || failed_.contains(cell)) continue;
      decision_.missing.push_back(cell);
    }
    if (decision_.missing.empty()) {
      look_for_guarantees();
      look_for_topologies();
      look_for_recoveries();
      look_for_upgrades();
      forget_other_templates();
    }
    std::sort(decision_.shown.begin(), decision_.shown.end(),
              [](const ShownRun& a, const ShownRun& b) { return std::tie(a.name, a.digest) < std::tie(b.name, b.digest); });
    decision_.answer = !failed_.empty() ? Answer::fail : !decision_.missing.empty() || lacks_something_ ? Answer::not_enough : Answer::pass;
    return std::move(decision_);
  }

 private:
  void add(Kind kind, std::string name, std::string what, std::string directory) {
    decision_.findings.push_back({kind, std::move(name), std::move(what), std::move(directory)});
  }

  /// Decides by the headers alone, which are quick to read.
  std::vector<Counting> runs_that_count() {
    const std::vector<std::string> directories = find_runs(question_.results);
    std::vector<runtime::Result<RunHeader>> headers(directories.size(), refused("unreadable_record", "was not read"));
    question_.for_each(directories.size(), [&](std::size_t i) { headers[i] = read_run_header(directories[i]); });
    std::vector<Counting> runs;
    for (std::size_t i = 0; i < directories.size(); ++i) {
      const std::string& directory = directories[i];
      auto& read = headers[i];
      if (!read) {
        add(Kind::refused, read.error().reason, read.error().message, directory);
        continue;
      }
      const history::Header& header = read.value().header;
      if (!question_.expected.asks_for(header.scenario)) ++decision_.unrelated_count;
      else if (const auto objection = objection_to(read.value())) add(Kind::refused, objection->name, objection->what, directory);
      else runs.push_back({directory, std::move(read.value())});
    }
    return runs;
  }

  std::optional<Refusal> objection_to(const RunHeader& run) const {
    const history::Header& header = run.header;
    if (!header.made_for) {
      return Refusal{"no_template", "does not say which template it was made for; expected a run with --template or --chart"};
    }
    const history::Purpose& purpose = *header.made_for;
    if (purpose.template_digest != question_.subject.digest) {
      return Refusal{other_template, "was made for " + purpose.template_name + " with other files (" +
                                         short_digest(purpose.template_digest) + "); this one is " +
                                         short_digest(question_.subject.digest)};
    }
    if (!question_.expected.cell_of(header)) return unwanted(header);
    WallTime made_at;
    if (!runtime::parse_rfc3339(purpose.made_at, made_at)) return Refusal{"unreadable_record", "does not say when it was made"};
    if (made_at > question_.now + clocks_differ_by) {
      return Refusal{"future_date", "is dated " + purpose.made_at + ", which is in the future"};
    }
    if (made_at > question_.judged_at + clocks_differ_by) {
      return Refusal{"future_date", "is dated " + purpose.made_at + ", after the verdict that counts it"};
    }
    if (policy_.run_age_max && question_.judged_at - made_at > *policy_.run_age_max) {
      return Refusal{"too_old", "is " + age_text(question_.judged_at - made_at) + " old, made on " + purpose.made_at +
                                    "; the policy takes none older than " + age_text(*policy_.run_age_max)};
    }
    try {
      return question_.expected.objection_to(header, run.kind);
    } catch (const std::exception& error) {
      return Refusal{"unreadable_record", error.what()};
    }
  }

  Refusal unwanted(const history::Header& header) const {
    const auto& drivers = policy_.drivers;
    if (std::find(drivers.begin(), drivers.end(), header.driver) == drivers.end()) {
      return {"other_driver", "ran on driver " + header.driver + ", which the policy does not ask for"};
    }
    if (auto objection = question_.expected.objection_to_trial(header)) return *objection;
    const auto release = header.versions.find("kubernetes");
    const std::string version = release == header.versions.end() ? "" : release->second;
    const std::vector<std::string>& releases = scope_.releases();
    if (header.made_for->from_template.empty() && !releases.empty() &&
        std::find(releases.begin(), releases.end(), version) == releases.end()) {
      return {"other_release",
              "ran Kubernetes " + version +
                  (policy_.releases.empty() ? "; the template is about " + releases.front() + ", and the policy names no other release"
                                            : ", which the policy does not ask for")};
    }
    if (std::find(policy_.seeds.begin(), policy_.seeds.end(), header.seed) != policy_.seeds.end()) {
      return {left_out, "ran " + header.scenario + ", which its suite leaves out on this driver and release"};
    }
    return {"other_seed", "ran with seed " + std::to_string(header.seed) + ", which the policy does not ask for"};
  }

  std::vector<Evidence> read_all(std::vector<Counting> runs) {
    std::vector<PublicKey> keys;
    for (const std::string& pem : policy_.run_keys) keys.push_back(read_public_key(pem).value());
    std::vector<runtime::Result<Evidence>> read(runs.size(), refused("unreadable_record", "was not read"));
    question_.for_each(
        runs.size(), [&](std::size_t i) { read[i] = read_evidence(runs[i].directory, std::move(runs[i].header), keys, question_.before); });
    std::vector<Evidence> evidence;
    std::set<std::string> digests;
    for (std::size_t i = 0; i < read.size(); ++i) {
      if (!read[i]) {
        add(Kind::refused, read[i].error().reason, read[i].error().message, runs[i].directory);
        continue;
      }
      Evidence& run = read[i].value();
      if (run.is_judged_anew) question_.before.remember(run.digest, run.judged);
      if (digests.insert(run.digest).second) evidence.push_back(std::move(run));  // an exact copy adds nothing
    }
    question_.before.save();
    return evidence;
  }

  /// Refuses all runs with identical records, since nobody can tell which is the original. Simulated runs with the same seed are exempt:
  /// they really are identical, whatever the release.
  void refuse_copies(std::vector<Evidence>& evidence) {
    std::map<std::string, std::vector<const Evidence*>> by_story;
    for (const Evidence& run : evidence) by_story[run.story].push_back(&run);
    std::set<std::string> copies;
    for (const auto& [story, runs] : by_story) {
      const bool may_be_equal = std::all_of(runs.begin(), runs.end(), [&](const Evidence* run) {
        return run->header.driver == "sim" && run->header.seed == runs.front()->header.seed;
      });
      if (runs.size() < 2 || may_be_equal) continue;
      for (const Evidence* run : runs) {
        const Evidence& other = run == runs.front() ? *runs[1] : *runs.front();
        add(Kind::refused, "same_record", "recorded the very same as " + other.directory + ", which says that it was another run",
            run->directory);
        copies.insert(run->directory);
      }
    }
    std::erase_if(evidence, [&](const Evidence& run) { return copies.contains(run.directory); });
  }

  void look_for_removed(const std::vector<Evidence>& evidence) {
    std::set<std::string> directories;
    for (const Evidence& run : evidence) directories.insert(run.directory);
    for (const RemovedRun& run : find_removed_runs(directories)) {
      if (!question_.expected.asks_for(run.scenario)) continue;
      lacks_something_ = true;
      add(Kind::missing, "removed_run",
          run.scenario + " failed there, as the log of its night says, and that run is gone (" + run.reason + ")", run.directory);
    }
  }

  const Exception* exception_for(const Cell& cell, const history::Header& header, const std::string& guarantee) {
    const auto release = header.versions.find("kubernetes");
    for (const Exception* each : scope_.exceptions_for(cell.scenario)) {
      const Exception& one = *each;
      const bool fits = one.guarantee == guarantee && (one.driver.empty() || one.driver == cell.driver) &&
                        (one.release.empty() || (release != header.versions.end() && one.release == release->second));
      if (!fits) continue;
      if (question_.judged_at < one.until) return &one;
      add(Kind::refused, "expired_exception",
          "the exception of " + one.owner + " for " + guarantee + " in " + cell.scenario + " ended with " + one.until_text, "");
    }
    return nullptr;
  }

  std::vector<RunVerdict::Broken> broken_by(const Evidence& run) const {
    std::vector<RunVerdict::Broken> broken = run.judged.broken;
    const std::optional<Duration> limit = scope_.recovery_max_of(run.header.scenario), taken = run.judged.recovery_time;
    if (!limit) return broken;
    const std::string allowed = "; the policy allows " + check::describe(*limit);
    if (taken && *taken > *limit) {
      broken.push_back({std::string(recovery_word), Verdict::fail, "recovered in " + check::describe(*taken) + allowed});
    }
    // An exception for the guarantee that the run broke does not cover the recovery limit.
    if (!taken && !broken.empty()) broken.push_back({std::string(recovery_word), Verdict::unknown, "no recovery was seen" + allowed});
    return broken;
  }

  /// A run that ends at a failure skips its remaining faults, so a failure of faults_recorded does not count here.
  static bool has_failed_otherwise(const Evidence& run) {
    const auto is_other = [](const RunVerdict::Broken& one) {
      return one.verdict == Verdict::fail && one.guarantee != suites::core::guarantee::faults_recorded.name;
    };
    return std::ranges::any_of(run.judged.broken, is_other);
  }

  void weigh(const Evidence& run) {
    const Cell cell = *question_.expected.cell_of(run.header);
    if (run.judged.verdict == Verdict::not_applicable) {
      add(Kind::missing, "not_applicable", to_text(cell) + ": " + run.judged.summary, run.directory);
      return;
    }
    Verdict verdict = Verdict::pass;
    bool is_excused = false;
    for (const RunVerdict::Broken& broken : broken_by(run)) {
      if (broken.guarantee == suites::core::guarantee::faults_recorded.name) {
        if (!has_failed_otherwise(run)) add(Kind::refused, "missing_faults", broken.reason, run.directory);
        verdict = check::combine(verdict, Verdict::unknown);
        continue;
      }
      const Exception* exception = exception_for(cell, run.header, broken.guarantee);
      const std::string what = to_text(cell) + ": " + broken.reason;
      if (exception != nullptr) {
        is_excused = true;
        decision_.exceptions_end = std::min(decision_.exceptions_end.value_or(exception->until), exception->until);
        add(Kind::excused, broken.guarantee,
            what + " (excused until " + exception->until_text + " by " + exception->owner + ": " + exception->reason + ")", run.directory);
        continue;
      }
      verdict = check::combine(verdict, broken.verdict);
      if (broken.verdict == Verdict::fail) add(Kind::failed, broken.guarantee, what, run.directory);
      else undecided_.emplace(cell, Finding{Kind::missing, broken.guarantee, what, run.directory});
    }
    if (verdict == Verdict::fail) {
      failed_.insert(cell);
      decision_.failed.push_back(run);
      hold(cell, run);
    }
    if (verdict != Verdict::pass) return;
    if (const auto objection = question_.expected.objection_to_faults(run.header, run.judged.faults)) {
      add(Kind::refused, objection->name, objection->what, run.directory);
      return;
    }
    passed_.insert(cell);
    hold(cell, run);
    decision_.shown.push_back({to_text(cell), run.digest, is_excused});
    decision_.passed.push_back(run);
  }

  void hold(const Cell& cell, const Evidence& run) {
    ++decision_.basis[kind_of(run)];
    if (run.judged.recovery_time || !run.judged.broken.empty()) measured_.insert({cell.driver, cell.scenario});
    for (const std::string& guarantee : run.judged.held) held_.insert({cell.driver, guarantee});
    if (const auto type = run.header.topology.find("type"); type != run.header.topology.end()) {
      topologies_.insert({cell.driver, type->second});
    }
  }

  /// A folder may hold the nights of several versions. That is not reported, as long as no run is missing because of it.
  void forget_other_templates() {
    decision_.unrelated_count += std::erase_if(
        decision_.findings, [](const Finding& finding) { return finding.name == other_template || finding.name == left_out; });
  }

  void look_for_guarantees() {
    for (const std::string& driver : policy_.drivers) {
      for (const std::string& guarantee : policy_.guarantees) {
        if (held_.contains({driver, guarantee})) continue;
        lacks_something_ = true;
        add(Kind::missing, guarantee, "no run on driver " + driver + " shows it; expected a scenario in the policy that asks for it", "");
      }
    }
  }

  /// An existing cluster has its own topology, whatever the scenario says.
  void look_for_topologies() {
    for (const std::string& driver : policy_.drivers) {
      for (const std::string& topology : policy_.topologies) {
        if (topologies_.contains({driver, topology})) continue;
        lacks_something_ = true;
        add(Kind::missing, "topologies", "no run on driver " + driver + " had a cluster with " + topology, "");
      }
    }
  }

  void lack(std::string name, std::string what) {
    lacks_something_ |= !question_.is_about_signed_verdict;
    add(Kind::missing, std::move(name), std::move(what), "");
  }

  /// Requires a measured recovery for each limit, since faults that disturb nothing would meet any limit.
  void look_for_recoveries() {
    for (const RecoveryLimit& limit : policy_.recovery_max) {
      const std::vector<std::string> names = scope_.scenarios().meant_by(limit.scenario);
      std::map<std::string, bool> is_measured_on;
      for (const Cell& cell : scope_.cells()) {
        const bool is_limited = limit.scenario.empty() || std::ranges::count(names, cell.scenario) > 0;
        if (is_limited) is_measured_on[cell.driver] |= measured_.contains({cell.driver, cell.scenario});
      }
      for (const auto& [driver, is_measured] : is_measured_on) {
        if (is_measured) continue;
        const std::string runs = limit.scenario.empty() ? "no run" : "no run of " + limit.scenario;
        lack(std::string(recovery_word),
             runs + " on driver " + driver + " had a recovery to measure; expected faults that disturb the steady state");
      }
    }
  }

  void look_for_upgrades() {
    if (!wants_upgrades(policy_) || std::ranges::any_of(scope_.cells(), [](const Cell& cell) { return !cell.from.empty(); })) return;
    lack("upgrades",
         "the policy asks for upgrades, and the catalog has no version from which a cluster can upgrade to this one; "
         "expected an upgrade_from that allows one, or for a first version a policy without upgrades");
  }

  const Question& question_;
  const PolicyScope& scope_;
  const Policy& policy_;
  Decision decision_;
  std::set<Cell> passed_, failed_;
  std::multimap<Cell, Finding> undecided_;  ///< findings of runs that were cut off; another run may have completed since
  std::set<std::pair<std::string, std::string>> held_;  ///< driver and guarantee
  std::set<std::pair<std::string, std::string>> topologies_;  ///< driver and topology
  std::set<std::pair<std::string, std::string>> measured_;  ///< driver and scenario, with a recovery time or a failure
  bool lacks_something_ = false;            ///< something is missing that is not one particular run
};

}  // namespace

Decision decide(const Question& question) { return Judging(question).decide(); }

WallTime expiry_of(const Policy& policy, const Decision& decision, WallTime judged_at) {
  const WallTime granted = judged_at + policy.valid_for;
  return std::min(granted, decision.exceptions_end.value_or(granted));
}

}  // namespace skidpad::gate
