#include "harness/cli/waiver_list.hpp"

#include "harness/check/waiver.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::cli {
namespace {

std::string code(std::string_view text) { return "`" + std::string(text) + "`"; }

std::string covered_by(const check::Waiver& waiver) {
  if (waiver.covers.empty()) return "what must not last, of any guarantee";
  std::map<std::string_view, std::vector<std::string>> rules;
  for (const check::Waiver::Covered& one : waiver.covers) rules[one.guarantee->name].emplace_back(one.rule);
  std::vector<std::string> parts;
  for (const auto& [guarantee, names] : rules) parts.push_back(code(guarantee) + (names.front().empty() ? "" : " (" + runtime::joined(names, ", ") + ")"));
  return runtime::joined(parts, ", ");
}

std::string duration_of(const check::Waiver& waiver) {
  std::string text = waiver.before.text().empty() ? "while it lasts" : "from " + code(waiver.before.text()) + " before it begins";
  if (!waiver.after.text().empty()) text += ", until " + code(waiver.after.text()) + " after it ends";
  if (waiver.longest) text += "; at most " + code(waiver.longest->text()) + " of one violation";
  return text + (waiver.leaves_doubt ? "; the verdict is unknown" : "");
}

}  // namespace

std::string waiver_table() {
  std::string text = "| waiver | why | guarantees (rules) | impairment | scope | for how long |\n|---|---|---|---|---|---|\n";
  std::map<std::string_view, std::string_view> impairments;
  for (const check::Waiver& waiver : check::waivers()) {
    impairments[waiver.impairment->name] = waiver.impairment->about;
    const std::vector<std::string> cells{code(waiver.name), std::string(waiver.because), covered_by(waiver), code(waiver.impairment->name), waiver.scope == check::Scope::cluster ? "cluster" : "what is impaired", duration_of(waiver)};
    text += "| " + runtime::joined(cells, " | ") + " |\n";
  }
  text += "\n| impairment | when |\n|---|---|\n";
  for (const auto& [name, about] : impairments) text += "| " + code(name) + " | " + std::string(about) + " |\n";
  return text;
}

}  // namespace skidpad::cli
