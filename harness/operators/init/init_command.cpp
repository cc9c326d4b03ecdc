#include "harness/operators/init/init_command.hpp"

#include <re2/re2.h>

#include <iostream>

#include "harness/client/kubernetes/object.hpp"
#include "harness/operators/init/project.hpp"
#include "harness/operators/init/sample_changes.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/yaml.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::operators {
namespace init::drafting {
namespace {

namespace fs = std::filesystem;

/// YAML on one line.
std::string flow(const Json& value) {
  static const RE2 word(R"((?:[A-Za-z]|\.*/)[\w./-]*)");
  if (value.is_string()) {
    const std::string text = value.get<std::string>();
    if (RE2::FullMatch(text, word) && scenario::plain_type(text) == scenario::PlainType::text && runtime::parse_yaml(text).value() == value) return text;
  }
  if (value.is_primitive()) return value.dump(-1, ' ', false, Json::error_handler_t::replace);
  std::vector<std::string> items;
  for (const auto& item : value.items()) items.push_back((value.is_object() ? flow(item.key()) + ": " : "") + flow(item.value()));
  return value.is_object() ? "{" + runtime::joined(items, ", ") + "}" : "[" + runtime::joined(items, ", ") + "]";
}

class Draft {
 public:
  Draft(const Project& project, fs::path folder) : project_(project), folder_(std::move(folder)) {}

  std::string text() && {
    comment("", "The samples end up the same, wherever their operator is disturbed.");
    line("");
    comment("", "Written by `skidpad init`. Try it once with `skidpad run FILE`, then search with `skidpad explore FILE --for 30m`.");
    write_notes();
    line("topology: {etcd: 1, control_plane: 1, workers: " + std::to_string(spreads_pods() ? 3 : 1) + "}");
    write_images();
    line("install:");
    for (const std::string& name : missing_namespaces()) line("  - object: {apiVersion: v1, kind: Namespace, metadata: {name: " + flow(name) + "}}");
    for (const scenario::InstallEntry& entry : project_.install) write_entry(entry);
    line("controllers:\n  own:");
    for (std::size_t i = 0; i < project_.operators.size(); ++i) line("    - {name: operator" + (i == 0 ? "" : "-" + std::to_string(i + 1)) + ", deployment: " + flow(client::key_of(project_.operators[i])) + "}");
    write_steps();
    line("trial: {}  # An undisturbed run. `skidpad explore` adds the disturbances.");
    return std::move(text_);
  }

 private:
  void line(const std::string& text) { text_ += text + "\n"; }
  void comment(const std::string& indent, const std::string& text) { line(indent + "# " + runtime::printable(text)); }
  void step(const std::string& keys) { line(std::string("  - {") + (std::exchange(has_step_, true) ? "when: at_rest, " : "") + "kind: " + keys + "}"); }

  /// Relative if the scenario is saved within the project, so that the two can move together.
  std::string path(const fs::path& given) const {
    std::error_code ignored;
    if (given.is_absolute() || !fs::exists(given, ignored)) return given;  // a URL, or a program on the PATH
    const fs::path whole = fs::absolute(given).lexically_normal();
    if (folder_.lexically_relative(fs::current_path()).string().starts_with("..")) return whole;
    const std::string relative = whole.lexically_relative(folder_);
    return relative.starts_with("../") ? relative : "./" + relative;
  }

  void write_notes() {
    constexpr std::size_t shown_max = 8;
    for (std::size_t i = 0; i < std::min(project_.notes.size(), shown_max); ++i) comment("", project_.notes[i]);
    if (project_.notes.size() > shown_max) comment("", "Left out " + std::to_string(project_.notes.size() - shown_max) + " more.");
  }

  bool spreads_pods() const {
    const auto insists = [](const Json& object) { return !runtime::list_at(object, {"spec", "template", "spec", "affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"}).empty(); };
    return std::ranges::any_of(project_.objects, insists) || std::ranges::any_of(project_.samples, [](const Sample& sample) { return RE2::PartialMatch(sample.object.dump(), "(?i)antiAffinity"); });
  }

  void write_images() {
    line("images:");
    for (const auto& [pattern, source] : project_.images) line("  " + flow(pattern) + ": " + (source.is_stand_in() ? "stand_in" : flow(path(scenario::short_form_of(source)))));
    if (!project_.images.contains("*")) line("  \"*\": stand_in  # Other containers run nothing, and are Ready.");
  }

  std::set<std::string> missing_namespaces() const {
    std::set<std::string> present{"", "default", "kube-system", "kube-public", "kube-node-lease"}, needed;
    if (const auto home = project_.install.front().home()) present.insert(*home);
    for (const Json& object : project_.objects) {
      if (object["kind"] == "Namespace") present.insert(client::name_of(object));
      needed.insert(client::namespace_of(object));
    }
    for (const Sample& sample : project_.samples) needed.insert(client::namespace_of(sample.object));
    std::erase_if(needed, [&](const std::string& name) { return present.contains(name); });
    return needed;
  }

