#include "harness/cli/bundle_command.hpp"

#include <sys/utsname.h>
#include <unistd.h>

#include <charconv>
#include <filesystem>
#include <iostream>

#include "harness/bundle/bundle.hpp"
#include "harness/bundle/difference.hpp"
#include "harness/cli/bundle_secrets.hpp"
#include "harness/cli/catalog/chosen_template.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/operators/exploring/trial_files.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/install/recorded_files.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/own/users_pods.hpp"
#include "harness/scenario/own_program.hpp"
#include "harness/scenario/planning/run_plan.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/writer.hpp"
#include "reports/escape.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using scenario::DriverName;

bundle::Place this_place(const Installation& installation) {
  utsname system{};
  ::uname(&system);
  const long pages = ::sysconf(_SC_PHYS_PAGES), page_size = ::sysconf(_SC_PAGESIZE);
  const std::string memory = std::to_string(pages / 1024 * page_size / 1024 / 1024) + " GiB";
  return {version, sha256_of_file(installation.executable),
          std::string(system.machine) + ", " + std::to_string(::sysconf(_SC_NPROCESSORS_ONLN)) + " processors, " + memory + ", " +
              system.sysname + " " + system.release};
}

std::string free_name(const std::string& base) {
  std::string chosen = base;
  for (int number = 2; fs::exists(chosen); ++number) chosen = base + "-" + std::to_string(number);
  return chosen;
}

/// The flag's value if the word is this flag.
bool takes(const std::string& word, std::string_view flag, std::string& value) {
  if (!word.starts_with(flag)) return false;
  value = word.substr(flag.size());
  return true;
}

/// Takes over the original run's flags if they mean the same on this machine. The others are reported, not applied.
void take_over_flags(const history::Header& header, RunCommand& run) {
  const std::vector<std::string> words = machines::words_of_line(header.repeat_command);
  for (std::size_t i = 3; i < words.size(); ++i) {  // after `skidpad run SCENARIO`
    const std::string& word = words[i];
    std::string value;
    if (word.starts_with("--driver=") || word.starts_with("--seed=")) continue;
    if (run.recorded_template &&
        (word.starts_with("--template=") || word.starts_with("--answer=") || word.starts_with("--service-image="))) {
      continue;
    }
    if (takes(word, "--profile=", value)) {
      run.profile = scenario::profile_named(value);
    } else if (takes(word, "--release=", run.assets.release) || takes(word, "--to=", run.upgrade_to)) {
      continue;
    } else if (takes(word, "--isolation=", value) && (value == "loopback" || value == "namespaces")) {
      run.isolation = value;
    } else if (run.assets.directory.empty() && run.assets.components.empty()) {
      std::cerr << "left out: " << reports::printable(word) << std::endl;
    }
  }
}

RunCommand run_of(const bundle::Bundle& bundle, const ReplayCommand& command) {
  RunCommand run;
  const bool simulated = bundle.header.driver == scenario::to_word(DriverName::sim);
  run.driver = command.driver.value_or(simulated ? DriverName::sim : DriverName::process);
  run.seed = bundle.header.seed;
  run.assets = command.assets;
  run.quiet = command.quiet;
  run.recorded_template = recorded_blueprint(bundle.header, command.file);
  if (run.recorded_template && run.recorded_template->is_run() && run.driver != DriverName::sim && command.files.empty()) {
    throw UsageError(command.file +
                     ": its template gives flags to programs on this machine; expected --files DIR with any folder, if you trust the "
                     "bundle, or --driver sim");
  }
  take_over_flags(bundle.header, run);
  if (run.driver == DriverName::sim) run.isolation = "auto";
  return run;
}

/// Unpacks the original record beside the repetition, so that people can compare them.
void unpack(const bundle::Bundle& bundle, const std::string& folder, const std::string& scenario_file) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) throw UsageError("--out: " + folder + ": " + error.message() + "; expected a directory that can be made and written");
  history::write_whole_file(scenario_file, bundle.scenario);
  for (const auto& [name, bytes] : bundle.run) {
    const fs::path path = fs::path(folder) / "recorded" / name;
    fs::create_directories(path.parent_path());
    history::write_whole_file(path.string(), bytes);
  }
}

