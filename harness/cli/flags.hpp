/// @file flags.hpp
/// Declares commands and their options. Each `*_flags.cpp` has the commands for one task; the `*_command.cpp` files do the work.
/// Help texts are whole sentences and state the default, because the manual page and docs/reference/commands.md are generated from them.
#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "harness/cli/assets.hpp"
#include "harness/cli/installation.hpp"
#include "harness/cli/catalog/template_inputs.hpp"

namespace skidpad::night {
struct JobOptions;
}

namespace skidpad::cli {

struct ClusterAccess;

/// Runs a command and returns its exit code.
using CommandAction = std::function<int()>;

/// Where commands are added: under one heading of the help.
struct Commands {
  CLI::App& parent;
  std::string heading;  ///< "" hides the commands
  const Installation& installation;
  CommandAction& chosen;  ///< set while the command line is parsed

  /// A command, and the values that its options fill in. Both live as long as `parent`.
  template <class Values>
  struct Added {
    CLI::App& command;
    Values& values;
  };

  /// @param run  takes the Values, optionally after the Installation, and returns the exit code
  template <class Values, class Run>
  Added<Values> add(const char* name, const char* summary, Run run) const {
    const auto values = std::make_shared<Values>();
    const Installation* home = &installation;
    const auto action = [=] {
      if constexpr (std::is_invocable_v<Run, Values&>) return run(*values);
      else return run(*home, *values);
    };
    return {add_action(name, summary, action), *values};
  }
  CLI::App& add_action(const char* name, const char* summary, CommandAction action) const;
};

void add_run_commands(const Commands& commands);
void add_failure_commands(const Commands& commands);
void add_matrix_commands(const Commands& commands);
void add_local_cluster_commands(const Commands& commands);
void add_existing_cluster_commands(const Commands& commands);
void add_catalog_commands(const Commands& commands);
void add_gate_commands(const Commands& commands);

/// Shows the options that are added from now on under this heading of the help.
inline void begin_group(CLI::App& command, const std::string& heading) { command.option_defaults()->group(heading); }

/// An option that takes one value each time it is given.
/// @param form  its name and a placeholder for the value: "--out DIR"
template <class Value>
CLI::Option* add_value(CLI::App& command, const std::string& form, Value& value, const std::string& help) {
  const std::size_t space = form.find(' ');
  return command.add_option(form.substr(0, space), value, help)->type_name(form.substr(space + 1))->allow_extra_args(false);
}

/// Keeps accepting what an option used to be called, without advertising it.
template <class Value>
CLI::Option* add_former_name(CLI::App& command, const std::string& name, Value& value) {
  return command.add_option(name, value)->group("");
}

/// Accepts only these words, and offers them in help and completion.
CLI::Validator one_of(std::vector<std::string> choices);

/// An option whose value is one of the words of an enumeration.
/// @param target  an Enum, or an optional one
/// @param only    the values to accept; empty: all
template <class Enum, class Target>
CLI::Option* add_choice(CLI::App& command, const std::string& name, Target& target, const std::string& help,
                        const std::vector<Enum>& only = {}) {
  std::vector<std::string> choices;
  for (const auto& word : words(Enum{})) {
    if (only.empty() || std::ranges::count(only, word.value) > 0) choices.emplace_back(word.text);
  }
  const auto store = [&target](const std::string& text) {
    for (const auto& word : words(Enum{})) {
      if (word.text == text) target = word.value;
    }
  };
  return command.add_option_function<std::string>(name, store, help)->check(one_of(std::move(choices)));
}

/// Options that mean the same in several commands.
inline constexpr int jobs_max = 1024;
CLI::Option* add_jobs(CLI::App& command, std::size_t& jobs, const std::string& help);
void add_seed(CLI::App& command, std::uint64_t& seed);
void add_quiet(CLI::App& command, bool& quiet);
void add_verbose(CLI::App& command, bool& verbose);
void add_isolation(CLI::App& command, std::string& isolation);
void add_template_inputs(CLI::App& command, TemplateInputs& inputs);
void add_own_controller(CLI::App& command, std::string& own_controller);
void add_kubernetes_engine(CLI::App& command, bool& in_cluster, ClusterAccess& access, night::JobOptions& job);
void add_assets(CLI::App& command, AssetOptions& assets);

}  // namespace skidpad::cli
