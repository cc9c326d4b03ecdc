#include "harness/catalog/blueprint.hpp"

#include <algorithm>

#include "harness/catalog/service_misfits.hpp"
#include "harness/catalog/service_planner.hpp"
#include "harness/catalog/source_lines.hpp"
#include "harness/client/cel/text_patterns.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::catalog {
namespace {

constexpr std::size_t planned_services_max = 100;

Answers answers_without_secrets(std::vector<Question> questions, Answers given, Problems& problems) {
  for (Question& question : questions) {
    const auto answer = given.find(question.variable);
    if (answer == given.end()) continue;
    if (answer->second == withheld_answer &&
        (question.is_secret() || question.type == QuestionType::string || question.type == QuestionType::multiline)) {
      question = {.variable = question.variable};
    } else if (question.type == QuestionType::string && is_secret_answer(question, answer->second)) {
      // Treat the answer as a secret, so that no error quotes it.
      question.type = QuestionType::password;
    }
  }
  Answers answers = complete_answers(questions, std::move(given), problems);
  for (const Question& question : questions) {
    if (is_secret_answer(question, answers[question.variable])) answers[question.variable] = withheld_answer;
  }
  return answers;
}

/// The fields of each service, by name. Fields outside any service are listed as untested.
std::map<std::string, ServiceFields> fields_of_services(const TemplateVersion& version, const Rendered& rendered, Blueprint& blueprint) {
  std::map<std::string, ServiceFields> fields;
  for (const auto& [name, document] : rendered.files) {
    const std::string file = version.folder + "/" + name;
    const YamlValue* format = document.find_value("version");
    const bool has_sections = format != nullptr && format->is_scalar();
    const auto read = [&](const YamlEntry& entry, bool may_be_service) {
      if (may_be_service && entry.value.is_map()) fields[entry.key].read(entry.value, file);
      else if (&entry.value != format) blueprint.untested.push_back({"", entry.key, "it is not a service"});
    };
    for (const YamlEntry& entry : document.entries) {
      if (has_sections && entry.key == "services") {
        std::ranges::for_each(entry.value.entries, [&](const YamlEntry& service) { read(service, true); });
      } else {
        read(entry, !has_sections);
      }
    }
  }
  return fields;
}

void list_untested(const ServiceFields& fields, const std::string& service, const std::string& reason, Blueprint& blueprint) {
  std::ranges::move(fields.untested(service, reason), std::back_inserter(blueprint.untested));
}

/// The first etcd becomes the cluster's, and must not be a helper that merely shares the image.
void put_checked_etcd_first(std::vector<ServiceDraft>& drafts) {
  const auto checked = std::ranges::find_if(
      drafts, [](const ServiceDraft& draft) { return draft.command.component == "etcd" && draft.written.health_check; });
  if (checked != drafts.end()) std::rotate(find_draft(drafts, "etcd"), &*checked, &*checked + 1);
}

std::vector<ServiceDraft> drafts_of(const TemplateVersion& version, const Rendered& rendered, Blueprint& blueprint) {
  std::map<std::string, ServiceFields> all = fields_of_services(version, rendered, blueprint);
  std::vector<ServiceDraft> drafts;
  for (const Service& service : rendered.services) {
    const ServiceFields& fields = all[service.name];
    if (service.image.empty()) {
      list_untested(fields, service.name, "the service has no image", blueprint);
    } else if (service.starts_once && (!service.health_check || read_component_command(service, fields).component.empty())) {
      list_untested(fields, service.name, "a service that starts only once is not run", blueprint);
    } else {
      drafts.push_back({service, fields, read_component_command(service, fields), {}});
    }
  }
  put_checked_etcd_first(drafts);
  return drafts;
}

/// The first versions of Rancher's template have numbers of their own, such as v0.1.0.
std::string release_of_template(const TemplateVersion& version, std::vector<ServiceDraft>& drafts) {
  const ServiceDraft* api = find_draft(drafts, "kube-apiserver");
  const auto named = runtime::parse_version(version.release());
  if (named && named.value().major == 1 && named.value().minor >= 2) {
    return (version.release().starts_with('v') ? "" : "v") + version.release();
  }
  return api != nullptr ? api->command.release : "";
}

/// A control-plane node is one with an API server. It runs at most one instance of each other component.
void fit_to_control_plane(ServiceDraft& draft, const ServiceDraft* api) {
  PlannedService& planned = draft.planned;
  if (planned.is_global || planned.component.empty() || planned.plane != Plane::orchestration) return;
  if (api == nullptr || api->planned.is_global || planned.scale <= api->planned.scale) return;
  planned.scale = api->planned.scale;
  for (const char* field : {"scale", "scale_policy"}) draft.fields.leave_out(field, "at most one runs beside each API server");
}

void fit_quorum(ServiceDraft& draft) {
  std::optional<HealthCheck>& check = draft.planned.running_check;
  if (!check || draft.planned.is_global || check->quorum <= draft.planned.scale) return;
  check->quorum.reset();
  draft.fields.leave_out("health_check.recreate_on_quorum_strategy_config", "the cluster runs fewer members than the quorum");
}

void add_draft(const ServiceDraft& draft, Blueprint& blueprint) {
  const PlannedService& planned = draft.planned;
  const auto has_its_place = [&planned](const PlannedService& other) {
    return !other.component.empty() && other.component == planned.component &&
           (other.plane == planned.plane || other.plane == Plane::any || planned.plane == Plane::any);
  };
  if (const auto first = std::ranges::find_if(blueprint.services, has_its_place); first != blueprint.services.end()) {
    return blueprint.untested.push_back(
        {planned.name, "*", "the cluster takes its " + planned.component + " from the service " + first->name});
  }
  list_untested(draft.fields, planned.name,
                planned.is_stand_in ? "the service is a stand-in, which runs nothing" : "skidpad does not apply it", blueprint);
  blueprint.services.push_back(planned);
}

void list_substitutes(const std::string& own_release, Blueprint& blueprint) {
  if (!own_release.empty() && own_release != blueprint.release) {
    blueprint.untested.push_back({"", "release", "the cluster runs " + blueprint.release + " instead of " + own_release});
  }
  for (const char* component : component_names) {
    if (blueprint.find(component) == nullptr) {
      blueprint.untested.push_back({"", component, "no service runs it, so it is as in any cluster that skidpad makes"});
    }
  }
  for (const auto& [variable, answer] : blueprint.answers) {
    if (answer == withheld_answer) blueprint.untested.push_back({"", "answers." + variable, "a placeholder takes the place of the secret"});
  }
}

}  // namespace

