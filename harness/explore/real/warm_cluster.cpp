#include "harness/explore/real/warm_cluster.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstring>
#include <filesystem>

#include "harness/check/control_plane.hpp"
#include "harness/check/faults_made.hpp"
#include "harness/check/judge.hpp"
#include "harness/check/run_end.hpp"
#include "harness/explore/beyond_repair.hpp"
#include "harness/explore/moments.hpp"
#include "harness/history/codec.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/shell_quoted.hpp"
#include "harness/scenario/run_context.hpp"
#include "harness/scenario/runner.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::explore {

using runtime::Duration;
using scenario::Scenario;

namespace {

struct Unwatched final : scenario::RunObserver {
  void phase(std::string_view) override {}
  void status(const Json&) override {}
  void note(const std::string&) override {}
};

/// Of the process that is the trial.
struct Here {
  int answer = -1;  ///< -1 where the cluster is made, and in no trial
  Trial trial;
  std::vector<TrialResult> branches;  ///< so far
  bool is_whole = false;              ///< again, and branches go off
};

/// Given up, or for a moment that did not come it waited to the end: branches that begin alike mostly do the same.
bool was_in_vain(const TrialResult& branch) {
  return branch.verdict == "too_long" || (branch.verdict == "unknown" && branch.failed.front() == check::guarantee::faults_made.name && branch.reason.find("by the deadline") != std::string::npos);
}

/// After how much calm each branch goes off.
std::vector<Duration> calms_of(const Trial& trial, const scenario::RunPlan& plan) {
  std::vector<Duration> calms;
  for (const Scenario& branch : trial.branches) calms.push_back(plan.resolved(branch.faults[trial.shared].at.value()));
  ASSERT(std::is_sorted(calms.begin(), calms.end()));
  return calms;
}

void write_all(int descriptor, std::string_view text) {
  while (!text.empty()) {
    const ssize_t written = ::write(descriptor, text.data(), text.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return;
    text.remove_prefix(static_cast<std::size_t>(written));
  }
}

std::string read_all(int descriptor) {
  std::string text;
  char buffer[16384];
  for (;;) {
    const ssize_t count = ::read(descriptor, buffer, sizeof buffer);
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) return text;
    text.append(buffer, static_cast<std::size_t>(count));
  }
}

/// The scenario of a trial that is kept, to be run again from any folder: a scenario has the name of its file.
std::string runnable_file(const Scenario& scenario, const std::string& keep_in) {
  const std::string name = scenario.name + ".yaml";
  return keep_in.empty() ? name : (std::filesystem::absolute(keep_in) / name).lexically_normal().string();
}

/// With the scenario as it ran, from which it can be repeated. The header last: without it nobody takes the folder for a run.
std::string keep(const history::RunTexts& texts, const Trial& trial) {
  const std::string& directory = trial.keep_in;
  std::error_code error;
  std::filesystem::create_directories(directory, error);
  if (error) return "";
  const std::string scenario = scenario::write_short_scenario(trial.scenario);
  history::write_whole_file(runnable_file(trial.scenario, directory), scenario);
  history::write_whole_file(directory + "/" + history::file_name::scenario, scenario);
  history::write_whole_file(directory + "/" + history::file_name::history, texts.history);
  history::write_whole_file(directory + "/" + history::file_name::trace, texts.trace);
  history::write_whole_file(directory + "/" + history::file_name::metrics, texts.metrics);
  history::write_whole_file(directory + "/" + history::file_name::header, texts.header);
  return directory;
}

TrialResult judged(const history::RunTexts& texts, const Trial& trial) {
  TrialResult result = result_of(history::decode_run(texts, "trial"), trial.is_variation);
  result.digest = runtime::to_hex(runtime::sha256(texts.trace + texts.history + texts.metrics));
  if (result.is_finding() && !trial.keep_in.empty()) result.directory = keep(texts, trial);
  return result;
}

/// In the new process: it ends with the one that made it, and does not run for ever.
void become_trial(const TrialOptions& options, pid_t parent) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent) ::_exit(1);
  ::signal(SIGINT, SIG_IGN);  // Ctrl-C is for the parent, which then ends this
  rusage used{};
  ::getrusage(RUSAGE_SELF, &used);
  const auto until = static_cast<rlim_t>(used.ru_utime.tv_sec + used.ru_stime.tv_sec + options.time_max.count());
  const rlimit limit{until, until + 5};
  ::setrlimit(RLIMIT_CPU, &limit);
  const rlimit no_core{0, 0};
  ::setrlimit(RLIMIT_CORE, &no_core);
}

