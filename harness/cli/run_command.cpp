#include "harness/cli/run_command.hpp"

#include <signal.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <set>

#include "harness/check/judge.hpp"
#include "harness/cli/cluster_of_runs.hpp"
#include "harness/cli/doctor.hpp"
#include "harness/cli/graded_runs.hpp"
#include "harness/cli/kind_prospect.hpp"
#include "harness/cli/live_view.hpp"
#include "harness/cli/own_program.hpp"
#include "harness/cli/releases.hpp"
#include "harness/cli/signing.hpp"
#include "harness/cli/stop_signals.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/driver/process/sweep.hpp"
#include "harness/driver/sim/sim_driver.hpp"
#include "harness/gate/files.hpp"
#include "harness/gate/template_files.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/listing.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/own_program.hpp"
#include "harness/scenario/rehearsal.hpp"
#include "harness/scenario/run_length.hpp"
#include "harness/scenario/runner.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/writer.hpp"
#include "reports/reports.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using scenario::DriverName;
using scenario::RunPlan;

int exit_code_of(check::Verdict verdict) {
  switch (verdict) {
    case check::Verdict::pass: return 0;
    case check::Verdict::fail: return 1;
    case check::Verdict::unknown: return 2;
    case check::Verdict::not_applicable: return 3;
  }
  return 2;
}

/// Fail over unknown over pass; not applicable only if nothing else was.
int worse(int a, int b) {
  const auto rank = [](int code) { return code == 1 ? 3 : code == 2 ? 2 : code == 0 ? 1 : 0; };
  return rank(a) >= rank(b) ? a : b;
}

std::string new_run_directory(const RunCommand& command, const std::string& name, std::size_t scenario_count) {
  if (!command.out.empty()) return scenario_count == 1 ? command.out : command.out + "/" + name;
  const std::string base = "run/" + name + "-" + std::string(scenario::to_word(command.driver)) + "-" + std::to_string(command.seed);
  std::string chosen = base;
  for (int number = 2; fs::exists(chosen); ++number) chosen = base + "-" + std::to_string(number);
  return chosen;
}

[[noreturn]] void refuse_run_directory(const std::string& directory, const std::error_code& error) {
  throw UsageError("--out: " + directory + ": " + error.message() + "; expected a directory that can be made and written");
}

/// Looks only, so that a later run is refused before the first is begun.
void check_run_directory(const std::string& directory) {
  std::error_code error;
  if (fs::exists(fs::path(directory) / history::file_name::header, error)) throw UsageError(directory + ": already holds a run; give --out an empty directory");
  fs::path there = fs::absolute(directory);
  while (!fs::exists(there, error)) there = there.parent_path();
  if (!fs::is_directory(there, error)) refuse_run_directory(directory, std::make_error_code(std::errc::not_a_directory));
  if (::access(there.c_str(), W_OK | X_OK) != 0) refuse_run_directory(directory, std::error_code(errno, std::generic_category()));
}

/// True if it was not there. Before anything is started: a run that cannot be written down is not begun.
bool make_run_directory(const std::string& directory) {
  check_run_directory(directory);
  std::error_code error;
  const bool made = fs::create_directories(directory, error);
  if (error) refuse_run_directory(directory, error);
  return made;
}

/// What the simulated programs log, one JSON object a line, and how each ended: DIR/sim.log.
void log_into(runtime::sim::World& world, const std::string& directory) {
  const auto sink = std::make_shared<std::unique_ptr<history::FileSink>>();
  const auto write = [sink, directory, &world](Json line) {
    if (!*sink) *sink = std::make_unique<history::FileSink>(directory + "/sim.log");
    line["time"] = runtime::format_rfc3339_micro(world.wall_now());
    (void)(*sink)->append(line.dump() + "\n");
  };
  world.on_log = [write](const std::string& machine, const std::string& program, runtime::LogLevel level, std::string_view event, const Json& fields) {
    write({{"machine", machine}, {"program", program}, {"level", runtime::name(level)}, {"event", event}, {"fields", fields}});
  };
  world.on_exit = [write](runtime::sim::Machine& machine, runtime::sim::SimProcess& process, const std::string& why) {
    if (process.exit_status()->code == 0) return;
    write({{"machine", machine.name()}, {"program", process.program_name()}, {"event", "process_ended"}, {"code", process.exit_status()->code}, {"why", why}});
  };
}

