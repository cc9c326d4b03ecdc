#include "harness/gate/template_variants.hpp"

#include <algorithm>

#include "harness/catalog/next_blueprint.hpp"
#include "harness/catalog/template_version.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/planning/template_upgrade.hpp"

namespace skidpad::gate {
namespace {

catalog::Problems errors_among(catalog::Problems problems) {
  std::erase_if(problems, [](const catalog::Problem& problem) { return problem.is_warning; });
  return problems;
}

AnsweredTemplate answer_template(const Policy& policy, const AnswerSet& set, const catalog::TemplateVersion& version) {
  catalog::Problems problems;
  AnsweredTemplate answered{.name = set.name, .blueprint = catalog::make_blueprint(version, set.answers, {}, problems)};
  answered.answers_digest = catalog::answers_digest(answered.blueprint.answers);
  answered.errors = errors_among(std::move(problems));
  for (const catalog::Problem& error : answered.errors) {
    if (error.file != "answers") continue;
    if (set.places.contains(error.field)) throw UsageError(mistake_at(policy, set.places.at(error.field), error.what));
    throw UsageError(mistake_at(policy, set.place, "the template's question " + error.field + ": " + error.what));
  }
  for (const auto& [variable, answer] : answered.blueprint.answers) {
    if (set.answers.contains(variable)) answered.given[variable] = answer;
  }
  return answered;
}

void list_untried_options(TemplateVariants& trials) {
  for (const catalog::Question& question : trials.version.questions) {
    if (question.type != catalog::QuestionType::boolean && question.type != catalog::QuestionType::enumeration) continue;
    std::vector<std::string> options =
        question.type == catalog::QuestionType::boolean ? std::vector<std::string>{"true", "false"} : question.options;
    for (const AnsweredTemplate& set : trials.sets) {
      if (set.blueprint.answers.contains(question.variable)) std::erase(options, set.blueprint.answers.at(question.variable));
    }
    if (!options.empty()) {
      trials.untested.push_back(
          {"", "answers." + question.variable + "=" + runtime::joined(options, "|"), "no set of answers in the policy has it"});
    }
  }
}

bool may_upgrade_from(const catalog::TemplateVersion& to, const catalog::TemplateVersion& from) {
  if (from.version.empty() || !catalog::is_newer(to.version, from.version)) return false;
  if (to.upgrade_from.empty()) return true;
  const auto fits = catalog::is_within(from.version, to.upgrade_from);
  return fits && fits.value();
}

/// Empty if a cluster can run that version and upgrade from it to the template.
std::string why_no_upgrade(const catalog::TemplateVersion& from, const TemplateVariants& trials) {
  if (catalog::has_errors(from.problems)) return "that version has a mistake";
  for (const AnsweredTemplate& set : trials.sets) {
    catalog::Problems problems;
    const catalog::Blueprint start = catalog::make_blueprint(from, catalog::answers_for(from, set.given), {}, problems);
    if (catalog::has_errors(problems)) return "";  // the runs are required, and will say what is wrong
    if (!scenario::why_never_offered(start, trials.version).empty()) {
      return "no cluster is offered the step from that Kubernetes release to this one";
    }
    if (start.flaws.empty()) return "";
  }
  return "no working cluster can be made from that version";
}

}  // namespace

const AnsweredTemplate& TemplateVariants::set(const std::string& name) const {
  const auto found = std::ranges::find(sets, name, &AnsweredTemplate::name);
  ASSERT(found != sets.end());
  return *found;
}

const AnsweredTemplate* TemplateVariants::find_set(const std::string& answers_digest) const {
  const auto found = std::ranges::find(sets, answers_digest, &AnsweredTemplate::answers_digest);
  return found == sets.end() ? nullptr : &*found;
}

const catalog::TemplateVersion& TemplateVariants::origin(const std::string& wanted) const {
  const auto found = std::ranges::find(origins, wanted, &catalog::TemplateVersion::version);
  ASSERT(found != origins.end());
  return *found;
}

TemplateVariants trials_of(const Policy& policy, catalog::TemplateVersion version) {
  TemplateVariants trials{.version = std::move(version)};
  for (const AnswerSet& set : policy.answers) trials.sets.push_back(answer_template(policy, set, trials.version));
  list_untried_options(trials);
  return trials;
}

void add_origins(const std::vector<catalog::TemplateVersion>& versions, TemplateVariants& trials) {
  for (const catalog::TemplateVersion& from : versions) {
    if (!may_upgrade_from(trials.version, from)) continue;
    const bool is_second = std::ranges::count(trials.origins, from.version, &catalog::TemplateVersion::version) > 0;
    const std::string why = is_second ? "the catalog has that version twice, and only the first is tried" : why_no_upgrade(from, trials);
    if (why.empty()) trials.origins.push_back(from);
    else trials.untested.push_back({"", "upgrade_from." + from.version, why});
  }
  if (trials.origins.empty()) {
    trials.untested.push_back({"", "upgrade_from", "the catalog has no version from which a cluster can upgrade to it"});
  }
}

}  // namespace skidpad::gate
