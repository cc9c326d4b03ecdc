#include "harness/cli/run/single_run.hpp"

#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <iostream>

#include "harness/cli/check_command.hpp"
#include "harness/cli/run/controller_log_files.hpp"
#include "harness/cli/doctor.hpp"
#include "harness/cli/live_view.hpp"
#include "harness/cli/run/own_images.hpp"
#include "harness/cli/run/own_program.hpp"
#include "harness/cli/run/run_secrets.hpp"
#include "harness/driver/process/package_advice.hpp"
#include "harness/driver/process/sweep.hpp"
#include "harness/driver/sim/sim_driver.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/stop_signals.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/images/planned_images.hpp"
#include "harness/scenario/install/recorded_files.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/own_program.hpp"
#include "harness/scenario/rest/rest_rules.hpp"
#include "harness/scenario/planning/run_length.hpp"
#include "harness/scenario/running/runner.hpp"
#include "harness/scenario/secrets/scenario_secrets.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using scenario::DriverName;
using scenario::RunPlan;

[[noreturn]] void refuse_run_directory(const std::string& directory, const std::error_code& error) {
  throw UsageError("--out: " + directory + ": " + error.message() + "; expected a directory that can be made and written");
}

/// Returns true if the directory did not exist. Called before anything starts, so that a run that cannot be recorded does not begin.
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
  world.on_log = [write](const std::string& machine, const std::string& program, runtime::LogLevel level, std::string_view event,
                         const Json& fields) {
    write({{"machine", machine}, {"program", program}, {"level", runtime::name(level)}, {"event", event}, {"fields", fields}});
  };
  world.on_exit = [write](runtime::sim::Machine& machine, runtime::sim::SimProcess& process, const std::string& why) {
    if (process.exit_status()->code == 0) return;
    write({{"machine", machine.name()},
           {"program", process.program_name()},
           {"event", "process_ended"},
           {"code", process.exit_status()->code},
           {"why", why}});
  };
}

std::unique_ptr<driver::Driver> make_driver(const driver::process::Programs& programs, const RunCommand& command, const RunPlan& plan,
                                            const std::string& directory) {
  if (command.driver == DriverName::sim) {
    driver::sim::SimDriverOptions options;
    options.world.seed = command.seed;
    options.provisioning_delay = plan.timers.machine_provision_delay;
    options.world.log_level = command.log_level;
    runtime::catch_stop_signals();
    options.stop_requested = runtime::stop_signal_caught;
    auto driver = std::make_unique<driver::sim::SimDriver>(std::move(options));
    log_into(driver->world(), directory);
    return driver;
  }
  // Remove what a killed run left before starting a new one.
  driver::process::sweep_abandoned();
  driver::process::ProcessDriverOptions options;
  options.programs = programs;
  // What an operator creates must fit on one worker, and the capacity must be the same on every host.
  if (plan.scenario.trial || scenario::has_rests(plan.scenario)) {
    options.programs.components["kubelet"].arguments = {"--capacity=cpu=64,memory=256Gi"};
  }
  if (plan.not_applicable.empty()) install_own_images(plan.scenario, options);
  if (const auto* own = scenario::own_controller_of(plan.scenario)) install_own_controller(*own, options.programs);
  if (options.programs.components.at("etcd").executable.empty()) {
    throw ProcessDriverUnavailable("etcd is missing; fix: " + driver::process::install_advice("etcd"));
  }
  options.state_directory = fs::absolute(directory).string() + "/cluster";
  options.seed = command.seed;
  options.isolation = command.isolation;
  options.provisioning_delay = plan.timers.machine_provision_delay;
  auto started = driver::process::ProcessDriver::start(std::move(options));
  if (!started) throw ProcessDriverUnavailable(started.error().message);
  return std::move(started.value());
}

/// Whether a fault was injected, or the cleanup has found something.
bool has_left_marks(const history::RunRecord& record) {
  return std::ranges::any_of(record.events, [](const history::Event& event) {
    const Json& left = runtime::list_at(event.fields, {"left"});
    return event.kind == history::event_kind::fault_injected ||
           (event.kind == history::event_kind::cleanup &&
            std::any_of(left.begin(), left.end(), [](const Json& group) { return !group.empty(); }));
  });
}