std::unique_ptr<driver::Driver> make_driver(const driver::process::Programs& programs, const RunCommand& command, const RunPlan& plan,
                                            const std::string& directory) {
  if (command.driver == DriverName::sim) {
    driver::sim::SimDriverOptions options;
    options.world.seed = command.seed;
    options.provisioning_delay = plan.timers.machine_provision_delay;
    options.world.log_level = command.log_level;
    catch_stop_signals();
    options.stop_requested = stop_signal_caught;
    auto driver = std::make_unique<driver::sim::SimDriver>(std::move(options));
    log_into(driver->world(), directory);
    return driver;
  }
  // What a killed run left is taken away before a new one starts.
  driver::process::sweep_abandoned();
  driver::process::ProcessDriverOptions options;
  options.programs = programs;
  if (const auto* own = scenario::own_controller_of(plan.scenario)) install_own_controller(*own, options.programs);
  if (options.programs.components.at("etcd").executable.empty()) throw std::runtime_error("etcd is missing; mend: apt-get install etcd-server");
  options.state_directory = fs::absolute(directory).string() + "/cluster";
  options.seed = command.seed;
  options.isolation = command.isolation;
  options.provisioning_delay = plan.timers.machine_provision_delay;
  auto started = driver::process::ProcessDriver::start(std::move(options));
  if (!started) throw std::runtime_error(started.error().message);
  return std::move(started.value());
}

struct QuietView final : scenario::RunObserver {
  void phase(std::string_view) override {}
  void status(const Json&) override {}
  void note(const std::string&) override {}
};

/// NO_COLOR: see no-color.org.
reports::Colour colour_of_output() {
  const char* unwanted = std::getenv("NO_COLOR");
  const char* terminal = std::getenv("TERM");
  const bool plain = (unwanted != nullptr && *unwanted != '\0') || (terminal != nullptr && std::string_view(terminal) == "dumb");
  return ::isatty(STDOUT_FILENO) && !plain ? reports::Colour::ansi : reports::Colour::none;
}

int judge_and_report(const std::string& directory, std::optional<runtime::Duration> wall_time, bool verbose) {
  const history::RunRecord record = history::read_run_directory(directory);
  const check::Judgement judgement = check::judge(record);
  reports::Presentation presentation;
  presentation.wall_time = wall_time;
  presentation.verbose = verbose;
  presentation.directory = directory;
  presentation.own_logs = own_controller_logs(directory);
  try {
    reports::write_reports(directory, record, judgement, presentation);
  } catch (const std::exception& error) {
    std::cerr << "warning: no reports: " << runtime::printable(error.what()) << std::endl;
    presentation.directory.clear();
  }
  std::cout << reports::terminal_table(record, judgement, presentation, colour_of_output()) << std::flush;
  if (judgement.verdict != check::Verdict::pass) std::cerr << "repeat: " << runtime::printable(record.header.repeat_command) << std::endl;
  return exit_code_of(judgement.verdict);
}

int check_history_file(const std::string& path, check::FailedCas failed_cas) {
  const check::HistoryFile history = check::read_history_file(history::read_file(path), path);
  const check::LinearizabilityResult result = check::check_history(history, failed_cas);
  std::cout << runtime::printable(path) << ": " << (result.verdict == check::Verdict::pass ? "linearizable" : result.verdict == check::Verdict::fail ? "not linearizable" : "unknown") << " ("
            << history.operations.size() << " operations)" << runtime::printable(result.reason.empty() ? "" : ": " + result.reason) << "\n";
  for (const std::string& line : result.evidence) std::cout << "    " << runtime::printable(line) << "\n";
  return exit_code_of(result.verdict);
}

/// What runs are to prove, and who says so. Read before the first cluster is touched.
struct Proof {
  std::optional<gate::Template> subject;
  std::optional<gate::PrivateKey> key;

  history::Purpose purpose_of(const RunPlan& plan) const {
    const std::string scenario = gate::read_bytes(plan.options.scenario_file);
    return {subject->name, subject->digest, runtime::to_hex(runtime::sha256(scenario)), runtime::format_rfc3339(wall_now())};
  }
};

Proof read_proof(const RunCommand& command) {
  Proof proof;
  if (!command.subject.empty()) proof.subject = gate::read_template(command.subject);
  if (!command.sign_with.empty()) proof.key = signing_key(command.sign_with, "--sign-with");
  return proof;
}

