#include "harness/explore/moments.hpp"

#include <algorithm>

#include "harness/explore/hints.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::explore {

using history::Event;
using runtime::text_at;

namespace {

/// Describes the event without node names, pod names or numbers: "Node", "node-healer:RemediationStarted". "" for an event of no interest.
std::string what_happened(const Event& event) {
  if (event.kind == history::event_kind::kubernetes_event) {
    return text_at(event.fields, {"source"}) + ":" + text_at(event.fields, {"reason"});
  }
  if (event.kind == history::event_kind::remediation) return "remediation " + text_at(event.fields, {"state"});
  if (event.kind == history::event_kind::object && !runtime::bool_at(event.fields, {"healthy"}, true)) {
    return event.subject.substr(0, event.subject.find('/')) + " unhealthy";
  }
  return "";
}

std::vector<TimedStep> steps_after_faults(const history::RunRecord& record) {
  std::vector<TimedStep> steps;
  std::optional<runtime::Duration> last_fault;
  const std::vector<scenario::Trigger>& triggers = scenario::triggers();
  for (const Event& event : record.events) {
    if (event.kind == history::event_kind::phase && event.subject == "steady_state_after") break;
    if (event.kind == history::event_kind::fault_injected) {
      steps.clear();
      last_fault = event.time;
    }
    if (!last_fault || event.kind != history::event_kind::kubernetes_event) continue;
    // The more specific triggers come last.
    const auto step = std::find_if(triggers.rbegin(), triggers.rend(), [&](const scenario::Trigger& trigger) {
      return !trigger.process.empty() && trigger.is_in(event, nullptr);
    });
    if (step != triggers.rend()) steps.push_back({step->text, event.time - *last_fault});
  }
  return steps;
}

}  // namespace

std::set<std::string> moments_of(const history::RunRecord& record) {
  std::set<std::string> moments;
  std::map<std::string, std::string> lasting;  ///< faults that are still active, by id
  std::string trouble = "calm";
  const auto tell = [&] {
    std::set<std::string> kinds;
    for (const auto& [id, kind] : lasting) kinds.insert(kind);
    trouble = kinds.empty() ? "calm" : runtime::joined(kinds, ", ");
  };
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == history::event_kind::fault_injected) {
      const std::string process = text_at(event.fields, {"process"});
      lasting[event.subject] = text_at(event.fields, {"fault_kind"}) + (process.empty() ? "" : " " + process);
      tell();
    } else if (event.kind == history::event_kind::fault_healed) {
      lasting.erase(event.subject);
      tell();
    } else if (const std::string what = what_happened(event); !what.empty()) {
      moments.insert(what + " during " + trouble);
    }
  }
  return moments;
}

std::map<std::string, std::size_t> triggers_of(const history::RunRecord& record) {
  std::map<std::string, std::size_t> seen;
  std::map<std::string, const Event*> last;
  std::size_t made = 0;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == history::event_kind::fault_injected) ++made;
    const auto before = last.find(event.subject);
    for (const scenario::Trigger& trigger : scenario::triggers()) {
      if (made > 0 && !seen.contains(trigger.text) && trigger.is_in(event, before == last.end() ? nullptr : before->second)) {
        seen[trigger.text] = made;
      }
    }
    if (event.kind == history::event_kind::object) last[event.subject] = &event;
  }
  return seen;
}

std::vector<std::string> last_steps_of(const history::RunRecord& record) {
  std::vector<std::string> steps;
  for (const TimedStep& step : steps_after_faults(record)) {
    if (std::count(steps.begin(), steps.end(), step.trigger) < 2) steps.push_back(step.trigger);
  }
  return steps;
}

std::vector<TimedStep> timed_steps_of(const history::RunRecord& record) {
  constexpr runtime::Duration instant = std::chrono::milliseconds(20);
  std::vector<TimedStep> all = steps_after_faults(record), steps;
  std::erase_if(all, [](const TimedStep& step) {
    return std::ranges::any_of(hints(), [&step](const Hints* suite) { return suite->is_routine(step); });
  });
  std::set<std::string> seen;
  std::optional<TimedStep> news;  // the last new step among those of the same instant
  for (auto step = all.begin(); step != all.end(); ++step) {
    if (seen.insert(step->trigger).second) news = *step;
    const auto next = std::next(step);
    if (!news || (next != all.end() && next->after_faults - step->after_faults < instant)) continue;
    if (next != all.end()) news->lasts = next->after_faults - news->after_faults;
    steps.push_back(*news);
    news.reset();
  }
  return steps;
}

}  // namespace skidpad::explore
