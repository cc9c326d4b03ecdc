#include <CLI/CLI.hpp>

#include "harness/cli/help.hpp"
#include "harness/cli/reference/pages.hpp"

namespace skidpad::cli::reference {
namespace {

void add_options(Markdown& page, const CLI::App& command) {
  page.table({"Argument or flag", "Description"});
  for (const OptionGroup& group : option_groups(command)) {
    if (group.title != ungrouped_options && group.title != "Arguments") page.table({group.title, "Description"});
    for (const CLI::Option* option : group.options) page.row({code(label_of(*option)), description_of(*option)});
  }
}

void add_command(Markdown& page, const CLI::App& command, const std::string& parent) {
  const std::string name = parent + " " + command.get_name();
  page.heading(3, name);
  page.paragraph(command.get_description());
  page.paragraph("Usage: " + code("skidpad " + synopsis_of(command)));
  page.paragraph(command.get_footer());
  add_options(page, command);
  for (const CLI::App* subcommand : visible_commands(command)) add_command(page, *subcommand, name);
}

}  // namespace

Markdown commands_page(const CLI::App& app) {
  Markdown page;
  page.heading(1, "Commands");
  page.paragraph(app.get_footer());
  add_options(page, app);
  for (const auto& group : command_groups(app)) {
    page.heading(2, group.title);
    for (const CLI::App* command : group.commands) add_command(page, *command, "skidpad");
  }
  return page;
}

}  // namespace skidpad::cli::reference
