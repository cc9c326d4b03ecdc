#include "harness/scenario/install/renderers.hpp"

#include <set>
#include <sstream>

#include "harness/client/kubernetes/object.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/real/host_command.hpp"
#include "harness/runtime/real/path_search.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/yaml.hpp"
#include "harness/scenario/install/stored_rendering.hpp"

namespace skidpad::scenario {
namespace rendering {
namespace {

namespace fs = std::filesystem;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::text_at;

/// One line, without warnings.
std::string complaint_in(const std::string& error_output) {
  constexpr std::size_t length_max = 1000;
  std::istringstream lines(error_output);
  std::string complaint;
  for (std::string line; std::getline(lines >> std::ws, line);) {
    if (!line.starts_with("# Warning") && !line.starts_with("WARNING") && !line.starts_with("Use --debug")) {
      complaint += (complaint.empty() ? "" : " ") + line;
    }
  }
  return complaint.size() > length_max ? "..." + complaint.substr(complaint.size() - length_max) : complaint;
}

Result<std::string> output_of(const std::vector<std::string>& words) {
  const std::string tool = "`" + words[0] + " " + words[1] + "`";
  auto ran = runtime::run_host_command({.words = words, .time_max = std::chrono::minutes(2), .output_bytes_max = manifest_bytes_max});
  if (!ran) return Error(ran.error().code, "cannot " + ran.error().message + "; expected " + words[0] + " on the PATH");
  runtime::HostCommandEnd& end = ran.value();
  if (end.timed_out) {
    return Error(ErrorCode::timeout, tool + " was killed after 2 minutes; expected it to end sooner, or its output as a `file`");
  }
  if (end.code != 0) {
    return Error(ErrorCode::invalid, tool + " ended with exit code " + std::to_string(end.code) + ": " + complaint_in(end.error_output) +
                                         "; expected sources that it accepts");
  }
  if (end.is_cut) {
    return Error(ErrorCode::invalid, tool + " wrote too much; expected at most " + std::to_string(manifest_bytes_max >> 20) + " MiB");
  }
  return std::move(end.output);
}

Result<std::vector<Manifest>> objects_in_output(const std::string& output) {
  try {
    return parse_manifests(output, "its output");
  } catch (const UsageError& error) {
    return Error(ErrorCode::invalid, error.what());
  }
}

bool is_file(const fs::path& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored);
}

/// Any string in a kustomization that names a file counts as a source. This avoids a list of kustomize's keys, which could become outdated.
class KustomizeSources {
 public:
  explicit KustomizeSources(const fs::path& folder) { add_folder(folder); }

  Rendered trace(std::vector<Manifest> manifests) const {
    for (Manifest& manifest : manifests) {
      const Manifest* origin = origin_of(manifest.object);
      manifest = origin == nullptr ? Manifest{std::move(manifest.object)}
                                   : Manifest{std::move(manifest.object), origin->file, origin->line, origin->source};
    }
    return {std::move(manifests), {files_.begin(), files_.end()}, has_remote_, secret_files_};
  }

 private:
  void add_folder(const fs::path& folder) {
    const fs::path file = kustomization_in(folder);
    if (file.empty() || !folders_.insert(fs::canonical(folder)).second) return;
    files_.insert(file);
    std::vector<std::string> doubled;
    const auto parsed = runtime::parse_yaml(read_manifest_bytes(file), doubled);
    if (!parsed) return;
    for (const auto& member : parsed.value().items()) {
      if (member.key() != "secretGenerator") {
        add_texts(member.value(), folder, member.key() == "resources" || member.key() == "bases" || member.key() == "components");
      }
    }
    for (const Json& leaf : runtime::find(parsed.value(), {"secretGenerator"}).flatten()) {
      const std::string text = leaf.is_string() ? leaf.get<std::string>() : "";
      if (const fs::path path = folder / text.substr(text.find('=') + 1); is_file(path)) secret_files_.push_back(path);
    }
  }

