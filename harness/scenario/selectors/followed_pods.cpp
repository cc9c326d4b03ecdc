#include "harness/scenario/selectors/followed_pods.hpp"

#include "harness/client/kubernetes/selector.hpp"
#include "harness/cluster/client_pod_name.hpp"
#include "harness/scenario/selectors/selection.hpp"

namespace skidpad::scenario {

using client::ObjectPointer;

FollowedPods::FollowedPods(const client::Store& pods, const client::Store& nodes, language::Selection selection,
                           std::vector<ObjectPointer> first, std::function<bool(const std::string&)> may_hit)
    : pods_(pods),
      nodes_(nodes),
      selection_(std::move(selection)),
      current_(std::move(first)),
      may_hit_(std::move(may_hit)),
      count_(selection_.count || selection_.share ? current_.size() : SIZE_MAX),
      namespaces_(selection_.namespaces.begin(), selection_.namespaces.end()) {
  for (const ObjectPointer& pod : current_) namespaces_.insert(client::namespace_of(*pod));
  for (const auto& [key, pod] : pods_.objects()) {
    if (!runtime::text_at(*pod, {"spec", "nodeName"}).empty()) known_.insert(client::uid_of(*pod));
  }
}

bool FollowedPods::is_selected(const Json& pod) const {
  const auto matches = [](const std::optional<std::string>& selector, const Json& labels) {
    return client::Selector::parse(selector.value_or("")).value().matches(labels);
  };
  const ObjectPointer node = nodes_.find(runtime::text_at(pod, {"spec", "nodeName"}));
  if (!selection_.pods || !node || !namespaces_.contains(client::namespace_of(pod))) return false;
  if (client::is_deleting(pod) || client::is_pod_finished(pod) || cluster::is_client_pod(pod)) return false;
  return is_among(selection_.names, pod) && is_among(selection_.node_names, *node) && matches(selection_.pods, client::labels_of(pod)) &&
         matches(selection_.annotations, client::annotations_of(pod)) && matches(selection_.nodes, client::labels_of(*node)) &&
         client::FieldSelector::parse(selection_.fields.value_or("")).value().matches(pod);
}

std::vector<ObjectPointer> FollowedPods::now() {
  std::size_t staying = 0;
  for (ObjectPointer& pod : current_) {
    const ObjectPointer newer = pods_.find(client::key_of(*pod));
    const bool is_same = newer && client::uid_of(*newer) == client::uid_of(*pod);
    if (is_same) known_.insert(client::uid_of(*pod));
    if (is_same) pod = client::is_pod_finished(*newer) ? nullptr : newer;
    else if (known_.contains(client::uid_of(*pod))) pod = nullptr;  // otherwise the store has not heard of it yet
    if (pod && !client::is_deleting(*pod)) ++staying;
  }
  std::erase(current_, nullptr);
  for (const auto& [key, pod] : pods_.objects()) {
    if (staying >= count_ || known_.contains(client::uid_of(*pod)) || !is_selected(*pod)) continue;
    known_.insert(client::uid_of(*pod));
    if (!may_hit_(runtime::text_at(*pod, {"spec", "nodeName"}))) continue;
    current_.push_back(pod);
    ++staying;
  }
  return current_;
}

}  // namespace skidpad::scenario
