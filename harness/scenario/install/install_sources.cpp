#include "harness/scenario/install/install_sources.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <set>

#include "harness/client/kubernetes/object.hpp"
#include "harness/client/kubernetes/quantity.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/charts/chart_steps.hpp"
#include "harness/scenario/install/install_language.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/renderers.hpp"
#include "harness/scenario/install/stored_rendering.hpp"
#include "harness/scenario/secrets/secret_values.hpp"

namespace skidpad::scenario {
namespace {

constexpr std::size_t entry_objects_max = 20'000;

bool sounds_secret(const std::string& name) {
  constexpr std::string_view endings[] = {"password", "passwd", "token", "secret", "_key", "apikey", "credentials"};
  return std::ranges::any_of(endings, [&](std::string_view ending) { return boost::iends_with(name, ending); });
}

/// Goes by names only, so it also finds a value that is too short or too plain to be hidden in logs.
bool has_secret_name(const Json& value) {
  if (!value.is_structured()) return false;
  if (runtime::text_at(value, {"kind"}).ends_with("Secret") && (value.contains("data") || value.contains("stringData"))) return true;
  if (value.contains("value") && sounds_secret(runtime::text_at(value, {"name"}))) return true;
  for (const auto& member : value.items()) {
    if (member.value().is_string() ? sounds_secret(member.key()) : has_secret_name(member.value())) return true;
  }
  return false;
}

/// The API server would not say which quantity it cannot read.
void check_quantities(const Manifest& manifest, const Json& value, const std::string& path) {
  const bool has_quantities =
      path.ends_with(".resources.requests") || path.ends_with(".resources.limits") || path == "spec.hard" || path == "spec.capacity";
  if (!value.is_structured()) return;
  for (const auto& member : value.items()) {
    const std::string inner = value.is_array() ? path + "[" + member.key() + "]" : path + "." + member.key();
    check_quantities(manifest, member.value(), inner);
    if (!member.value().is_string() || !(has_quantities || inner.ends_with(".emptyDir.sizeLimit"))) continue;
    if (client::parse_quantity(boost::trim_copy(member.value().get<std::string>()))) continue;
    throw UsageError(
        manifest_error(manifest, inner + ": " + member.value().dump() + " is not a quantity; expected one such as 1Gi, 500M or 100m"));
  }
}

class InstallSource {
 public:
  InstallSource(const Scenario& scenario, std::size_t index, UserFiles& files)
      : scenario_(scenario),
        index_(index),
        entry_(scenario.install[index]),
        files_(files),
        entry_field_(install_field(index)),
        field_(entry_field_ + "." + source_key_of(entry_)) {}

  std::vector<Manifest> read() {
    Rendered rendered = render();
    std::vector<Manifest>& manifests = rendered.manifests;
    if (manifests.size() > entry_objects_max) {
      refuse("has " + std::to_string(manifests.size()) + " objects; expected at most " + std::to_string(entry_objects_max));
    }
    std::erase_if(manifests,
                  [this](const Manifest& one) { return is_skipped(entry_, one.object) || hook_of(one.object) == HelmHook::other; });
    if (manifests.empty()) refuse("has no object to install; expected at least one");
    Json objects = Json::array();
    for (Manifest& manifest : manifests) {
      if (manifest.file.empty()) {
        manifest = {std::move(manifest.object), files_.scenario_file, locate(files_.document, field_).line, nullptr, true,
                    manifest.chart_file};
      }
      check_metadata(manifest, objects.size());
      const bool is_built_in = runtime::text_at(manifest.object, {"apiVersion"}).find('.') == std::string::npos;
      if (is_built_in) check_quantities(manifest, runtime::find(manifest.object, {"spec"}), "spec");
      objects.push_back(manifest.object);
    }
    const std::string text = objects.dump(1);
    for (const std::filesystem::path& file : rendered.sources) files_.digests[digest_name(file, files_.folder)] = digest_of_user_file(file);
    if (rendered.has_remote_source) files_.digests[field_] = runtime::to_hex(runtime::sha256(text));
    if (!entry_.object && !entry_.objects && !has_helm_steps(scenario_, index_) && !may_hold_secret(objects)) {
      files_.copies[entry_field_ + ".file/objects.json"] = text + "\n";
    }
    return std::move(manifests);
  }

 private:
  [[noreturn]] void refuse(const std::string& what) const { throw UsageError(scenario_error(scenario_, field_, what)); }

  HelmChart with_earlier_kinds(HelmChart chart) const {
    chart.api_versions.insert(chart.api_versions.end(), files_.served_kinds.begin(), files_.served_kinds.end());
    for (const std::vector<Manifest>& entry : files_.install) {
      for (const Manifest& manifest : entry) {
        if (runtime::text_at(manifest.object, {"kind"}) != "CustomResourceDefinition") continue;
        const Json& spec = runtime::find(manifest.object, {"spec"});
        for (const Json& version : runtime::list_at(spec, {"versions"})) {
          const std::string name = runtime::text_at(spec, {"group"}) + "/" + runtime::text_at(version, {"name"});
          if (runtime::bool_at(version, {"served"})) {
            chart.api_versions.push_back(name + "," + name + "/" + runtime::text_at(spec, {"names", "kind"}));
          }
        }
      }
    }
    return chart;
  }

