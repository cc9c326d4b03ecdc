#include "harness/explore/real/experiment_process.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstring>
#include <filesystem>

#include "harness/check/end_facts.hpp"
#include "harness/explore/real/own_memory.hpp"
#include "harness/history/codec.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/scenario/install/recorded_files.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::explore {

using scenario::Scenario;

namespace {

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

/// Writes the run directory, including the scenario as it ran, so that it can be repeated. The header is written last: without it, the
/// folder is not taken for a run.
std::string keep(const history::RunTexts& texts, const Experiment& experiment) {
  const std::string& directory = experiment.keep_in;
  std::error_code error;
  std::filesystem::create_directories(directory, error);
  if (error) return "";
  const std::string scenario = scenario::write_short_scenario(experiment.scenario);
  history::write_whole_file(runnable_file(experiment.scenario, directory), scenario);
  history::write_whole_file(directory + "/" + history::file_name::scenario, scenario);
  scenario::keep_copies(experiment.scenario, directory);
  history::write_whole_file(directory + "/" + history::file_name::history, texts.history);
  history::write_whole_file(directory + "/" + history::file_name::trace, texts.trace);
  history::write_whole_file(directory + "/" + history::file_name::metrics, texts.metrics);
  history::write_whole_file(directory + "/" + history::file_name::header, texts.header);
  return directory;
}

/// Called in the new process. Makes it end with its parent, and limits its run time.
void become_experiment(const ExperimentOptions& options, pid_t parent) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent) ::_exit(1);
  ::signal(SIGINT, SIG_IGN);  // the parent handles Ctrl-C, and then ends this process
  rusage used{};
  ::getrusage(RUSAGE_SELF, &used);
  const auto until = static_cast<rlim_t>(used.ru_utime.tv_sec + used.ru_stime.tv_sec + options.time_max.count());
  const rlimit limit{until, until + 5};
  ::setrlimit(RLIMIT_CPU, &limit);
  const rlimit no_core{0, 0};
  ::setrlimit(RLIMIT_CORE, &no_core);
}

ExperimentResult result_without_answer(const std::string& said, int status) {
  ExperimentResult result;
  const bool too_long = WIFSIGNALED(status) && (WTERMSIG(status) == SIGXCPU || WTERMSIG(status) == SIGKILL);
  result.verdict = too_long ? "too_long" : "crashed";
  result.reason = too_long       ? "it needed more processor time than a trial gets"
                  : said.empty() ? "ended by " + std::string(WIFSIGNALED(status) ? ::strsignal(WTERMSIG(status)) : "itself")
                                 : said.substr(0, 2000);
  if (!too_long) result.failed = {"no_crash"};
  return result;
}

/// @param answer  a line for each branch, then the experiment's own result unless it has ended badly
ExperimentResult result_from(std::string_view answer, const std::string& said, int status) {
  std::vector<ExperimentResult> branches;
  for (std::size_t end = 0; (end = answer.find('\n')) != std::string_view::npos; answer.remove_prefix(end + 1)) {
    branches.push_back(experiment_result_from(runtime::parse_json(answer.substr(0, end)).value()));
  }
  const auto own = runtime::parse_json(answer);
  ExperimentResult result = own ? experiment_result_from(own.value()) : result_without_answer(said, status);
  result.branches = std::move(branches);
  return result;
}

}  // namespace

void tell_branch(Here& here, ExperimentResult result) {
  write_all(here.answer, to_json(result).dump(-1, ' ', false, Json::error_handler_t::replace) + "\n");
  here.branches.push_back(std::move(result));
}

std::string runnable_file(const Scenario& scenario, const std::string& keep_in) {
  const std::string name = scenario.name + ".yaml";
  return keep_in.empty() ? name : (std::filesystem::absolute(keep_in) / name).lexically_normal().string();
}

bool fork_experiment(const ExperimentOptions& options, Here& here, const std::function<void(ExperimentResult)>& ended) {
  int answer[2];
  const int errors = ::memfd_create("errors of a trial", MFD_CLOEXEC);
  if (errors < 0 || ::pipe2(answer, O_CLOEXEC) != 0) throw std::runtime_error(std::string("no pipe: ") + std::strerror(errno));
  const std::vector<void*> in_use = large_pages_in_use();
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child < 0) throw std::runtime_error(std::string("no process can be started: ") + std::strerror(errno));
  if (child == 0) {
    become_experiment(options, parent);
    take_own_copies(in_use);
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
  ExperimentResult result = result_from(text, said, status);
  result.processor_seconds = static_cast<double>(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
                             static_cast<double>(used.ru_utime.tv_usec + used.ru_stime.tv_usec) / 1e6;
  for (const ExperimentResult& branch : result.branches) result.processor_seconds -= branch.processor_seconds;
  if (result.verdict == "too_long") result.work = static_cast<Work>(std::chrono::microseconds(options.time_max).count());
  ended(std::move(result));
  return false;
}

ExperimentResult in_own_process(const Experiment& experiment, const ExperimentOptions& options, const std::function<void(Here&)>& run) {
  Here here{.experiment = experiment};
  ExperimentResult result;
  if (!fork_experiment(options, here, [&result](ExperimentResult ended) { result = std::move(ended); })) return result;
  try {
    run(here);
  } catch (const std::exception& error) {
    end_experiment_by(error);
  }
  ::_exit(1);
}

void end_experiment_by(const std::exception& error) {
  write_all(STDERR_FILENO, error.what());
  ::_exit(1);
}

void SimulatedRun::become(const scenario::RunPlan& plan) {
  header_ = history::encode(plan.header);
  work_before_ = work();
  forked_at_ = now();
}

void SimulatedRun::end(Here& here, std::optional<Survey> survey) {
  const history::RunTexts texts{header_, history_.text(), trace_.text(), metrics_.text()};
  const history::RunRecord record = history::decode_run(texts, "trial");
  ExperimentResult result = result_of(record, here.experiment.is_variation);
  result.digest = runtime::to_hex(runtime::sha256(texts.trace + texts.history + texts.metrics));
  if (result.is_finding() && !here.experiment.keep_in.empty()) result.directory = keep(texts, here.experiment);
  if (survey) {
    result.survey = std::move(*survey);
    result.survey.end = check::facts_of_end(record);
    result.survey.steps = timed_steps_of(record);
    result.survey.work = work();
    result.survey.seconds = result.simulated_seconds;
  }
  result.work = work() - work_before_;
  result.simulated_seconds = runtime::seconds(now() - forked_at_);
  write_all(here.answer, to_json(result).dump());
  ::_exit(0);  // skips destructors: tearing down the simulation is not worth the time
}

driver::sim::SimDriverOptions SimulatedRun::driver_options(const scenario::RunPlan& plan, const ExperimentOptions& options) {
  driver::sim::SimDriverOptions sim;
  sim.world.seed = options.seed;
  sim.provisioning_delay = plan.timers.machine_provision_delay;
  sim.programs = options.programs;
  sim.stop_requested = [this] { return is_stopped_; };
  sim.ends_at_once = true;
  return sim;
}

}  // namespace skidpad::explore