TrialResult result_from(const std::string& answer, const std::string& said, int status) {
  const auto json = runtime::parse_json(answer);
  if (json) return trial_result_from(json.value());
  TrialResult result;
  const bool too_long = WIFSIGNALED(status) && (WTERMSIG(status) == SIGXCPU || WTERMSIG(status) == SIGKILL);
  result.verdict = too_long ? "too_long" : "crashed";
  result.reason = too_long ? "it needed more processor time than a trial gets" : said.empty() ? "ended by " + std::string(WIFSIGNALED(status) ? ::strsignal(WTERMSIG(status)) : "itself")
                                                                                              : said.substr(0, 2000);
  if (!too_long) result.failed = {"no_crash"};
  return result;
}

/// A new process goes on with the run: there, true is returned. The old one waits for its end and is told the result.
bool fork_trial(const TrialOptions& options, Here& here, const std::function<void(TrialResult)>& ended) {
  int answer[2];
  const int errors = ::memfd_create("errors of a trial", MFD_CLOEXEC);
  if (errors < 0 || ::pipe2(answer, O_CLOEXEC) != 0) throw std::runtime_error(std::string("no pipe: ") + std::strerror(errno));
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child < 0) throw std::runtime_error(std::string("no process can be started: ") + std::strerror(errno));
  if (child == 0) {
    become_trial(options, parent);
    ::dup2(errors, STDERR_FILENO);
    here.answer = answer[1];
    return true;
  }
  ::close(answer[1]);
  const std::string text = read_all(answer[0]);
  ::lseek(errors, 0, SEEK_SET);
  const std::string said = read_all(errors);
  ::close(answer[0]);
  ::close(errors);
  int status = 0;
  rusage used{};
  while (::wait4(child, &status, 0, &used) < 0 && errno == EINTR) {
  }
  TrialResult result = result_from(text, said, status);
  result.processor_seconds = static_cast<double>(used.ru_utime.tv_sec + used.ru_stime.tv_sec) + static_cast<double>(used.ru_utime.tv_usec + used.ru_stime.tv_usec) / 1e6;
  for (const TrialResult& branch : result.branches) result.processor_seconds -= branch.processor_seconds;
  if (result.verdict == "too_long") result.work = static_cast<Work>(std::chrono::microseconds(options.time_max).count());
  ended(std::move(result));
  return false;
}

Work work_of(const std::vector<TrialResult>& results) {
  Work work = 0;
  for (const TrialResult& result : results) work += result.work;
  return work;
}

/// A run on the simulator, recorded in memory.
class SimulatedRun {
 public:
  SimulatedRun(scenario::RunPlan plan, const TrialOptions& options) : driver_(driver_options(plan, options)), recorder_(history_, trace_, metrics_), runner_(driver_, std::move(plan), recorder_, unwatched_) {}

  scenario::Runner& runner() { return runner_; }
  void run() { driver_.run(runner_.run()); }
  /// From here on this process is the trial, and `plan` that of its scenario.
  void become(const scenario::RunPlan& plan) {
    header_ = history::encode(plan.header);
    work_before_ = work();
    forked_at_ = driver_.world().now();
  }

