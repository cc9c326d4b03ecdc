#include "harness/cli/night/matrix_command.hpp"

#include <time.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <set>
#include <sstream>

#include "harness/check/describe.hpp"
#include "harness/cli/asset_folders.hpp"
#include "harness/cli/assets.hpp"
#include "harness/cli/check_command.hpp"
#include "harness/cli/catalog/chosen_template.hpp"
#include "harness/cli/doctor.hpp"
#include "harness/cli/gate/gate_inputs.hpp"
#include "harness/cli/night/night_cluster.hpp"
#include "harness/cli/night/night_lock.hpp"
#include "harness/cli/night/night_progress.hpp"
#include "harness/cli/night/night_report.hpp"
#include "harness/cli/night/night_store.hpp"
#include "harness/cli/run_command.hpp"
#include "harness/cli/gate/signing.hpp"
#include "harness/gate/template_files.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/night/night_folder.hpp"
#include "harness/night/night_plan.hpp"
#include "harness/night/night_reports.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/child_runs.hpp"
#include "harness/runtime/real/own_file.hpp"
#include "harness/runtime/real/stop_signals.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/planning/template_upgrade.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using night::NightPlan;
using night::RunResult;
using night::WantedCell;
using scenario::DriverName;

constexpr char folder_of_nights[] = "run";

std::string now_as_text() {
  timespec now{};
  ::clock_gettime(CLOCK_REALTIME, &now);
  return runtime::format_rfc3339_micro(runtime::WallTime(std::chrono::seconds(now.tv_sec) + std::chrono::nanoseconds(now.tv_nsec)));
}

/// The `skidpad run` command for a cell.
RunCommand command_for(const NightPlan& plan, const WantedCell& wanted, const std::string& directory) {
  const night::Matrix& matrix = plan.matrix;
  RunCommand command;
  for (const auto& word : scenario::words(DriverName{})) {
    if (word.text == wanted.cell.driver) command.driver = word.value;
  }
  for (const auto& word : scenario::words(scenario::ProfileName{})) {
    if (!matrix.profiles.empty() && word.text == wanted.cell.profile) command.profile = word.value;
  }
  const bool is_own = plan.variant_of(wanted).is_own;
  command.scenarios = {is_own ? plan.scenarios[wanted.scenario].argument
                              : directory + "/scenarios/" + wanted.cell.topology + "/" + wanted.cell.scenario + ".yaml"};
  command.seed = wanted.cell.seed;
  if (!matrix.releases.empty() && !matrix.cluster) command.assets.release = wanted.cell.release;
  if (command.driver == DriverName::process) command.assets.directory = matrix.assets.value_or("");
  const bool is_there = command.driver == DriverName::remote || command.driver == DriverName::kind;
  if (command.driver == DriverName::remote) command.adopt.inventory = matrix.inventory.value_or("");
  if (command.driver == DriverName::remote) command.adopt.allowed_clusters = matrix.allow_clusters;
  if (is_there) command.adopt.workload_image = matrix.workload_image.value_or("");
  command.quiet = true;
  return command;
}

int print_cells(const NightPlan& plan) {
  std::size_t misfits = 0;
  for (const WantedCell& wanted : plan.cells) {
    const std::string misfit = plan.misfit_of(wanted);
    misfits += !misfit.empty();
    std::cout << night::describe(wanted.cell) << runtime::printable(misfit.empty() ? "" : "  not applicable: " + misfit) << "\n";
  }
  std::cerr << check::counted(plan.cells.size(), "run");
  if (misfits > 0) std::cerr << ", " << misfits << " of them not applicable";
  if (plan.excluded > 0) std::cerr << "; " << plan.excluded << " excluded";
  std::cerr << std::endl;
  return 0;
}

