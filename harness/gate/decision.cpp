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
constexpr char other_template[] = "other_template";

std::string short_digest(const std::string& digest) { return digest.substr(0, 12); }

std::string age_in_days(Duration age) { return std::to_string(std::chrono::duration_cast<std::chrono::hours>(age).count() / 24) + " days"; }

/// A run whose header says nothing against it.
struct Counting {
  std::string directory;
  RunHeader header;
};

class Judging {
 public:
  explicit Judging(const Question& question) : question_(question), policy_(question.policy) {}

  Decision decide() {
    decision_.wanted_count = question_.expected.cells().size();
    std::vector<Evidence> evidence = read_all(runs_that_count());
    refuse_copies(evidence);
    look_for_removed(evidence);
    for (const Evidence& run : evidence) weigh(run);
    for (auto& [cell, finding] : undecided_) {
      if (!passed_.contains(cell)) decision_.findings.push_back(std::move(finding));
    }
    for (const Cell& cell : question_.expected.cells()) {
      if (passed_.contains(cell) || failed_.contains(cell)) continue;
      decision_.missing.push_back(cell);
    }
    if (decision_.missing.empty()) {
      look_for_guarantees();
      forget_other_templates();
    }
    std::sort(decision_.shown.begin(), decision_.shown.end(), [](const ShownRun& a, const ShownRun& b) { return std::tie(a.name, a.digest) < std::tie(b.name, b.digest); });
    decision_.answer = !failed_.empty() ? Answer::fail : !decision_.missing.empty() || lacks_something_ ? Answer::not_enough
                                                                                                        : Answer::pass;
    return std::move(decision_);
  }

 private:
  void add(Kind kind, std::string name, std::string what, std::string directory) { decision_.findings.push_back({kind, std::move(name), std::move(what), std::move(directory)}); }

