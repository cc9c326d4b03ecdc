#include "harness/scenario/triggers.hpp"

#include <gtest/gtest.h>

#include <regex>
#include <set>

#include "harness/scenario/scenario_testing.hpp"

namespace skidpad::scenario {
namespace {

using history::Event;

Event object(std::string subject, Json fields) {
  return {1, {}, std::string(history::event_kind::object), std::move(subject), std::move(fields)};
}

Event told(const char* source, const char* reason) {
  return {1,
          {},
          std::string(history::event_kind::kubernetes_event),
          "Node/worker-1",
          {{"source", source}, {"reason", reason}, {"message", "why"}}};
}

Event component_started(const char* message) {
  Event event = told("version-operator", "ComponentStarted");
  event.fields["message"] = message;
  return event;
}

const Event ready = object("Node/worker-1", {{"change", "added"}, {"ready", "True"}});
const Event silent = object("Node/worker-1", {{"change", "modified"}, {"ready", "Unknown"}});
const Event runs = object("Pod/default/web-1", {{"change", "modified"}});
const Event ends = object("Pod/default/web-1", {{"change", "modified"}, {"deleting", true}});
const Event gone = object("Pod/default/web-1", {{"change", "deleted"}});
Event held(const char* lease, const char* holder) {
  return object(std::string("Lease/kube-system/") + lease, {{"change", "modified"}, {"holder", holder}});
}

TEST(Trigger, IsSeenInTheEventThatBringsIt) {
  const struct {
    const char* claim;
    const char* trigger;
    std::optional<Event> before;
    Event event;
    bool seen;
  } cases[] = {
      {"a node that falls silent", "node_not_ready", ready, silent, true},
      {"one that was silent already", "node_not_ready", silent, silent, false},
      {"one that joins", "node_not_ready", std::nullopt, silent, false},
      {"one that comes back", "node_not_ready", silent, ready, false},
      {"a pod that is being deleted", "pod_terminating", runs, ends, true},
      {"one that goes at once", "pod_terminating", runs, gone, true},
      {"one that is gone at last", "pod_terminating", ends, gone, false},
      {"a pod that runs", "pod_terminating", std::nullopt, runs, false},
      {"another holder", "leader_changed", held("kube-scheduler", "a"), held("kube-scheduler", "b"), true},
      {"another holder of a named Lease", "leader_changed:kube_scheduler", held("kube-scheduler", "a"), held("kube-scheduler", "b"), true},
      {"of another Lease", "leader_changed:node_healer", held("kube-scheduler", "a"), held("kube-scheduler", "b"), false},
      {"the first holder", "leader_changed", std::nullopt, held("kube-scheduler", "a"), false},
      {"a Lease that is given back", "leader_changed", held("kube-scheduler", "a"), held("kube-scheduler", ""), false},
      {"a step", "node_healer:remediation_started", std::nullopt, told("node-healer", "RemediationStarted"), true},
      {"another step", "node_healer:remediation_started", std::nullopt, told("node-healer", "MachineCreated"), false},
      {"a component whose upgrade begins", "version_operator:component_started:kube_apiserver", std::nullopt,
       component_started("kube-apiserver goes to v1.33.12"), true},
      {"another component", "version_operator:component_started:kube_apiserver", std::nullopt,
       component_started("kube-scheduler goes to v1.33.12"), false},
      {"a step of somebody else", "node_healer:remediation_started", std::nullopt, told("etcd-operator", "RemediationStarted"), false},
  };
  for (const auto& each : cases) {
    const Trigger* trigger = find_trigger(each.trigger);
    ASSERT_NE(trigger, nullptr) << each.trigger;
    EXPECT_EQ(trigger->is_in(each.event, each.before ? &*each.before : nullptr), each.seen) << each.claim;
  }
  EXPECT_EQ(find_trigger("node_ready_not"), nullptr);
}

TEST(Trigger, HasAWordOfItsOwn) {
  std::set<std::string> words;
  for (const Trigger& trigger : triggers()) EXPECT_TRUE(words.insert(trigger.text).second) << trigger.text;
}

// Whatever a controller tells by an Event can be waited for. Its reasons are found in the sources, so that a new one is not forgotten.
TEST(Trigger, ThereIsOneForEachStepOfOurControllers) {
  const std::regex reason(R"re((?:EventType::[a-z]+,|tell\(|entry\.reason =)\s*"([A-Z][A-Za-z]+)")re");
  std::size_t count = 0;
  for (const auto& file : testing::files_below(testing::source_folder() / "controllers", ".cpp")) {
    if (file.filename().string().ends_with("_test.cpp")) continue;
    const std::string text = testing::read_file(file);
    for (auto found = std::sregex_iterator(text.begin(), text.end(), reason); found != std::sregex_iterator(); ++found, ++count) {
      const std::string told_reason = (*found)[1];
      const bool known = std::any_of(triggers().begin(), triggers().end(), [&](const Trigger& trigger) {
        std::string source = trigger.process;
        std::replace(source.begin(), source.end(), '_', '-');
        return trigger.is_in(told(source.c_str(), told_reason.c_str()), nullptr) ||
               trigger.is_in(told(("pod-" + source).c_str(), told_reason.c_str()), nullptr);
      });
      EXPECT_TRUE(known) << file << " tells " << told_reason << ": name it among the steps of its addon.cpp";
    }
  }
  EXPECT_GT(count, 20u);
}

}  // namespace
}  // namespace skidpad::scenario