  void write_entry(const scenario::InstallEntry& entry) {
    Json keys;
    if (entry.file) keys["file"] = path(*entry.file);
    if (entry.kustomize) keys["kustomize"] = path(*entry.kustomize);
    if (entry.helm) {
      keys["helm"]["chart"] = path(entry.helm->chart);
      for (const std::string& file : entry.helm->values) keys["helm"]["values"].push_back(path(file));
      if (entry.helm->set) keys["helm"]["set"] = Json::parse(entry.helm->set->text);
    }
    if (entry.namespace_name) keys["namespace"] = *entry.namespace_name;
    if (!entry.skip.empty()) keys["skip"] = entry.skip;
    if (!entry.is_awaited) keys["wait"] = keys["steady"] = false;
    line("  - " + flow(keys) + (entry.is_awaited ? "" : "  # The samples may need these."));
  }

  std::string reference_to(const Json& object) const {
    Json keys{{"kind", object["kind"]}, {"name", client::name_of(object)}};
    if (!client::namespace_of(object).empty()) keys["namespace"] = client::namespace_of(object);
    if (std::ranges::count_if(project_.kinds, [&](const ServedKind& kind) { return object["kind"] == kind.type.kind; }) != 1) keys["api_version"] = object["apiVersion"];
    return flow(keys);
  }

  void write_creations() {
    for (const Sample& sample : project_.samples) {
      const std::string& home = client::namespace_of(sample.object);
      step(sample.file.empty() ? "apply, object: " + flow(sample.object) : "apply, file: " + flow(path(sample.file)) + (home.empty() ? "" : ", namespace: " + flow(home)));
    }
  }

  void write_steps() {
    const std::size_t changes_each = std::clamp<std::size_t>(6 / project_.samples.size(), 1, 4);
    comment("", "Only what these steps make the operator do is tested, and each step adds trials.");
    comment("", "The patches are guesses, so a webhook may refuse them. Replace them with what your users do.");
    if (project_.samples.size() > 3) comment("", "Each trial goes through all " + std::to_string(project_.samples.size()) + " samples. A scenario for each, from `--sample FILE`, is explored much sooner.");
    line("faults:");
    write_creations();
    for (const Sample& sample : project_.samples) {
      const ServedKind* kind = project_.kind_of(sample.object);
      for (const SampleChange& change : guess_changes(sample.object, kind != nullptr ? kind->schema : Json(), changes_each)) {
        comment("  ", change.about);
        for (const Json& patch : change.patches) step("patch, optional: true, object: " + reference_to(sample.object) + ", patch: " + flow(patch));
      }
    }
    comment("  ", "Delete each sample, and create it again under the same name.");
    for (auto sample = project_.samples.rbegin(); sample != project_.samples.rend(); ++sample) step("delete, object: " + reference_to(sample->object));
    write_creations();
  }

  const Project& project_;
  fs::path folder_;
  std::string text_;
  bool has_step_ = false;
};

InitCommand with_kubebuilder_defaults(InitCommand command) {
  const auto fill = [](std::vector<std::string>& values, const std::string& flag, const std::string& usual, const std::string& expected) {
    std::error_code ignored;
    if (values.empty() && !fs::exists(usual, ignored)) refuse_option(flag, "is missing, and there is no " + usual + " here; expected " + expected);
    if (values.empty()) values.push_back(usual);
  };
  fill(command.install, "--install", "config/default", "the operator's kustomization, chart or manifests");
  fill(command.images, "--image", "bin/manager", "PATTERN=PROGRAM, or `make build` first");
  fill(command.samples, "--sample", "config/samples", "a file or folder of custom resources");
  return command;
}

}  // namespace
}  // namespace init::drafting

std::string draft_scenario(const InitCommand& command, const std::filesystem::path& folder) {
  const InitCommand complete = init::drafting::with_kubebuilder_defaults(command);
  init::Project project = init::read_project(complete);
  init::add_samples(project, complete.samples);
  std::string text = init::drafting::Draft(project, folder).text();
  try {
    (void)scenario::parse_scenario(text, "draft.yaml");
  } catch (const scenario::ScenarioError& error) {
    init::refuse_option("these manifests give no valid scenario", error.refusal().path + ": " + error.refusal().what);
  }
  return text;
}

int init_scenario(const InitCommand& command) {
  // A scenario's paths begin at its own folder, which only the shell's redirection tells.
  std::error_code ignored;
  const std::filesystem::path output = std::filesystem::read_symlink("/proc/self/fd/1", ignored);
  const bool is_saved = output.extension() == ".yaml" || output.extension() == ".yml";
  return std::cout << draft_scenario(command, is_saved ? output.parent_path() : std::filesystem::current_path()) << std::flush ? 0 : 1;
}

}  // namespace skidpad::operators
