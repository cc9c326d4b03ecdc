#include "harness/operators/init/project.hpp"

#include "harness/client/kubernetes/object.hpp"
#include "harness/client/machines/image_patterns.hpp"
#include "harness/driver/offline_api.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/real/path_search.hpp"
#include "harness/runtime/release.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/images/image_files.hpp"
#include "harness/scenario/install/granted_writes.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/object_applier.hpp"
#include "harness/scenario/install/renderers.hpp"
#include "harness/scenario/install/webhook_certificates.hpp"

namespace skidpad::operators::init {
namespace reading {
namespace {

namespace fs = std::filesystem;
using runtime::list_at;
using runtime::text_at;
using scenario::Manifest;

bool is_chart(const std::string& path) {
  std::error_code ignored;
  return path.starts_with("oci://") || path.ends_with(".tgz") || fs::exists(fs::path(path) / "Chart.yaml", ignored);
}

/// As in Helm, a number with a fraction is taken as a string.
scenario::InlineJson chart_settings(const std::vector<std::string>& assignments) {
  Json settings;
  for (const std::string& assignment : assignments) {
    const std::size_t sign = assignment.find('=', 1);
    if (sign == std::string::npos) refuse_option("--set " + assignment, "has no value; expected KEY=VALUE");
    const auto value = runtime::parse_json(assignment.substr(sign + 1), 8);
    settings[assignment.substr(0, sign)] = value && !value.value().is_number_float() ? value.value() : Json(assignment.substr(sign + 1));
  }
  return {settings.dump(-1, ' ', false, Json::error_handler_t::replace)};
}

Source read_chart(const std::string& path, const InitCommand& command) {
  Source source;
  scenario::HelmChart& chart = source.entry.helm.emplace();
  chart.chart = path.starts_with("oci://") ? path : (fs::path(".") / path).string();
  chart.values = command.values;
  if (!command.set.empty()) chart.set = chart_settings(command.set);
  auto rendered =
      scenario::render_chart(chart, command.namespace_name.empty() ? "default" : command.namespace_name, runtime::release_default);
  if (!rendered) refuse_option("--install " + path, rendered.error().message);
  source.manifests = std::move(rendered.value().manifests);
  std::erase_if(source.manifests, [](const Manifest& manifest) { return scenario::hook_of(manifest.object) == scenario::HelmHook::other; });
  return source;
}

void learn_kinds(const Manifest& definition, std::vector<ServedKind>& kinds) {
  if (definition.object["apiVersion"] != "apiextensions.k8s.io/v1") {
    throw UsageError(
        scenario::manifest_error(definition, "apiVersion: is not served since Kubernetes 1.22; expected apiextensions.k8s.io/v1"));
  }
  const Json& spec = runtime::find(definition.object, {"spec"});
  const client::Scope scope = text_at(spec, {"scope"}) == "Cluster" ? client::Scope::cluster : client::Scope::namespaced;
  for (const Json& version : list_at(spec, {"versions"})) {
    const client::ResourceType type{text_at(spec, {"group"}), text_at(version, {"name"}), text_at(spec, {"names", "plural"}),
                                    text_at(spec, {"names", "kind"}), scope};
    if (runtime::bool_at(version, {"served"})) kinds.push_back({type, true, runtime::find(version, {"schema", "openAPIV3Schema"})});
  }
}

const Json& containers_of(const Json& deployment) { return list_at(deployment, {"spec", "template", "spec", "containers"}); }

/// All that `--install` names, before anything is left out.
class Installation {
 public:
  explicit Installation(const InitCommand& command) {
    for (const std::string& path : command.install) {
      sources.push_back(is_chart(path) ? read_chart(path, command) : read_source("--install", path));
      if (sources.back().manifests.empty()) refuse_option("--install " + path, "has no object; expected Kubernetes manifests");
      for (const Manifest& manifest : sources.back().manifests) {
        if (manifest.object["kind"] != "CustomResourceDefinition") by_kind_[text_at(manifest.object, {"kind"})].push_back(manifest.object);
      }
    }
    if (by_kind_["Deployment"].empty()) {
      refuse_option("--install " + runtime::joined(command.install, ", "),
                    "has no Deployment; expected the manifests of an operator that runs as one");
    }
  }

  /// Manifests meant for `kubectl apply --namespace` reveal that namespace in their ClusterRoleBindings. "" if no Deployment needs one.
  std::string intended_namespace() {
    for (const Json& deployment : by_kind_["Deployment"]) {
      if (!client::namespace_of(deployment).empty()) continue;
      for (const Json& binding : by_kind_["ClusterRoleBinding"]) {
        for (const Json& subject : list_at(binding, {"subjects"})) {
          if (text_at(subject, {"name"}) == text_at(deployment, {"spec", "template", "spec", "serviceAccountName"})) {
            return text_at(subject, {"namespace"}, "default");
          }
        }
      }
      return "default";
    }
    return "";
  }

