#include "controllers/plane_mover/decision.hpp"

#include <gtest/gtest.h>

#include "harness/client/machines/machine_kit.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::controllers::plane_mover {
namespace {

using client::machines::etcd_servers_of;

Goal goal_of(const std::string& spec) { return client::topology_goal(runtime::parse_yaml(spec).value()).value(); }

/// A cluster in which every step succeeds at once.
struct Model {
  Status status{.slots = {{"node-1", "10.240.1.1", "control-plane", true, true}}, .controllers_spread_for = 1};
  std::vector<Slot> workers;
  std::map<std::string, client::ObjectPointer> servers;

  Model() { point("node-1", etcd_servers_of(status.slots)); }

  void point(const std::string& slot, const std::string& endpoints) {
    Json pod;
    pod["spec"]["containers"][0]["command"][0] = "--etcd-servers=" + endpoints;
    servers[slot] = std::make_shared<const Json>(std::move(pod));
  }

  Observation observation() const {
    Observation seen;
    for (const Slot& slot : status.slots) {
      seen.addresses.insert(slot.address);
      seen.hosts.push_back({.slot = slot, .pods = {{"kube-apiserver", servers.at(slot.name)}}});
    }
    for (const Slot& slot : workers) seen.hosts.push_back({slot});
    return seen;
  }

  void take(const Goal& goal, const Step& step) {
    ++status.steps_begun;
    if (step.action == Action::add_machine) point(step.slot.name, etcd_servers_of(with_lasting_members(goal, status.slots)));
    if (step.action == Action::repoint_api_server) point(step.slot.name, step.etcd_servers);
    if (step.action == Action::spread_controllers) status.controllers_spread_for = goal.control_plane;
    if (step.action == Action::remove_machine) std::erase(step.slot.role == "worker" ? workers : status.slots, step.slot);
    else if (step.slot.role == "worker") workers.push_back(step.slot);
    else status.put(step.slot);
  }

  /// The first words of the steps.
  std::string move(const Goal& goal, int steps_max = 60) {
    std::string story;
    for (std::optional<Step> step; steps_max-- > 0 && (step = next_step(goal, status, observation()));) {
      EXPECT_FALSE(step->action == Action::repoint_api_server && status.count("control-plane") == 1);
      EXPECT_FALSE(step->action == Action::remove_member && status.members() <= goal.etcd);
      EXPECT_FALSE(step->action == Action::remove_machine && (step->slot.etcd || step->slot.name == "node-1"));
      story += words_of(step->action).begun + (" " + step->slot.name) + ", ";
      take(goal, *step);
    }
    return story;
  }
};

TEST(PlaneDecision, ReachesEveryGoalFromEveryOtherAndFromHalfWay) {
  const char* const specs[] = {"{type: standalone, workers: 0}",
                               "{type: overlapping-planes}",
                               "{type: overlapping-planes, controlPlane: 1, workers: 2}",
                               "{type: overlapping-planes, etcd: 1}",
                               "{type: separated-planes}",
                               "{type: separated-planes, controlPlane: 1, etcdScalePolicy: {max: 5, increment: 3}}"};
  for (const std::string first : specs) {
    for (const std::string second : specs) {
      for (const int steps : {3, 5, 8, 60}) {
        SCOPED_TRACE(first + " to " + second + " after " + std::to_string(steps));
        Model cluster;
        const Goal goal = goal_of(second);
        cluster.move(goal_of(first), steps);
        cluster.move(goal);
        EXPECT_EQ(cluster.move(goal), "");
        const Goal reached = client::topology_goal(spec_for(cluster.status.slots, goal.type == "standalone", nullptr)).value();
        EXPECT_EQ(std::tuple(reached.type, cluster.status.members(), reached.control_plane, cluster.status.count("etcd")),
                  std::tuple(goal.type, goal.etcd, goal.control_plane, goal.dedicated_etcd()));
      }
    }
  }
}

TEST(PlaneDecision, GrowsEtcdFromItsMinimumByIncrements) {
  EXPECT_EQ(Model().move(goal_of("{type: separated-planes, controlPlane: 1, etcdScalePolicy: {min: 1, max: 3, increment: 2}}"), 7),
            "AddingMachine worker-1, AddingMachine etcd-1, AddingMember etcd-1, AddingMachine etcd-2, AddingMachine etcd-3, AddingMember "
            "etcd-2, AddingMember etcd-3, ");
}

TEST(PlaneStatus, KeepsTheOpenStep) {
  Status status = Model().status;
  status.step = Step{Action::repoint_api_server, status.slots.front(), "https://10.240.1.9:2379"};
  Json object = {{"spec", {{"type", "standalone"}}}};
  object["status"] = status_json(object, status, "", {});
  EXPECT_EQ(status_json(object, status_of(object).value(), "", {}), object["status"]);
  object["status"]["step"]["action"] = "Dancing";
  EXPECT_FALSE(status_of(object));
}

}  // namespace
}  // namespace skidpad::controllers::plane_mover