  void add_texts(const Json& value, const fs::path& folder, bool is_resource) {
    if (value.is_structured()) {
      for (const Json& item : value) add_texts(item, folder, is_resource);
    }
    if (!value.is_string()) return;
    const std::string text = value.get<std::string>();
    const fs::path path = (folder / (is_resource ? text : text.substr(text.find('=') + 1))).lexically_normal();
    if (!kustomization_in(path).empty()) return add_folder(path);
    has_remote_ = has_remote_ || (is_resource && !is_file(path));
    const bool is_outside = path.lexically_relative(folder).string().starts_with("..");  // kustomize reads no such file
    if (is_outside || !is_file(path) || !files_.insert(path).second || !is_resource) return;
    for (Manifest& manifest : read_manifests(path)) {
      const std::pair key(text_at(manifest.object, {"kind"}), client::name_of(manifest.object));
      originals_.emplace(key, std::move(manifest));
    }
  }

  /// The source object of the same kind whose name is the longest substring of this object's name. kustomize may have added a prefix and a
  /// suffix.
  const Manifest* origin_of(const Json& object) const {
    const std::string kind = text_at(object, {"kind"}), name = client::name_of(object).substr(0, 253);
    for (std::size_t length = name.size(); length > 0; --length) {
      for (std::size_t begin = 0; begin + length <= name.size(); ++begin) {
        if (const auto found = originals_.find({kind, name.substr(begin, length)}); found != originals_.end()) return &found->second;
      }
    }
    return nullptr;
  }

