#include "harness/cli/command_line.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <filesystem>
#include <iostream>
#include <sstream>

#include "harness/cli/downloads/assets_command.hpp"
#include "harness/cli/catalog/catalog_copy.hpp"
#include "harness/cli/existing/cluster_guard.hpp"
#include "harness/cli/completion.hpp"
#include "harness/cli/doctor.hpp"
#include "harness/cli/flags.hpp"
#include "harness/cli/help.hpp"
#include "harness/cli/list_command.hpp"
#include "harness/cli/manual_page.hpp"
#include "harness/cli/reference/reference.hpp"
#include "harness/cli/run/run_secrets.hpp"
#include "harness/driver/process/container/container_init.hpp"
#include "harness/driver/process/node_init.hpp"
#include "harness/scenario/charts/post_render.hpp"
#include "harness/driver/process/supervisor.hpp"
#include "harness/language/values.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/finder.hpp"

namespace skidpad::cli {
namespace {

void add_assets_commands(const Commands& commands) {
  CLI::App& parent = *commands.parent.add_subcommand("assets", "Download real Kubernetes and etcd binaries for --assets.");
  parent.group(commands.heading)->require_subcommand(1);
  const Commands subcommands{parent, "Commands", commands.installation, commands.chosen};
  const auto [command, values] = subcommands.add<GetAssetsCommand>(
      "get", "Download the control plane of a release and its etcd, and verify their checksums.", get_assets);
  command.footer("The command needs curl. The exit code is 1 if a download fails; run the command again to resume.");
  command.add_option("release", values.release, "The Kubernetes release, such as v1.34.3.")->required();
  add_value(command, "--out DIR", values.out,
            "Directory that gets a folder for the release. Default: skidpad/assets in `$XDG_CACHE_HOME` or ~/.cache.");
  add_value(command, "--etcd VERSION", values.etcd, "Release of etcd. Default: one that matches the minor version of Kubernetes.");
  const auto set_mirror = [&mirror = values.mirror](const std::string& url) { mirror = url; };
  command
      .add_option_function<std::string>(
          "--mirror", set_mirror,
          "Replaces the hosts dl.k8s.io and github.com in the official URLs. Default: `$SKIDPAD_ASSETS_MIRROR`, or none.")
      ->type_name("URL")
      ->envname("SKIDPAD_ASSETS_MIRROR");
}

void add_setup_commands(const Commands& commands) {
  const auto [doctor_command, assets] =
      commands.add<std::string>("doctor", "Show what this host supports, what is missing, and how to fix it.", doctor);
  add_value(doctor_command, "--assets DIR", assets, "Also check the real binaries in this directory, and list their versions.");
  add_assets_commands(commands);
  commands.add_action("version", "Print the version of skidpad.", [] { return std::cout << "skidpad " << version << std::endl ? 0 : 1; });

  const auto [completion, shell] =
      commands.add<std::string>("completion", "Print the completion script for a shell.",
                                [](const std::string& name) { return std::cout << completion_script(name) ? 0 : 1; });
  completion.footer("To load it into the current shell, run `source <(skidpad completion bash)`.");
  completion.add_option("shell", shell, "The shell: bash or zsh.")->required()->check(one_of({"bash", "zsh"}));
}

/// For building and packaging skidpad.
void add_documentation_commands(const Commands& commands) {
  const CLI::App& app = commands.parent;
  commands.add_action("manual", "Print the manual page.", [&app] { return std::cout << manual_page(app, version) ? 0 : 1; });
  const auto [command, directory] = commands.add<std::string>(
      "reference", "Generate the reference pages.",
      [&app](const Installation& installation, const std::string& out) { return write_reference(app, installation, out); });
  command.add_option("directory", directory, "Directory for the pages.")->required();
}

void describe_command_line(CLI::App& app, const Installation& installation, CommandAction& chosen) {
  app.formatter_fn([](const CLI::App* command, const std::string&, CLI::AppFormatMode) { return help_text(*command); });
  app.set_version_flag("--version", std::string("skidpad ") + version, "Print the version of skidpad.");
  app.footer("Exit codes: 0 pass, 1 fail, 2 unknown, 3 not applicable, 64 bad input.");
  app.require_subcommand(0, 1);
  const auto under = [&](const char* heading) { return Commands{app, heading, installation, chosen}; };
  add_run_commands(under("Run scenarios"));
  add_failure_commands(under("Find and investigate failures"));
  add_matrix_commands(under("Test every night"));
  add_local_cluster_commands(under("Manage a local cluster"));
  add_existing_cluster_commands(under("Work with an existing cluster"));
  const Commands publishing = under("Publish cluster templates");
  add_catalog_commands(publishing);
  add_gate_commands(publishing);
  add_setup_commands(under("Set up this host"));
  add_documentation_commands(under(""));
}

int offer_words(const CLI::App& app, const Installation& installation, std::vector<std::string> words) {
  const auto scenarios = [&] {
    std::vector<std::string> names = scenario::group_names(installation.scenario_folder);
    for (const std::string& file : scenario::find_scenarios(installation.scenario_folder)) {
      names.push_back(std::filesystem::path(file).stem());
    }
    return names;
  };
  const auto subjects = [&] { return list_subjects(installation); };
  for (const std::string& word : complete(app, std::move(words), {{"scenario", scenarios}, {"subject", subjects}})) {
    runtime::print_line(std::cout, word);
  }
  return 0;
}

/// Opens any closed standard stream. Otherwise a file opened later would get its descriptor, and output would land in that file.
void open_standard_streams() {
  for (int stream = 0; stream <= 2; ++stream) {
    if (::fcntl(stream, F_GETFD) < 0) (void)::open("/dev/null", O_RDWR);
  }
}

/// For a mistyped command or option: ", did you mean ...?", or "".
std::string suggestion(const CLI::App& app, const std::string& word) {
  if (const std::vector<CLI::App*> chosen = app.get_subcommands(); !chosen.empty()) return suggestion(*chosen.front(), word);
  std::vector<std::string> names;
  if (word.starts_with("--")) {
    names.emplace_back("--help");
    for (const CLI::Option* option : visible_options(app)) {
      if (!option->get_positional()) names.push_back(option->get_name());
    }
  } else {
    for (const CLI::App* command : visible_commands(app)) names.push_back(command->get_name());
  }
  const auto near = language::nearest(word, std::vector<std::string_view>(names.begin(), names.end()));
  return near.empty() ? "" : ", did you mean " + std::string(near) + "?";
}

/// The command that `skidpad help catalog render` asks about.
const CLI::App& help_topic(const CLI::App& app, std::span<const std::string> path) {
  for (const CLI::App* command : visible_commands(app)) {
    if (!path.empty() && command->get_name() == path.front()) return help_topic(*command, path.subspan(1));
  }
  return app;
}

int parse_and_run(int argument_count, char** arguments) {
  const std::string_view first = argument_count > 1 ? arguments[1] : "";
  const std::vector<std::string> rest(arguments + std::min(argument_count, 2), arguments + argument_count);
  const Installation installation = find_installation(arguments[0]);
  CommandAction chosen;
  CLI::App app("skidpad: a proving ground for self-driving clusters");
  describe_command_line(app, installation, chosen);
  if (first == completion_verb) return offer_words(app, installation, rest);
  if (first == "help") return std::cout << help_text(help_topic(app, rest)) ? 0 : 1;
  try {
    app.parse(argument_count, arguments);
  } catch (const CLI::ExtrasError& error) {
    const std::string text = error.what();  // "The following argument was not expected: rn"
    std::istringstream words(text.substr(text.rfind(": ") + 2));
    std::string hint;
    for (std::string word; hint.empty() && words >> word;) hint = suggestion(app, word.substr(0, word.find('=')));
    throw UsageError("skidpad: " + text + hint);
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == 0) return app.exit(error);
    throw UsageError(std::string("skidpad: ") + error.what());
  }
  if (chosen) return chosen();
  std::cout << help_text(app) << std::endl;
  throw UsageError("skidpad: a command is missing; expected one such as run");
}

}  // namespace

