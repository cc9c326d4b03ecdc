#include "harness/operators/init/init_command.hpp"

#include <re2/re2.h>

#include <iostream>

#include "harness/client/kubernetes/object.hpp"
#include "harness/history/run_directory.hpp"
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
    if (RE2::FullMatch(text, word) && scenario::plain_type(text) == scenario::PlainType::text &&
        runtime::parse_yaml(text).value() == value) {
      return text;
    }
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
    for (const std::string& name : missing_namespaces()) {
      line("  - object: {apiVersion: v1, kind: Namespace, metadata: {name: " + flow(name) + "}}");
    }
    for (const scenario::InstallEntry& entry : project_.install) write_entry(entry);
    line("controllers:\n  own:");
    for (std::size_t i = 0; i < project_.operators.size(); ++i) {
      line("    - {name: operator" + (i == 0 ? "" : "-" + std::to_string(i + 1)) +
           ", deployment: " + flow(client::key_of(project_.operators[i])) + "}");
    }
    write_steps();
    line("trial: {}  # An undisturbed run. `skidpad explore` adds the disturbances.");
    return std::move(text_);
  }

 private:
  void line(const std::string& text) { text_ += text + "\n"; }
  void comment(const std::string& indent, const std::string& text) { line(indent + "# " + runtime::printable(text)); }
  void step(const std::string& keys) {
    line(std::string("  - {") + (std::exchange(has_step_, true) ? "when: at_rest, " : "") + "kind: " + keys + "}");
  }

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
    const auto insists = [](const Json& object) {
      return !runtime::list_at(
                  object, {"spec", "template", "spec", "affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"})
                  .empty();
    };
    return std::ranges::any_of(project_.objects, insists) || std::ranges::any_of(project_.samples, [](const Sample& sample) {
      return RE2::PartialMatch(sample.object.dump(), "(?i)antiAffinity");
    });
  }

  void write_images() {
    line("images:");
    for (const auto& [pattern, source] : project_.images) {
      line("  " + flow(pattern) + ": " + (source.is_stand_in() ? "stand_in" : flow(path(scenario::short_form_of(source)))));
    }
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
    if (std::ranges::count_if(project_.kinds, [&](const ServedKind& kind) { return object["kind"] == kind.type.kind; }) != 1) {
      keys["api_version"] = object["apiVersion"];
    }
    return flow(keys);
  }

  void write_creations(const std::vector<Sample>& samples) {
    for (const Sample& sample : samples) {
      const std::string& home = client::namespace_of(sample.object);
      step(sample.file.empty() ? "apply, object: " + flow(sample.object)
                               : "apply, file: " + flow(path(sample.file)) + (home.empty() ? "" : ", namespace: " + flow(home)));
    }
  }

  void write_steps() {
    std::vector<Sample> tried = project_.samples;
    std::erase_if(tried, std::mem_fn(&Sample::is_only_needed));
    const std::size_t changes_each = std::clamp<std::size_t>(6 / tried.size(), 1, 4);
    comment("", "Only what these steps make the operator do is tested, and each step adds trials.");
    comment("", "The patches are guesses, so a webhook may refuse them. Replace them with what your users do.");
    if (tried.size() > 3) {
      comment("", "Each trial goes through all " + std::to_string(tried.size()) +
                      " samples. A scenario for each, from `--out DIR`, is explored much sooner.");
    }
    line("faults:");
    write_creations(project_.samples);
    for (const Sample& sample : tried) {
      const ServedKind* kind = project_.kind_of(sample.object);
      for (const SampleChange& change : guess_changes(sample.object, kind != nullptr ? kind->schema : Json(), changes_each)) {
        comment("  ", change.about);
        for (const Json& patch : change.patches) {
          step("patch, optional: true, object: " + reference_to(sample.object) + ", patch: " + flow(patch));
        }
      }
    }
    comment("  ", "Delete each sample, and create it again under the same name.");
    for (auto sample = tried.rbegin(); sample != tried.rend(); ++sample) step("delete, object: " + reference_to(sample->object));
    write_creations(tried);
  }

  const Project& project_;
  fs::path folder_;
  std::string text_;
  bool has_step_ = false;
};

InitCommand with_kubebuilder_defaults(InitCommand command) {
  const auto fill = [](std::vector<std::string>& values, const std::string& flag, const std::string& usual, const std::string& expected) {
    std::error_code ignored;
    if (values.empty() && !fs::exists(usual, ignored)) {
      refuse_option(flag, "is missing, and there is no " + usual + " here; expected " + expected);
    }
    if (values.empty()) values.push_back(usual);
  };
  fill(command.install, "--install", "config/default", "the operator's kustomization, chart or manifests");
  fill(command.images, "--image", "bin/manager", "PATTERN=PROGRAM, or `make build` first");
  fill(command.samples, "--sample", "config/samples", "a file or folder of custom resources");
  return command;
}