  /// Tells the process that waits for it.
  [[noreturn]] void end(Here& here) {
    TrialResult result = judged({header_, history_.text(), trace_.text(), metrics_.text()}, here.trial);
    result.work = work() - work_before_;
    result.simulated_seconds = runtime::seconds(driver_.world().now() - forked_at_);
    result.branches = std::move(here.branches);
    write_all(here.answer, to_json(result).dump());
    ::_exit(0);  // what is left of the world is not worth taking apart
  }

 private:
  static driver::sim::SimDriverOptions driver_options(const scenario::RunPlan& plan, const TrialOptions& options) {
    driver::sim::SimDriverOptions sim;
    sim.world.seed = options.seed;
    sim.provisioning_delay = plan.timers.machine_provision_delay;
    sim.programs = options.programs;
    sim.ends_at_once = true;
    return sim;
  }
  Work work() { return 2 * driver_.world().event_count() + driver_.world().sent_bytes() / 100; }

  driver::sim::SimDriver driver_;
  history::MemorySink history_, trace_, metrics_;
  history::Recorder recorder_;
  Unwatched unwatched_;
  scenario::Runner runner_;
  std::string header_;
  Work work_before_ = 0;
  runtime::Instant forked_at_;
};

[[noreturn]] void end_trial_by(const std::exception& error) {
  write_all(STDERR_FILENO, error.what());
  ::_exit(1);
}

/// False if the cluster never became whole.
bool fork_trials(scenario::RunPlan plan, const TrialOptions& options, const NextTrial& next, const TrialEnded& ended) {
  SimulatedRun run(std::move(plan), options);
  Here here;
  bool became_whole = false;
  const auto become = [&](scenario::RunPlan& changing) {
    changing = plan_trial(here.trial.scenario, options, here.trial.keep_in);
    run.become(changing);
  };
  std::vector<Duration> no_more;
  run.runner().before_faults = [&](scenario::RunPlan& changing, std::size_t made) {
    if (here.answer >= 0) {
      if (made != here.trial.shared || here.branches.size() == here.trial.branches.size()) return no_more;
      if (!here.branches.empty() && (was_in_vain(here.branches.back()) || work_of(here.branches) >= here.trial.branches_work_max)) return no_more;
      if (!std::exchange(here.is_whole, true)) return calms_of(here.trial, changing);
      scenario::Scenario& branch = here.trial.branches[here.branches.size()];
      if (fork_trial(options, here, [&](TrialResult result) { here.branches.push_back(std::move(result)); })) {
        here.trial = Trial{std::move(branch)};
        here.branches.clear();
        become(changing);
      }
      return no_more;
    }
    became_whole = true;
    while (auto wanted = next()) {
      here.trial = std::move(*wanted);
      if (!fork_trial(options, here, [&](TrialResult result) { ended(here.trial, std::move(result)); })) continue;
      become(changing);
      return no_more;
    }
    throw scenario::RunAborted{"interrupted", "no more trials"};
  };
  try {
    run.run();
    if (here.answer < 0) return became_whole;
    run.end(here);
  } catch (const std::exception& error) {
    if (here.answer < 0) throw;
    end_trial_by(error);
  }
}

}  // namespace

Json to_json(const TrialResult& result) {
  Json branches = Json::array();
  for (const TrialResult& branch : result.branches) branches.push_back(to_json(branch));
  return {{"branches", std::move(branches)}, {"processor", result.processor_seconds}, {"work", result.work}, {"verdict", result.verdict}, {"failed", result.failed}, {"reason", result.reason}, {"moments", result.moments}, {"triggers", result.triggers}, {"last_steps", result.last_steps}, {"calls_hit", result.calls_hit}, {"digest", result.digest}, {"directory", result.directory}, {"simulated", result.simulated_seconds}};
}