/// Which programs the runs are made with.
struct Binaries {
  Assets assets;
  driver::process::Programs programs;
  std::map<std::string, history::Binary> described;  ///< for the record; none on sim
  std::vector<cluster::KubernetesRelease> releases;  ///< to upgrade to; none: ours stand for any
  Proof proof;
};

/// Looked at before the first cluster is touched. The simulator runs none of them.
Binaries find_binaries(const Installation& installation, const RunCommand& command) {
  if (command.driver != DriverName::process && command.assets.any()) {
    throw UsageError("--assets, --component, --hollow-nodes: need --driver=process; " + std::string(command.driver == DriverName::sim ? "the simulator runs skidpad's own components" : "a cluster that is there has its own"));
  }
  Binaries binaries;
  binaries.proof = read_proof(command);
  binaries.assets = find_assets(command.assets);
  binaries.programs = programs_of(installation);
  if (command.driver != DriverName::process) return binaries;
  apply(binaries.assets, binaries.programs);
  offer_etcd_releases(command.assets, binaries.assets, binaries.programs);
  binaries.described = binaries_of(binaries.programs, binaries.assets.release);
  return binaries;
}

/// A scenario as the user named it, and as it was read.
struct Wanted {
  std::string argument;
  std::string file;
  scenario::Scenario scenario;
};

bool upgrades(const scenario::Scenario& scenario) { return scenario.controllers.runs("version_operator"); }

/// Whether --to says a version, and not which kind of one to look for.
bool names_release(const std::string& to) { return !to.empty() && to != cluster::next_patch && to != cluster::next_minor && !cluster::find_flaw(to); }

/// Releases that others built, if the control plane is theirs; and whether the one that the user wants is one to go to.
void find_upgrades(const RunCommand& command, const std::vector<Wanted>& wanted, Binaries& binaries) {
  const bool any = std::any_of(wanted.begin(), wanted.end(), [](const Wanted& one) { return upgrades(one.scenario); });
  if (!any && !command.upgrade_to.empty()) throw UsageError("--to: " + wanted.front().scenario.name + " upgrades nothing; expected a scenario with controllers.version_operator, such as upgrade");
  const bool is_named = names_release(command.upgrade_to);
  const auto to = cluster::parse_version(command.upgrade_to);
  if (is_named && !to) throw UsageError("--to: " + to.error().message + ", or next_patch, next_minor or the name of a flaw");
  const std::string& directory = command.assets.directory;
  const bool begins_there = !directory.empty() && holds_control_plane(directory, binaries.assets.release);
  const bool foreign = begins_there || (!directory.empty() && binaries.assets.components.contains("kube-apiserver"));
  // With one of ours in the place of what is missing, it would be no release.
  if (any && begins_there && command.assets.components.empty()) (void)read_release(command.assets.release.empty() ? "--assets" : "--from", directory, binaries.assets.release);
  if (any && foreign) {
    if (is_named) binaries.releases = {read_release("--to", directory, command.upgrade_to)};
    else binaries.releases = find_releases(directory, binaries.assets.notes);
    for (const cluster::KubernetesRelease& release : binaries.releases) {
      for (const auto& [name, component] : release.components) show(component.executable, binaries.programs);
    }
  }
  if (!is_named) return;
  const std::string refusal = cluster::refusal_between(cluster::parse_version(binaries.assets.release).value(), to.value());
  if (!refusal.empty()) throw UsageError("--to: no upgrade goes from " + binaries.assets.release + " to " + command.upgrade_to + ": " + refusal);
}

/// For the command that repeats the run.
std::string flags_of(const AssetOptions& assets) {
  std::string flags;
  for (const std::string& argument : arguments_of(assets)) flags += " " + machines::shell_quoted(argument);
  return flags;
}

/// Of every scenario, before the first cluster is touched.
std::vector<Wanted> read_scenarios(const Installation& installation, std::vector<std::string> arguments) {
  std::vector<Wanted> all;
  for (const std::string& argument : arguments) {
    // "conformance": a folder of bundled scenarios means all that are in it.
    const bool is_plain = argument.find_first_of("/.") == std::string::npos && !argument.empty() && !installation.scenario_folder.empty();
    const std::vector<std::string> group = is_plain ? scenario::find_scenarios(fs::path(installation.scenario_folder) / argument) : std::vector<std::string>();
    for (const std::string& file : group) all.push_back(Wanted{fs::path(file).stem(), file, scenario::load_scenario(file)});
    if (!group.empty()) continue;
    const std::string file = scenario::find_scenario(argument, installation.scenario_folder);
    all.push_back(Wanted{argument, file, scenario::load_scenario(file)});
  }
  return all;
}

