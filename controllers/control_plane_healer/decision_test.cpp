#include "controllers/control_plane_healer/decision.hpp"

#include <gtest/gtest.h>

#include "controllers/common/node_tracker.hpp"
#include "harness/client/machines/replacement_name.hpp"

namespace skidpad::controllers::control_plane_healer {
namespace {

using namespace std::chrono_literals;

/// A healthy control plane with the seats a, b, c and so on. The first is the oldest, and leads.
class Plane {
 public:
  explicit Plane(int size) {
    for (int i = 0; i < size; ++i) {
      const std::string name(1, static_cast<char>('a' + i)), address = "10.0.0." + std::to_string(i + 1);
      seen.slots.push_back({.name = name, .runs_etcd = true, .runs_api = true, .address = address});
      boot(name, name);
      seen.members.push_back({.id = client::MemberId(i + 1), .name = name, .address = address, .is_healthy = true, .leads = i == 0});
      now += 1s;
    }
    remember(state, seen, now);
  }

  Slot& slot(const std::string& name) { return *std::ranges::find(seen.slots, name, &Slot::name); }
  SurveyedMember& member(const std::string& name) { return *std::ranges::find(seen.members, name, &SurveyedMember::name); }
  void set_node(const std::string& name, const char* ready, const char* annotation = "none") {
    Json node;
    node["metadata"]["annotations"][annotation] = "true";
    node["status"]["conditions"].push_back({{"type", "Ready"}, {"status", ready}});
    slot(name).node = std::make_shared<const Json>(std::move(node));
  }
  void set_machine(const std::string& name, MachineState to) { slot(name).machine = Machine{.state = to, .created = now}; }
  void boot(const std::string& name, const std::string& machine) {
    slot(name).occupant = machine;
    slot(name).ready_pods = {"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"};
    set_machine(name, MachineState::running);
    set_node(name, "True");
  }
  void request(const std::string& name) { set_node(name, "True", annotations::remediate); }
  void destroy(const std::string& name) {
    slot(name).machine.reset();
    member(name).is_healthy = false;
    set_node(name, "Unknown");
  }
  void clear(const std::string& name) {
    slot(name).machine.reset();
    slot(name).node.reset();
    std::erase_if(seen.members, [&](const SurveyedMember& one) { return one.name == name; });
  }
  void add_learner(const std::string& address) {
    seen.members.push_back({.id = client::MemberId(99), .address = address, .is_learner = true});
  }
  Replacement& open(const std::string& name) {
    return state.open.emplace(Replacement{.slot = name, .old_machine = name, .new_machine = name + "-r1", .started = now});
  }

  /// The state goes through its stored form, as it does when the healer restarts.
  Decision after(Duration time = {}) {
    remember(state, seen, now);
    now += time;
    const State stored = state_from_json(to_json(state)).value();
    EXPECT_TRUE(stored == state);
    return decide({.policy = policy, .seen = seen, .state = stored, .now = now, .watching_since = watching_since});
  }
  std::string refusal(const std::string& name, Duration time = {}) {
    const Refusal why = after(time).refusals[name];
    return why.reason + ": " + why.message;
  }

