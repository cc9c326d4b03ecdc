#include "harness/scenario/images/planned_images.hpp"

namespace skidpad::scenario {
namespace {

std::string what_runs_for_image(const ImageSource& source, DriverName driver) {
  if (driver == DriverName::kind && source.archive) return "archive " + *source.archive + ", loaded into the nodes";
  if (driver == DriverName::kind || driver == DriverName::remote) return "the cluster's real images";
  if (source.is_stand_in()) return "stand_in, which runs nothing and passes its probes unless it is frozen";
  if (source.programs) return "the programs in " + *source.programs + (source.program ? ", with the entrypoint " + *source.program : "");
  return source.program ? "program " + *source.program : "archive " + *source.archive;
}

}  // namespace

std::string image_key(const std::string& pattern) { return "images.\"" + pattern + "\""; }

bool is_stand_in(const Images& images, const std::string& image) {
  const auto* match = client::machines::best_image_match(images, image);
  return match != nullptr && match->second.is_stand_in() && !image.starts_with("skidpad/");
}

bool runs_own_images(const Scenario& scenario) {
  return std::ranges::any_of(scenario.images, [](const auto& image) { return !image.second.is_stand_in(); });
}

client::machines::ImagePatterns image_patterns_of(const Scenario& scenario) {
  using client::machines::ImageKind;
  client::machines::ImagePatterns patterns;
  // A probe by `kubectl exec` must not pass on a container that runs nothing.
  patterns.refuses_exec = scenario.data || !scenario.expect.commands.empty() ||
                          std::ranges::any_of(scenario.probes, [](const Probe& probe) { return !probe.command.empty(); });
  // In init containers, many operators run a script from their own image, which their program cannot replace.
  patterns.skips_preparation = scenario.trial.has_value();
  for (const auto& [pattern, source] : scenario.images) {
    client::machines::ImageSubstitute& substitute = patterns.substitutes[pattern];
    if (source.is_stand_in()) continue;
    substitute.kind = source.archive ? ImageKind::archive : ImageKind::program;
    substitute.path = source.archive.value_or(source.program.value_or(""));
    substitute.folder = source.programs.value_or("");
    substitute.arguments = source.args;
    substitute.replaces_arguments = source.replace_args.value_or(false);
    substitute.environment = source.env;
  }
  return patterns;
}

void plan_images(RunPlan& plan, DriverName driver) {
  for (const auto& [pattern, source] : plan.scenario.images) {
    plan.header.images[pattern] = what_runs_for_image(source, driver);
    if (driver != DriverName::sim || source.is_stand_in()) continue;
    plan.not_applicable = image_key(pattern) + " is " + (source.archive ? "an archive" : "a program") +
                          ", which the simulator cannot run; use --driver process, or stand_in";
  }
  if (!plan.options.existing && (plan.cluster.for_applications || !plan.scenario.images.empty())) {
    plan.cluster.image_patterns = to_text(image_patterns_of(plan.scenario));
  }
}

}  // namespace skidpad::scenario