  /// @param container  "" for all
  std::set<std::string> images(const std::string& container = "") {
    std::set<std::string> found;
    for (const Json& deployment : by_kind_["Deployment"]) {
      for (const Json& one : containers_of(deployment)) {
        if (container.empty() || text_at(one, {"name"}) == container) found.insert(text_at(one, {"image"}));
      }
    }
    return found;
  }

  /// The Deployment behind the Service of a configuration's first webhook; null if there is none.
  Json server_of(const Json& configuration) {
    const Json& webhooks = list_at(configuration, {"webhooks"});
    for (const Json& service : by_kind_["Service"]) {
      if (webhooks.empty() || client::name_of(service) != text_at(webhooks[0], {"clientConfig", "service", "name"})) continue;
      for (const Json& deployment : by_kind_["Deployment"]) {
        const Json& labels = runtime::find(deployment, {"spec", "template", "metadata", "labels"});
        Json selected = labels;
        selected.merge_patch(runtime::find(service, {"spec", "selector"}));
        if (selected == labels) return deployment;
      }
    }
    return {};
  }

  std::vector<Source> sources;

 private:
  std::map<std::string, std::vector<Json>> by_kind_;
};

scenario::ImageSource checked_program(const std::string& option, const std::string& pattern, const std::string& program) {
  if (!scenario::image_pattern_rule().matches(pattern) || program.empty()) {
    refuse_option(option, "is malformed; expected PATTERN=PROGRAM, such as 'controller*=./bin/manager'");
  }
  const scenario::ImageSource source = scenario::image_source_named(program);
  std::error_code ignored;
  if (source.is_stand_in() || (program.find('/') == std::string::npos && !runtime::find_on_path(program).empty())) return source;
  if (!fs::is_regular_file(program, ignored)) {
    refuse_option(option,
                  program + " is not a file; expected the operator's program or image archive, so build it first, as with `make build`");
  }
  scenario::ImageSource tried = source;
  if (const std::string trouble = scenario::trouble_with_image_source(pattern, tried); !trouble.empty()) {
    refuse_option(option, program + " " + trouble);
  }
  return source;
}

void add_image(Project& project, Installation& installation, const std::string& argument) {
  const std::string option = "--image " + argument;
  const std::size_t sign = argument.find('=');
  const std::set<std::string> images = installation.images();
  std::string pattern = argument.substr(0, sign);
  if (sign == std::string::npos) {
    const std::set<std::string> likely = images.size() == 1 ? images : installation.images("manager");
    if (likely.size() != 1) {
      refuse_option(option, "does not say which image it replaces; expected PATTERN=PROGRAM for one of " + runtime::joined(images, ", "));
    }
    pattern = client::machines::image_repository(*likely.begin());
  }
  if (!project.images.emplace(pattern, checked_program(option, pattern, argument.substr(sign + 1))).second) {
    refuse_option(option, "repeats a pattern; expected each once");
  }
  if (std::ranges::none_of(images, [&](const std::string& image) { return client::machines::image_matches(pattern, image); })) {
    project.notes.push_back("No installed Deployment has an image like " + pattern + ".");
  }
}

bool runs_program(const Json& deployment, const scenario::Images& images) {
  const Json& containers = containers_of(deployment);
  return std::any_of(containers.begin(), containers.end(), [&](const Json& container) {
    const auto* match = client::machines::best_image_match(images, text_at(container, {"image"}));
    return match != nullptr && !match->second.is_stand_in();
  });
}

std::set<std::size_t> unusable_objects(Project& project, Installation& installation, const Source& source) {
  std::set<std::size_t> skipped;
  for (std::size_t i = 0; i < source.manifests.size(); ++i) {
    const Json& object = source.manifests[i].object;
    const Json server = installation.server_of(object);
    const bool is_served = project.kind_of(object) != nullptr || scenario::is_stood_in_for(object, {}, {});
    if (is_served && (server.is_null() || runs_program(server, project.images))) continue;
    skipped.insert(i);
    project.notes.push_back("Left out " + scenario::manifest_title(object) +
                            (is_served ? ": a stand-in cannot answer its calls." : ": nothing serves its kind."));
  }
  return skipped;
}

}  // namespace
}  // namespace reading

void refuse_option(const std::string& option, const std::string& what) { throw UsageError("skidpad init: " + option + ": " + what); }

const ServedKind* Project::kind_of(const Json& object) const {
  const std::string kind = runtime::text_at(object, {"kind"}), version = runtime::text_at(object, {"apiVersion"});
  const auto found = std::ranges::find_if(
      kinds, [&](const ServedKind& served) { return served.type.kind == kind && served.type.api_version() == version; });
  return found == kinds.end() ? nullptr : &*found;
}

void Project::add(Source source, const std::set<std::size_t>& skipped) {
  std::set<std::string> kept_kinds, skip;
  for (std::size_t i = 0; i < source.manifests.size(); ++i) {
    if (skipped.contains(i)) continue;
    Json& object = objects.emplace_back(std::move(source.manifests[i].object));
    if (!runtime::find(object, {"metadata"}).is_object()) {
      throw UsageError(scenario::manifest_error({object, source.manifests[i].file, source.manifests[i].line},
                                                "metadata.name: is missing; expected a name"));
    }
    if (const ServedKind* kind = kind_of(object)) {
      scenario::place_in_namespace(object, kind->type.scope, source.entry.home().value_or("default"));
    }
    kept_kinds.insert(runtime::text_at(object, {"kind"}));
  }
  for (const std::size_t i : skipped) {
    const std::string kind = runtime::text_at(source.manifests[i].object, {"kind"});
    skip.insert(kept_kinds.contains(kind) ? kind + "/" + client::name_of(source.manifests[i].object) : kind);
  }
  source.entry.skip.assign(skip.begin(), skip.end());
  if (!kept_kinds.empty()) install.push_back(std::move(source.entry));
}

Source read_source(const std::string& flag, const std::filesystem::path& path) {
  const std::string option = flag + " " + path.string();
  std::error_code ignored;
  if (!std::filesystem::exists(path, ignored)) refuse_option(option, "does not exist; expected a file or folder on this machine");
  Source source;
  if (!scenario::kustomization_in(path).empty() || scenario::kustomization_in(path.parent_path()) == path) {
    auto rendered = scenario::render_kustomization(std::filesystem::absolute(path).lexically_normal());
    if (!rendered) refuse_option(option, rendered.error().message);
    source.entry.kustomize = path;
    source.manifests = std::move(rendered.value().manifests);
    for (scenario::Manifest& manifest : source.manifests) {
      if (path.is_relative()) manifest.file = std::filesystem::path(manifest.file).lexically_proximate(std::filesystem::current_path());
    }
    return source;
  }
  for (const std::filesystem::path& file : scenario::manifest_files_in(path)) {
    if (file.stem() == "kustomization" || file.filename() == "Chart.yaml") {
      refuse_option(option,
                    "is not plain manifests; expected the folder of one kustomization or chart, such as " + file.parent_path().string());
    }
  }
  source.entry.file = path;
  source.manifests = scenario::read_manifests(path);
  return source;
}

Project read_project(const InitCommand& command) {
  if (!command.namespace_name.empty() && !scenario::object_rules::namespace_name().matches(command.namespace_name)) {
    refuse_option("--namespace " + command.namespace_name, "is not a name; expected a DNS label");
  }
  if (command.values.size() + command.set.size() > 0 && std::ranges::none_of(command.install, reading::is_chart)) {
    refuse_option(command.set.empty() ? "--values" : "--set", "has no chart to apply to; expected one after --install");
  }
  reading::Installation installation(command);
  Project project;
  for (const client::ResourceType& type : driver::built_in_types()) project.kinds.push_back({type});
  for (const std::string& image : command.images) reading::add_image(project, installation, image);
  const std::string home = command.namespace_name.empty() ? installation.intended_namespace() : command.namespace_name;
  for (Source& source : installation.sources) {
    if (!home.empty() && (!source.entry.helm || !command.namespace_name.empty())) source.entry.namespace_name = home;
    for (const scenario::Manifest& manifest : source.manifests) {
      if (manifest.object["kind"] == "CustomResourceDefinition") reading::learn_kinds(manifest, project.kinds);
    }
    const std::set<std::size_t> skipped = reading::unusable_objects(project, installation, source);
    project.add(std::move(source), skipped);
  }
  std::map<std::string, Json> operators;  // if two have the same name, the last is installed
  scenario::GrantedWrites rights;
  for (const Json& object : project.objects) {
    rights.add(object);
    if (object["kind"] == "Deployment" && reading::runs_program(object, project.images)) operators[client::key_of(object)] = object;
  }
  // A program without any API permissions is an application, such as a mock that the operator talks to.
  const auto has_role = [&rights](const auto& entry) { return rights.has_role(entry.second); };
  const bool are_roles_given = std::ranges::any_of(operators, has_role);
  for (const auto& entry : operators) {
    if (!are_roles_given || has_role(entry)) {
      project.operators.push_back(entry.second);
    } else {
      project.notes.push_back("Deployment " + entry.first +
                              " runs, but is not tried as an operator: no role is bound to its ServiceAccount.");
    }
  }
  if (operators.empty()) {
    refuse_option("--image " + runtime::joined(command.images, ", "),
                  "gives no Deployment a program; expected a pattern that matches one of " + runtime::joined(installation.images(), ", "));
  }
  return project;
}

}  // namespace skidpad::operators::init