  Policy policy;
  Survey seen;
  State state;
  WallTime watching_since{};
  WallTime now = WallTime{} + 1000h;
};

TEST(ReplacementGates, CloseInOrder) {
  Plane plane(5);
  plane.request("a");
  EXPECT_EQ(plane.after().action, Action::begin);
  for (const char* name : {"b", "c"}) plane.member(name).is_healthy = false;
  EXPECT_EQ(plane.refusal("a"), "CannotBeRemediated: etcd could lose its quorum: 2 of the other 4 members would be healthy");
  plane.add_learner("10.9.9.9");
  EXPECT_EQ(plane.refusal("a"), "Deferred: etcd has a learner");
  for (const char* name : {"d", "e"}) plane.slot(name).ready_pods.erase("kube-scheduler");
  EXPECT_EQ(plane.refusal("a"), "CannotBeRemediated: no other machine has a healthy API server, controller-manager and scheduler");
  plane.seen.members.clear();
  EXPECT_EQ(plane.refusal("a"), "Deferred: etcd's member list is unreadable");
  plane.set_machine("b", MachineState::deleting);
  EXPECT_EQ(plane.refusal("a"), "Deferred: another machine is being deleted");
  plane.set_machine("c", MachineState::provisioning);
  EXPECT_EQ(plane.refusal("a"), "Deferred: another machine is being provisioned");
  for (Slot& slot : plane.seen.slots) slot.runs_api = slot.name == "a";
  EXPECT_EQ(plane.refusal("a"), "CannotBeRemediated: it is the only control-plane machine");
  plane.state.slots["a"].attempts = 6;
  plane.state.slots["a"].attempt_ended = plane.now;
  EXPECT_EQ(plane.refusal("a"), "CannotBeRemediated: the retry limit of 5 is reached");
  plane.open("c");
  EXPECT_EQ(plane.refusal("a"), "Deferred: c is being replaced");
  plane.policy.paused = true;
  EXPECT_EQ(plane.refusal("a"), "Deferred: the healer is paused");
}

TEST(ReplacementGates, KeepTheQuorum) {
  for (const auto& [size, bad, goes] :
       {std::tuple(1, 1, false), {3, 1, true}, {3, 2, false}, {5, 2, true}, {5, 3, false}, {7, 3, true}, {7, 4, false}}) {
    Plane plane(size);
    for (const Slot& slot : std::span(plane.seen.slots).first(bad)) plane.set_node(slot.name, "Unknown");
    EXPECT_EQ(plane.after(5min).action, goes ? Action::begin : Action::wait) << bad << " of " << size;
  }
}

TEST(ReplacementGates, FillAnEmptySlotBeforeAWorkingMemberGoes) {
  Plane plane(3);
  plane.request("a");
  plane.clear("b");
  EXPECT_EQ(plane.after().slot, "b");
}

TEST(ReplacementGates, CountRetriesUntilAReplacementHasLasted) {
  Plane plane(3);
  plane.clear("b");
  plane.state.slots["b"].attempts = 5;
  plane.state.slots["b"].attempt_ended = plane.now;
  EXPECT_EQ(plane.refusal("b", 59s), "Deferred: the retry period has not passed");
  EXPECT_EQ(plane.after(1s).action, Action::begin);
  plane.state.slots["b"].attempts = 6;
  EXPECT_EQ(plane.after(58min).action, Action::wait);
  EXPECT_EQ(plane.after(1min).action, Action::begin);
}

TEST(ReplacementGates, SkipAMarkedMachineEvenWithoutItsNode) {
  Plane plane(3);
  plane.set_node("b", "Unknown", annotations::skip_remediation);
  EXPECT_EQ(plane.after(1h).action, Action::wait);
  plane.slot("b").node.reset();
  EXPECT_EQ(plane.refusal("b"), "CannotBeRemediated: the node is marked to be skipped");
}

TEST(ReplacementChoice, WaitsForTheNodeAndAfterAnOutage) {
  Plane plane(3);
  plane.set_node("b", "Unknown");
  EXPECT_EQ(plane.after(299s).action, Action::wait);
  plane.watching_since = plane.now;
  EXPECT_EQ(plane.after(49s).action, Action::wait);
  EXPECT_EQ(plane.after(1s).action, Action::begin);
}

TEST(ReplacementChoice, DoubtsAProviderThatOmitsAReadyNode) {
  Plane plane(3);
  plane.slot("b").machine.reset();
  EXPECT_EQ(plane.after(1h).action, Action::wait);
}

TEST(ReplacementChoice, FollowsUrgencyAndThenAge) {
  Plane plane(13);
  for (const char* name : {"b", "a"}) {
    plane.set_node(name, "Unknown");
    EXPECT_EQ(plane.after(5min).slot, name);
  }
  for (const auto& [name, pod] :
       {std::pair("c", "kube-scheduler"), {"d", "kube-controller-manager"}, {"e", "kube-apiserver"}, {"f", "etcd"}}) {
    plane.slot(name).ready_pods.erase(pod);
    EXPECT_EQ(plane.after(5min).slot, name);
  }
  plane.member("g").is_healthy = false;
  EXPECT_EQ(plane.after(5min).slot, "g");
  plane.slot("h").node.reset();
  EXPECT_EQ(plane.after().slot, "h");
  plane.request("i");
  EXPECT_EQ(plane.after().slot, "i");
}

TEST(ReplacementSteps, MoveTheLeaderForAMinuteAtMost) {
  Plane plane(5);
  plane.request("a");
  plane.set_node("b", "Unknown");
  plane.open("a").handover_began = plane.now;
  EXPECT_EQ(plane.after(59s).action, Action::move_leader);
  EXPECT_EQ(plane.after().successor, plane.member("c").id);
  EXPECT_EQ(plane.after(1s).action, Action::remove_machine);
}

TEST(ReplacementSteps, TurnBackWhileTheMemberVotes) {
  Plane plane(3);
  plane.open("b");
  EXPECT_EQ(plane.after().action, Action::withdraw);
  plane.request("b");
  EXPECT_EQ(plane.after().action, Action::remove_machine);
  plane.member("c").is_healthy = false;
  EXPECT_EQ(plane.after().action, Action::withdraw);
}

TEST(ReplacementSteps, RemoveEveryDeadVoterBeforeAJoin) {
  Plane plane(5);
  plane.open("b");
  plane.clear("b");
  plane.member("c").is_healthy = false;
  EXPECT_EQ(plane.refusal("b"), "Deferred: etcd accepts no new member while that of c is down");
  plane.destroy("c");
  EXPECT_EQ(plane.after().action, Action::remove_member);
  EXPECT_EQ(plane.after().slot, "c");
}

TEST(ReplacementSteps, GrowFromASingleMember) {
  Plane plane(3);
  for (const char* name : {"b", "c"}) plane.clear(name);
  plane.open(plane.after().slot);
  EXPECT_EQ(plane.after().action, Action::create_machine);
}

TEST(ReplacementSteps, LeaveASlowLearnerAloneAndRemoveAFailedOne) {
  Plane plane(3);
  Replacement& open = plane.open("b");
  plane.clear("b");
  plane.boot("b", "b-r1");
  plane.add_learner(plane.slot("b").address);
  EXPECT_EQ(plane.after(599s).action, Action::wait);
  EXPECT_EQ(plane.after(1s).action, Action::abandon);
  open.failure = "late";
  plane.clear("b");
  EXPECT_EQ(plane.after().action, Action::remove_machine);
  plane.seen.members.pop_back();
  EXPECT_EQ(plane.after().action, Action::close);
}

TEST(StoredState, RefusesWhatItDidNotWrite) {
  for (const char* text : {"[]", R"({"seats":[{}]})", R"({"seats":[{"name":"a","machine":"a","attempts":-1}]})",
                           R"({"seats":[{"name":"a","machine":"a","attemptEnded":"soon"}]})", R"({"replacement":3})"}) {
    EXPECT_FALSE(state_from_json(Json::parse(text))) << text;
  }
}

TEST(ReplacementName, BelongsToOneSlot) {
  EXPECT_EQ(client::machines::generation_in("plane-1", "plane-1"), 0);
  EXPECT_EQ(client::machines::generation_in("plane-1", "plane-1-r12"), 12);
  for (const char* other :
       {"", "plane-10", "plane-10-r1", "plane-1-r", "plane-1-r0", "plane-1-r01", "plane-1-r1x", "plane-1-r1-r1", "plane-1-r99999999999"}) {
    EXPECT_FALSE(client::machines::generation_in("plane-1", other)) << other;
  }
}

}  // namespace
}  // namespace skidpad::controllers::control_plane_healer
