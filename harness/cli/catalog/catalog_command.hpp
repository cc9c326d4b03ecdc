/// @file catalog_command.hpp
/// `skidpad catalog`: lists and checks a catalog of templates, renders a template with given answers, and shows which versions a cluster is
/// offered.
/// Promise: the catalog is only read. Invalid answers give one line each and exit code 64, and nothing is written.
#pragma once

#include <string>
#include <vector>

namespace skidpad::cli {

struct TemplateCommand {
  std::string source;
  std::string branch;
  std::string subject;  ///< "k8s:62"
  std::string answers_file;
  std::vector<std::string> answers;
  std::string out;
  bool keeps_variables = false;
  std::string cluster_version;
  std::string manager_version;
  std::string name;
  bool needs_verdict = false;
  std::vector<std::string> keys;
};

/// The subcommands. Each returns its exit code.
int list_templates(const TemplateCommand& command);
int show_template(const TemplateCommand& command);
int check_templates(const TemplateCommand& command);
int render_template(const TemplateCommand& command);
int show_offers(const TemplateCommand& command);

}  // namespace skidpad::cli