/// For the command that repeats the run.
std::string flags_of(const AdoptOptions& adopt) {
  std::string flags;
  if (!adopt.inventory.empty()) flags += " --inventory=" + machines::shell_quoted(fs::absolute(adopt.inventory).string());
  for (const std::string& cluster : adopt.allowed_clusters) flags += " --allow-cluster=" + machines::shell_quoted(cluster);
  if (!adopt.workload_image.empty()) flags += " --workload-image=" + machines::shell_quoted(adopt.workload_image);
  if (!adopt.kind_cluster.empty()) flags += " --cluster=" + machines::shell_quoted(adopt.kind_cluster);
  return flags;
}

/// What a cluster that was there runs.
std::map<std::string, history::Binary> binaries_of(const cluster::ExistingCluster& existing) {
  std::map<std::string, history::Binary> binaries;
  for (const auto& [name, component] : existing.spec.components) binaries[name] = history::Binary{component.owner, component.version, component.executable, component.sha256};
  return binaries;
}

RunPlan plan_of(const Installation& installation, const Binaries& binaries, const RunCommand& command, Wanted wanted, const cluster::ExistingCluster* existing = nullptr) {
  scenario::RunOptions options;
  options.seed = command.seed;
  options.profile = command.profile;
  // What nobody asks for is the scenario's to say.
  if (!command.assets.release.empty() || needs_easing(binaries.assets)) options.release = binaries.assets.release;
  options.eased = needs_easing(binaries.assets);
  const std::string profile = profile_of(binaries.assets, options.profile ? std::string(scenario::to_word(*options.profile)) : "", "");
  if (profile == "kubernetes") options.profile = scenario::ProfileName::kubernetes;
  options.more_flags = flags_of(command.assets);
  if (!command.upgrade_to.empty()) {
    options.release = binaries.assets.release;  // it was compared with that one
    options.upgrade_to = command.upgrade_to.starts_with('v') || !names_release(command.upgrade_to) ? command.upgrade_to : "v" + command.upgrade_to;
    options.more_flags += " --to=" + options.upgrade_to;
  }
  options.kubernetes_releases = binaries.releases;
  if (command.driver == DriverName::process && command.isolation != "auto") options.more_flags += " --isolation=" + command.isolation;
  if (command.driver == DriverName::process) options.etcd_releases = binaries.programs.etcd_releases;
  options.binaries = binaries.described;
  if (existing != nullptr) {
    options.existing = std::make_shared<cluster::ExistingCluster>(*existing);
    options.binaries = binaries_of(*existing);
    options.more_flags += flags_of(command.adopt);
  }
  if (!command.subject.empty()) options.more_flags += " --template=" + machines::shell_quoted(fs::absolute(command.subject).string());
  options.scenario_file = wanted.file;
  options.scenario_text = scenario::read_scenario_file(wanted.file);
  if (const auto* own = scenario::own_controller_of(wanted.scenario)) {
    if (!command.own_controller.empty()) options.more_flags += " --own-controller=" + machines::shell_quoted(own->text(cluster::command_key));
    options.scenario_text = scenario::write_short_scenario(wanted.scenario);  // with the folder, which the text leaves to the place of its file
    if (command.driver == DriverName::process) options.binaries[std::string(cluster::own_controller().program)] = describe_own_controller(*own);
  }
  options.skidpad_version = version;
  // A bundled scenario's name is found from any folder, a path only when it is whole.
  const std::string scenario = wanted.argument == wanted.file ? fs::absolute(wanted.file).string() : wanted.argument;
  options.run_command = machines::shell_quoted(installation.command) + " run " + machines::shell_quoted(scenario);
  const std::string reason = misfit(binaries.assets, wanted.scenario);
  RunPlan plan = scenario::plan_run(std::move(wanted.scenario), command.driver, std::move(options));
  if (plan.not_applicable.empty()) plan.not_applicable = reason;
  return plan;
}