std::string shortened(const std::string& text) {
  constexpr std::size_t length_max = 200;
  const std::string safe = reports::printable(text);
  return safe.empty() ? "(nothing)" : safe.size() <= length_max ? safe : safe.substr(0, length_max) + " ...";
}

std::string named(const bundle::Place& place) { return place.skidpad_version + ", sha256 " + place.skidpad_sha256.substr(0, 12); }

void tell_circumstances(const bundle::Bundle& bundle, const bundle::Place& here, const history::Header& now) {
  std::vector<bundle::Difference> differences = bundle::differences(bundle.header, now);
  if (bundle.place.skidpad_sha256 != here.skidpad_sha256) differences.push_back({"skidpad", named(bundle.place), named(here)});
  const bool simulated = bundle.header.driver == now.driver && now.driver == scenario::to_word(DriverName::sim);
  if (!simulated && bundle.place.machine != here.machine) differences.push_back({"machine", bundle.place.machine, here.machine});
  for (const bundle::Difference& one : differences) {
    std::cout << "differs  " << runtime::printable(one.what) << ": " << shortened(one.then) << "; now " << shortened(one.now) << "\n";
  }
  if (bundle.skidpad_is_later) std::cout << "note     the skidpad that packed the run was built after it\n";
  if (bundle.scenario_is_later) {
    std::cout << "note     the run kept no copy of its scenario: this is the file as it was when the run was packed\n";
  }
}

/// Rewrites the bundle's scenario for the files on this machine.
/// @return the files that differ from those of the original run
std::vector<std::string> find_user_files(bundle::Bundle& bundle, const scenario::Scenario& recorded, const ReplayCommand& command,
                                         DriverName driver, const std::string& unpacked) {
  if (!command.files.empty() && !fs::is_directory(command.files)) {
    throw UsageError("--files: " + command.files + " is not a folder; expected that of the scenario");
  }
  const fs::path folder = (fs::current_path() / command.files).lexically_normal();
  scenario::Scenario here = recorded;
  const std::vector<std::string> lacking = scenario::use_copies(here, bundle.run, fs::absolute(unpacked), folder);
  for (auto& [pattern, source] : here.images) {
    if (source.runs_programs() && here.trial) source.env[operators::scenario_folder_variable] = folder;
  }
  if (here != recorded) bundle.scenario = scenario::write_scenario(here);
  if (!command.files.empty()) return scenario::changed_user_files(recorded, folder, bundle.header.files);
  const std::string advice =
      "; expected --files DIR with the folder of " + shortened(bundle.header.scenario_file) + ", if you trust the bundle";
  if (!lacking.empty()) {
    throw UsageError(command.file + ": " + shortened(lacking.front()) +
                     " needs a program, a secret, a server or a file that no bundle holds" + advice);
  }
  if (driver != DriverName::sim && scenario::brings_applications(recorded)) {
    throw UsageError(command.file + ": its pods would run on this machine, and no bundle starts programs here" + advice +
                     ", or --driver sim");
  }
  return {};
}

/// Whether the simulator made the same bytes again.
bool tell_records(const bundle::Bundle& bundle, const std::string& directory) {
  bool same = true;
  for (const char* file : {history::file_name::trace, history::file_name::history, history::file_name::metrics}) {
    const auto then = bundle.run.find(file);
    const bundle::Comparison result =
        bundle::compare(file, then == bundle.run.end() ? "" : then->second, history::read_file(directory + "/" + file));
    same = same && result.same;
    if (result.same) {
      std::cout << "same     " << file << ": " << result.lines << " lines, byte for byte\n";
    } else {
      std::cout << "differs  " << file << " from line " << result.line << " on\n           then  " << shortened(result.then)
                << "\n           now   " << shortened(result.now) << "\n";
    }
  }
  return same;
}

}  // namespace

