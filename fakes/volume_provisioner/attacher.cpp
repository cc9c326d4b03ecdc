#include "fakes/volume_provisioner/attacher.hpp"

#include "harness/client/kubernetes/provisioned_volumes.hpp"

namespace skidpad::fakes::volume_provisioner {

using client::EventType;
using client::ObjectPointer;
using runtime::ErrorCode;
using runtime::find;
using runtime::list_at;
using runtime::Result;
using runtime::success;
using runtime::Task;
using runtime::text_at;
namespace types = client::types;

namespace {

constexpr char by_claim[] = "claim";
constexpr char by_volume[] = "volume";
constexpr int looks_per_unmount_wait = 360;  // one check per second with Kubernetes' default timers

void add_claim_keys(const Json& pod, std::vector<std::string>& keys) {
  for (const Json& volume : list_at(pod, {"spec", "volumes"})) {
    const std::string claim = client::claim_name(pod, volume);
    const std::string key = client::make_key(client::namespace_of(pod), claim);
    if (!claim.empty() && std::ranges::count(keys, key) == 0) keys.push_back(key);
  }
}

std::string attached_volume(const Json& attachment) { return text_at(attachment, {"spec", "source", "persistentVolumeName"}); }

bool has_item(const Json& list, const std::string& item) { return std::find(list.begin(), list.end(), item) != list.end(); }

bool is_for_many_nodes(const Json& volume) {
  const Json& modes = list_at(volume, {"spec", "accessModes"});
  return has_item(modes, "ReadWriteMany") || has_item(modes, "ReadOnlyMany");
}

bool may_still_use(const Json& node, const std::string& handle) {
  for (const Json& taint : list_at(node, {"spec", "taints"})) {
    if (text_at(taint, {"key"}) == "node.kubernetes.io/out-of-service") return false;
  }
  return has_item(list_at(node, {"status", "volumesInUse"}), client::unique_volume_name(handle));
}

Json new_attachment(const std::string& name, const std::string& volume, const std::string& node) {
  return {{"apiVersion", "storage.k8s.io/v1"},
          {"kind", "VolumeAttachment"},
          {"metadata", {{"name", name}}},
          {"spec", {{"attacher", client::volume_driver}, {"nodeName", node}, {"source", {{"persistentVolumeName", volume}}}}}};
}

}  // namespace

Attacher::Attacher(client::InformerSet& informers, client::EventRecorder& events, runtime::Duration unmount_wait)
    : client_(informers.client()),
      events_(events),
      unmount_wait_(unmount_wait),
      pods_(informers.informer(types::pods)),
      claims_(informers.informer(types::persistent_volume_claims)),
      volumes_(informers.informer(types::persistent_volumes)),
      attachments_(informers.informer(types::volume_attachments)),
      queue_(client_.runtime(), {.name = "attacher", .backoff_max = unmount_wait / 3}) {
  pods_.store().add_index(by_claim, add_claim_keys);
  attachments_.store().add_index(by_volume, [](const Json& attachment, std::vector<std::string>& values) {
    if (text_at(attachment, {"spec", "attacher"}) == client::volume_driver) values.push_back(attached_volume(attachment));
  });
  pods_.add_handler(client::on_any_change(std::bind_front(&Attacher::enqueue_volumes_of, this)));
  claims_.add_handler(client::on_any_change([this](const ObjectPointer& claim) { queue_.add(text_at(*claim, {"spec", "volumeName"})); }));
  volumes_.add_handler(client::on_any_change([this](const ObjectPointer& volume) { queue_.add(client::name_of(*volume)); }));
  attachments_.add_handler(client::on_any_change([this](const ObjectPointer& attachment) { queue_.add(attached_volume(*attachment)); }));
}

Task<void> Attacher::run() { return queue_.work(std::bind_front(&Attacher::reconcile, this)); }

void Attacher::enqueue_volumes_of(const ObjectPointer& pod) {
  std::vector<std::string> keys;
  add_claim_keys(*pod, keys);
  for (const std::string& key : keys) {
    if (const ObjectPointer claim = claims_.store().find(key)) queue_.add(text_at(*claim, {"spec", "volumeName"}));
  }
}

Attacher::Users Attacher::users_of(const Json& volume) const {
  Users users;
  const ObjectPointer claim =
      claims_.store().find(text_at(volume, {"spec", "claimRef", "namespace"}), text_at(volume, {"spec", "claimRef", "name"}));
  if (!claim || text_at(*claim, {"spec", "volumeName"}) != client::name_of(volume)) return users;
  for (const ObjectPointer& pod : pods_.store().by_index(by_claim, client::key_of(*claim))) {
    const std::string node = text_at(*pod, {"spec", "nodeName"});
    if (!node.empty() && !client::is_pod_finished(*pod)) users.emplace(node, pod);
  }
  return users;
}

Task<Result<void>> Attacher::reconcile(std::string volume_name) {
  const ObjectPointer volume = volumes_.store().find(volume_name);
  const std::string handle = volume ? client::volume_handle(find(*volume, {"spec"})) : "";
  const Users users = handle.empty() ? Users() : users_of(*volume);
  auto& holders = holders_[volume_name];
  for (const ObjectPointer& attachment : attachments_.store().by_index(by_volume, volume_name)) {
    holders[text_at(*attachment, {"spec", "nodeName"})].attachment = client::name_of(*attachment);
  }
  std::vector<std::string> unneeded;
  for (auto& [node, holder] : holders) {
    if (users.contains(node)) holder.unneeded_since.reset();
    else unneeded.push_back(node);
  }
  for (const std::string& node : unneeded) {
    CO_TRY(co_await try_detach(volume_name, handle, node));
  }
  for (const auto& user : users) {
    CO_TRY(co_await attach(volume, user.first, user.second));
  }
  if (holders.empty()) holders_.erase(volume_name);
  co_return success();
}

Task<Result<void>> Attacher::attach(ObjectPointer volume, std::string node, ObjectPointer pod) {
  const std::string& volume_name = client::name_of(*volume);
  auto& holders = holders_[volume_name];
  if (!holders.empty() && !holders.contains(node) && !is_for_many_nodes(*volume)) {
    if (holders.begin()->second.kept_waiting.insert(client::uid_of(*pod)).second) {
      events_.record(*pod, types::pods, EventType::warning, "FailedAttachVolume",
                     "Multi-Attach error for volume \"" + volume_name +
                         "\" Volume is already exclusively attached to one node and can't be attached to another");
    }
    co_return success();
  }
  const std::string name = client::volume_attachment_name(client::volume_handle(find(*volume, {"spec"})), node);
  holders[node].attachment = name;
  const ObjectPointer known = attachments_.store().find(name);
  if (!known) {
    const auto created = co_await client_.create(types::volume_attachments, new_attachment(name, volume_name, node));
    if (!created && created.error().code != ErrorCode::already_exists) co_return created.error();
  } else if (!runtime::bool_at(*known, {"status", "attached"})) {
    Json attached = *known;
    attached["status"]["attached"] = true;
    CO_TRY(co_await client_.update_status(types::volume_attachments, attached));
    events_.record(*pod, types::pods, EventType::normal, "SuccessfulAttachVolume",
                   "AttachVolume.Attach succeeded for volume \"" + volume_name + "\"");
  }
  co_return success();
}

Task<Result<void>> Attacher::try_detach(std::string volume_name, std::string handle, std::string node) {
  Holder& holder = holders_[volume_name][node];
  const runtime::Instant now = client_.runtime().now();
  if (!holder.unneeded_since) holder.unneeded_since = now;
  // Read the Node without the cache: a kubelet reports a volume just before it mounts it.
  const auto object = co_await client_.get(types::nodes, "", node);
  if (!object && object.error().code != ErrorCode::not_found) co_return object.error();
  if (object && may_still_use(object.value(), handle) &&
      (client::is_node_ready(object.value()) || now - *holder.unneeded_since < unmount_wait_)) {
    queue_.add_after(volume_name, unmount_wait_ / looks_per_unmount_wait);
    co_return success();
  }
  const auto removed = co_await client_.remove(types::volume_attachments, "", holder.attachment);
  if (!removed && removed.error().code != ErrorCode::not_found) co_return removed.error();
  // The node counts as a holder until the attachment has left the cache too. That event queues the volume again.
  if (!attachments_.store().find(holder.attachment)) holders_[volume_name].erase(node);
  co_return success();
}

}  // namespace skidpad::fakes::volume_provisioner
