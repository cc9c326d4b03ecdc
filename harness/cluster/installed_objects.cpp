#include "harness/cluster/installed_objects.hpp"

#include <set>

#include "harness/runtime/joined.hpp"

namespace skidpad::cluster {
namespace uninstalling {
namespace {

using client::KubernetesClient;
using runtime::ErrorCode;
using runtime::list_at;
using runtime::Result;
using runtime::Task;
using runtime::text_at;
using namespace std::chrono_literals;

constexpr char mark[] = "skidpad.dev/installed-by";
constexpr std::string_view note_prefix = "installed.skidpad.dev/";
constexpr char claim_mark[] = "skidpad.dev/claim-of";
constexpr char claims_of[] = "/";  ///< prefix of a StatefulSet's name; the entry then stands for its claims

constexpr char unmarked = '%';     ///< prefix for an object without the mark; no real name contains it

constexpr runtime::Duration finalizers_patience = 30s;  ///< wait for the installed operators' finalizers, then remove them
constexpr runtime::Duration objects_patience = 2min;  ///< wait for the objects of one note to be deleted

struct LiveObject {
  std::string path;
  Json object;
};
using LiveObjects = std::vector<LiveObject>;

bool has_claim_templates(const Json& object) {
  return text_at(object, {"kind"}) == "StatefulSet" && !list_at(object, {"spec", "volumeClaimTemplates"}).empty();
}
bool runs_pods(const LiveObject& live) { return live.path.starts_with("/apis/apps/") || live.path.starts_with("/apis/batch/"); }
bool is_admission(const LiveObject& live) { return live.path.starts_with("/apis/admissionregistration.k8s.io/"); }
bool is_definition(const LiveObject& live) { return live.path.starts_with("/apis/apiextensions.k8s.io/"); }

/// In the stored version, which needs no conversion webhook.
client::ResourceType type_defined_by(const Json& definition) {
  std::string version;
  for (const Json& one : list_at(definition, {"spec", "versions"})) {
    if (runtime::bool_at(one, {"served"}) && (version.empty() || runtime::bool_at(one, {"storage"}))) version = text_at(one, {"name"});
  }
  return {text_at(definition, {"spec", "group"}), version, text_at(definition, {"spec", "names", "plural"}),
          text_at(definition, {"spec", "names", "kind"}), client::Scope::namespaced};
}

std::string in_words(const LiveObject& live) {
  const Json& finalizers = list_at(live.object, {"metadata", "finalizers"});
  return text_at(live.object, {"kind"}) + " " + client::key_of(live.object) +
         (finalizers.empty() ? "" : " with the finalizers " + finalizers.dump());
}

class Removal {
 public:
  Removal(KubernetesClient& api, const Json& run_namespace) : api_(api), run_(client::name_of(run_namespace)) {
    for (const auto& entry : client::annotations_of(run_namespace).items()) {
      if (!entry.key().starts_with(note_prefix)) continue;
      if (auto note = runtime::parse_json(client::annotation(run_namespace, entry.key()))) notes_[entry.key()] = std::move(note.value());
    }
  }

  std::size_t deleted_count() const { return deleted_.size(); }

  Task<Result<void>> remove_all() {
    if (notes_.empty()) co_return runtime::success();
    CO_TRY(const LiveObjects all, co_await find_all());
    LiveObjects webhooks;
    for (const LiveObject& live : all) {
      if (is_admission(live)) webhooks.push_back(live);
      if (is_definition(live)) own_types_.push_back(type_defined_by(live.object));
      if (text_at(live.object, {"kind"}) == "Namespace") own_namespaces_.insert(client::name_of(live.object));
    }
    CO_TRY(co_await remove(std::move(webhooks)));
    for (const auto& note : notes_) {
      CO_TRY(co_await undo(note.second));
    }
    co_return co_await look_for_leftovers();
  }

 private:
  /// Null if it is not there.
  Task<Result<Json>> read(std::string path) {
    const auto text = co_await api_.raw("GET", path);
    if (text) co_return runtime::parse_json(text.value());
    if (text.error().code == ErrorCode::not_found) co_return Json();
    co_return text.error();
  }

