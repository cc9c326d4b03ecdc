// Chooses the samples of a project, and puts them in a namespace that its operator watches.
#include <re2/re2.h>

#include "harness/client/kubernetes/object.hpp"
#include "harness/driver/offline_api.hpp"
#include "harness/operators/init/project.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/install/granted_writes.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/install_sources.hpp"
#include "harness/scenario/install/renderers.hpp"
#include "harness/scenario/install/webhook_certificates.hpp"

namespace skidpad::operators::init {
namespace sampling {
namespace {

namespace fs = std::filesystem;
using runtime::list_at;
using runtime::text_at;
using scenario::Manifest;

constexpr int of_a_kind_max = 3;  ///< samples per kind taken from folders, which often hold dozens of variants
constexpr std::size_t samples_max = 15;

/// The watched namespaces according to the usual flags and variables, separated by commas; "" for all.
std::string configured_namespaces(const Json& deployment) {
  static const RE2 variable(".*(WATCH.*NAMESPACES?|NAMESPACES?_TO_WATCH|SCOPE_NAMESPACE)"),
      flag(R"re("--?(?:watch-?)?[nN]amespaces?(?:=|",")(?:\$\((\w+)\)|([a-z0-9][-a-z0-9,]*))")re"), names("[-a-z0-9, ]+");
  for (const Json& container : list_at(deployment, {"spec", "template", "spec", "containers"})) {
    std::string referred, listed;
    if (RE2::PartialMatch(list_at(container, {"command"}).dump() + list_at(container, {"args"}).dump(), flag, &referred, &listed) &&
        !listed.empty()) {
      return listed;
    }
    for (const Json& setting : list_at(container, {"env"})) {
      if (text_at(setting, {"name"}) != referred && !RE2::FullMatch(text_at(setting, {"name"}), variable)) continue;
      if (text_at(setting, {"valueFrom", "fieldRef", "fieldPath"}) == "metadata.namespace") return client::namespace_of(deployment);
      listed = text_at(setting, {"value"});
      std::erase(listed, ' ');
      if (RE2::FullMatch(listed, names)) return listed;
    }
  }
  return "";
}

class SampleChooser {
 public:
  explicit SampleChooser(Project& project) : project_(project) {
    for (const Json& object : project.objects) {
      anywhere_.add(object);
      defines_kinds_ |= object.contains("aggregationRule");  // such a role gets its rules only in the cluster
      if (object["kind"] != "RoleBinding") everywhere_.add(object);
    }
    for (const Json& deployment : project.operators) {
      if (watched_.empty()) watched_ = configured_namespaces(deployment);
      if (watched_.empty() && is_confined(deployment)) watched_ = client::namespace_of(deployment);
      defines_kinds_ |= everywhere_.allows(deployment, "apiextensions.k8s.io", "customresourcedefinitions");
    }
  }

  void read(const std::string& path) {
    std::error_code ignored;
    if (!fs::is_directory(path, ignored) || !scenario::kustomization_in(path).empty()) {
      return sources_.push_back({read_source("--sample", path), !fs::is_directory(path, ignored)});
    }
    std::vector<fs::path> files = scenario::manifest_files_in(path);
    // The plainest variant tends to have the shortest name, but leading numbers in names set the order.
    std::ranges::stable_sort(files, {}, [](const fs::path& file) {
      return std::isdigit(static_cast<unsigned char>(file.filename().string()[0])) != 0 ? 0 : file.string().size();
    });
    for (const fs::path& file : files) {
      try {
        if (file.stem() != "kustomization") sources_.push_back({read_source("--sample", file), false});
      } catch (const UsageError& error) {
        left_out_.emplace_back(error.what());
      }
    }
  }

  void choose(const std::string& option) {
    for (const Given& given : sources_) {
      for (const Manifest& manifest : given.source.manifests) {
        has_custom_ |= !is_built_in(manifest.object);
        if (!is_built_in(manifest.object) && project_.kind_of(manifest.object) != nullptr) served_samples_ += manifest.object.dump();
      }
    }
    for (Given& given : sources_) take(std::move(given.source), given.is_named);
    if (project_.samples.empty()) {
      refuse_option(option, left_out_.empty() ? "has no sample; expected an object that the operator acts on"
                                              : "has no usable sample: " + left_out_.front());
    }
    std::ranges::stable_partition(project_.samples, [this](const Sample& sample) { return project_.kind_of(sample.object) != nullptr; });
    for (const std::string& reason : left_out_) project_.notes.push_back("Left out " + reason.substr(0, reason.find("; expected")) + ".");
  }

 private:
  struct Given {
    Source source;
    bool is_named;  ///< a file on the command line
  };

  /// Whether the operator's permissions on custom resources are limited to a namespace.
  bool is_confined(const Json& deployment) const {
    const auto has_rights = [&](const scenario::GrantedWrites& writes) {
      return std::ranges::any_of(project_.kinds, [&](const ServedKind& kind) {
        return kind.is_custom && (writes.allows(deployment, kind.type.group, kind.type.plural) ||
                                  writes.allows(deployment, kind.type.group, kind.type.plural + "/status"));
      });
    };
    const bool is_bound_everywhere =
        std::ranges::any_of(project_.objects, [](const Json& object) { return object["kind"] == "ClusterRoleBinding"; });
    return !is_bound_everywhere || (has_rights(anywhere_) && !has_rights(everywhere_));
  }

