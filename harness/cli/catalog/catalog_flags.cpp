// The options of catalog and its subcommands.
#include "harness/cli/catalog/catalog_command.hpp"
#include "harness/cli/flags.hpp"

namespace skidpad::cli {
namespace {

/// A subcommand with the options that name the catalog.
Commands::Added<TemplateCommand> add_catalog_reader(const Commands& commands, const char* name, const char* summary,
                                                    int (*run)(const TemplateCommand&)) {
  const auto added = commands.add<TemplateCommand>(name, summary, run);
  added.command.add_option("source", added.values.source, "The catalog: a directory, a git repository or a URL.")->required();
  add_value(added.command, "--branch NAME", added.values.branch, "Branch of the git repository. Default: its default branch.");
  return added;
}

void add_catalog_list(const Commands& commands) {
  const auto [command, values] =
      add_catalog_reader(commands, "list", "List the templates in a catalog, or the versions of one template.", list_templates);
  command.add_option("name", values.subject, "Template whose versions to list, such as k8s. Default: list the templates.");
}

void add_catalog_show(const Commands& commands) {
  const auto [command, values] =
      add_catalog_reader(commands, "show", "Show the questions, services and health checks of a template.", show_template);
  command.add_option("template", values.subject, "The template, as NAME or NAME:VERSION.")->required();
}

void add_catalog_check(const Commands& commands) {
  add_catalog_reader(commands, "check", "Report every error in a catalog, with its file, line and field.", check_templates)
      .command.footer("The exit code is 1 if there is an error.");
}

void add_catalog_render(const Commands& commands) {
  const auto [command, values] =
      add_catalog_reader(commands, "render", "Render the Compose files of a template with your answers.", render_template);
  command.add_option("template", values.subject, "The template, as NAME:VERSION.")->required();
  add_value(command, "--answers FILE", values.answers_file,
            "Answers to the template's questions, as YAML, JSON or KEY=VALUE lines. Default: the template's default answers.");
  add_value(command, "--answer KEY=VALUE", values.answers, "Answer to one question. Overrides --answers.");
  add_value(command, "--out DIR", values.out, "Directory for the rendered files. Default: standard output.");
  command.add_flag("--keep-variables", values.keeps_variables, "Render the template without substituting `${NAME}` variables.");
}

void add_catalog_offers(const Commands& commands) {
  const auto [command, values] =
      add_catalog_reader(commands, "offers", "Show which versions a cluster can upgrade to, and why others are excluded.", show_offers);
  add_value(command, "--cluster-version VERSION", values.cluster_version, "Version of the template that the cluster runs.")->required();
  add_value(command, "--manager-version VERSION", values.manager_version,
            "Version of the cluster's manager, such as v1.6.26. Default: ignore requirements on the manager.");
  add_value(command, "--template NAME", values.name, "Name of the template. Default: the only template, or k8s.");
  command.add_flag("--needs-verdict", values.needs_verdict, "Offer only versions that have passed the gate.");
  add_value(command, "--key FILE", values.keys, "Public key of the gate. A verdict counts only if its signature matches.");
}

}  // namespace

void add_catalog_commands(const Commands& commands) {
  CLI::App& parent = *commands.parent.add_subcommand("catalog", "Inspect, check and render catalogs of cluster templates.");
  parent.group(commands.heading)->footer("Catalogs use the format of Rancher 1.x. These commands only read them.")->require_subcommand(1);
  const Commands subcommands{parent, "Commands", commands.installation, commands.chosen};
  add_catalog_list(subcommands);
  add_catalog_show(subcommands);
  add_catalog_check(subcommands);
  add_catalog_render(subcommands);
  add_catalog_offers(subcommands);
}

}  // namespace skidpad::cli