int command_line_main(int argument_count, char** arguments) {
  open_standard_streams();
  // The process driver runs this same program as its helpers, under hidden verbs.
  if (argument_count > 1 && std::string_view(arguments[1]) == "supervisor") {
    return driver::process::supervisor_main(std::vector<std::string>(arguments + 2, arguments + argument_count));
  }
  if (argument_count > 1 && std::string_view(arguments[1]) == "container-init") {
    return driver::process::container_init_main(std::vector<std::string>(arguments + 2, arguments + argument_count));
  }
  if (argument_count > 1 && std::string_view(arguments[1]) == "node-init") {
    return driver::process::node_init_main(std::vector<std::string>(arguments + 2, arguments + argument_count));
  }
  try {
    if (argument_count == 3 && std::string_view(arguments[1]) == follow_verb) return CatalogCopy(arguments[2]).keep_up_to_date();
    if (argument_count == 4 && arguments[1] == secrets_guard_verb) return guard_secrets(arguments[2], arguments[3]);
    if (argument_count == 3 && arguments[1] == scenario::post_render_verb) return scenario::post_render(arguments[2]);
    if (argument_count == 2 && arguments[1] == cluster_guard_verb) return guard_cluster();
    return parse_and_run(argument_count, arguments);
  } catch (const UsageError& error) {
    std::cerr << "error: " << runtime::printable(error.what()) << std::endl;
    return 64;
  } catch (const runtime::Cancelled&) {
    return 130;
  } catch (const std::exception& error) {
    std::cerr << "error: " << runtime::printable(error.what()) << std::endl;
    return 2;
  }
}

}  // namespace skidpad::cli