  Task<Result<void>> find_named(std::string collection, std::string name, LiveObjects& found) {
    const bool needs_no_mark = name.starts_with(unmarked);
    if (needs_no_mark) name.erase(0, 1);
    const std::string path = name.starts_with(claims_of) ? collection : collection + "/" + runtime::percent_encode(name);
    const auto answer = co_await read(path);
    // If the conversion webhook is broken, the object is deleted later as an instance of its CustomResourceDefinition.
    if (!answer && answer.error().message.find("conversion webhook") != std::string::npos) co_return runtime::success();
    if (!answer) co_return answer.error();
    if (is_installed_by(answer.value(), run_) || (needs_no_mark && !answer.value().is_null())) found.push_back({path, answer.value()});
    for (const Json& claim : list_at(answer.value(), {"items"})) {
      if (!is_installed_by(claim, run_) || name != claims_of + client::annotation(claim, claim_mark)) continue;
      found.push_back({collection + "/" + client::name_of(claim), claim});
      found.back().object["kind"] = "PersistentVolumeClaim";
    }
    co_return runtime::success();
  }

  Task<Result<void>> find_noted(const Json& note, LiveObjects& found) {
    for (const auto& collection : note.items()) {
      for (const Json& name : collection.value()) {
        if (!name.is_string()) continue;
        CO_TRY(co_await find_named(collection.key(), name.get<std::string>(), found));
      }
    }
    co_return runtime::success();
  }

  Task<Result<LiveObjects>> find_all() {
    LiveObjects found;
    for (const auto& note : notes_) {
      CO_TRY(co_await find_noted(note.second, found));
    }
    co_return found;
  }

  Task<Result<void>> undo(const Json& note) {
    LiveObjects objects;
    CO_TRY(co_await find_noted(note, objects));
    if (std::ranges::any_of(objects, runs_pods) || std::ranges::any_of(objects, is_definition)) {
      CO_TRY(co_await remove_instances());
    }
    // Claims are deleted last, because a StatefulSet would create them again.
    const bool has_claims =
        std::erase_if(objects, [](const LiveObject& live) { return !client::annotation(live.object, claim_mark).empty(); }) > 0;
    CO_TRY(co_await remove(std::exchange(objects, LiveObjects())));
    if (!has_claims) co_return runtime::success();
    CO_TRY(co_await find_noted(note, objects));
    co_return co_await remove(std::move(objects));
  }

  /// Deletes all instances of the installed CustomResourceDefinitions, including those that the operators created.
  Task<Result<void>> remove_instances() {
    LiveObjects instances;
    for (const client::ResourceType& type : own_types_) {
      const auto listed = co_await read(type.path(""));
      if (!listed) continue;  // then its definition stays, and is reported
      for (const Json& object : list_at(listed.value(), {"items"})) {
        instances.push_back({type.path(client::namespace_of(object), client::name_of(object)), object});
      }
    }
    co_return co_await remove(std::move(instances));
  }

  /// Whether the finalizer belongs to an operator that the run installed, and that will never come back.
  bool is_own_finalizer(const LiveObject& live, const std::string& finalizer) const {
    return std::ranges::any_of(own_types_, [&](const client::ResourceType& type) {
      return finalizer.find(type.group) != std::string::npos ||
             (live.path.starts_with("/apis/" + type.group + "/") && text_at(live.object, {"kind"}) == type.kind);
    });
  }

  Task<void> drop_own_finalizers(const LiveObject& live) {
    const Json& finalizers = list_at(live.object, {"metadata", "finalizers"});
    Json kept = Json::array();
    for (const Json& finalizer : finalizers) {
      if (!is_own_finalizer(live, finalizer.get<std::string>())) kept.push_back(finalizer);
    }
    if (kept.size() == finalizers.size()) co_return;
    const Json patch = {{"metadata", {{"finalizers", kept}, {"resourceVersion", client::resource_version_of(live.object)}}}};
    (void)co_await api_.raw("PATCH", live.path, patch.dump(), "application/merge-patch+json");
  }

  /// Returns whether the object is gone. A refused request is retried at the next call.
  Task<Result<bool>> advance(LiveObject& live, bool is_overdue) {
    const std::string uid = client::uid_of(live.object);
    if (!client::is_deleting(live.object)) {
      const Json options = {{"apiVersion", "v1"},
                            {"kind", "DeleteOptions"},
                            {"preconditions", {{"uid", uid}}},
                            {"propagationPolicy", runs_pods(live) ? "Foreground" : "Background"}};
      const auto answer = co_await api_.raw("DELETE", live.path, options.dump());
      if (answer) deleted_.insert(uid);
    } else if (is_overdue) {
      co_await drop_own_finalizers(live);
    }
    CO_TRY(live.object, co_await read(live.path));
    co_return client::uid_of(live.object) != uid;
  }