/// For bad input that showed only on the cluster. Also deletes the run's record, so that the same command works after the fix.
[[noreturn]] void refuse_run(const std::string& refusal, const std::string& directory, bool was_empty, bool is_new) {
  std::error_code ignored;
  if (has_left_marks(history::read_run_directory(directory))) {
    runtime::print_line(std::cerr, "note: faults were made, or something was left behind; see `skidpad check " + directory + "`");
  } else if (was_empty) {
    for (const fs::path& entry : std::vector<fs::path>(fs::directory_iterator(directory), {})) fs::remove_all(entry, ignored);
    if (is_new) fs::remove(directory, ignored);
  }
  throw UsageError(refusal);
}

constexpr const char* volumes_move =
    "volumes of the class standard follow their pod to any node here; on kind, each is bound to one node, and its pod stays Pending while "
    "that node is lost";

bool claims_volumes(const scenario::Scenario& scenario) {
  const auto claims = [](const scenario::Manifest& manifest) {
    return runtime::text_at(manifest.object, {"kind"}) == "PersistentVolumeClaim" ||
           !runtime::list_at(manifest.object, {"spec", "volumeClaimTemplates"}).empty();
  };
  return scenario.loaded.files &&
         std::ranges::any_of(scenario.loaded.files->install, [&claims](const auto& entry) { return std::ranges::any_of(entry, claims); });
}

struct QuietView final : scenario::RunObserver {
  void phase(std::string_view) override {}
  void status(const Json&) override {}
  void note(const std::string&) override {}
};

/// What to try if the process driver cannot run a scenario; "" if it can, or if it only lacks a release that the user can provide.
std::string simulator_advice(const RunPlan& plan, const driver::Driver& process) {
  const scenario::Scenario& scenario = plan.scenario;
  const auto is_meant_for = [&scenario](DriverName driver) {
    return scenario.drivers.empty() || std::ranges::count(scenario.drivers, driver) > 0;
  };
  if (is_meant_for(DriverName::process) && scenario.mishaps.empty() && scenario::missing_capability(scenario, process).empty()) return "";
  const auto is_simulated = [](const scenario::Fault& fault) {
    return !fault.kind->needs || driver::sim::SimDriver::prospect(*fault.kind->needs).kind != driver::Prospect::Kind::no;
  };
  const bool simulator_can = is_meant_for(DriverName::sim) && scenario::own_controller_of(scenario) == nullptr &&
                             !scenario::runs_own_images(scenario) && std::ranges::all_of(scenario.faults, is_simulated);
  return "driver process cannot run " + scenario.name + " here" +
         (simulator_can ? "; use the simulator: " + plan.options.run_command + " --driver sim"
                        : ", and neither can --driver sim; see `skidpad doctor` and `skidpad list faults`");
}

}  // namespace

std::string new_run_directory(const RunCommand& command, const std::string& name, std::size_t scenario_count) {
  if (!command.out.empty()) return scenario_count == 1 ? command.out : command.out + "/" + name;
  const std::string base = "run/" + name + "-" + std::string(scenario::to_word(command.driver)) + "-" + std::to_string(command.seed);
  std::string chosen = base;
  for (int number = 2; fs::exists(chosen); ++number) chosen = base + "-" + std::to_string(number);
  return chosen;
}

void check_run_directory(const std::string& directory) {
  std::error_code error;
  if (fs::exists(fs::path(directory) / history::file_name::header, error)) {
    throw UsageError(directory + ": already holds a run; give --out an empty directory");
  }
  fs::path there = fs::absolute(directory);
  while (!fs::exists(there, error)) there = there.parent_path();
  if (!fs::is_directory(there, error)) refuse_run_directory(directory, std::make_error_code(std::errc::not_a_directory));
  if (::access(there.c_str(), W_OK | X_OK) != 0) refuse_run_directory(directory, std::error_code(errno, std::generic_category()));
}