  std::set<fs::path> files_, folders_;
  std::map<std::pair<std::string, std::string>, Manifest> originals_;  ///< by kind and name
  std::vector<fs::path> secret_files_;
  bool has_remote_ = false;
};

/// Sets each leaf separately, so that a map is merged with the one in a values file. A dot separates keys only at the top level.
void add_set_flags(const std::string& path, const Json& value, std::vector<std::string>& words) {
  if (!value.is_object() || (value.empty() && !path.empty())) return words.push_back("--set-json=" + path + "=" + value.dump());
  for (const auto& member : value.items()) {
    std::string inner = path + ".";
    for (const char c : member.key()) {
      inner += std::string_view(".,=[\\").find(c) == std::string_view::npos ? std::string{c} : std::string{'\\', c};
    }
    add_set_flags(path.empty() ? member.key() : inner, member.value(), words);
  }
}

std::vector<std::string> helm_command(std::vector<std::string> words, const HelmChart& chart, const std::vector<std::string>& arguments) {
  if (chart.repository) words.push_back("--repo=" + *chart.repository);
  if (chart.version) words.push_back("--version=" + *chart.version);
  words.emplace_back("--");
  words.insert(words.end(), arguments.begin(), arguments.end());
  return words;
}

Result<std::string> release_name_of(const HelmChart& chart) {
  if (chart.release) return *chart.release;
  const fs::path file = fs::path(chart.chart) / "Chart.yaml";
  TRY(const std::string text, !chart.is_remote() && is_file(file)
                                  ? Result<std::string>(read_manifest_bytes(file))
                                  : output_of(helm_command({"helm", "show", "chart"}, chart, {chart.chart})));
  const auto parsed = runtime::parse_yaml(text);
  return parsed ? text_at(parsed.value(), {"name"}, "release") : "release";
}

std::vector<fs::path> files_of_chart(const HelmChart& chart) {
  std::vector<fs::path> files(chart.values.begin(), chart.values.end());
  if (chart.is_remote()) return files;
  if (is_file(chart.chart)) files.emplace_back(chart.chart);
  std::error_code error;
  for (fs::recursive_directory_iterator at(chart.chart, fs::directory_options::follow_directory_symlink, error), end; !error && at != end;
       at.increment(error)) {
    const bool is_run = is_file(at->path() / "run.json");
    if (at->path().filename().string().starts_with('.') || is_run) at.disable_recursion_pending();
    else if (is_file(at->path())) files.push_back(at->path());
  }
  return files;
}

/// helm writes "# Source: CHART/templates/x.yaml" above each object. An object's line is the line of its kind in the template.
void trace_to_templates(std::vector<Manifest>& manifests, const std::string& output, const fs::path& chart) {
  std::istringstream lines(output);
  std::size_t number = 0;
  fs::path file;
  std::string text, source;
  for (Manifest& manifest : manifests) {
    for (std::string line; number < manifest.line && std::getline(lines, line); ++number) {
      if (!line.starts_with("# Source: ")) continue;
      source = line.substr(line.find('/') + 1);
      const fs::path named = chart / source;
      if (std::exchange(file, named) != named) text = !chart.empty() && is_file(file) ? "\n" + read_manifest_bytes(file) : "";
    }
    const std::size_t at = text.find("\nkind: " + text_at(manifest.object, {"kind"}));
    const std::size_t line =
        at == std::string::npos ? 1 : 1 + static_cast<std::size_t>(std::ranges::count(std::string_view(text).substr(0, at), '\n'));
    manifest = Manifest{std::move(manifest.object), text.empty() ? "" : file.string(), line, nullptr, true, source};
  }
}

/// The kinds that every supported release serves. By default `helm template` gives a chart only the API groups, so the chart would fall
/// back to removed versions.
std::string built_in_kinds() {
  static const std::map<std::string, std::vector<std::string>> kinds{
      {"v1",
       {"ConfigMap", "Endpoints", "Event", "LimitRange", "Namespace", "Node", "PersistentVolume", "PersistentVolumeClaim", "Pod",
        "PodTemplate", "ReplicationController", "ResourceQuota", "Secret", "Service", "ServiceAccount"}},
      {"admissionregistration.k8s.io/v1",
       {"MutatingWebhookConfiguration", "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding", "ValidatingWebhookConfiguration"}},
      {"apiextensions.k8s.io/v1", {"CustomResourceDefinition"}},
      {"apiregistration.k8s.io/v1", {"APIService"}},
      {"apps/v1", {"ControllerRevision", "DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"}},
      {"autoscaling/v1", {"HorizontalPodAutoscaler"}},
      {"autoscaling/v2", {"HorizontalPodAutoscaler"}},
      {"batch/v1", {"CronJob", "Job"}},
      {"certificates.k8s.io/v1", {"CertificateSigningRequest"}},
      {"coordination.k8s.io/v1", {"Lease"}},
      {"discovery.k8s.io/v1", {"EndpointSlice"}},
      {"events.k8s.io/v1", {"Event"}},
      {"flowcontrol.apiserver.k8s.io/v1", {"FlowSchema", "PriorityLevelConfiguration"}},
      {"networking.k8s.io/v1", {"Ingress", "IngressClass", "NetworkPolicy"}},
      {"node.k8s.io/v1", {"RuntimeClass"}},
      {"policy/v1", {"PodDisruptionBudget"}},
      {"rbac.authorization.k8s.io/v1", {"ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"}},
      {"scheduling.k8s.io/v1", {"PriorityClass"}},
      {"storage.k8s.io/v1", {"CSIDriver", "CSINode", "CSIStorageCapacity", "StorageClass", "VolumeAttachment"}}};
  std::vector<std::string> all;
  for (const auto& [version, of_version] : kinds) {
    all.push_back(version);
    for (const std::string& kind : of_version) all.push_back(version + "/" + kind);
  }
  return runtime::joined(all, ",");
}

Result<Rendered> run_kustomize(const fs::path& folder) {
  auto output = output_of({"kustomize", "build", folder});
  const auto is_missing = [&output] { return !output && output.error().code == ErrorCode::not_found; };
  if (is_missing()) output = output_of({"kubectl", "kustomize", folder});
  if (is_missing()) return Error(ErrorCode::not_found, "needs a program that is not installed; expected kustomize or kubectl on the PATH");
  if (!output) return output.error();
  TRY(std::vector<Manifest> manifests, objects_in_output(output.value()));
  return KustomizeSources(folder).trace(std::move(manifests));
}

/// "CHART/templates/x.yaml: " for the first template whose part of Helm's output cannot be parsed; "" if none is found.
std::string first_bad_template(const std::string& output) {
  constexpr std::string_view mark = "---\n# Source: ";
  for (std::size_t begin = output.find(mark); begin != std::string::npos;) {
    const std::size_t name = begin + mark.size(), end = output.find(mark, name);
    if (!objects_in_output(output.substr(begin, end - begin))) return output.substr(name, output.find('\n', name) - name) + ": ";
    begin = end;
  }
  return "";
}

Result<Rendered> run_helm(std::vector<std::string> words, const HelmChart& chart) {
  TRY(const std::string name, release_name_of(chart));
  TRY(std::string output, output_of(helm_command(std::move(words), chart, {name, chart.chart})));
  if (output.starts_with("Pulled: ")) output.erase(0, output.find("\n---"));
  auto manifests = objects_in_output(output);
  if (!manifests) return Error(ErrorCode::invalid, first_bad_template(output) + manifests.error().message);
  trace_to_templates(manifests.value(), output, chart.chart);
  return Rendered{std::move(manifests.value()), files_of_chart(chart), chart.is_remote()};
}

}  // namespace
}  // namespace rendering

