#include "harness/cli/waiver_list.hpp"

#include "harness/check/waiver.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::cli {
namespace {

using reference::code;

std::string covered_by(const check::Waiver& waiver) {
  if (waiver.covers.empty()) return "any violation that is measured by its duration";
  std::map<std::string_view, std::vector<std::string>> rules;
  for (const check::Waiver::Covered& one : waiver.covers) rules[one.guarantee->name].emplace_back(one.rule);
  std::vector<std::string> parts;
  for (const auto& [guarantee, names] : rules) {
    parts.push_back(code(guarantee) + (names.front().empty() ? "" : " (" + runtime::joined(names, ", ") + ")"));
  }
  return runtime::joined(parts, ", ");
}

}  // namespace

std::string duration_of(const check::Waiver& waiver) {
  std::string text = waiver.before.text().empty() ? "while it lasts" : "from " + code(waiver.before.text()) + " before it begins";
  if (!waiver.after.text().empty()) text += ", until " + code(waiver.after.text()) + " after it ends";
  if (waiver.longest) text += "; at most " + code(waiver.longest->text()) + " of one violation";
  return text + (waiver.leaves_doubt ? "; the verdict is unknown" : "");
}

void add_waivers(reference::Markdown& page) {
  page.table({"waiver", "why", "guarantees (rules)", "impairment", "scope", "for how long"});
  for (const check::Waiver& waiver : check::waivers()) {
    page.row({code(waiver.name), waiver.because, covered_by(waiver), code(waiver.impairment->name),
              waiver.scope == check::Scope::cluster ? "cluster" : "what is impaired", duration_of(waiver)});
  }
}

void add_impairments(reference::Markdown& page) {
  std::map<std::string_view, std::string_view> impairments;
  for (const check::Waiver& waiver : check::waivers()) impairments[waiver.impairment->name] = waiver.impairment->about;
  page.table({"impairment", "when"});
  for (const auto& [name, about] : impairments) page.row({code(name), about});
}

std::string waiver_table() {
  reference::Markdown page;
  add_waivers(page);
  add_impairments(page);
  return page.text();
}

}  // namespace skidpad::cli
