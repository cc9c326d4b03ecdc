#include "harness/cli/help.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <sstream>

#include "harness/runtime/joined.hpp"

namespace skidpad::cli {
namespace {

constexpr std::size_t help_width = 100;
constexpr std::size_t help_command_column = 14;
constexpr std::size_t help_option_column = 28;

/// A label and its text, which is wrapped and starts at `column`. A label that reaches that column gets a line of its own.
std::string help_row(const std::string& label, const std::string& text, std::size_t column) {
  const bool is_long = !label.empty() && label.size() + 2 > column;
  std::string lines = is_long ? label + "\n" : "";
  std::string line = is_long ? "" : label;
  line.resize(column, ' ');
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    if (line.size() > column && line.size() + 1 + word.size() > help_width) {
      lines += line + "\n";
      line.assign(column, ' ');
    }
    line += (line.size() > column ? " " : "") + word;
  }
  return lines + line + "\n";
}

std::string help_paragraph(const std::string& text) { return text.empty() ? "" : "\n" + help_row("", text, 0); }

/// "catalog show"; "" for the program itself.
std::string command_path(const CLI::App& command) {
  if (command.get_parent() == nullptr) return "";
  const std::string parent = command_path(*command.get_parent());
  return parent.empty() ? command.get_name() : parent + " " + command.get_name();
}

}  // namespace

std::vector<const CLI::App*> visible_commands(const CLI::App& app) {
  return app.get_subcommands([](const CLI::App* command) { return !command->get_group().empty(); });
}

std::vector<CommandGroup> command_groups(const CLI::App& app) {
  std::vector<CommandGroup> groups;
  for (const CLI::App* command : visible_commands(app)) {
    auto group = std::ranges::find(groups, command->get_group(), &CommandGroup::title);
    if (group == groups.end()) group = groups.insert(group, CommandGroup{command->get_group(), {}});
    group->commands.push_back(command);
  }
  return groups;
}

std::vector<const CLI::Option*> visible_options(const CLI::App& command) {
  return command.get_options(
      [&command](const CLI::Option* option) { return !option->get_group().empty() && option != command.get_help_ptr(); });
}

std::string synopsis_of(const CLI::App& command) {
  std::vector<std::string> parts;
  if (command.get_parent() != nullptr) parts.push_back(command_path(command));
  if (!visible_commands(command).empty()) parts.emplace_back("command");
  for (const CLI::Option* argument : visible_options(command)) {
    if (!argument->get_positional()) continue;
    const std::string name = label_of(*argument) + (argument->get_items_expected_max() > 1 ? "..." : "");
    parts.push_back(argument->get_required() ? name : "[" + name + "]");
  }
  return runtime::joined(parts, " ");
}

std::vector<std::string> words_of(const CLI::Option& option) {
  const std::string type = option.get_type_name();  // "TEXT:{sim,process}"
  const std::size_t begin = type.find(":{");
  if (begin == std::string::npos) return {};
  std::istringstream list(type.substr(begin + 2, type.find('}', begin) - begin - 2));
  std::vector<std::string> words;
  for (std::string word; std::getline(list, word, ',');) words.push_back(word);
  return words;
}

std::string placeholder_of(const CLI::Option& option) {
  const std::string type = option.get_type_name();
  return option.get_items_expected_max() == 0 ? "" : type.substr(0, type.find(':'));
}

std::string label_of(const CLI::Option& option) {
  if (option.get_positional()) return option.get_name(true);
  const std::vector<std::string> words = words_of(option);
  const std::string value = words.empty() ? placeholder_of(option) : runtime::joined(words, "|");
  return option.get_name() + (value.empty() ? "" : " " + value);
}

std::string description_of(const CLI::Option& option) {
  std::string text = option.get_description();
  if (option.get_positional()) return text;  // the synopsis shows the rest
  if (option.get_required()) text += " Required.";
  if (option.get_items_expected_max() > 1) text += " Can be repeated.";
  return text;
}

std::vector<OptionGroup> option_groups(const CLI::App& command) {
  std::vector<OptionGroup> groups = {{"Arguments", {}}, {ungrouped_options, {}}};
  for (const CLI::Option* option : visible_options(command)) {
    const std::string title = option->get_positional() ? "Arguments" : option->get_group();
    auto group = std::ranges::find(groups, title, &OptionGroup::title);
    if (group == groups.end()) group = groups.insert(group, OptionGroup{title, {}});
    group->options.push_back(option);
  }
  return groups;
}

std::string help_text(const CLI::App& command) {
  std::string text = help_row("", command.get_description(), 0) + "\nUsage: skidpad " + synopsis_of(command) + " [options]\n";
  for (const CommandGroup& group : command_groups(command)) {
    text += "\n" + group.title + ":\n";
    for (const CLI::App* member : group.commands) {
      text += help_row("  " + member->get_name(), member->get_description(), help_command_column);
    }
  }
  for (const OptionGroup& group : option_groups(command)) {
    std::string rows;
    for (const CLI::Option* option : group.options) rows += help_row("  " + label_of(*option), description_of(*option), help_option_column);
    if (group.title == ungrouped_options) rows += help_row("  -h, --help", "Print this help.", help_option_column);
    if (!rows.empty()) text += "\n" + group.title + ":\n" + rows;
  }
  text += help_paragraph(command.get_footer());
  if (command.get_parent() == nullptr) {
    text += help_paragraph("Start with `skidpad run`. For the options of a command, use `skidpad COMMAND --help`.");
  }
  return text;
}

}  // namespace skidpad::cli