night::NightHeader header_of(const NightPlan& plan, const std::string& shard) {
  night::NightHeader header;
  header.name = plan.name;
  header.started_at = now_as_text().substr(0, 19) + "Z";  // to the second
  header.skidpad_version = version;
  header.matrix = night::identity_of(plan);
  for (const night::WantedScenario& wanted : plan.scenarios) {
    header.scenario_files.emplace_back(wanted.scenario.name, file_in_checkout(wanted.file, plan.file));
  }
  for (const night::WantedScenario& wanted : plan.scenarios) {
    if (wanted.is_named) header.named_scenarios.push_back(wanted.scenario.name);
  }
  if (!shard.empty()) header.shard = night::parse_shard(shard);
  for (const WantedCell& wanted : plan.cells) header.cells.push_back(wanted.cell);
  return header;
}

/// This skidpad, and the real binaries that the matrix names.
std::map<std::string, std::set<std::string>> programs_for(const NightPlan& plan) {
  std::map<std::string, std::set<std::string>> programs{{"skidpad", {sha256_of_file(runtime::own_file())}}};
  if (!plan.matrix.assets) return programs;
  std::set<std::string> releases;
  for (const WantedCell& wanted : plan.cells) {
    if (wanted.cell.driver == "process") releases.insert(wanted.cell.release);
  }
  for (const std::string& release : releases) {
    for (const AssetFolder& folder : asset_folders(*plan.matrix.assets)) {
      for (const std::string& component : cluster::swappable_components()) {
        if (folder.is_release(release) && folder.has(component)) {
          programs[release + "/" + component] = {sha256_of_file(folder.path / component)};
        }
      }
    }
  }
  return programs;
}

night::Schedule schedule_of(const night::NightHeader& header, const night::Matrix& matrix, const std::vector<RunResult>& results) {
  night::Schedule schedule(header.cells, {matrix.retries, matrix.stop_early});
  for (const RunResult& result : results) schedule.add(result);
  return schedule;
}

/// What differs between a night and the command that wants to resume it; "" if nothing does.
std::string difference(const night::NightHeader& begun, const night::NightHeader& wanted) {
  const auto extent_of = [](const night::NightHeader& header) {
    return header.shard ? "the part " + header.shard->text() + " of a night" : "a whole night";
  };
  if (begun.skidpad_version != wanted.skidpad_version) return "was begun by skidpad " + begun.skidpad_version;
  if (extent_of(begun) != extent_of(wanted)) return "holds " + extent_of(begun);
  for (const auto& [name, digests] : wanted.programs) {
    if (begun.programs.contains(name) && begun.programs.at(name) != digests) return "was begun with another build of " + name;
  }
  if (begun.matrix == wanted.matrix) return begun.cells == wanted.cells ? "" : "wants other cells";
  for (const auto& [key, value] : wanted.matrix.items()) {
    if (begun.matrix.contains(key) && begun.matrix[key] == value) continue;
    if (key != "scenario_sha256") return "was begun with other `" + key + "`";
    for (const auto& [name, digest] : value.items()) {
      if (!begun.matrix.contains(key) || !begun.matrix[key].contains(name) || begun.matrix[key][name] != digest) {
        return "was begun with another text of the scenario " + name;
      }
    }
  }
  return "was begun with another matrix";
}

/// The newest night of this matrix that has not ended, or a new folder of today.
std::string choose_folder(const NightPlan& plan, const night::NightHeader& header) {
  std::vector<std::string> folders;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(folder_of_nights, error)) {
    const std::string folder = entry.path().filename().string();
    if (folder.starts_with(plan.name + "-") && night::holds_night(entry.path().string())) folders.push_back(entry.path().string());
  }
  std::sort(folders.rbegin(), folders.rend());
  for (const std::string& folder : folders) {
    try {
      const night::Night night = night::read_night(folder);
      if (const std::string other = difference(night.header, header); !other.empty()) {
        const bool is_newest_and_open = folder == folders.front() && reports::count(night::picture_of(night)).missing > 0;
        if (is_newest_and_open) {
          std::cerr << "note: " << runtime::printable(folder) << " " << runtime::printable(other)
                    << " and has not ended; it stays as it is, and a new night begins" << std::endl;
        }
        continue;
      }
      const night::Schedule schedule = schedule_of(night.header, plan.matrix, night.results);
      if (schedule.done_count() < schedule.size()) return folder;
    } catch (const UsageError&) {
      continue;  // from another release, or damaged; the user did not ask for this folder
    }
  }
  const std::string base = std::string(folder_of_nights) + "/" + plan.name + "-" + header.started_at.substr(0, 10);
  std::string chosen = base;
  for (int number = 2; fs::exists(chosen); ++number) chosen = base + "-" + std::to_string(number);
  return chosen;
}

