#include "fakes/kube_controller_manager/controller_history.hpp"

#include <boost/algorithm/string/replace.hpp>

#include "fakes/kube_controller_manager/pod_control.hpp"
#include "harness/runtime/json_text.hpp"

namespace skidpad::fakes::kube_controller_manager {

namespace {

/// The revisions of StatefulSets have a label of their own; those of DaemonSets have that of their pods.
const std::string state_hash_label = "controller.kubernetes.io/hash";

/// Escaped as Go does it. The API server compares the data as text, and would refuse every later patch of data that was written otherwise.
Task<Result<Json>> write_revision(client::KubernetesClient& client, Json revision) {
  const ResourceType& type = types::controller_revisions;
  revision["apiVersion"] = type.api_version();
  revision["kind"] = type.kind;
  std::string body = runtime::json_text(revision);
  for (const auto& [sign, escaped] : {std::pair("<", "\\u003c"), {">", "\\u003e"}, {"&", "\\u0026"}}) boost::replace_all(body, sign, escaped);
  const bool is_new = client::uid_of(revision).empty();
  const std::string method = is_new ? "POST" : "PUT", path = type.path(client::namespace_of(revision), is_new ? "" : client::name_of(revision));
  CO_TRY(const std::string answer, co_await client.raw(method, path, std::move(body)));
  co_return runtime::parse_json(answer);
}

}  // namespace

Json revision_data(const Json& owner) {
  Json data = Json::object();
  data["spec"]["template"] = find(owner, {"spec", "template"});
  data["spec"]["template"]["$patch"] = "replace";
  return data;
}

std::string revision_hash(const Json& owner, std::int64_t collision_count) { return template_hash(revision_data(owner), collision_count); }

std::string hash_of(const Json& revision) {
  const std::string hash = text_at(revision, {"metadata", "labels", controller_revision_hash_label});
  return hash.empty() ? text_at(revision, {"metadata", "labels", state_hash_label}) : hash;
}

Task<Result<History>> sync_history(client::KubernetesClient& client, ResourceType owner_type, ObjectPointer owner,
                                   std::vector<ObjectPointer> revisions) {
  History history;
  history.all = std::move(revisions);
  const auto by_number = [](const ObjectPointer& a, const ObjectPointer& b) {
    return integer_at(*a, {"revision"}) < integer_at(*b, {"revision"});
  };
  std::stable_sort(history.all.begin(), history.all.end(), by_number);
  const std::int64_t number_max = history.all.empty() ? 0 : integer_at(*history.all.back(), {"revision"});
  const Json data = revision_data(*owner);
  for (ObjectPointer& revision : history.all) {
    if (find(*revision, {"data"}) != data) continue;
    if (integer_at(*revision, {"revision"}) < number_max) {
      // A rollback: the old revision becomes the newest one.
      Json renumbered = *revision;
      renumbered["revision"] = number_max + 1;
      auto updated = co_await write_revision(client, std::move(renumbered));
      if (!updated) co_return updated.error();
      revision = std::make_shared<const Json>(std::move(updated.value()));
    }
    history.current = revision;
    break;
  }
  if (history.current == nullptr) {
    const std::string hash = revision_hash(*owner, integer_at(*owner, {"status", "collisionCount"}));
    Json revision = Json::object();
    Json& metadata = revision["metadata"];
    metadata["name"] = client::name_of(*owner) + "-" + hash;
    metadata["namespace"] = client::namespace_of(*owner);
    metadata["labels"] = find(*owner, {"spec", "template", "metadata", "labels"});
    metadata["labels"][owner_type.kind == "StatefulSet" ? state_hash_label : controller_revision_hash_label] = hash;
    if (const Json& annotations = find(*owner, {"metadata", "annotations"}); annotations.is_object()) metadata["annotations"] = annotations;
    metadata["ownerReferences"] = Json::array();
    metadata["ownerReferences"].push_back(client::controller_reference(*owner, owner_type));
    revision["data"] = data;
    revision["revision"] = number_max + 1;
    auto created = co_await write_revision(client, std::move(revision));
    if (!created && created.error().code == ErrorCode::already_exists) {
      // Made by a pass whose write our cache does not show yet.
      created = co_await client.get(types::controller_revisions, client::namespace_of(*owner), client::name_of(*owner) + "-" + hash);
    }
    if (!created) co_return created.error();
    history.current = std::make_shared<const Json>(std::move(created.value()));
    history.all.push_back(history.current);
  }
  std::stable_sort(history.all.begin(), history.all.end(), by_number);
  co_return history;
}

Task<Result<void>> trim_history(client::KubernetesClient& client, ObjectPointer owner, History history, std::set<std::string> live) {
  live.insert(hash_of(*history.current));
  std::vector<ObjectPointer> unused;
  for (const ObjectPointer& revision : history.all) {
    if (live.count(hash_of(*revision)) == 0) unused.push_back(revision);
  }
  const std::int64_t limit = integer_at(*owner, {"spec", "revisionHistoryLimit"}, 10);
  for (std::size_t i = 0; std::int64_t(unused.size() - i) > limit && i < unused.size(); ++i) {
    auto removed = co_await client.remove(types::controller_revisions, client::namespace_of(*unused[i]), client::name_of(*unused[i]));
    if (!removed && removed.error().code != ErrorCode::not_found) co_return removed.error();
  }
  co_return success();
}

}  // namespace skidpad::fakes::kube_controller_manager