int bundle_run(const Installation& installation, const std::string& directory, std::string out) {
  bundle::Bundle bundle = bundle::make_bundle(directory, this_place(installation));
  const std::vector<std::string> notes = hide_secrets_in_bundle(bundle);
  if (out.empty()) {
    out = bundle::name_of(bundle.header) + ".tar.gz";
    if (fs::exists(out)) throw UsageError(out + ": already exists; expected --out FILE with another name, or with this one to replace it");
  }
  const std::string bytes = bundle::encode(bundle);
  history::write_whole_file(out, bytes);
  for (const std::string& note : notes) runtime::print_line(std::cerr, "note: " + note);
  if (bundle.scenario_is_later) {
    std::cerr << "note: the run kept no copy of its scenario; packed is " << runtime::printable(bundle.header.scenario_file)
              << " as it is now" << std::endl;
  }
  if (bundle.skidpad_is_later) std::cerr << "note: this skidpad was built after the run; what it repeats may differ" << std::endl;
  std::cout << runtime::printable(out) << ": " << bundle.run.size() << " files of the run, " << (bytes.size() + 1023) / 1024
            << " KiB\nrepeat it: skidpad replay " << runtime::printable(machines::shell_quoted(out)) << std::endl;
  return 0;
}

int replay(const Installation& installation, const ReplayCommand& command) {
  const bundle::Place here = this_place(installation);
  bundle::Bundle bundle = fs::is_directory(command.file) ? bundle::make_bundle(command.file, here) : bundle::read_bundle(command.file);
  // This also refuses an invalid scenario before anything is written.
  const std::string scenario_name = bundle.header.scenario + ".yaml";
  scenario::Scenario scenario = scenario::parse_scenario(bundle.scenario, scenario_name);
  if (const language::Settings* own = scenario::own_controller_of(scenario)) {
    const std::string then = shortened(own->text(cluster::command_key));
    if (command.own_controller.empty()) {
      throw UsageError(command.file + ": the run had a user's own controller, started by `" + then +
                       "`, and no bundle starts programs here; expected --own-controller=COMMAND");
    }
    scenario::put_own_controller(scenario, scenario::own_controller_by(command.own_controller, fs::current_path()));
    bundle.scenario = scenario::write_short_scenario(scenario);
  }
  const std::string folder = command.out.empty() ? free_name("replay/" + bundle::name_of(bundle.header)) : command.out;
  std::error_code ignored;
  if (fs::exists(folder, ignored) && !fs::is_empty(folder, ignored)) {
    throw UsageError("--out: " + folder + ": holds something already; expected a new or empty directory");
  }
  RunCommand run = run_of(bundle, command);
  const std::string scenario_file = folder + "/" + scenario_name;
  for (const std::string& name : find_user_files(bundle, scenario, command, run.driver, folder + "/recorded")) {
    std::cout << "differs  file " << shortened(name) << ": changed since the run; where the run kept a copy, that is used\n";
  }
  unpack(bundle, folder, scenario_file);
  run.scenarios = {scenario_file};
  run.out = folder + "/repeated";
  std::cout << "recorded " << runtime::printable(folder) << "/recorded, verdict "
            << (bundle.verdict.empty() ? "none" : reports::printable(bundle.verdict)) << "\nrepeated " << runtime::printable(run.out)
            << "\n"
            << std::endl;
  const int code = run_scenarios(installation, run);
  const history::Header now = history::read_run_directory(run.out).header;
  std::cout << "\n";
  const bool simulated = bundle.header.driver == now.driver && now.driver == scenario::to_word(DriverName::sim);
  const bool same = !simulated || tell_records(bundle, run.out);
  tell_circumstances(bundle, here, now);
  const std::string result = history::read_file(run.out + "/" + history::file_name::result);
  const auto json = runtime::parse_json(result);
  std::cout << "verdict  " << (bundle.verdict.empty() ? "none" : reports::printable(bundle.verdict)) << "; now "
            << (json ? runtime::text_at(json.value(), {"verdict"}) : "none") << std::endl;
  return same ? code : 2;
}

}  // namespace skidpad::cli