  bool is_built_in(const Json& object) const {
    const ServedKind* kind = project_.kind_of(object);
    return kind != nullptr ? !kind->is_custom : scenario::is_stood_in_for(object, {}, {});
  }

  std::string home() const { return watched_.substr(0, watched_.find(',')); }

  Json placed(Json object) const {
    if (client::name_of(object).empty()) object["metadata"]["name"] = text_at(object, {"metadata", "generateName"}) + "sample";
    const ServedKind* kind = project_.kind_of(object);
    if (kind != nullptr && !kind->type.namespaced()) {
      object["metadata"].erase("namespace");
    } else if (!watched_.empty() && ("," + watched_ + ",").find("," + client::namespace_of(object) + ",") == std::string::npos) {
      object["metadata"]["namespace"] = home();
    }
    return object;
  }

  /// The file, if applying it creates this sample and no other.
  std::string file_with(const Json& sample, const std::string& file) const {
    std::vector<Manifest> manifests = file.empty() ? std::vector<Manifest>() : scenario::read_manifests(file);
    std::erase_if(manifests, [this](const Manifest& manifest) {
      return manifest.object["kind"] == "Namespace" ||
             (has_custom_ && is_built_in(manifest.object) && project_.kind_of(manifest.object) != nullptr);
    });
    if (manifests.size() != 1) return "";
    Json& written = manifests.front().object;
    if (client::namespace_of(written).empty() && !client::namespace_of(sample).empty()) {
      written["metadata"]["namespace"] = client::namespace_of(sample);
    }
    return written == sample ? file : "";
  }

  /// Why the API server would refuse the object; "" if it will accept it. The operator may define the object's kind when it starts, or for
  /// another sample.
  std::string flaw_of(const Json& object, bool is_named) const {
    if (const ServedKind* kind = project_.kind_of(object)) {
      const auto admitted = driver::admit_custom_resource(object, Json(), kind->schema);
      return admitted ? "" : admitted.error().message + "; expected an object that its CRD accepts";
    }
    const bool may_come =
        defines_kinds_ && (is_named || served_samples_.empty() || served_samples_.find(object["kind"].dump()) != std::string::npos);
    const bool has_other_version =
        std::ranges::any_of(project_.kinds, [&](const ServedKind& kind) { return kind.is_custom && object["kind"] == kind.type.kind; });
    return may_come && !has_other_version
               ? ""
               : "nothing serves its kind in " + text_at(object, {"apiVersion"}) + "; expected its CRD after --install";
  }

  void offer(const Manifest& manifest, bool is_named) {
    const Json object = placed(manifest.object);
    int& of_its_kind = counts_[text_at(object, {"kind"})];
    std::string flaw = flaw_of(object, is_named);
    if (!flaw.empty() && is_named && project_.kind_of(object) != nullptr) throw UsageError(scenario::manifest_error(manifest, flaw));
    if (flaw.empty() && (project_.samples.size() == samples_max || (!is_named && of_its_kind >= of_a_kind_max))) {
      flaw = "there are enough samples for one scenario";
    }
    if (flaw.empty() && !identities_.insert(scenario::object_identity(object)).second) flaw = "an earlier sample has its name";
    if (!flaw.empty()) return left_out_.push_back(scenario::manifest_error(manifest, flaw));
    ++of_its_kind;
    project_.samples.push_back({object, file_with(object, manifest.file)});
    if (project_.samples.back().file.empty() && scenario::may_hold_secret(object)) {
      project_.notes.push_back("The copy of " + scenario::manifest_title(object) +
                               " in this scenario may hold a secret. Check it before you share the file.");
    }
  }

  /// Without custom resources, the operator is assumed to act on the built-in objects. A Secret is never written out.
  bool is_sample(const Manifest& manifest) const {
    if (has_custom_) return !is_built_in(manifest.object);
    return manifest.object["kind"] != "Namespace" &&
           (manifest.object["kind"] != "Secret" || !file_with(placed(manifest.object), manifest.file).empty());
  }

  void take(Source source, bool is_named) {
    const std::size_t before = project_.samples.size();
    std::set<std::size_t> offered;
    for (std::size_t i = 0; i < source.manifests.size(); ++i) {
      const Manifest& manifest = source.manifests[i];
      if (!runtime::find(manifest.object, {"metadata"}).is_object()) {
        left_out_.push_back(scenario::manifest_error(manifest, "metadata.name: is missing; expected a name"));
      } else if (is_sample(manifest)) {
        offer(manifest, is_named);
      } else {
        continue;
      }
      offered.insert(i);
    }
    if (!offered.empty() && project_.samples.size() == before) return;
    if (!watched_.empty()) source.entry.namespace_name = home();
    source.entry.is_awaited = false;  // these objects may wait for a sample, as a claim waits for its first pod
    project_.add(std::move(source), offered);
  }

  Project& project_;
  scenario::GrantedWrites anywhere_, everywhere_;
  std::string watched_, served_samples_;
  bool defines_kinds_ = false, has_custom_ = false;
  std::vector<Given> sources_;
  std::vector<std::string> left_out_;
  std::map<std::string, int> counts_;
  std::set<std::string> identities_;
};

}  // namespace
}  // namespace sampling

void add_samples(Project& project, const std::vector<std::string>& paths) {
  sampling::SampleChooser chooser(project);
  for (const std::string& path : paths) chooser.read(path);
  chooser.choose("--sample " + runtime::joined(paths, ", "));
}

}  // namespace skidpad::operators::init