void check_run_directories(const RunCommand& command, const std::vector<RunPlan>& plans) {
  std::set<std::string> directories;
  for (const RunPlan& plan : plans) {
    const std::string directory = new_run_directory(command, plan.scenario.name, plans.size());
    check_run_directory(directory);
    if (!directories.insert(directory).second && !command.out.empty()) throw UsageError("--out: " + directory + " would hold two runs; expected each scenario once");
  }
}

struct RunEnd {
  int code = 0;
  bool stopped = false;  ///< by the user
  bool in_vain = false;  ///< nobody can tell anything, since it ended before its first fault
};

/// @param adopted  the driver of a cluster that is there; null: one is made
RunEnd run_one(const Binaries& binaries, const RunCommand& command, RunPlan plan, std::size_t scenario_count, std::unique_ptr<driver::Driver> adopted = nullptr) {
  const auto begun = std::chrono::steady_clock::now();
  const std::string directory = new_run_directory(command, plan.scenario.name, scenario_count);
  if (command.driver != DriverName::sim) {
    timespec now{};
    ::clock_gettime(CLOCK_REALTIME, &now);
    plan.header.started_at = runtime::format_rfc3339(runtime::WallTime(std::chrono::seconds(now.tv_sec)));
  }
  if (binaries.proof.subject) plan.header.made_for = binaries.proof.purpose_of(plan);
  const bool new_directory = make_run_directory(directory);
  const std::string scenario = plan.scenario.name;
  std::cerr << scenario << ": driver " << plan.header.driver << ", timers " << plan.timers.profile << ", seed " << command.seed << std::endl;
  if (plan.options.existing) std::cerr << "takes " << in_words(length_of(plan)) << std::endl;
  const auto driver = [&] {
    if (adopted) {
      adopted->keep_logs_in(fs::absolute(directory).string());
      return std::move(adopted);
    }
    try {
      return make_driver(binaries.programs, command, plan, directory);
    } catch (...) {
      // A driver that cannot start leaves nothing to read: neither should the directory stay.
      std::error_code ignored;
      if (new_directory) fs::remove_all(directory, ignored);
      throw;
    }
  }();
  tell_foreign(binaries.assets);
  if (command.driver == DriverName::process && !busy_host().empty()) std::cerr << "limit: " << busy_host() << std::endl;
  for (const std::string& limit : driver->limits()) std::cerr << "limit: " << runtime::printable(limit) << std::endl;
  for (const std::string& what : plan.left_out) std::cerr << "left out: " << runtime::printable(what) << std::endl;
  bool began = false;
  {
    history::RunDirectory run_directory(directory, plan.header);
    history::write_whole_file(directory + "/" + history::file_name::scenario, plan.options.scenario_text);
    QuietView quiet;
    LiveView live(driver->runtime(), ::isatty(STDERR_FILENO), plan.timer_value(scenario::Timer::floor));
    scenario::RunObserver& observer = command.quiet ? static_cast<scenario::RunObserver&>(quiet) : live;
    scenario::Runner runner(*driver, std::move(plan), run_directory.recorder(), observer);
    driver->run(runner.run());
    began = runner.began();
  }
  catch_stop_signals();  // the driver listens no longer
  const auto wall = std::chrono::duration_cast<runtime::Duration>(std::chrono::steady_clock::now() - begun);
  const int code = judge_and_report(directory, wall, command.verbose);
  if (binaries.proof.key) seal_run(directory, scenario, code, *binaries.proof.key);
  // Nothing was broken and nothing judged, but what was to be tried cannot be run: that is no open question.
  return {tell_failure(*driver) ? 1 : code, stop_signal_caught() || driver->runtime().stop().stop_requested(), !began && code == exit_code_of(check::Verdict::unknown)};
}

void tell_misfit(const RunPlan& plan) { std::cout << "n/a  " << plan.scenario.name << ": " << runtime::printable(plan.not_applicable) << std::endl; }