std::filesystem::path kustomization_in(const std::filesystem::path& folder) {
  for (const char* name : {"kustomization.yaml", "kustomization.yml", "Kustomization"}) {
    if (rendering::is_file(folder / name)) return folder / name;
  }
  return {};
}

runtime::Result<Rendered> render_kustomization(std::filesystem::path folder) {
  if (kustomization_in(folder.parent_path()) == folder) folder = folder.parent_path();
  if (kustomization_in(folder).empty()) {
    return runtime::Error(runtime::ErrorCode::invalid,
                          folder.string() + " has no kustomization.yaml; expected a folder that has, or `file` for plain manifests");
  }
  return render_or_recall("kustomize " + folder.string(), {runtime::find_on_path("kustomize"), runtime::find_on_path("kubectl")},
                          Rendering::repeatable, [&folder] { return rendering::run_kustomize(folder); });
}

std::vector<std::string> value_flags(const HelmChart& chart) {
  std::vector<std::string> words;
  for (const std::string& file : chart.values) {
    words.push_back("--values=" + (file.find(',') == std::string::npos ? file : '"' + file + '"'));
  }
  if (chart.set) rendering::add_set_flags("", runtime::parse_json(chart.set->text).value(), words);
  return words;
}

runtime::Result<std::vector<Manifest>> objects_of_helm_output(const std::string& output) {
  TRY(std::vector<Manifest> manifests, rendering::objects_in_output(output));
  rendering::trace_to_templates(manifests, output, "");
  return manifests;
}

runtime::Result<std::string> output_of_renderer(const std::vector<std::string>& words) { return rendering::output_of(words); }

runtime::Result<Rendered> render_chart(const HelmChart& chart, const std::string& namespace_name, const std::string& release) {
  std::vector<std::string> words{"helm", "template", "--include-crds", "--namespace=" + namespace_name, "--kube-version=" + release};
  std::ranges::copy(value_flags(chart), std::back_inserter(words));
  words.push_back("--api-versions=" + rendering::built_in_kinds());
  for (const std::string& version : chart.api_versions) words.push_back("--api-versions=" + version);
  std::vector<std::filesystem::path> files = rendering::files_of_chart(chart);
  files.insert(files.end(), {runtime::find_on_path("helm"), chart.chart + "/.helmignore"});
  const std::string key = runtime::joined(rendering::helm_command(words, chart, {chart.release.value_or(""), chart.chart}), "\n");
  return render_or_recall(key, files, Rendering::may_vary, [&] { return rendering::run_helm(words, chart); });
}

}  // namespace skidpad::scenario
