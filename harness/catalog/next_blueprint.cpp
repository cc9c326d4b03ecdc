#include "harness/catalog/next_blueprint.hpp"

#include <algorithm>

#include "harness/catalog/release_flags.hpp"
#include "harness/client/machines/image_patterns.hpp"

namespace skidpad::catalog {

Answers given_answers(const Blueprint& blueprint) {
  Answers answers = blueprint.answers;
  std::erase_if(answers, [&blueprint](const auto& answer) { return !blueprint.given.contains(answer.first); });
  return answers;
}

Answers answers_for(const TemplateVersion& version, Answers answers) {
  std::erase_if(answers,
                [&version](const auto& answer) { return std::ranges::count(version.questions, answer.first, &Question::variable) == 0; });
  return answers;
}

Blueprint next_blueprint(const Blueprint& running, const TemplateVersion& version, const Answers& answers,
                         const std::vector<std::string>& images) {
  BlueprintOptions options{.help_flags = running.help_flags, .has_one_host = running.has_one_host};
  for (auto& [component, flags] : options.help_flags) {
    if (component != "etcd" && !flags.empty() && version.release() != running.release) {
      flags = expected_help_flags(component, version.release(), flags);
    }
  }
  options.can_run = [&images](const std::string& image) {
    return std::ranges::any_of(images, [&image](const std::string& pattern) { return client::machines::image_matches(pattern, image); });
  };
  options.surroundings.previous_version = running.version;
  Problems problems = version.problems;
  Blueprint next = make_blueprint(version, answers_for(version, answers), options, problems);
  if (next.release.empty()) next.release = running.release;
  std::erase_if(next.untested, [](const Untested& untested) { return untested.reason == Untested::only_for_upgrades; });
  const auto error = std::ranges::find(problems, false, &Problem::is_warning);
  if (error == problems.end() && next.is_run()) return next;
  next.services = running.services;
  next.separates_planes = running.separates_planes;
  next.host_labels = running.host_labels;
  if (error != problems.end()) next.flaws = {{"invalid", "", *error}};
  else next.untested.push_back({"", "services", "it has none, so those of " + running.version + " stay"});
  return next;
}

bool has_same_planes(const Blueprint& one, const Blueprint& other) {
  return one.separates_planes == other.separates_planes && one.scale_of("etcd", 0) == other.scale_of("etcd", 0) &&
         one.scale_of("kube-apiserver", 0) == other.scale_of("kube-apiserver", 0);
}

}  // namespace skidpad::catalog