  /// By the headers, which are quickly read.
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
    if (!header.made_for) return Refusal{"no_template", "does not say which template it was made for; expected a run with --template"};
    const history::Purpose& purpose = *header.made_for;
    if (purpose.template_digest != question_.subject.digest)
      return Refusal{other_template, "was made for " + purpose.template_name + " with other files (" + short_digest(purpose.template_digest) + "); this one is " + short_digest(question_.subject.digest)};
    if (!question_.expected.cell_of(header)) return unwanted(header);
    WallTime made_at;
    if (!runtime::parse_rfc3339(purpose.made_at, made_at)) return Refusal{"unreadable_record", "does not say when it was made"};
    if (made_at > question_.now + clocks_differ_by) return Refusal{"future_date", "is dated " + purpose.made_at + ", which is yet to come"};
    if (made_at > question_.judged_at + clocks_differ_by) return Refusal{"future_date", "is dated " + purpose.made_at + ", after the verdict that counts it"};
    if (policy_.run_age_max && question_.judged_at - made_at > *policy_.run_age_max)
      return Refusal{"too_old", "is " + age_in_days(question_.judged_at - made_at) + " old, made on " + purpose.made_at + "; the policy takes none older than " + age_in_days(*policy_.run_age_max)};
    try {
      return question_.expected.objection_to(header, run.kind);
    } catch (const std::exception& error) {
      return Refusal{"unreadable_record", error.what()};
    }
  }

  Refusal unwanted(const history::Header& header) const {
    const auto& drivers = policy_.drivers;
    if (std::find(drivers.begin(), drivers.end(), header.driver) == drivers.end()) return {"other_driver", "ran on driver " + header.driver + ", which the policy does not ask for"};
    const auto release = header.versions.find("kubernetes");
    const std::string version = release == header.versions.end() ? "" : release->second;
    if (!policy_.releases.empty() && std::find(policy_.releases.begin(), policy_.releases.end(), version) == policy_.releases.end()) return {"other_release", "ran Kubernetes " + version + ", which the policy does not ask for"};
    return {"other_seed", "ran with seed " + std::to_string(header.seed) + ", which the policy does not ask for"};
  }

  std::vector<Evidence> read_all(std::vector<Counting> runs) {
    std::vector<PublicKey> keys;
    for (const std::string& pem : policy_.run_keys) keys.push_back(read_public_key(pem).value());
    std::vector<runtime::Result<Evidence>> read(runs.size(), refused("unreadable_record", "was not read"));
    question_.for_each(runs.size(), [&](std::size_t i) { read[i] = read_evidence(runs[i].directory, std::move(runs[i].header), keys, question_.before); });
    std::vector<Evidence> evidence;
    std::set<std::string> digests;
    for (std::size_t i = 0; i < read.size(); ++i) {
      if (!read[i]) {
        add(Kind::refused, read[i].error().reason, read[i].error().message, runs[i].directory);
        continue;
      }
      Evidence& run = read[i].value();
      if (run.is_judged_anew) question_.before.remember(run.digest, run.judged);
      if (digests.insert(run.digest).second) evidence.push_back(std::move(run));  // a whole copy adds nothing
    }
    question_.before.save();
    return evidence;
  }

  /// Nobody can tell which of two is the original. Equal seeds do give equal simulated runs, whatever the release.
  void refuse_copies(std::vector<Evidence>& evidence) {
    std::map<std::string, std::vector<const Evidence*>> by_story;
    for (const Evidence& run : evidence) by_story[run.story].push_back(&run);
    std::set<std::string> copies;
    for (const auto& [story, runs] : by_story) {
      const bool may_be_equal = std::all_of(runs.begin(), runs.end(), [&](const Evidence* run) { return run->header.driver == "sim" && run->header.seed == runs.front()->header.seed; });
      if (runs.size() < 2 || may_be_equal) continue;
      for (const Evidence* run : runs) {
        const Evidence& other = run == runs.front() ? *runs[1] : *runs.front();
        add(Kind::refused, "same_record", "recorded the very same as " + other.directory + ", which says that it was another run", run->directory);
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
      add(Kind::missing, "removed_run", run.scenario + " failed there, as the log of its night says, and that run is gone (" + run.reason + ")", run.directory);
    }
  }

  const Exception* exception_for(const Cell& cell, const history::Header& header, const std::string& guarantee) {
    const auto release = header.versions.find("kubernetes");
    for (const Exception& one : policy_.exceptions) {
      const bool fits = one.scenario == cell.scenario && one.guarantee == guarantee && (one.driver.empty() || one.driver == cell.driver) &&
                        (one.release.empty() || (release != header.versions.end() && one.release == release->second));
      if (!fits) continue;
      if (question_.judged_at < one.until) return &one;
      add(Kind::refused, "expired_exception", "the exception of " + one.owner + " for " + guarantee + " in " + cell.scenario + " ended with " + one.until_text, "");
    }
    return nullptr;
  }

  std::vector<RunVerdict::Broken> broken_by(const Evidence& run) const {
    std::vector<RunVerdict::Broken> broken = run.judged.broken;
    const auto own = policy_.recovery_max_of.find(run.header.scenario);
    const std::optional<Duration> limit = own != policy_.recovery_max_of.end() ? std::optional(own->second) : policy_.recovery_max;
    if (limit && run.judged.recovery_time && *run.judged.recovery_time > *limit)
      broken.push_back({"recovery_max", Verdict::fail, "recovered in " + check::describe(*run.judged.recovery_time) + "; the policy allows " + check::describe(*limit)});
    return broken;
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
        add(Kind::refused, "missing_faults", broken.reason, run.directory);
        verdict = check::combine(verdict, Verdict::unknown);
        continue;
      }
      const Exception* exception = exception_for(cell, run.header, broken.guarantee);
      const std::string what = to_text(cell) + ": " + broken.reason;
      if (exception != nullptr) {
        is_excused = true;
        decision_.exceptions_end = std::min(decision_.exceptions_end.value_or(exception->until), exception->until);
        add(Kind::excused, broken.guarantee, what + " (excused until " + exception->until_text + " by " + exception->owner + ": " + exception->reason + ")", run.directory);
        continue;
      }
      verdict = check::combine(verdict, broken.verdict);
      if (broken.verdict == Verdict::fail) add(Kind::failed, broken.guarantee, what, run.directory);
      else undecided_.emplace(cell, Finding{Kind::missing, broken.guarantee, what, run.directory});
    }
    if (verdict == Verdict::fail) {
      failed_.insert(cell);
      hold(cell, run);
    }
    if (verdict != Verdict::pass) return;
    if (const auto wanted = question_.expected.faults_of(run.header); wanted && *wanted != run.judged.faults) {
      add(Kind::refused, "missing_faults", "records " + check::counted(run.judged.faults.size(), "fault") + " that are not those of its scenario, which makes " + std::to_string(wanted->size()), run.directory);
      return;
    }
    passed_.insert(cell);
    hold(cell, run);
    decision_.shown.push_back({to_text(cell), run.digest, is_excused});
    decision_.passed.push_back(run);
  }

  void hold(const Cell& cell, const Evidence& run) {
    for (const std::string& guarantee : run.judged.held) held_.insert({cell.driver, guarantee});
  }

  /// A folder with the nights of several versions is nothing to complain of, as long as no run is missing for their sake.
  void forget_other_templates() {
    decision_.unrelated_count += std::erase_if(decision_.findings, [](const Finding& finding) { return finding.name == other_template; });
  }

  void look_for_guarantees() {
    for (const std::string& driver : policy_.drivers)
      for (const std::string& guarantee : policy_.guarantees) {
        if (held_.contains({driver, guarantee})) continue;
        lacks_something_ = true;
        add(Kind::missing, guarantee, "no run on driver " + driver + " shows it; expected a scenario in the policy that asks for it", "");
      }
  }

  const Question& question_;
  const Policy& policy_;
  Decision decision_;
  std::set<Cell> passed_, failed_;
  std::multimap<Cell, Finding> undecided_;  ///< of runs that were cut off; another may have gone to its end since
  std::set<std::pair<std::string, std::string>> held_;  ///< driver and guarantee
  bool lacks_something_ = false;            ///< that no single missing run would show
};

}  // namespace

Decision decide(const Question& question) { return Judging(question).decide(); }

}  // namespace skidpad::gate