RunEnd run_one(const Binaries& binaries, const RunCommand& command, RunPlan plan, std::size_t scenario_count,
               std::unique_ptr<driver::Driver> adopted) {
  const auto begun = std::chrono::steady_clock::now();
  const std::string directory = new_run_directory(command, plan.scenario.name, scenario_count);
  if (command.driver != DriverName::sim) {
    timespec now{};
    ::clock_gettime(CLOCK_REALTIME, &now);
    plan.header.started_at = runtime::format_rfc3339(runtime::WallTime(std::chrono::seconds(now.tv_sec)));
  }
  if (binaries.proof.subject) plan.header.made_for = binaries.proof.purpose_of(plan);
  const bool new_directory = make_run_directory(directory), was_empty = fs::is_empty(directory);
  const std::string scenario = plan.scenario.name;
  std::cerr << scenario << ": driver " << plan.header.driver << (command.is_default_driver ? " (default)" : "") << ", timers "
            << plan.timers.profile << ", seed " << command.seed << std::endl;
  if (plan.options.existing) std::cerr << "takes " << in_words(length_of(plan)) << std::endl;
  const auto driver = [&] {
    if (adopted) {
      adopted->keep_logs_in(fs::absolute(directory).string());
      return std::move(adopted);
    }
    try {
      return make_driver(binaries.programs, command, plan, directory);
    } catch (...) {
      // A driver that cannot start leaves nothing to read, so remove the directory too.
      std::error_code ignored;
      if (new_directory) fs::remove_all(directory, ignored);
      throw;
    }
  }();
  tell_foreign(binaries.assets);
  if (command.driver == DriverName::process && !busy_host().empty()) std::cerr << "limit: " << busy_host() << std::endl;
  for (const std::string& limit : driver->limits()) std::cerr << "limit: " << runtime::printable(limit) << std::endl;
  if (!plan.options.existing && claims_volumes(plan.scenario)) std::cerr << "limit: " << volumes_move << std::endl;
  for (const std::string& what : plan.left_out) std::cerr << "left out: " << runtime::printable(what) << std::endl;
  const std::string advice = command.driver == DriverName::process ? simulator_advice(plan, *driver) : "";
  bool began = false;
  std::string refusal;
  RunSecrets secrets(binaries.programs.skidpad, directory, plan.header.driver);
  for (const std::string& secret : scenario::secrets_of_scenario(plan.scenario, "")) secrets.add(secret);
  // Simulated pods print nothing, and one more watch would change the record of a seed.
  if (command.driver != DriverName::sim) plan.options.hide_secret = [&secrets](const std::string& secret) { secrets.add(secret); };
  {
    history::RunDirectory run_directory(directory, plan.header);
    history::write_whole_file(directory + "/" + history::file_name::scenario, plan.options.scenario_text);
    scenario::keep_copies(plan.scenario, directory);
    if (command.driver != DriverName::sim) {
      plan.options.keep_log = [directory](const std::string& file, const std::string& text) {
        write_controller_log(directory, file, text);
      };
    }
    QuietView quiet;
    LiveView live(driver->runtime(), ::isatty(STDERR_FILENO), plan.timer_value(scenario::Timer::floor), secrets.mask());
    scenario::RunObserver& observer = command.quiet ? static_cast<scenario::RunObserver&>(quiet) : live;
    scenario::Runner runner(*driver, std::move(plan), run_directory.recorder(), observer);
    driver->run(runner.run());
    began = runner.began();
    refusal = runner.refusal();
  }
  runtime::catch_stop_signals();  // the driver no longer catches them
  secrets.hide();
  if (!refusal.empty()) refuse_run(refusal, directory, was_empty, new_directory);
  const auto wall = std::chrono::duration_cast<runtime::Duration>(std::chrono::steady_clock::now() - begun);
  const int code = judge_and_report(directory, wall, command.verbose, command.json ? VerdictFormat::json : VerdictFormat::text);
  if (!advice.empty()) runtime::print_line(std::cerr, "note: " + advice);
  if (binaries.proof.key) seal_run(directory, scenario, code, *binaries.proof.key);
  // Nothing was broken or judged, but the program under test cannot run. That is a failure, not an unknown.
  return {tell_failure(*driver) ? 1 : code, runtime::stop_signal_caught() || driver->runtime().stop().stop_requested(),
          !began && code == check::exit_code(check::Verdict::unknown)};
}

}  // namespace skidpad::cli