/// Opens the night in the folder, or begins one if there is none.
night::Night open_night(const std::string& directory, night::NightHeader header) {
  std::error_code error;
  if (!night::holds_night(directory)) {
    if (!fs::is_empty(directory, error)) {
      throw UsageError("--out: " + directory + " holds something else; expected an empty directory, or a night");
    }
    night::write_header(directory, header);
    return {directory, std::move(header), {}};
  }
  night::Night night = night::read_night(directory);
  if (const std::string other = difference(night.header, header); !other.empty()) {
    throw UsageError("--out: " + directory + " " + other + "; expected the same files as then, or another directory");
  }
  return night;
}

void write_variants(const NightPlan& plan, const std::string& directory) {
  std::set<std::string> written;
  for (const WantedCell& wanted : plan.cells) {
    const night::Variant& variant = plan.variant_of(wanted);
    if (variant.is_own || !variant.misfit.empty()) continue;
    const std::string folder = directory + "/scenarios/" + wanted.cell.topology, file = folder + "/" + wanted.cell.scenario + ".yaml";
    if (!written.insert(file).second) continue;
    fs::create_directories(folder);
    history::write_whole_file(file, scenario::write_scenario(variant.scenario));
  }
}

/// The template's digest, followed by those of the answers and of the version that upgrades begin with. Throws UsageError for a wrong
/// answer.
std::string template_of_night(const MatrixCommand& command) {
  const auto blueprint = ChosenTemplate(command.subject, command.template_inputs).blueprint(Assets());
  std::string text = blueprint->digest;
  if (!blueprint->answers.empty()) text += ", answers " + catalog::answers_digest(blueprint->answers);
  return command.from_template.empty() ? text : text + ", from " + gate::read_template(command.from_template, "--from-template").digest;
}

night::TemplateReleases template_releases_of(const MatrixCommand& command) {
  if (command.subject.empty()) return {};
  const ChosenTemplate chosen(command.subject, command.template_inputs);
  return {chosen.blueprint(Assets())->is_run() ? chosen.with_release({}).release : "",
          command.from_template.empty() ? "" : read_candidate(command.from_template).release};
}

/// Runs what is left of a night.
class NightRunner {
 public:
  NightRunner(const Installation& installation, const NightPlan& plan, const MatrixCommand& command, night::Night night,
              const std::vector<RunResult>& earlier)
      : installation_(installation),
        plan_(plan),
        directory_(night.directory),
        asked_(command),
        at_once_(command.jobs > 0 ? command.jobs : runtime::processor_count()),
        schedule_(schedule_of(night.header, plan.matrix, night.results)),
        writer_(night.directory),
        progress_(schedule_, pace_, at_once_, command.quiet) {
    for (const RunResult& result : earlier) pace_.add(result);
    for (const RunResult& result : night.results) pace_.add(result);
  }

  /// False if it was stopped.
  bool run() {
    settle_misfits();
    if (plan_.matrix.cluster) return run_on_created_clusters();
    // Clusters of real processes depend on wall-clock time, so they run alone.
    return run_some(true, at_once_) && run_some(false, 1);
  }
  const night::Schedule& schedule() const { return schedule_; }
  const std::vector<std::string>& cluster_errors() const { return cluster_errors_; }

 private:
  struct Begun {
    night::Schedule::Next next;
    std::string folder;  ///< relative to the night's folder
    std::string started_at;
  };

  void add(const RunResult& result) {
    writer_.add(result);
    schedule_.add(result);
    pace_.add(result);
    progress_.ended(result);
  }