Problem PlannedService::problem(const std::string& field, std::string what) const {
  std::string known = field;
  while (!known.empty() && !lines.contains(known)) known.resize(known.find('.') == known.npos ? 0 : known.rfind('.'));
  const SourceLine source = lines.contains(known) ? lines.at(known) : SourceLine();
  return {source.file, source.line, name + "." + field, std::move(what)};
}

const PlannedService* Blueprint::find(std::string_view component, bool on_worker) const {
  const Plane elsewhere = on_worker ? Plane::not_compute : Plane::compute;
  const auto found = std::ranges::find_if(
      services, [&](const PlannedService& service) { return service.component == component && service.plane != elsewhere; });
  return found == services.end() ? nullptr : &*found;
}

std::size_t Blueprint::scale_of(std::string_view component, std::size_t otherwise) const {
  const PlannedService* service = find(component);
  return service == nullptr || service->is_global ? otherwise : static_cast<std::size_t>(service->scale);
}

bool is_secret_answer(const Question& question, const std::string& answer) {
  if (answer.empty() || question.type == QuestionType::boolean || question.type == QuestionType::integer ||
      question.type == QuestionType::enumeration) {
    return false;
  }
  return question.is_secret() ||
         client::cel::is_full_match(question.variable,
                                    "(?i).*(secret|pass(word|wd|phrase)|_pass|credentials?|token|(_|api)key|provider_config)") ||
         client::cel::is_full_match(answer,
                                    R"((?is).*(\w://[^/\s]*:\S*@|-(password|secret)[= ]|PRIVATE KEY-).*|[^/\s]+:\S*@[\w.-]+(:\d{1,5})?/?)");
}

Blueprint make_blueprint(const TemplateVersion& version, Answers given, const BlueprintOptions& options, Problems& problems) {
  Blueprint blueprint{
      .version = version.version, .digest = version.digest, .has_one_host = options.has_one_host, .help_flags = options.help_flags};
  for (const auto& [variable, answer] : given) blueprint.given.insert(variable);
  blueprint.answers = answers_without_secrets(version.questions, std::move(given), problems);
  if (has_errors(problems)) return blueprint;
  Rendered rendered = render(version, blueprint.answers, options.surroundings, problems);
  if (rendered.services.size() > planned_services_max) {
    problems.push_back({version.folder, 0, "",
                        "has more than " + std::to_string(planned_services_max) + " services, which is the most that skidpad runs"});
  }
  if (has_errors(problems)) return blueprint;
  for (std::size_t at = 0; at < version.files.size(); ++at) {
    trace_to_source(rendered.files.at(at).second, rendered.templates.at(at).text, version.files[at].text);
  }
  std::vector<ServiceDraft> drafts = drafts_of(version, rendered, blueprint);
  const std::string own_release = release_of_template(version, drafts);
  blueprint.release = options.release.empty() ? own_release : options.release;
  if (drafts.empty()) return release_alone(blueprint, "the template has no services to run");
  for (ServiceDraft& draft : drafts) {
    draft.template_release = own_release;
    if (draft.command.release.empty() && draft.command.component != "etcd") {
      draft.command.release = own_release.empty() ? blueprint.release : own_release;
    }
    plan_service(draft, options, blueprint);
  }
  find_misfits(drafts, blueprint);
  plan_planes(drafts, blueprint);
  for (ServiceDraft& draft : drafts) {
    fit_to_control_plane(draft, find_draft(drafts, "kube-apiserver"));
    fit_quorum(draft);
    add_draft(draft, blueprint);
  }
  list_substitutes(own_release, blueprint);
  std::ranges::sort(blueprint.untested);
  return blueprint;
}

Blueprint release_alone(const Blueprint& blueprint, const std::string& reason) {
  Blueprint bare{.version = blueprint.version,
                 .digest = blueprint.digest,
                 .release = blueprint.release,
                 .answers = blueprint.answers,
                 .not_run = reason,
                 .given = blueprint.given};
  std::set<std::string> services;
  for (const PlannedService& service : blueprint.services) services.insert(service.name);
  for (const Untested& untested : blueprint.untested) services.insert(untested.service);
  services.erase("");
  for (const std::string& service : services) bare.untested.push_back({service, "*", reason});
  return bare;
}

std::string answers_digest(const Answers& answers) {
  std::string text;
  for (const auto& [variable, answer] : answers) {
    text += std::to_string(variable.size()) + ":" + variable + std::to_string(answer.size()) + ":" + answer;
  }
  return runtime::to_hex(runtime::sha256(text));
}

}  // namespace skidpad::catalog
