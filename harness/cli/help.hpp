/// @file help.hpp
/// How the command line describes itself: `--help`, and the parts that the manual page, the reference and completion share with it.
/// Promise: hidden commands and the former names of options appear in none of them.
#pragma once

#include <string>
#include <vector>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace skidpad::cli {

/// The commands for one task.
struct CommandGroup {
  std::string title;
  std::vector<const CLI::App*> commands;
};

/// In the order in which they were added.
std::vector<CommandGroup> command_groups(const CLI::App& app);
std::vector<const CLI::App*> visible_commands(const CLI::App& app);
/// Positional arguments too, but not --help.
std::vector<const CLI::Option*> visible_options(const CLI::App& command);

inline constexpr char ungrouped_options[] = "Options";  ///< CLI11's default group
struct OptionGroup {
  std::string title;
  std::vector<const CLI::Option*> options;
};
/// The arguments, the options of no group, and then each group. The first two may be empty.
std::vector<OptionGroup> option_groups(const CLI::App& command);

/// "catalog show source template", "run [scenario...]"
std::string synopsis_of(const CLI::App& command);
/// The values of an option that accepts only certain words; otherwise empty.
std::vector<std::string> words_of(const CLI::Option& option);
/// "DIR"; "" for an option that takes no value.
std::string placeholder_of(const CLI::Option& option);
/// "--out DIR", "--driver sim|process", "--quiet", "scenario"
std::string label_of(const CLI::Option& option);
/// Its help text, and whether it is required or can be repeated.
std::string description_of(const CLI::Option& option);

/// What `--help` prints for the program or for one of its commands, wrapped at 100 columns.
std::string help_text(const CLI::App& command);

}  // namespace skidpad::cli