  void settle_misfits() {
    for (std::size_t i = 0; i < plan_.cells.size(); ++i) {
      const std::string misfit = plan_.misfit_of(plan_.cells[i]);
      if (misfit.empty() || schedule_.is_done(i)) continue;
      RunResult result;
      result.cell = plan_.cells[i].cell;
      result.verdict = check::Verdict::not_applicable;
      result.reason = misfit;
      result.started_at = now_as_text();
      add(result);
    }
  }

  bool run_some(bool simulated, std::size_t at_once) {
    std::vector<Begun> begun;
    const auto next = [&]() -> std::optional<runtime::ChildRun> {
      const auto one = schedule_.begin_next(simulated);
      if (!one) return std::nullopt;
      begun.push_back({*one, std::string(history::night_file::runs) + "/" + night::folder_name(schedule_.cell(one->cell), one->attempt),
                       now_as_text()});
      return prepare(begun.back());
    };
    return runtime::run_children(next, at_once, [&](std::size_t index, int code) { ended(begun[index], code); }, [&] { progress_.tick(); });
  }

  /// The runs of a release whose cluster cannot be created stay open, for the same command to resume.
  bool run_on_created_clusters() {
    NightCluster cluster(plan_, directory_);
    std::set<std::string> uncreated;
    const auto tell = [this](const std::string& error) {
      if (!error.empty()) cluster_errors_.push_back(error);
      return error.empty();
    };
    while (const auto one = runtime::stop_signal_caught() ? std::nullopt : schedule_.begin_next(false)) {
      const WantedCell& wanted = plan_.cells[one->cell];
      if (uncreated.contains(wanted.cell.release)) continue;
      if (cluster.release() != wanted.cell.release) {
        if (!tell(cluster.remove())) break;
        if (!tell(cluster.create(wanted.cell.release))) uncreated.insert(wanted.cell.release);
        if (uncreated.contains(wanted.cell.release) || runtime::stop_signal_caught()) continue;
      }
      const Begun begun{*one, std::string(history::night_file::runs) + "/" + night::folder_name(wanted.cell, one->attempt), now_as_text()};
      std::optional child = prepare(begun, [&cluster] { return cluster.inventory(); });
      int code = 0;
      (void)runtime::run_children([&child] { return std::exchange(child, std::nullopt); }, 1, [&code](std::size_t, int end) { code = end; },
                                  [this] { progress_.tick(); });
      ended(begun, code);
      const bool is_healthy = code == check::exit_code(check::Verdict::not_applicable) ||
                              (code == 0 && !plan_.upgrades_cluster(wanted) && cluster.is_as_described());
      if (!is_healthy && !tell(cluster.remove())) break;
    }
    (void)tell(cluster.remove());
    return !runtime::stop_signal_caught();
  }

  runtime::ChildRun prepare(const Begun& begun, std::function<machines::Inventory()> created = nullptr) const {
    const std::string folder = directory_ + "/" + begun.folder;
    fs::remove_all(folder);  // left by an interrupted run
    fs::create_directories(folder);
    RunCommand command = command_for(plan_, plan_.cells[begun.next.cell], directory_);
    command.out = folder;
    command.adopt.created = std::move(created);
    command.subject = asked_.subject;
    command.template_inputs = asked_.template_inputs;
    if (scenario::upgrades_template(plan_.variant_of(plan_.cells[begun.next.cell]).scenario)) command.from_template = asked_.from_template;
    command.sign_with = asked_.sign_with;
    runtime::ChildRun run;
    run.output = folder + "/output.txt";
    run.work = [this, command] { return run_scenarios(installation_, command); };
    return run;
  }

