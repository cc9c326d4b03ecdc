#include "harness/scenario/objects/stuck.hpp"

#include "harness/client/kubernetes/selector.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/objects/readiness.hpp"

namespace skidpad::scenario {
namespace stuck_objects {
namespace {

using runtime::list_at;
using runtime::Task;
using runtime::text_at;
using Listed = std::vector<client::ObjectPointer>;
using Uids = std::set<std::string>;

constexpr std::size_t pods_max = 3, warnings_max = 3;

/// Stops sending requests once the API has failed to answer.
class Reader {
 public:
  explicit Reader(client::KubernetesClient& api) : api_(api) {}

  Task<Listed> list(client::ResourceType type, std::string namespace_name, std::string fields = "", std::string labels = "") {
    if (is_silent_) co_return Listed();
    client::ListOptions options;
    options.namespace_name = std::move(namespace_name);
    options.field_selector = std::move(fields);
    options.label_selector = std::move(labels);
    auto listing = api_.list(type, options);
    auto listed = co_await runtime::with_timeout(api_.runtime(), std::chrono::seconds(3), std::move(listing));
    is_silent_ = !listed && listed.error().code == runtime::ErrorCode::timeout;
    co_return listed ? std::move(listed.value().items) : Listed();
  }

 private:
  client::KubernetesClient& api_;
  bool is_silent_ = false;
};

bool belongs_to(const Json& object, const Uids& family) {
  const Json& owners = list_at(object, {"metadata", "ownerReferences"});
  return family.contains(client::uid_of(object)) ||
         std::any_of(owners.begin(), owners.end(), [&](const Json& owner) { return family.contains(text_at(owner, {"uid"})); });
}

/// The object, and the workloads that it owns directly or through others.
Task<Uids> family_of(Reader& reader, const Json& object) {
  Uids family{client::uid_of(object)};
  const std::vector owners_first{client::types::deployments, client::types::stateful_sets, client::types::daemon_sets, client::types::jobs,
                                 client::types::replica_sets};
  for (const client::ResourceType& type : owners_first) {
    const Listed listed = co_await reader.list(type, client::namespace_of(object));
    for (const auto& one : listed) {
      if (belongs_to(*one, family)) family.insert(client::uid_of(*one));
    }
  }
  co_return family;
}

/// "" if the object's pods can be found only through their owner references.
std::string pod_selector_of(const Json& object) {
  if (api_group_of(object) != "apps") return "";
  const auto selector = client::Selector::from_label_selector(runtime::find(object, {"spec", "selector"}));
  return selector ? selector.value().to_text() : "";
}

std::string images_of(const Json& pod) {
  std::set<std::string> images;
  for (const char* list : {"initContainers", "containers"}) {
    for (const Json& container : list_at(pod, {"spec", list})) images.insert(text_at(container, {"image"}));
  }
  return (images.size() == 1 ? "image " : "images ") + runtime::joined(images, ", ");
}

std::string finalizers_of(const Json& object) {
  const Json& finalizers = list_at(object, {"metadata", "finalizers"});
  return finalizers.empty() || !client::is_deleting(object) ? "" : ", held by the finalizers " + finalizers.dump();
}

Task<std::string> explain_pod(Reader& reader, const Json& pod) {
  std::string place;
  if (const std::string node = text_at(pod, {"spec", "nodeName"}); !node.empty()) {
    const Listed nodes = co_await reader.list(client::types::nodes, "", "metadata.name=" + node);
    place = (!nodes.empty() && !client::is_node_ready(*nodes.front()) ? " on the NotReady node " : " on node ") + node;
  }
  if (client::is_deleting(pod)) co_return "pod " + client::key_of(pod) + " stays Terminating" + place + finalizers_of(pod);
  co_return "pod " + client::key_of(pod) + " (" + images_of(pod) + ")" + place + " is " + readiness_of(pod).message;
}

/// The newest warning for each reason.
std::vector<std::string> warnings_about(const Uids& family, Listed events) {
  std::erase_if(events, [&](const auto& event) { return !family.contains(text_at(*event, {"involvedObject", "uid"})); });
  std::ranges::stable_sort(events, std::greater(), [](const auto& event) {
    return std::max({text_at(*event, {"lastTimestamp"}), text_at(*event, {"eventTime"}), text_at(*event, {"series", "lastObservedTime"})});
  });
  std::vector<std::string> warnings;
  std::set<std::string> reasons{"FailedScheduling"};  // a pending pod's own status says that
  for (const auto& event : events) {
    const std::string reason = text_at(*event, {"reason"});
    if (warnings.size() < warnings_max && reasons.insert(reason).second) {
      warnings.push_back(reason + " on " + text_at(*event, {"involvedObject", "kind"}) + " " + text_at(*event, {"involvedObject", "name"}) +
                         ": " + text_at(*event, {"message"}));
    }
  }
  return warnings;
}

}  // namespace
}  // namespace stuck_objects

runtime::Task<history::StuckObject> explain_stuck(client::KubernetesClient& api, client::ResourceType type, Json object,
                                                  std::string summary) {
  history::StuckObject stuck{
      .group = type.group, .resource = type.plural, .namespace_name = client::namespace_of(object), .name = client::name_of(object)};
  stuck.subject = type.kind + "/" + client::key_of(object);
  stuck.summary =
      (summary.empty() ? object_title(object) + " (" + readiness_of(object).message + ")" : summary) + stuck_objects::finalizers_of(object);
  if (client::uid_of(object).empty()) co_return stuck;
  stuck_objects::Reader reader(api);
  auto family = co_await stuck_objects::family_of(reader, object);
  const auto pods = co_await reader.list(client::types::pods, stuck.namespace_name, "", stuck_objects::pod_selector_of(object));
  for (const auto& pod : pods) {
    if (stuck.pods.size() == stuck_objects::pods_max || !stuck_objects::belongs_to(*pod, family) || readiness_of(*pod).ready) continue;
    family.insert(client::uid_of(*pod));
    std::string line = co_await stuck_objects::explain_pod(reader, *pod);
    stuck.pods.push_back(std::move(line));
  }
  auto events = co_await reader.list(client::types::events, stuck.namespace_name, "type=Warning");
  stuck.warnings = stuck_objects::warnings_about(family, std::move(events));
  co_return stuck;
}

}  // namespace skidpad::scenario
