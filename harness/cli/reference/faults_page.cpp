#include <algorithm>

#include "harness/check/suite_reference.hpp"
#include "harness/cli/fault_list.hpp"
#include "harness/cli/reference/key_tables.hpp"
#include "harness/cli/reference/pages.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::cli::reference {
namespace {

std::string_view overlap_of(const fault::FaultType& type) {
  switch (type.overlap) {
    case fault::Overlap::adds_up: return "";
    case fault::Overlap::refused_on_one_node:
      return type.on_pods.make != nullptr ? "two of this kind cannot overlap on one node, unless both hit pods"
                                          : "two of this kind cannot overlap on one node";
    case fault::Overlap::refused_in_the_cluster: return "two of this kind cannot overlap, even on different nodes";
  }
  return "";
}

std::string support_text(const FaultSupport& cell) {
  if (cell.support == Support::yes) return "supported";
  return (cell.support == Support::no ? "not supported: " : "supported if ") + runtime::joined(cell.reasons, ", and ");
}

/// Neighbouring drivers with the same support share a line.
void add_drivers(Markdown& page, std::vector<FaultSupport> cells, std::string_view fault) {
  std::erase_if(cells, [&](const FaultSupport& cell) { return cell.fault != fault; });
  std::vector<std::string> drivers;
  for (std::size_t i = 0; i < cells.size(); ++i) {
    drivers.push_back(code(cells[i].driver));
    if (i + 1 < cells.size() && support_text(cells[i + 1]) == support_text(cells[i])) continue;
    page.item("On " + runtime::joined(drivers, ", "), support_text(cells[i]));
    drivers.clear();
  }
}

/// Keys that many kinds have with the same meaning. The page describes them once.
bool is_shared_option(const KeyReference& key) { return key.name == "during" || key.name == "until_recovered"; }

void add_common_keys(Markdown& page, const KeyReference& faults) {
  page.heading(2, "Common keys");
  page.paragraph("Every fault has a `kind` and these keys:");
  add_keys(page, common_keys(faults));
  std::vector<KeyReference> options;
  for (const KeyReference& kind : faults.kinds) {
    for (const KeyReference& key : kind.keys) {
      if (is_shared_option(key) && std::ranges::count(options, key.name, &KeyReference::name) == 0) options.push_back(key);
    }
  }
  page.paragraph("Many kinds also take these:");
  add_keys(page, options);
}

void add_fault(Markdown& page, const fault::FaultType& type, std::vector<KeyReference> keys) {
  page.heading(3, code(type.word));
  page.paragraph(capitalised(type.about) + ".");
  page.paragraph(type.details);
  std::vector<std::string> options;
  for (const KeyReference& key : keys) {
    if (is_shared_option(key)) options.push_back("[" + code(key.name) + "](#common-keys)");
  }
  std::erase_if(keys, is_shared_option);
  add_keys(page, keys);
  page.item("Also takes", runtime::joined(options, ", "));
  page.item("Witness", type.witness);
  page.item("Overlap", overlap_of(type));
  page.item("Objects in its blast radius", type.touches);
}

std::vector<KeyReference> kinds_of_suites(const KeyReference& faults, bool of_controllers) {
  std::vector<KeyReference> kinds;
  for (const check::SuiteReference& suite : check::suite_references()) {
    if (suite.is_of_controller != of_controllers) continue;
    for (const std::string_view word : suite.faults) kinds.push_back(*std::ranges::find(faults.kinds, word, &KeyReference::name));
  }
  return kinds;
}

void add_section(Markdown& page, std::string_view title, const KeyReference& faults, const std::vector<KeyReference>& kinds) {
  page.heading(2, title);
  page.table({"Kind", "Description"});
  for (const KeyReference& kind : kinds) page.row({link_to(kind.name), kind.about});
  const std::vector<FaultSupport> support = fault_support();
  for (const KeyReference& kind : kinds) {
    add_fault(page, *fault::find_fault_type(kind.name), specific_keys(faults, kind));
    add_drivers(page, support, kind.name);
  }
}

}  // namespace

Markdown faults_page() {
  const std::vector<KeyReference> keys = scenario::scenario_keys();
  const KeyReference& faults = *std::ranges::find(keys, "faults", &KeyReference::name);
  Markdown page;
  page.heading(1, "Faults");
  page.paragraph(
      "The entries of `faults` in a [scenario](scenario-language.md). A witness confirms each fault independently of how it was injected; "
      "without that, the run is unknown.");
  page.paragraph(
      "Faults can overlap unless noted. Each ends separately, and a state such as a partition lasts until the last fault that causes it "
      "ends. "
      "A forbidden overlap is an error in the scenario; if it depends on the seed or a trigger, the second fault is not injected.");
  page.paragraph(
      "The kinds [for any cluster](#kinds-for-any-cluster) come first, and then those [for the bundled "
      "controllers](#kinds-for-the-bundled-controllers).");
  add_common_keys(page, faults);
  add_section(page, "Kinds for any cluster", faults, kinds_of_suites(faults, false));
  page.heading(2, "Keys of maps");
  add_records_of_kinds(page, faults);
  add_section(page, "Kinds for the bundled controllers", faults, kinds_of_suites(faults, true));
  return page;
}

}  // namespace skidpad::cli::reference