  void ended(const Begun& begun, int code) {
    const std::string folder = directory_ + "/" + begun.folder, output = folder + "/output.txt",
                      file = folder + "/" + history::file_name::result;
    std::error_code error;
    std::optional<night::JudgedRun> judged;
    if (fs::exists(file, error)) judged = night::read_judged_run(history::read_file(file));
    if (runtime::stop_signal_caught() && !(judged && judged->is_whole)) {  // an interrupted run says nothing about the cluster
      schedule_.take_back(begun.next);
      fs::remove_all(folder, error);
      return;
    }
    RunResult result = judged ? std::move(judged->result) : RunResult{};
    if (judged && result.verdict == check::Verdict::pass && code != 0 && !runtime::stop_signal_caught()) {
      result.verdict = check::Verdict::unknown;
      result.reason =
          "the run was judged to pass, and then ended with exit code " + std::to_string(code) + "; see " + begun.folder + "/output.txt";
    } else if (judged) {
      fs::remove(output, error);  // the record already has everything
    } else {
      const std::string words = runtime::last_error(output);
      result.reason = "the run left no result (exit code " + std::to_string(code) + ")" +
                      (words.empty() ? "; see " + begun.folder + "/output.txt" : ": " + words);
    }
    result.cell = schedule_.cell(begun.next.cell);
    result.attempt = begun.next.attempt;
    result.started_at = begun.started_at;
    result.directory = begun.folder;
    add(result);
  }

  const Installation& installation_;
  const NightPlan& plan_;
  std::string directory_;
  MatrixCommand asked_;
  std::size_t at_once_;
  night::Schedule schedule_;
  night::Pace pace_;
  night::ResultWriter writer_;
  NightProgress progress_;
  std::vector<std::string> cluster_errors_;
};

/// Runs the rest of a night on this machine. False if it was stopped.
bool run_here(const Installation& installation, const NightPlan& plan, const MatrixCommand& command, const std::string& directory,
              const night::NightHeader& header, std::vector<std::string>& cluster_errors) {
  std::vector<RunResult> earlier;
  if (!command.before.empty()) earlier = night::read_night(command.before).results;
  if (night::holds_night(directory)) (void)open_night(directory, header);  // fail before waiting for anything
  check_matrix_runs(installation, plan);
  const NightLock lock(directory);
  night::Night night = open_night(directory, header);
  const std::size_t known = night.results.size();
  write_variants(plan, directory);
  NightRunner runner(installation, plan, command, std::move(night), earlier);
  if (!command.quiet) {
    std::cerr << runtime::printable(directory) << ": " << check::counted(plan.cells.size(), "run");
    if (known > 0) std::cerr << ", " << runner.schedule().done_count() << " done before";
    std::cerr << std::endl;
  }
  const bool is_whole = runner.run();
  cluster_errors = runner.cluster_errors();
  return is_whole;
}

/// Like run_here(), in a cluster. The folder is created locally, so that the same command can find the night again.
int run_in_cluster(const Installation& installation, const NightPlan& plan, const MatrixCommand& command, const std::string& directory,
                   const night::NightHeader& header) {
  if (!command.shard.empty()) {
    throw UsageError("--shard: is for one machine of several; expected --shards=N, which says into how many pods the night is divided");
  }
  night::JobOptions options = command.job;
  options.night = fs::absolute(directory).lexically_normal().filename().string();
  const night::JobObjects objects = night::job_objects(plan, options);  // fails before anything is created
  {
    const NightLock lock(directory);
    const night::Night night = open_night(directory, header);
    const night::Schedule schedule = schedule_of(night.header, plan.matrix, night.results);
    if (schedule.done_count() == schedule.size()) return tell_night(directory, command.before);
  }
  const std::vector<std::string> parts = follow_job(command.access, objects, options, command.quiet);
  if (parts.empty()) return check::exit_code(check::Verdict::unknown);
  const int code = merge_shards(installation, {parts, directory, command.before});
  remove_job(command.access, objects, options);
  return code;
}

}  // namespace

std::string numbered_shard(const std::string& shard) {
  constexpr std::string_view of_job = "job/";
  if (!shard.starts_with(of_job)) return shard;
  const char* index = std::getenv("JOB_COMPLETION_INDEX");
  const auto number = language::parse_count(index == nullptr ? "" : index);
  if (!number.value) throw UsageError("--shard: " + shard + " needs JOB_COMPLETION_INDEX; expected to run in a pod of an Indexed Job");
  return std::to_string(*number.value + 1) + "/" + shard.substr(of_job.size());
}