  Rendered render() const {
    if (entry_.file) {
      return render_or_recall("files", manifest_files_in(*entry_.file), Rendering::repeatable, [this] {
        return Rendered{read_files(*entry_.file)};
      }).value();
    }
    if (entry_.object || entry_.objects) return {read_written_out(entry_.object ? *entry_.object : *entry_.objects)};
    const HelmChart chart = entry_.helm ? with_earlier_kinds(first_chart_of(scenario_, index_, files_)) : HelmChart();
    auto rendered = entry_.helm ? render_chart(chart, *entry_.home(), files_.release) : render_kustomization(*entry_.kustomize);
    if (!rendered) refuse(rendered.error().message);
    for (Manifest& manifest : rendered.value().manifests) {
      if (entry_.helm && manifest.chart_file.empty()) manifest.chart_file = "templates";  // a stored rendering does not say which template
    }
    if (entry_.helm && !chart.is_remote()) {
      files_.charts[entry_field_] = {chart, identity_of_chart(chart.chart), rendered.value().manifests};
    }
    return std::move(rendered.value());
  }

  std::vector<Manifest> read_files(const std::filesystem::path& path) const {
    for (const std::filesystem::path& file : manifest_files_in(path)) {
      if (file.stem() == "kustomization") {
        refuse(file.string() + " is a kustomization; expected plain manifests, or its folder under the key `kustomize`");
      }
      if (file.filename() == "Chart.yaml") refuse(file.parent_path().string() + " is a chart; expected plain manifests, or the key `helm`");
    }
    return read_manifests(path);
  }

  std::vector<Manifest> read_written_out(const InlineJson& written) const {
    const Json json = runtime::parse_json(written.text).value();
    const Json objects = json.is_array() ? json : Json::array({json});
    std::vector<Manifest> manifests;
    for (const Json& object : objects) {
      const std::string field = json.is_array() ? field_ + "[" + std::to_string(manifests.size()) + "]" : field_;
      if (runtime::text_at(object, {"apiVersion"}).empty() || runtime::text_at(object, {"kind"}).empty()) {
        throw UsageError(scenario_error(scenario_, field, "is not a Kubernetes object; expected apiVersion, kind and metadata"));
      }
      manifests.push_back({object, files_.scenario_file, locate(files_.document, field).line});
    }
    return manifests;
  }

  /// For `generateName`, the name is chosen here, because it must be noted before the object is created.
  void check_metadata(Manifest& manifest, std::size_t number) const {
    for (const std::string key : {"name", "namespace"}) {
      const Json& value = runtime::find(manifest.object, {"metadata", key});
      if (!value.is_null() && !value.is_string()) {
        throw UsageError(manifest_error(
            manifest, "metadata." + key + ": is not text; expected a name, in quotes if YAML takes it for a number or a boolean"));
      }
    }
    if (!client::name_of(manifest.object).empty()) return;
    const std::string prefix = runtime::text_at(manifest.object, {"metadata", "generateName"});
    if (prefix.empty()) throw UsageError(manifest_error(manifest, "metadata.name: is missing; expected a name"));
    manifest.object["metadata"]["name"] = prefix + runtime::to_hex(runtime::sha256(entry_field_ + std::to_string(number))).substr(0, 8);
  }

  const Scenario& scenario_;
  std::size_t index_;
  const InstallEntry& entry_;
  UserFiles& files_;
  std::string entry_field_, field_;
};

}  // namespace

void add_install_files(Scenario& scenario, std::vector<NamedFile>& files) {
  for (std::size_t i = 0; i < scenario.install.size(); ++i) {
    InstallEntry& entry = scenario.install[i];
    if (entry.file) files.push_back({install_field(i) + ".file", &*entry.file, FileUse::manifests});
    if (entry.kustomize) files.push_back({install_field(i) + ".kustomize", &*entry.kustomize, FileUse::source});
    if (!entry.helm) continue;
    if (!entry.helm->is_remote()) files.push_back({install_field(i) + ".helm.chart", &entry.helm->chart, FileUse::source});
    for (std::size_t k = 0; k < entry.helm->values.size(); ++k) {
      files.push_back({install_field(i) + ".helm.values[" + std::to_string(k) + "]", &entry.helm->values[k], FileUse::data});
    }
    if (entry.helm->published) files.push_back({install_field(i) + ".helm.published", &*entry.helm->published, FileUse::source});
  }
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    Step& step = scenario.faults[i].step;
    if (step.chart) files.push_back({step_field(i) + ".chart", &*step.chart, FileUse::source});
    for (std::size_t k = 0; k < step.values.size(); ++k) {
      files.push_back({step_field(i) + ".values[" + std::to_string(k) + "]", &step.values[k], FileUse::data});
    }
  }
}

void read_install_sources(const Scenario& scenario, UserFiles& files) {
  for (std::size_t i = 0; i < scenario.install.size(); ++i) files.install.push_back(InstallSource(scenario, i, files).read());
  load_upgrades(scenario, files);
}

bool may_hold_secret(const Json& value) { return has_secret_name(value) || !secret_values_in(value, NameLike::kept).empty(); }

}  // namespace skidpad::scenario
