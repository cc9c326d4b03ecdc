#include "harness/history/template_account.hpp"

#include <map>

#include "harness/runtime/joined.hpp"

namespace skidpad::history {
namespace {

std::string summary_of_untested(const Json& blueprint) {
  const Json& untested = runtime::list_at(blueprint, {"untested"});
  if (untested.empty()) return "";
  if (!runtime::bool_at(blueprint, {"run"})) return "all of its services";
  std::string text = std::to_string(untested.size()) + (untested.size() == 1 ? " field" : " fields");
  const auto flags = std::count_if(untested.begin(), untested.end(),
                                   [](const Json& one) { return runtime::text_at(one, {"field"}).starts_with("command.--"); });
  if (flags > 0) text += ", including " + std::to_string(flags) + (flags == 1 ? " flag" : " flags");
  for (const Json& one : untested) {
    if (runtime::text_at(one, {"service"}).empty() && runtime::text_at(one, {"field"}) == "release") {
      text += "; " + runtime::text_at(one, {"reason"});
    }
  }
  std::vector<std::string> stand_ins;
  for (const Json& service : runtime::list_at(blueprint, {"services"})) {
    if (runtime::bool_at(service, {"stand_in"})) stand_ins.push_back(runtime::text_at(service, {"name"}));
  }
  return stand_ins.empty() ? text : text + "; stand-ins for " + runtime::joined(stand_ins, ", ");
}

}  // namespace

TemplateAccount account_of_template(const Json& blueprint) {
  if (blueprint.is_null()) return {};
  TemplateAccount account{.headline = runtime::text_at(blueprint, {"version"}), .untested_summary = summary_of_untested(blueprint)};
  if (!account.headline.empty()) account.headline += ": ";
  account.headline += runtime::bool_at(blueprint, {"run"})
                          ? "the cluster is made from it"
                          : "this rests on the release alone (" + runtime::text_at(blueprint, {"release"}) + "), because " +
                                runtime::text_at(blueprint, {"not_run"});
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> by_service_and_reason;
  for (const Json& one : runtime::list_at(blueprint, {"untested"})) {
    by_service_and_reason[{runtime::text_at(one, {"service"}), runtime::text_at(one, {"reason"})}].push_back(
        runtime::text_at(one, {"field"}));
  }
  for (const auto& [key, fields] : by_service_and_reason) {
    account.untested.emplace_back((key.first.empty() ? "" : key.first + ": ") + runtime::joined(fields, ", "), key.second);
  }
  for (const auto& [variable, answer] : runtime::list_at(blueprint, {"answers"}).items()) {
    account.answers.emplace_back(variable, runtime::text_at(answer, {}));
  }
  return account;
}

}  // namespace skidpad::history