/// Those that apply, the shortest first, so that whoever stops early has most results. Where clusters are made, those for the same one are neighbours.
std::vector<Wanted> applying(GradedRuns& graded, std::vector<Wanted> all, const std::vector<RunPlan>& plans, bool makes_clusters) {
  struct Kept {
    std::pair<int, runtime::Duration> order;
    Wanted wanted;
  };
  std::vector<Kept> kept;
  runtime::Duration together{};
  for (std::size_t index = 0; index < plans.size(); ++index) {
    const RunPlan& plan = plans[index];
    if (!plan.not_applicable.empty()) {  // of many, it needs no run directory
      tell_misfit(plan);
      graded.does_not_apply(plan.scenario.name, plan.not_applicable);
      continue;
    }
    const runtime::Duration length = scenario::length_of(plan).usual;
    const int topology = makes_clusters ? static_cast<int>(all[index].scenario.topology.type) : 0;
    kept.push_back({{topology, length}, std::move(all[index])});
    together += length;
  }
  std::stable_sort(kept.begin(), kept.end(), [](const Kept& a, const Kept& b) { return a.order < b.order; });
  std::vector<Wanted> chosen;
  for (Kept& one : kept) chosen.push_back(std::move(one.wanted));
  std::cerr << "scenarios to run: " << chosen.size() << std::endl;
  if (!chosen.empty()) std::cerr << "together they take about " << scenario::in_minutes(together) << ", and the short ones come first" << std::endl;
  return chosen;
}

/// Of each scenario, before it is run: where kind makes the cluster, by what it would make.
std::vector<RunPlan> look_ahead(const Installation& installation, const Binaries& binaries, const RunCommand& command, ClusterOfRuns& cluster, const std::vector<Wanted>& all) {
  std::vector<RunPlan> plans;
  for (const Wanted& one : all) {
    const cluster::TopologyType topology = one.scenario.topology.type;
    if (cluster.is_made()) {
      const cluster::ExistingCluster to_be = kind_cluster_to_be(installation, KindOptions{"", topology, command.assets.release, command.adopt.workload_image});
      plans.push_back(plan_of(installation, binaries, command, one, &to_be));
      if (std::string never = never_on_kind(one.scenario); !never.empty()) plans.back().not_applicable = std::move(never);  // before what could be mended in vain
    } else {
      const driver::Driver& driver = cluster.driver(topology);
      plans.push_back(plan_of(installation, binaries, command, one, driver.existing()));
      if (plans.back().not_applicable.empty()) plans.back().not_applicable = scenario::missing_capability(plans.back().scenario, driver);
    }
  }
  return plans;
}

int rehearse_on_existing(ClusterOfRuns& cluster, std::vector<RunPlan> plans) {
  for (RunPlan& plan : plans) {
    std::cout << scenario::describe(plan) << std::flush;
    if (!plan.not_applicable.empty()) continue;
    if (cluster.is_made()) {
      std::cout << "  --cluster=NAME of one that is there also shows each command" << std::endl;
      continue;
    }
    driver::Driver& driver = cluster.driver(plan.scenario.topology.type);
    driver.run(scenario::rehearse(driver, std::move(plan), [](const std::string& line) { runtime::print_line(std::cout, "  " + line); }));
  }
  return 0;
}

constexpr int in_vain_max = 2;  ///< runs in a row; the next would wait as long for the same thing

