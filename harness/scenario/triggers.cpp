#include "harness/scenario/triggers.hpp"

#include <algorithm>

#include "harness/cluster/addon.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/history/control_plane_events.hpp"
#include "harness/history/object_states.hpp"

namespace skidpad::scenario {
namespace {

using history::Event;
using runtime::text_at;

/// "RemediationStarted" -> "remediation_started"
std::string words_of_reason(std::string_view reason) {
  std::string words;
  for (const char c : reason) {
    const bool upper = c >= 'A' && c <= 'Z';
    if (upper && !words.empty()) words += '_';
    words += upper ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return words;
}

bool is_object(const Event& event, std::string_view kind) {
  return event.kind == history::event_kind::object && event.subject.starts_with(kind);
}

/// A joining node is not Ready at first, which does not count.
bool node_not_ready(const Event& event, const Event* before) {
  return is_object(event, "Node/") && before != nullptr && text_at(before->fields, {"ready"}) == "True" &&
         text_at(event.fields, {"ready"}) != "True";
}

bool pod_terminating(const Event& event, const Event* before) {
  const auto goes = [](const Event& seen) {
    return runtime::bool_at(seen.fields, {"deleting"}) || text_at(seen.fields, {"change"}) == "deleted";
  };
  return is_object(event, "Pod/") && goes(event) && (before == nullptr || !goes(*before));
}

bool steady_again(const Event& event, const Event*) {
  return event.kind == history::event_kind::steady_state && event.subject == "after" && runtime::bool_at(event.fields, {"ok"});
}

bool wait_for_rest_ended(const Event& event, const Event*) { return event.kind == history::Rested::kind; }

bool slot_taken(const Event& event, const Event*) { return event.kind == history::SlotTaken::kind; }

/// The Lease has a new holder, and is not seen for the first time.
bool leader_changed(const Event& event, const Event* before) {
  const std::string holder = text_at(event.fields, {"holder"});
  return is_object(event, "Lease/kube-system/") && before != nullptr && !holder.empty() && holder != text_at(before->fields, {"holder"});
}

Trigger leader_of(std::string_view controller, std::string_view lease) {
  Trigger trigger{
      "leader_changed:" + std::string(controller), "another " + std::string(lease) + " became the leader", std::string(controller), {}};
  trigger.is_in = [subject = "Lease/kube-system/" + std::string(lease)](const Event& event, const Event* before) {
    return event.subject == subject && leader_changed(event, before);
  };
  return trigger;
}

/// A trigger for a step that a controller reports in an Event with this reason.
Trigger step(std::string_view controller, std::string_view source, std::string_view reason, std::string_view about) {
  Trigger trigger{std::string(controller) + ":" + words_of_reason(reason), std::string(about), std::string(controller), {}};
  trigger.is_in = [source, reason](const Event& event, const Event*) {
    return event.kind == history::event_kind::kubernetes_event && text_at(event.fields, {"reason"}) == reason &&
           text_at(event.fields, {"source"}) == source;
  };
  return trigger;
}

/// Where a controller reports several steps in Events with one reason, adds a trigger for the Events whose message matches. Adds nothing if
/// that controller is not built in.
void add_narrower(std::vector<Trigger>& found, std::string_view wider, const std::string& word, std::string about,
                  std::function<bool(const std::string&)> fits) {
  const auto any = std::find_if(found.begin(), found.end(), [wider](const Trigger& trigger) { return trigger.text == wider; });
  if (any == found.end()) return;
  Trigger trigger{any->text + ":" + word, std::move(about), any->process, {}};
  trigger.is_in = [is_any = any->is_in, fits = std::move(fits)](const Event& event, const Event* before) {
    return is_any(event, before) && fits(text_at(event.fields, {"message"}));
  };
  found.push_back(std::move(trigger));
}

void add_component_start(std::vector<Trigger>& found, std::string_view component) {
  std::string word(component);
  std::replace(word.begin(), word.end(), '-', '_');
  add_narrower(found, cluster::word_for(cluster::Duty::upgrades_cluster) + ":component_started", word,
               "the first " + std::string(component) + " is being replaced",
               [begin = std::string(component) + " "](const std::string& message) { return message.starts_with(begin); });
}

void add_recovery_step(std::vector<Trigger>& found, std::string_view name, std::string about) {
  add_narrower(found, cluster::word_for(cluster::Duty::manages_etcd) + ":recovery_step", words_of_reason(name), std::move(about),
               [name](const std::string& message) { return message.ends_with(name); });
}

}  // namespace

const std::vector<Trigger>& triggers() {
  static const std::vector<Trigger> all = [] {
    std::vector<Trigger> found{
        {"node_not_ready", "a Ready node has become NotReady", "", node_not_ready},
        {"pod_terminating", "a pod of the workload, or of a controller, is being deleted", "", pod_terminating},
        {"leader_changed", "another instance of a controller became the leader", "", leader_changed},
        {std::string(recovered), "the cluster has recovered from the faults so far: the steady state holds again", "", steady_again},
        {std::string(history::when_at_rest),
         "your controllers run and lead, and no object has changed for 6s, or for 30s while a pod is starting, an object is being deleted "
         "or the steady state does not hold. "
         "Ticking times and counters outside of `spec` are no change. The objects of the step before it, and of the last step, need not "
         "become ready. The first step then waits for rest, too",
         "", wait_for_rest_ended},
        leader_of("kube_scheduler", "kube-scheduler"),
        leader_of("kube_controller_manager", "kube-controller-manager"),
    };
    for (const cluster::Addon* addon : cluster::addons()) {
      if (!addon->word.empty() && !addon->self_hosted_only) found.push_back(leader_of(addon->word, addon->program));
    }
    for (const cluster::Addon* addon : cluster::addons()) {
      const std::string_view source = addon->tells_as.empty() ? addon->program : addon->tells_as;
      for (const auto& [reason, about] : addon->steps) found.push_back(step(addon->word, source, reason, about));
    }
    for (const cluster::Addon* addon : cluster::addons()) {
      if (addon->released) add_component_start(found, addon->program);
    }
    for (const char* component : cluster::released_components) add_component_start(found, component);
    add_recovery_step(found, "Restore", "the old members have stopped, and one is about to start the new cluster");
    add_recovery_step(found, "Bump", "that member serves only the operator, and its revision is about to be raised");
    add_recovery_step(found, "Restart", "that member is about to restart and serve clients");
    found.push_back({"control_plane_machine_booted",
                     "a new control-plane or etcd machine is running; the index of the old one now means it",
                     cluster::word_for(cluster::Duty::replaces_control_plane), slot_taken});
    return found;
  }();
  return all;
}

const Trigger* find_trigger(std::string_view word) {
  static const Trigger of_map{"", "", "", [](const Event& event, const Event*) {
    return event.kind == history::event_kind::note && event.subject.starts_with(awaited_prefix);
  }};
  if (word == "object" || word == "event") return &of_map;
  const auto found = std::find_if(triggers().begin(), triggers().end(), [word](const Trigger& trigger) { return trigger.text == word; });
  return found == triggers().end() ? nullptr : &*found;
}

std::string observation_of(const Event& event) {
  if (event.subject.starts_with(awaited_prefix)) return text_at(event.fields, {"text"});
  if (event.kind == history::event_kind::steady_state) return "the steady state holds again";
  const std::string message = text_at(event.fields, {"message"});
  const std::string holder = text_at(event.fields, {"holder"});
  if (!message.empty()) return event.subject + ": " + message;
  return event.subject + (holder.empty() ? "" : ": " + holder);
}

}  // namespace skidpad::scenario
