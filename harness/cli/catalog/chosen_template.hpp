/// @file chosen_template.hpp
/// From --template, --answer, --answers and --service-image to a Blueprint.
/// Promise: nothing is written; bad input is one UsageError.
#pragma once

#include "harness/catalog/blueprint.hpp"
#include "harness/cli/assets.hpp"
#include "harness/cli/catalog/template_inputs.hpp"

namespace skidpad::cli {

/// The answers from the --answers file, overridden by each --answer. Defined in catalog_command.cpp.
catalog::Answers read_answers(const TemplateInputs& inputs);

class ChosenTemplate {
 public:
  /// A folder without rancher-compose.yml is a template without services.
  ChosenTemplate(const std::string& directory, const TemplateInputs& inputs) : ChosenTemplate(directory, read_answers(inputs)) {}
  ChosenTemplate(const std::string& directory, catalog::Answers answers);

  /// Adds the template's release to the options, unless the user names one or the folder of --assets lacks it.
  AssetOptions with_release(AssetOptions options) const;
  /// @param assets  found with with_release()
  std::shared_ptr<const catalog::Blueprint> blueprint(const Assets& assets, const scenario::Images& images = {},
                                                      bool has_one_host = false) const;

 private:
  catalog::Blueprint make(const catalog::BlueprintOptions& options) const;

  catalog::TemplateVersion version_;
  catalog::Answers answers_;
  std::string release_;  ///< empty if the template names none
};

/// Throws UsageError if template options are given without a template folder.
void require_template(const std::string& directory, const TemplateInputs& inputs);
/// Adds each --service-image to the scenario's `images`.
void add_images(const TemplateInputs& inputs, scenario::Scenario& scenario);
/// The --answer arguments that reproduce the Blueprint. None holds a secret.
std::vector<std::string> answer_arguments(const catalog::Blueprint& blueprint);
/// Null if the run had no template. @param where  for errors
std::shared_ptr<const catalog::Blueprint> recorded_blueprint(const history::Header& header, const std::string& where);

}  // namespace skidpad::cli
