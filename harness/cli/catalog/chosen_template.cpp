#include "harness/cli/catalog/chosen_template.hpp"

#include <filesystem>

#include "harness/cli/releases.hpp"
#include "harness/client/machines/image_patterns.hpp"
#include "harness/gate/template_files.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/images/image_files.hpp"

namespace skidpad::cli {

ChosenTemplate::ChosenTemplate(const std::string& directory, catalog::Answers answers) : answers_(std::move(answers)) {
  const gate::Template files = gate::read_template(directory);
  runtime::RealDisk disk;
  const std::filesystem::path folder = std::filesystem::canonical(directory);
  if (files.has_description()) {
    version_ = catalog::read_version_files(disk, folder, {.folder = directory.substr(0, directory.find_last_not_of('/') + 1)});
  }
  version_.digest = files.digest;
  release_ = make({}).release;
}

catalog::Blueprint ChosenTemplate::make(const catalog::BlueprintOptions& options) const {
  catalog::Problems problems = version_.problems;
  catalog::Blueprint blueprint = catalog::make_blueprint(version_, answers_, options, problems);
  if (const auto error = std::ranges::find(problems, false, &catalog::Problem::is_warning); error != problems.end()) {
    throw UsageError(catalog::to_text(*error));
  }
  return blueprint;
}

AssetOptions ChosenTemplate::with_release(AssetOptions options) const {
  if (!options.release.empty() || release_.empty()) return options;
  if (options.directory.empty() || holds_control_plane(options.directory, release_)) options.release = release_;
  return options;
}

std::shared_ptr<const catalog::Blueprint> ChosenTemplate::blueprint(const Assets& assets, const scenario::Images& images,
                                                                    bool has_one_host) const {
  catalog::BlueprintOptions options{.release = assets.release, .has_one_host = has_one_host};
  for (const char* name : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) {
    if (const auto real = assets.components.find(name); real != assets.components.end()) {
      options.help_flags[name] = ask_help_flags(real->second.executable);
    }
  }
  options.can_run = [&images](const std::string& image) {
    const auto* match = client::machines::best_image_match(images, image);
    return match != nullptr && !match->second.is_stand_in();
  };
  return std::make_shared<catalog::Blueprint>(make(options));
}

void require_template(const std::string& directory, const TemplateInputs& inputs) {
  if (directory.empty() && !(inputs.answers.empty() && inputs.answers_file.empty() && inputs.images.empty())) {
    throw UsageError("--answer, --answers, --service-image: need --template");
  }
}

void add_images(const TemplateInputs& inputs, scenario::Scenario& scenario) {
  for (const std::string& text : inputs.images) {
    const std::string pattern = text.substr(0, text.find('='));
    if (pattern.size() + 1 >= text.size() || !scenario::image_pattern_rule().matches(pattern)) {
      throw UsageError("--service-image: " + language::in_quotes(text) +
                       " is not PATTERN=FILE; expected one such as example.com/dashboard=./dashboard");
    }
    const std::string file = text.substr(pattern.size() + 1);
    scenario::ImageSource& source = scenario.images[pattern] = scenario::image_source_named(file);
    if (source.is_stand_in()) continue;
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(file, ignored)) {
      throw UsageError("--service-image: " + file + " is not a file; expected a program, an image archive or stand_in");
    }
    source = scenario::image_source_named(std::filesystem::absolute(file).lexically_normal());
    if (const std::string trouble = scenario::trouble_with_image_source(pattern, source); !trouble.empty()) {
      throw UsageError("--service-image: " + file + " " + trouble);
    }
  }
}

std::vector<std::string> answer_arguments(const catalog::Blueprint& blueprint) {
  std::vector<std::string> arguments;
  for (const auto& [variable, answer] : blueprint.answers) {
    if (blueprint.given.contains(variable)) arguments.push_back("--answer=" + variable + "=" + answer);
  }
  return arguments;
}

std::shared_ptr<const catalog::Blueprint> recorded_blueprint(const history::Header& header, const std::string& where) {
  if (header.blueprint.is_null()) return nullptr;
  auto read = catalog::blueprint_from_json(header.blueprint);
  if (!read) throw UsageError(where + ": run.json: template: " + read.error().message);
  return std::make_shared<catalog::Blueprint>(std::move(read.value()));
}

}  // namespace skidpad::cli
