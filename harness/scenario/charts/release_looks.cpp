#include "harness/scenario/charts/release_looks.hpp"

#include <re2/re2.h>

#include "harness/fault/asking_again.hpp"
#include "harness/history/subject_events.hpp"
#include "harness/scenario/charts/chart_values.hpp"
#include "harness/scenario/charts/claim_mounts.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/subjects/subject_board.hpp"

namespace skidpad::scenario {
namespace release_looks {
namespace {

using runtime::list_at;
using runtime::text_at;

const Manifest* find_object(const std::vector<Manifest>& manifests, const Json& object) {
  const auto found = std::ranges::find(manifests, subject_id(object), [](const Manifest& one) { return subject_id(one.object); });
  return found == manifests.end() ? nullptr : &*found;
}

bool has_certificate(const std::string& value) { return value.find("-----BEGIN CERTIFICATE") != std::string::npos; }

bool is_part_of_certificate(const std::map<std::string, std::string>& values, const std::string& value) {
  const auto holds_one = [](const auto& entry) { return has_certificate(entry.second); };
  return value.starts_with("-----BEGIN ") && std::ranges::any_of(values, holds_one);
}

/// Hashes of the same password differ, because each has its own salt.
std::string without_salted_hashes(std::string value) {
  static const RE2 hash(R"(\$2[abxy]\$\d\d\$[./A-Za-z0-9]{53})");
  RE2::GlobalReplace(&value, hash, "");
  return value;
}

/// The object's earlier version. If the new chart version renames it, this is an object of the same kind that had this key and is no longer
/// rendered.
const Manifest* predecessor_of(const Json& object, const std::string& key, const std::vector<Manifest>& before,
                               const std::vector<Manifest>& rendered) {
  if (const Manifest* same = find_object(before, object)) return same;
  const auto found = std::ranges::find_if(before, [&](const Manifest& one) {
    return one.object["kind"] == object["kind"] && passwords_in(one.object).contains(key) && find_object(rendered, one.object) == nullptr;
  });
  return found == before.end() ? nullptr : &*found;
}

/// Finds generated values that have disappeared while the new version generates a value under a new key.
std::vector<history::ChartFate> generated_under_other_keys(const std::vector<Manifest>& before, const std::vector<Manifest>& after,
                                                           const std::vector<Manifest>& rendered, const LoadedChart& from,
                                                           const LoadedChart& to) {
  std::set<std::string> new_keys, values;
  for (const Manifest& manifest : after) {
    for (const auto& [key, value] : passwords_in(manifest.object)) new_keys.insert(key), values.insert(value);
  }
  bool generates_another = false;
  for (const Manifest& manifest : rendered) {
    for (const auto& [key, value] : passwords_in(manifest.object)) {
      const bool is_generated = to.generated.contains(value_name(manifest.object, key)) && !value.starts_with("-----BEGIN ");
      const Manifest* const earlier = is_generated ? predecessor_of(manifest.object, key, before, rendered) : nullptr;
      generates_another |= is_generated && (earlier == nullptr || !passwords_in(earlier->object).contains(key));
    }
  }
  std::vector<history::ChartFate> lost;
  for (const Manifest& manifest : generates_another ? before : std::vector<Manifest>()) {
    const std::map<std::string, std::string> then = passwords_in(manifest.object);
    const Manifest* const same = find_object(after, manifest.object);
    for (const auto& [key, value] : then) {
      const bool has_key = same != nullptr ? passwords_in(same->object).contains(key) : new_keys.contains(key);
      const bool is_password = from.generated.contains(value_name(manifest.object, key)) && !is_part_of_certificate(then, value);
      if (is_password && !has_key && !values.contains(value)) lost.push_back({chart_object(manifest), key, "deleted"});
    }
  }
  return lost;
}

/// The keys of generated values that have changed, and that nothing marks as passwords.
std::vector<std::string> other_renewed_values(const Json& before, const Json& after, const LoadedChart& chart) {
  const ChartValues passwords = passwords_in(before), now = all_values_in(after);
  std::vector<std::string> keys;
  for (const auto& [key, value] : all_values_in(before)) {
    const bool has_changed = now.contains(key) && now.at(key) != value;
    if (has_changed && !passwords.contains(key) && chart.generated.contains(value_name(before, key))) keys.push_back(key);
  }
  return keys;
}

/// Whether Kubernetes or skidpad created the object, or it is deleted with its owner.
bool is_nobodys_leftover(const Json& object) {
  const std::string kind = text_at(object, {"kind"}), name = client::name_of(object);
  const auto is_ours = [](const Json& entry) { return text_at(entry, {"manager"}) == "skidpad"; };
  return kind == "Event" || kind == "Lease" || kind.ends_with("Metrics") || (kind == "ServiceAccount" && name == "default") ||
         name == "kube-root-ca.crt" || !list_at(object, {"metadata", "ownerReferences"}).empty() ||
         std::ranges::any_of(list_at(object, {"metadata", "managedFields"}), is_ours);
}

bool is_kept_on_purpose(const Manifest& left, const std::vector<Manifest>& manifests) {
  const auto made_it = [&left](const Manifest& one) { return one.object["kind"] == "StatefulSet" && uses_claim(one.object, left.object); };
  const bool is_claim_of_set =
      left.object["kind"] == "PersistentVolumeClaim" && left.chart_file.empty() && std::ranges::any_of(manifests, made_it);
  const bool is_test = is_hook_for(left.object, "test") && !is_hook_for(left.object, "pre-") && !is_hook_for(left.object, "post-");
  return client::annotation(left.object, "helm.sh/resource-policy") == "keep" || is_claim_of_set || is_test || is_of_crds_folder(left);
}

}  // namespace
}  // namespace release_looks

bool asks_for(const RunContext& run, const char* guarantee) {
  return std::ranges::count(run.plan.scenario.expect.guarantees, guarantee) > 0;
}

history::ChartObject chart_object(const Manifest& manifest) { return {subject_id(manifest.object), manifest.chart_file}; }

bool is_of_crds_folder(const Manifest& manifest) {
  const std::string path = "/" + manifest.chart_file;
  return path.find("/crds/") != std::string::npos && path.find("/templates/") == std::string::npos;
}

Task<runtime::Result<std::vector<Manifest>>> ReleaseLooks::live(std::vector<Manifest> manifests) {
  std::vector<Manifest> found;
  std::set<std::string> asked;
  for (Manifest& manifest : manifests) {
    if (client::name_of(manifest.object).empty() || !asked.insert(object_identity(manifest.object)).second) continue;
    const auto type = co_await applier_.type_of(manifest.object);
    if (!type && is_bad_kind(type.error())) continue;
    if (!type) co_return type.error();
    const auto ask = [&] { return run_.admin->get(type.value(), client::namespace_of(manifest.object), client::name_of(manifest.object)); };
    auto now = co_await fault::ask_until_answered(run_.runtime, ask);
    if (!now && now.error().code == runtime::ErrorCode::not_found) continue;
    CO_TRY(manifest.object, std::move(now));
    found.push_back(std::move(manifest));
  }
  co_return found;
}

Task<runtime::Result<std::vector<Manifest>>> ReleaseLooks::claims_of(const std::vector<Manifest>& manifests) {
  std::set<std::string> namespaces;
  for (const Manifest& manifest : manifests) namespaces.insert(client::namespace_of(manifest.object));
  namespaces.erase("");
  std::vector<Manifest> used;
  for (const std::string& name : namespaces) {
    client::ListOptions options;
    options.namespace_name = name;
    const auto ask = [&] { return run_.admin->list_all(client::types::persistent_volume_claims, options); };
    CO_TRY(const client::ObjectList listed, co_await fault::ask_until_answered(run_.runtime, ask));
    for (const client::ObjectPointer& item : listed.items) {
      Json claim = *item;
      claim.update({{"apiVersion", "v1"}, {"kind", "PersistentVolumeClaim"}});
      const Manifest* const defined = release_looks::find_object(manifests, claim);
      const auto user = std::ranges::find_if(manifests, [&claim](const Manifest& one) { return uses_claim(one.object, claim); });
      if (defined == nullptr && user == manifests.end()) continue;
      used.push_back({.object = std::move(claim), .chart_file = (defined != nullptr ? *defined : *user).chart_file});
    }
  }
  co_return used;
}

history::PasswordsCompared ReleaseLooks::compare_values(const std::vector<Manifest>& before, const std::vector<Manifest>& after,
                                                        const std::vector<Manifest>& rendered, const LoadedChart& from,
                                                        const LoadedChart& to) {
  using namespace release_looks;
  const auto counts = [&](const std::string& name) {
    return to.generated.contains(name) || from.generated.contains(name) || (to.chart == from.chart && name.starts_with("Secret/"));
  };
  history::PasswordsCompared compared;
  compared.values = generated_under_other_keys(before, after, rendered, from, to);
  for (const Manifest& manifest : rendered) {
    const Manifest* const live = find_object(after, manifest.object);
    std::map<std::string, std::string> now = live != nullptr ? passwords_in(live->object) : std::map<std::string, std::string>();
    bool has_new_certificate = false;
    for (const auto& [key, unused] : passwords_in(manifest.object)) {
      const Manifest* const earlier =
          counts(value_name(manifest.object, key)) ? predecessor_of(manifest.object, key, before, rendered) : nullptr;
      std::map<std::string, std::string> then = earlier != nullptr ? passwords_in(earlier->object) : std::map<std::string, std::string>();
      if (then[key].empty()) continue;
      const bool is_there = now.contains(key), is_same = is_there && without_salted_hashes(now[key]) == without_salted_hashes(then[key]);
      if (is_there && is_part_of_certificate(then, then[key])) has_new_certificate |= !is_same;
      else compared.values.push_back({chart_object(manifest), key, is_same ? "kept" : (is_there ? "changed" : "deleted")});
    }
    const history::Untested renewed{.why = "each upgrade generates a new certificate, which running pods may not trust"};
    if (has_new_certificate) run_.recorder.event(run_.now(), manifest_title(manifest.object), renewed);
    const Manifest* const same = find_object(before, manifest.object);
    if (same == nullptr || live == nullptr) continue;
    for (const std::string& key : other_renewed_values(same->object, live->object, to)) {
      const history::Untested unknown{.why =
                                          "each upgrade generates " + key + " anew, which is a mistake if it is a password or an identity"};
      run_.recorder.event(run_.now(), manifest_title(manifest.object), unknown);
    }
  }
  return compared;
}

Task<runtime::Result<history::ClaimsCompared>> ReleaseLooks::compare_claims(const std::vector<Manifest>& before,
                                                                            const std::vector<Manifest>& first,
                                                                            const std::vector<Manifest>& manifests) {
  CO_TRY(const std::vector<Manifest> after, co_await live(before));
  history::ClaimsCompared compared;
  for (const Manifest& claim : before) {
    const Manifest* const now = release_looks::find_object(after, claim.object);
    const bool is_gone = now == nullptr || client::is_deleting(now->object) || client::uid_of(now->object) != client::uid_of(claim.object);
    const bool is_bound = runtime::text_at(claim.object, {"status", "phase"}) == "Bound";
    const bool is_dropped = is_bound && !is_still_mounted(claim.object, first, manifests);
    compared.claims.push_back({chart_object(claim), "", is_gone ? "deleted" : (is_dropped ? "unused" : "kept")});
  }
  co_return compared;
}

Task<runtime::Result<std::vector<Json>>> ReleaseLooks::everything_around(std::string namespace_name) {
  using runtime::list_at, runtime::text_at;
  static const std::set<std::string> of_cluster{"ClusterRole",  "ClusterRoleBinding", "MutatingWebhookConfiguration",  "PriorityClass",
                                                "StorageClass", "IngressClass",       "ValidatingWebhookConfiguration"};
  const bool has_own_namespace = namespace_name != run_.plan.workload_namespace && namespace_name != "kube-system";
  std::vector<Json> objects;
  if (run_.driver.existing() != nullptr) co_return objects;
  const auto read = [this](std::string path) { return run_.admin->raw("GET", std::move(path)); };
  CO_TRY(const std::string groups_text, co_await read("/apis"));
  CO_TRY(const Json groups, runtime::parse_json(groups_text));
  std::vector<std::string> versions{"v1"};
  for (const Json& group : list_at(groups, {"groups"})) versions.push_back(text_at(group, {"preferredVersion", "groupVersion"}));
  for (const std::string& version : versions) {
    const std::string root = (version == "v1" ? "/api/" : "/apis/") + version;
    const auto served_text = co_await read(root);
    if (!served_text) continue;  // an aggregated API whose server is gone
    CO_TRY(const Json served, runtime::parse_json(served_text.value()));
    for (const Json& resource : list_at(served, {"resources"})) {
      const std::string kind = text_at(resource, {"kind"});
      const Json& verbs = list_at(resource, {"verbs"});
      const bool is_namespaced = runtime::bool_at(resource, {"namespaced"}),
                 is_stored = std::find(verbs.begin(), verbs.end(), "watch") != verbs.end();
      if (!is_stored || (is_namespaced ? !has_own_namespace : !of_cluster.contains(kind))) continue;
      const std::string path = root + (is_namespaced ? "/namespaces/" + namespace_name : "") + "/" + text_at(resource, {"name"});
      CO_TRY(const std::string text, co_await read(path));
      CO_TRY(const Json listed, runtime::parse_json(text));
      for (const Json& item : list_at(listed, {"items"})) objects.emplace_back(item).update({{"apiVersion", version}, {"kind", kind}});
    }
  }
  co_return objects;
}

Task<runtime::Result<void>> ReleaseLooks::remember_others(std::string namespace_name) {
  CO_TRY(const std::vector<Json> objects, co_await everything_around(std::move(namespace_name)));
  for (const Json& object : objects) others_.insert(client::uid_of(object));
  co_return runtime::success();
}

Task<runtime::Result<history::ReleaseLeft>> ReleaseLooks::leftovers(const std::vector<Manifest>& manifests, std::string release,
                                                                    std::string namespace_name) {
  using namespace release_looks;
  CO_TRY(std::vector<Manifest> left, co_await live(manifests));
  CO_TRY(const std::vector<Json> around, co_await everything_around(std::move(namespace_name)));
  for (const Json& object : around) {
    const bool is_record = text_at(object, {"type"}).starts_with("helm.sh/");
    const std::string owner =
        is_record ? text_at(client::labels_of(object), {"name"}) : client::annotation(object, "meta.helm.sh/release-name");
    if (others_.contains(client::uid_of(object)) || is_nobodys_leftover(object) || (!owner.empty() && owner != release)) continue;
    if (find_object(left, object) == nullptr) left.push_back({object});
  }
  history::ReleaseLeft found;
  for (const Manifest& one : left) {
    (is_kept_on_purpose(one, manifests) ? found.kept : found.objects).push_back(chart_object(one));
    found.is_going |= client::is_deleting(one.object);
  }
  co_return found;
}

}  // namespace skidpad::scenario
