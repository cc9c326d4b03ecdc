#include "harness/cluster/pod_room.hpp"

#include <algorithm>
#include <map>

#include "harness/client/kubernetes/pod_resources.hpp"
#include "harness/client/kubernetes/quantity.hpp"

namespace skidpad::cluster {
namespace {

struct CpuMilli {
  std::int64_t amount = 0;
  void add(const CpuMilli& other) { amount += other.amount; }
  void raise_to(const CpuMilli& other) { amount = std::max(amount, other.amount); }
};

std::int64_t cpu_of(const Json& pod) {
  const auto of_container = [](const Json& container) {
    return CpuMilli{client::quantity_milli(runtime::find(container, {"resources", "requests", "cpu"}))};
  };
  return client::most_at_once(runtime::find(pod, {"spec"}), of_container).amount;
}

bool takes_pods(const Json& node) {
  const Json& taints = runtime::list_at(node, {"spec", "taints"});
  const bool refuses = std::any_of(taints.begin(), taints.end(),
                                   [](const Json& taint) { return runtime::text_at(taint, {"effect"}) != "PreferNoSchedule"; });
  return !refuses && runtime::find(node, {"spec", "unschedulable"}) != Json(true);
}

}  // namespace

std::vector<NodeRoom> room_on_nodes(const std::vector<client::ObjectPointer>& nodes, const std::vector<client::ObjectPointer>& pods) {
  std::map<std::string, NodeRoom> rooms;
  for (const client::ObjectPointer& node : nodes) {
    const Json& whole = runtime::find(*node, {"status", "allocatable"});
    if (takes_pods(*node)) {
      rooms[client::name_of(*node)] = {client::quantity_milli(runtime::find(whole, {"cpu"})),
                                       client::quantity_units(runtime::find(whole, {"pods"}))};
    }
  }
  for (const client::ObjectPointer& pod : pods) {
    const auto room = rooms.find(runtime::text_at(*pod, {"spec", "nodeName"}));
    if (room == rooms.end() || client::is_pod_finished(*pod)) continue;
    room->second.cpu_milli -= cpu_of(*pod);
    --room->second.pods;
  }
  std::vector<NodeRoom> left;
  for (const auto& [name, room] : rooms) left.push_back({std::max<std::int64_t>(room.cpu_milli, 0), std::max<std::int64_t>(room.pods, 0)});
  return left;
}

std::int64_t cpu_for_each(const std::vector<NodeRoom>& rooms, std::int64_t pods) {
  if (rooms.empty()) return pod_cpu_milli;
  const auto fit = [&](std::int64_t each) {
    std::int64_t all = 0, most = 0;
    for (const NodeRoom& room : rooms) {
      const std::int64_t here = room.cpu_milli / each;
      all += here;
      most = std::max(most, here);
    }
    return (rooms.size() > 1 ? all - most : all) >= pods;
  };
  std::int64_t each = pod_cpu_milli;
  while (each > 0 && !fit(each)) --each;
  return each;
}

}  // namespace skidpad::cluster