std::string checked_draft(const Project& project, const fs::path& folder) {
  std::string text = Draft(project, folder).text();
  try {
    (void)scenario::parse_scenario(text, "draft.yaml");
  } catch (const scenario::ScenarioError& error) {
    refuse_option("these manifests give no valid scenario", error.refusal().path + ": " + error.refusal().what);
  }
  return text;
}

/// The project with only one sample, preceded by the samples that it refers to, as a backup refers to its database.
Project with_one_sample(Project project, std::size_t chosen) {
  std::vector<Sample> others = std::move(project.samples);
  project.samples = {others[chosen]};
  others.erase(others.begin() + static_cast<std::ptrdiff_t>(chosen));
  const auto is_named = [&project](const Sample& other) {
    const std::string name = Json(client::name_of(other.object)).dump();
    const auto names_it = [&](const Sample& sample) {
      return runtime::find(sample.object, {"spec"}).dump().find(name) != std::string::npos;
    };
    return project.kind_of(project.samples.back().object) == nullptr ? project.kind_of(other.object) != nullptr
                                                                     : std::ranges::any_of(project.samples, names_it);
  };
  for (auto needed = others.begin(); (needed = std::ranges::find_if(others, is_named)) != others.end(); others.erase(needed)) {
    project.samples.insert(project.samples.begin(), *needed)->is_only_needed = true;
  }
  return project;
}

/// The file name is also the scenario's name.
std::string file_name_for(const Json& sample, const Drafts& so_far) {
  constexpr std::size_t bytes_max = 50;
  std::string name = (runtime::text_at(sample, {"kind"}) + "-" + client::name_of(sample)).substr(0, bytes_max);
  std::ranges::transform(name, name.begin(),
                         [](unsigned char letter) { return std::isalnum(letter) != 0 ? static_cast<char>(std::tolower(letter)) : '-'; });
  name.erase(name.find_last_not_of('-') + 1);
  return name + (so_far.scenarios.contains(name + ".yaml") ? "-" + std::to_string(so_far.scenarios.size() + 1) : "") + ".yaml";
}

void save_drafts(const Drafts& drafts, const fs::path& folder) {
  std::error_code error;
  for (const auto& [name, text] : drafts.scenarios) {
    if (fs::exists(folder / name, error)) {
      refuse_option("--out " + folder.string(), "already has " + name + "; expected a folder without it");
    }
  }
  fs::create_directories(folder, error);
  if (error) refuse_option("--out " + folder.string(), error.message() + "; expected a folder that can be made and written");
  for (const auto& [name, text] : drafts.scenarios) {
    history::write_whole_file(folder / name, text);
    runtime::print_line(std::cout, (folder / name).string());
  }
}

}  // namespace
}  // namespace init::drafting

Drafts draft_scenarios(const InitCommand& command, const std::filesystem::path& folder) {
  using namespace init::drafting;
  const InitCommand complete = with_kubebuilder_defaults(command);
  init::Project project = init::read_project(complete);
  init::add_samples(project, complete.samples);
  Drafts drafts;
  if (std::ranges::none_of(project.samples, [&project](const init::Sample& sample) { return project.kind_of(sample.object) != nullptr; })) {
    const std::string kind = runtime::text_at(project.samples.front().object, {"kind"});
    drafts.doubt = "no sample has a CRD among what is installed, so this works only if the operator defines " + kind +
                   " itself; otherwise add its CRDs with --install";
  }
  if (command.out.empty()) drafts.scenarios[""] = checked_draft(project, folder);
  if (command.out.empty() && project.samples.size() > 3) {
    drafts.advice = "each trial goes through all " + std::to_string(project.samples.size()) +
                    " samples; `--out DIR` writes one scenario for each, which finds bugs much sooner";
  }
  for (std::size_t index = 0; index < project.samples.size() && !command.out.empty(); ++index) {
    const std::string name = file_name_for(project.samples[index].object, drafts);
    drafts.scenarios[name] = checked_draft(with_one_sample(project, index), folder);
  }
  return drafts;
}

int init_scenario(const InitCommand& command) {
  // A scenario's paths are relative to its own folder, which only the shell's redirection of stdout reveals.
  std::error_code ignored;
  const std::filesystem::path output = std::filesystem::read_symlink("/proc/self/fd/1", ignored);
  const bool is_saved = output.extension() == ".yaml" || output.extension() == ".yml";
  const std::filesystem::path folder = is_saved ? output.parent_path() : std::filesystem::current_path();
  const Drafts drafts = draft_scenarios(
      command, command.out.empty() ? folder : (std::filesystem::absolute(command.out) / "x").lexically_normal().parent_path());
  if (command.out.empty()) std::cout << drafts.scenarios.begin()->second;
  else init::drafting::save_drafts(drafts, command.out);
  if (!drafts.advice.empty()) runtime::print_line(std::cerr, "note: " + drafts.advice);
  if (!drafts.doubt.empty()) runtime::print_line(std::cerr, "warning: " + drafts.doubt);
  if (!(std::cout << std::flush)) return 1;
  return drafts.doubt.empty() ? 0 : 2;
}

}  // namespace skidpad::operators
