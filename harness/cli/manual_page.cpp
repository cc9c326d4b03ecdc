#include "harness/cli/manual_page.hpp"

#include <CLI/CLI.hpp>

#include "harness/cli/help.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::cli {
namespace {

/// Escapes a line of text, so that troff prints it literally.
std::string plain(std::string_view text) {
  std::string escaped = text.starts_with('.') || text.starts_with('\'') ? "\\&" : "";
  for (const char c : text) {
    if (c == '\\') escaped += "\\e";
    else if (c == '-') escaped += "\\-";
    else escaped += c == '\n' ? ' ' : c;
  }
  return escaped;
}

std::string bold(std::string_view text) { return "\\fB" + plain(text) + "\\fR"; }
std::string italic(std::string_view text) { return "\\fI" + plain(text) + "\\fR"; }

/// "--driver sim|process"
std::string form_of(const CLI::Option& option) {
  const std::string form = bold(option.get_name());
  if (option.get_items_expected_max() == 0) return form;
  std::vector<std::string> words = words_of(option);
  if (words.empty()) return form + " " + italic(placeholder_of(option));
  for (std::string& word : words) word = bold(word);
  return form + " " + runtime::joined(words, "|");
}

std::string options_of(const CLI::App& verb) {
  std::string text;
  for (const CLI::Option* option : visible_options(verb)) {
    const std::string form = option->get_positional() ? italic(option->get_name(true)) : form_of(*option);
    text += ".TP\n" + form + "\n" + plain(description_of(*option)) + "\n";
  }
  return text;
}

std::string manual_entry(const CLI::App& command) {
  std::string text = ".SS " + plain(synopsis_of(command)) + "\n" + plain(command.get_description()) + "\n";
  if (!command.get_footer().empty()) text += plain(command.get_footer()) + "\n";
  text += options_of(command);
  for (const CLI::App* subcommand : visible_commands(command)) text += manual_entry(*subcommand);
  return text;
}

}  // namespace

std::string manual_page(const CLI::App& app, std::string_view version) {
  const std::string description = app.get_description();
  const std::size_t colon = description.find(": ");
  const std::string name = description.substr(0, colon), what = description.substr(colon + 2);
  std::string page = ".TH SKIDPAD 1 \"\" \"" + name + " " + std::string(version) + "\"\n";
  page += ".SH NAME\n" + plain(name) + " \\- " + plain(what) + "\n";
  page += ".SH SYNOPSIS\n" + bold(name) + " " + italic("command") + " [" + italic("option") + " ...] [" + italic("argument") + " ...]\n";
  for (CommandGroup& group : command_groups(app)) {
    for (char& letter : group.title) letter = static_cast<char>(std::toupper(letter));
    page += ".SH " + plain(group.title) + "\n";
    for (const CLI::App* command : group.commands) page += manual_entry(*command);
  }
  page += ".SH OPTIONS\n" + options_of(app);
  page += ".SH EXIT STATUS\n" + plain(app.get_footer()) + "\n";
  return page;
}

}  // namespace skidpad::cli
