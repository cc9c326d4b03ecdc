// What keeps the cost of a kubelet's requests independent of the number of nodes.
#include "fakes/kube_apiserver/storage/store.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

constexpr char stored_pods[] = "/registry/pods/";

std::string node_of_stored(const StoredObject& pod_or_node) {
  return pod_or_node.key().starts_with(stored_pods) ? runtime::text_at(pod_or_node.value(), {"spec", "nodeName"})
                                                    : std::string(pod_or_node.name());
}

}  // namespace

Task<std::uint64_t> EventStream::wait_for_node(std::string node, runtime::Event& wake, runtime::Clock& clock, runtime::Instant due) {
  const auto sleeper = std::make_shared<Sleeper>(Sleeper{wake});
  std::erase_if(sleepers_[node], [](const auto& former) { return former.expired(); });
  sleepers_[node].push_back(sleeper);
  co_await wake.wait_until(clock, due);
  co_return sleeper->position.value_or(end_);
}

void EventStream::wake_sleepers(const std::string& node) {
  const auto entry = sleepers_.extract(node);
  if (entry.empty()) return;
  for (const auto& known : entry.mapped()) {
    if (const auto sleeper = known.lock()) {
      sleeper->position = end_ - 1;
      sleeper->wake.notify_all();
    }
  }
}

bool Store::is_large() const {
  static const std::string nodes = "/registry/minions/";
  return object_count(nodes) > 100;
}

/// A pod never leaves the node that it is bound to.
void Store::index_by_node(const std::string& prefix, EventStream& events) {
  const bool is_indexed = pod_keys_ && prefix == stored_pods;
  if (!is_indexed && events.sleepers_.empty()) return;
  const StoreEvent& event = events.history_.back();
  const std::string node = node_of_stored(*event.object);
  if (is_indexed && !node.empty()) {
    if (event.type == EventType::deleted) (*pod_keys_)[node].erase(event.object->key());
    else (*pod_keys_)[node].insert(event.object->key());
  }
  events.wake_sleepers(node);
}

std::vector<ObjectPtr> Store::pods_on(const std::string& node, const std::string& prefix) const {
  if (!pod_keys_) {
    pod_keys_.emplace();
    visit(stored_pods, [this](const ObjectPtr& pod) { (*pod_keys_)[node_of_stored(*pod)].insert(pod->key()); });
    pod_keys_->erase("");
  }
  std::vector<ObjectPtr> pods;
  const auto keys = pod_keys_->find(node);
  if (keys == pod_keys_->end()) return pods;
  for (const std::string& key : keys->second) {
    if (ObjectPtr pod = cached(key); pod && key.starts_with(prefix)) pods.push_back(std::move(pod));
  }
  return pods;
}

std::optional<std::vector<ObjectPtr>> Store::cached_list_at(const std::string& prefix, Revision revision, const EventStream& events) const {
  if (revision < events.complete_after() || revision > revision_) return std::nullopt;
  std::map<std::string_view, ObjectPtr> earlier;  // null if the object did not exist yet
  for (const StoreEvent& event : events.history_) {
    if (event.revision > revision && event.object->key().starts_with(prefix)) earlier.try_emplace(event.object->key(), event.previous);
  }
  std::vector<ObjectPtr> list = cached_list(prefix);
  std::erase_if(list, [&](const ObjectPtr& object) { return earlier.contains(object->key()); });
  const auto unchanged = std::ssize(list);
  for (const auto& [key, object] : earlier) {
    if (object) list.push_back(object);
  }
  std::ranges::inplace_merge(list, list.begin() + unchanged, {}, &StoredObject::key);
  return list;
}

}  // namespace skidpad::fakes::kube_apiserver