TrialResult trial_result_from(const Json& json) {
  TrialResult result;
  result.verdict = json.at("verdict").get<std::string>();
  result.failed = json.at("failed").get<std::vector<std::string>>();
  result.reason = json.at("reason").get<std::string>();
  result.moments = json.at("moments").get<std::set<std::string>>();
  result.triggers = json.at("triggers").get<std::map<std::string, std::size_t>>();
  result.last_steps = json.at("last_steps").get<std::vector<std::string>>();
  result.calls_hit = json.at("calls_hit").get<CallsHit>();
  result.digest = json.at("digest").get<std::string>();
  result.directory = json.at("directory").get<std::string>();
  result.simulated_seconds = json.at("simulated").get<double>();
  result.processor_seconds = json.at("processor").get<double>();
  result.work = json.at("work").get<Work>();
  for (const Json& branch : json.at("branches")) result.branches.push_back(trial_result_from(branch));
  return result;
}

TrialResult result_of(const history::RunRecord& record, bool is_variation) {
  const check::Judgement judgement = check::judge(record);
  const auto is = [&](const check::GuaranteeType& type, check::Verdict wanted) {
    return std::any_of(judgement.guarantees.begin(), judgement.guarantees.end(), [&](const check::Guarantee& guarantee) { return guarantee.name == type.name && guarantee.verdict == wanted; });
  };
  // A variation may break off for a fault that no longer fits, and what was under way then proves nothing.
  const bool broke_off = is_variation && is(check::guarantee::record_complete, check::Verdict::unknown) && !is(check::guarantee::bootstrapped, check::Verdict::fail);
  const check::Verdict verdict = broke_off ? check::Verdict::unknown : judgement.verdict;
  TrialResult result;
  result.verdict = check::name(verdict);
  for (const check::Guarantee& guarantee : judgement.guarantees) {
    if (guarantee.verdict != verdict || verdict == check::Verdict::pass) continue;
    result.failed.push_back(guarantee.name);
    if (result.reason.empty()) result.reason = guarantee.reason;
  }
  if (const std::string why = verdict == check::Verdict::fail && is_variation ? why_beyond_repair(record, judgement) : ""; !why.empty()) {
    result.verdict = check::name(check::Verdict::unknown);
    result.reason = why;
  }
  result.moments = moments_of(record);
  result.triggers = triggers_of(record);
  result.last_steps = last_steps_of(record);
  result.calls_hit = calls_hit_in(record);
  result.simulated_seconds = std::chrono::duration<double>(judgement.run_duration).count();
  return result;
}

scenario::RunPlan plan_trial(Scenario scenario, const TrialOptions& options, const std::string& keep_in) {
  scenario::RunOptions run;
  run.seed = options.seed;
  run.profile = options.profile;
  run.skidpad_version = options.skidpad_version;
  run.scenario_file = runnable_file(scenario, keep_in);
  run.run_command = "skidpad run " + runtime::shell_quoted(run.scenario_file);
  run.eased = options.eased;
  run.binaries = options.binaries;
  run.etcd_releases = options.etcd_releases;
  return scenario::plan_run(std::move(scenario), options.driver, std::move(run));
}

TrialResult try_from_start(const Trial& trial, const TrialOptions& options) {
  const scenario::RunPlan plan = plan_trial(trial.scenario, options, trial.keep_in);
  Here here{.trial = trial};
  TrialResult result;
  if (!fork_trial(options, here, [&result](TrialResult ended) { result = std::move(ended); })) return result;
  try {
    SimulatedRun run(plan, options);
    run.become(plan);
    run.run();
    run.end(here);
  } catch (const std::exception& error) {
    end_trial_by(error);
  }
}

std::string try_on_warm_cluster(const Scenario& base, const TrialOptions& options, const NextTrial& next, const TrialEnded& ended) {
  scenario::RunPlan plan = plan_trial(base, options);
  if (!plan.not_applicable.empty()) return plan.not_applicable;
  if (fork_trials(std::move(plan), options, next, ended)) return "";
  if (const TrialResult alone = try_from_start(Trial{base}, options); !alone.is_finding()) return "the cluster of " + base.name + " never became whole: " + alone.reason;
  while (const auto trial = next()) ended(*trial, try_from_start(*trial, options));
  return "";
}

}  // namespace skidpad::explore