int run_on_existing(const Installation& installation, RunCommand command, std::vector<Wanted> all) {
  const Binaries binaries = find_binaries(installation, command);
  ::signal(SIGPIPE, SIG_IGN);
  if (command.driver == DriverName::kind && command.adopt.workload_image.empty()) command.adopt.workload_image = find_workload_image();
  ClusterOfRuns cluster(installation, command);
  if (command.dry_run) return rehearse_on_existing(cluster, look_ahead(installation, binaries, command, cluster, all));
  std::optional<GradedRuns> graded;
  if (all.size() > 1) {
    std::vector<GradedRuns::Wanted> wanted;
    for (const Wanted& one : all) wanted.push_back({one.scenario.name, one.file});
    graded.emplace(command.out, std::string(scenario::to_word(command.driver)), command.seed, std::move(wanted));
    std::erase_if(all, [&graded](const Wanted& one) { return graded->has(one.scenario.name); });  // an earlier command was stopped after them
  } else {
    check_run_directory(new_run_directory(command, all.front().scenario.name, 1));
  }
  // Who waits for the end learns at once how many there are, and no cluster is made for what could not run on it.
  if (graded && !all.empty()) {
    const std::vector<RunPlan> plans = look_ahead(installation, binaries, command, cluster, all);
    const cluster::ExistingCluster& there = *plans.front().options.existing;
    graded->begin(there.name, cluster.is_made() ? command.assets.release : there.spec.release);
    all = applying(*graded, std::move(all), plans, cluster.is_made());
  } else if (cluster.is_made()) {
    const std::vector<RunPlan> plans = look_ahead(installation, binaries, command, cluster, all);
    if (!plans.front().not_applicable.empty()) {
      tell_misfit(plans.front());
      return exit_code_of(check::Verdict::not_applicable);
    }
  }
  int worst = 3;
  int in_vain = 0;  ///< the last so many runs
  for (Wanted& one : all) {
    const bool is_last = &one == &all.back();
    const std::string name = one.scenario.name;
    RunCommand own = command;
    if (graded) own.out = graded->directory_of(name);
    check_run_directory(new_run_directory(own, name, 1));
    std::optional<RunPlan> plan;
    try {
      const driver::Driver& driver = cluster.driver(one.scenario.topology.type);
      plan = plan_of(installation, binaries, command, std::move(one), driver.existing());
    } catch (const UsageError& refused) {
      if (worst == 3) throw;
      std::cerr << "error: " << runtime::printable(refused.what()) << "; " << name << " and what comes after it is not run" << std::endl;
      worst = worse(worst, exit_code_of(check::Verdict::unknown));
      break;
    }
    const RunEnd end = run_one(binaries, own, std::move(*plan), 1, cluster.take());
    worst = worse(worst, end.code);
    if (graded && !end.stopped && !end.in_vain) graded->ended(name);
    in_vain = end.in_vain ? in_vain + 1 : 0;
    const bool hopeless = in_vain == in_vain_max && !end.stopped && !is_last;
    if (hopeless) std::cerr << "error: " << name << " and the scenario before it could not begin, so the others are not run; once the reason is gone, the same command goes on there" << std::endl;
    if (!end.stopped && !hopeless) continue;
    if (!is_last) worst = worse(worst, exit_code_of(check::Verdict::unknown));
    break;
  }
  if (graded) worst = worse(worst, graded->tell());
  return worst;
}

}  // namespace

int run_scenarios(const Installation& installation, const RunCommand& command) {
  const bool on_existing = command.driver == DriverName::remote || command.driver == DriverName::kind;
  const std::string first = on_existing ? "kubelet-crash" : "node-loss";  // who owns a cluster keeps its machines
  std::vector<Wanted> wanted = read_scenarios(installation, command.scenarios.empty() ? std::vector{first} : command.scenarios);
  if (!command.own_controller.empty()) {
    const language::Settings own = scenario::own_controller_by(command.own_controller, fs::current_path());
    for (Wanted& one : wanted) scenario::put_own_controller(one.scenario, own);
  }
  if (on_existing) return run_on_existing(installation, command, std::move(wanted));
  if (command.adopt.any()) throw UsageError("--inventory, --allow-cluster, --workload-image, --cluster: need --driver=remote or --driver=kind");
  Binaries binaries = find_binaries(installation, command);
  find_upgrades(command, wanted, binaries);
  std::vector<RunPlan> plans;
  for (Wanted& one : wanted) plans.push_back(plan_of(installation, binaries, command, std::move(one)));
  if (command.dry_run) {
    for (const RunPlan& plan : plans) std::cout << scenario::describe(plan);
    return 0;
  }
  check_run_directories(command, plans);
  // Who reads what is printed may go before the end (`| head -1`); the run and its record go on.
  ::signal(SIGPIPE, SIG_IGN);
  int worst = 3;
  for (RunPlan& plan : plans) {
    const RunEnd end = run_one(binaries, command, std::move(plan), plans.size());
    worst = worse(worst, end.code);
    if (!end.stopped) continue;
    if (&plan != &plans.back()) worst = worse(worst, exit_code_of(check::Verdict::unknown));  // nobody knows what the others would have shown
    break;
  }
  return worst;
}

int check_recorded(const std::vector<std::string>& paths, check::FailedCas failed_cas, bool verbose) {
  int worst = 3;
  for (const std::string& directory : paths) {
    if (fs::is_regular_file(directory)) {
      worst = worse(worst, check_history_file(directory, failed_cas));
      continue;
    }
    std::optional<runtime::Duration> wall_time;
    const std::string result = directory + "/" + history::file_name::result;
    if (fs::exists(result)) wall_time = reports::wall_time_of(history::read_file(result));
    worst = worse(worst, judge_and_report(directory, wall_time, verbose));
  }
  return worst;
}

}  // namespace skidpad::cli
