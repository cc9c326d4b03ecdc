#include "harness/scenario/fields.hpp"

#include <algorithm>

#include "harness/check/guarantee_type.hpp"
#include "harness/fault/processes.hpp"
#include "harness/scenario/behaviours.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::scenario {

ChoiceRule behaviour_rule() {
  ChoiceRule rule;
  for (const Behaviour& behaviour : behaviours()) rule.choices.push_back(behaviour.id);
  rule.expected = "a row that `skidpad list behaviours` shows, such as N1";
  return rule;
}

TextRule etcd_release_rule() {
  return {"^[0-9]{1,2}\\.[0-9]{1,2}\\.[0-9]{1,3}$", [](std::string_view text) { return !text.empty() && text.front() >= '0' && text.front() <= '9' && etcd_version_rule().matches(text); },
          "a release of etcd, such as 3.5.4"};
}

TextRule etcd_argument_rule() {
  return {"^--[a-z][-a-z0-9]{1,80}=[!-~]{1,200}$",
          [](std::string_view text) {
            const std::size_t equal = text.find('=');
            if (!text.starts_with("--") || equal == std::string_view::npos || equal < 4 || equal > 83) return false;
            const std::string_view name = text.substr(2, equal - 2), value = text.substr(equal + 1);
            const auto of_name = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-'; };
            return name.front() >= 'a' && std::all_of(name.begin(), name.end(), of_name) && !value.empty() && value.size() <= 200 &&
                   std::all_of(value.begin(), value.end(), [](char c) { return c > ' ' && c < 0x7f; });
          },
          "an argument of etcd, such as --snapshot-count=100"};
}

ChoiceRule process_rule() {
  ChoiceRule rule{.definition = "process"};
  for (const fault::ProcessType& process : fault::process_types()) rule.choices.push_back(process.word);
  return rule;
}

ChoiceRule controller_rule() {
  ChoiceRule rule{.choices = process_rule().choices};
  std::erase_if(rule.choices, std::not_fn(is_bundled_controller));
  return rule;
}

TextRule fact_rule() {
  return {"^[ -9;-~]+: [ -~]*$",
          [](std::string_view text) {
            const std::size_t colon = text.find(':');
            return colon != 0 && colon != std::string_view::npos && text.substr(colon).starts_with(": ") && std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c < 0x7f; });
          },
          "a fact and its value in quotes, such as \"worker machines: 5\""};
}

ChoiceRule guarantee_rule() {
  ChoiceRule rule;
  for (const check::GuaranteeType* type : check::guarantee_types()) {
    if (type->can_be_requested()) rule.choices.push_back(type->name);
  }
  return rule;
}

ChoiceRule trigger_rule() {
  static const ChoiceRule rule = [] {
    ChoiceRule all{{}, "a moment such as node_not_ready or CONTROLLER:STEP; docs/reference/scenario-language.md lists them", "trigger"};
    for (const Trigger& trigger : triggers()) all.choices.push_back(trigger.text);
    return all;
  }();
  return rule;
}

}  // namespace skidpad::scenario