void check_matrix_runs(const Installation& installation, const NightPlan& plan) {
  struct Listening {
    std::ostringstream said;
    std::streambuf* before = std::cout.rdbuf(said.rdbuf());
    ~Listening() { std::cout.rdbuf(before); }
  } listening;
  std::set<night::Cell> tried;
  for (const WantedCell& wanted : plan.cells) {
    if (!tried.insert({"", wanted.cell.driver, wanted.cell.release, "", wanted.cell.profile, 0}).second) continue;
    RunCommand command = command_for(plan, wanted, "");
    if (command.driver != DriverName::sim && command.driver != DriverName::process) continue;  // a dry run would contact the cluster
    command.scenarios = {plan.scenarios[wanted.scenario].argument};
    command.dry_run = true;
    try {
      (void)run_scenarios(installation, command);
    } catch (const UsageError& refused) {
      throw UsageError(plan.file + ": " + night::describe(wanted.cell) + ": " + refused.what());
    }
  }
}

int run_matrix(const Installation& installation, const MatrixCommand& command) {
  NightPlan plan = night::read_night_plan(command.file, installation.scenario_folder, template_releases_of(command));
  if (!plan.note_on_profile.empty()) runtime::print_line(std::cerr, "note: " + plan.file + ": " + plan.note_on_profile);
  require_template(command.subject, command.template_inputs);
  if (command.subject.empty() && !command.from_template.empty()) throw UsageError("--from-template: needs --template");
  const std::string shard = numbered_shard(command.shard);
  std::vector<night::Cell> elsewhere;
  if (!shard.empty()) elsewhere = night::keep_shard(plan, night::parse_shard(shard));
  if (command.dry_run) return print_cells(plan);
  if (!command.before.empty()) (void)night::read_night(command.before);
  night::NightHeader header = header_of(plan, shard);
  header.cells_elsewhere = std::move(elsewhere);
  if (!command.in_cluster) header.programs = programs_for(plan);  // pods have their own programs
  // Runs for one template are no evidence for another, so a different template makes it a different night.
  if (!command.subject.empty()) header.matrix["template"] = template_of_night(command);
  if (!command.sign_with.empty()) (void)signing_key(command.sign_with, "--sign-with");
  if (command.in_cluster && !(command.subject.empty() && command.sign_with.empty())) {
    throw UsageError("--template, --sign-with: are for runs on this machine; expected no --engine=kubernetes");
  }
  const std::string directory = command.out.empty() ? choose_folder(plan, header) : command.out;
  if (!command.upload.empty()) check_store(command.upload);
  if (command.in_cluster) return run_in_cluster(installation, plan, command, directory, header);
  const auto& drivers = plan.matrix.drivers;
  const bool on_this_host = std::find(drivers.begin(), drivers.end(), scenario::DriverName::process) != drivers.end();
  if (const std::string busy = on_this_host ? busy_host() : ""; !busy.empty()) std::cerr << "limit: " << busy << std::endl;
  std::vector<std::string> cluster_errors;
  const bool is_whole = run_here(installation, plan, command, directory, header, cluster_errors);
  const auto was_run = [](const RunResult& result) { return !result.directory.empty(); };
  if (!cluster_errors.empty() && std::ranges::none_of(night::read_night(directory).results, was_run)) {
    for (const std::string& error : std::span(cluster_errors).first(cluster_errors.size() - 1)) {
      runtime::print_line(std::cerr, "error: " + error);
    }
    throw UsageError(cluster_errors.back());
  }
  int code = tell_night(directory, command.before);
  for (const std::string& error : cluster_errors) runtime::print_line(std::cerr, "error: " + error);
  if (!cluster_errors.empty()) code = worse_exit_code(code, check::exit_code(check::Verdict::unknown));
  if (!is_whole) {
    std::cerr << "stopped; run the same command to continue" << std::endl;
    return check::exit_code(check::Verdict::unknown);
  }
  if (!command.upload.empty()) send_night(directory, command.upload);
  return shard == command.shard ? code : 0;  // any other exit code would make the Job recreate the pod
}

}  // namespace skidpad::cli