  Task<Result<void>> remove(LiveObjects objects) {
    const runtime::Instant began = api_.runtime().now();
    while (!objects.empty() && api_.runtime().now() < began + objects_patience) {
      LiveObjects staying;
      for (LiveObject& live : objects) {
        CO_TRY(const bool is_gone, co_await advance(live, api_.runtime().now() >= began + finalizers_patience));
        if (!is_gone) staying.push_back(std::move(live));
      }
      objects = std::move(staying);
      if (!objects.empty()) co_await api_.runtime().sleep_for(250ms);
    }
    co_return runtime::success();
  }

  Task<Result<void>> look_for_leftovers() {
    CO_TRY(const LiveObjects staying, co_await find_all());
    std::set<std::string> left;
    for (const LiveObject& live : staying) left.insert(in_words(live));
    const auto volumes = co_await read(client::types::persistent_volumes.path(""));  // not every user may list them
    const Json listed = volumes ? volumes.value() : Json();
    for (const Json& volume : list_at(listed, {"items"})) {
      const bool was_ours = deleted_.contains(text_at(volume, {"spec", "claimRef", "uid"})) ||
                            own_namespaces_.contains(text_at(volume, {"spec", "claimRef", "namespace"}));
      if (was_ours && text_at(volume, {"spec", "persistentVolumeReclaimPolicy"}) == "Retain") {
        left.insert("PersistentVolume " + client::name_of(volume) + " with the reclaim policy Retain");
      }
    }
    if (left.empty()) co_return runtime::success();
    co_return runtime::Error(ErrorCode::invalid,
                             "installed and not removed: " + runtime::joined(std::vector(left.begin(), left.end()), ", "));
  }

  KubernetesClient& api_;
  std::string run_;
  std::map<std::string, Json, std::greater<>> notes_;  ///< the latest first
  std::vector<client::ResourceType> own_types_;
  std::set<std::string> own_namespaces_;
  std::set<std::string> deleted_;  ///< UIDs
};

}  // namespace
}  // namespace uninstalling

void mark_as_installed(Json& object, const std::string& run_namespace) {
  object["metadata"]["annotations"][uninstalling::mark] = run_namespace;
  if (!uninstalling::has_claim_templates(object)) return;
  for (Json& claim : object["spec"]["volumeClaimTemplates"]) {
    claim["metadata"]["annotations"].update({{uninstalling::mark, run_namespace}, {uninstalling::claim_mark, client::name_of(object)}});
  }
}

bool is_installed_by(const Json& object, const std::string& run_namespace) {
  return client::annotation(object, uninstalling::mark) == run_namespace;
}

void InstallNote::add(const client::ResourceType& type, const Json& object) {
  names_[type.path(client::namespace_of(object))].push_back(client::name_of(object));
  if (uninstalling::has_claim_templates(object)) {
    names_[client::types::persistent_volume_claims.path(client::namespace_of(object))].push_back(uninstalling::claims_of +
                                                                                                 client::name_of(object));
  }
}

void InstallNote::add_unmarked(const client::ResourceType& type, const Json& object) {
  add(type, object);
  names_[type.path(client::namespace_of(object))].back() = uninstalling::unmarked + client::name_of(object);
}

runtime::Task<runtime::Result<void>> InstallNote::write_down(client::KubernetesClient& api, std::string run_namespace,
                                                             runtime::Duration time) const {
  if (names_.empty()) co_return runtime::success();
  const std::string digits = std::to_string(time.count());
  Json patch;
  patch["metadata"]["annotations"][std::string(uninstalling::note_prefix) + std::string(19 - digits.size(), '0') + digits] = names_.dump();
  const auto patched = co_await api.patch(client::types::namespaces, "", run_namespace, client::PatchType::merge, std::move(patch));
  if (!patched) co_return runtime::wrap(patched.error(), "noting what is installed");
  co_return runtime::success();
}

runtime::Task<runtime::Result<void>> remove_installed(client::KubernetesClient& api, Json run_namespace, std::vector<std::string>& undone) {
  uninstalling::Removal removal(api, run_namespace);
  const auto removed = co_await removal.remove_all();
  if (removal.deleted_count() > 0) {
    undone.push_back("installation of " + std::to_string(removal.deleted_count()) +
                     (removal.deleted_count() == 1 ? " object" : " objects"));
  }
  co_return removed;
}

}  // namespace skidpad::cluster
