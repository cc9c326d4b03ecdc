#include <filesystem>
#include <map>

#include "harness/cli/reference/pages.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/behaviours.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/profile.hpp"

namespace skidpad::cli::reference {
namespace {

struct ScenariosOfBehaviour {
  std::vector<std::string> in_profile;  ///< links
  std::vector<std::string> others;
};

std::string profile_link(std::string_view name) {
  return "[" + code(name) + "](../../scenarios/" + scenario::profile_group + "/" + std::string(name) + ".yaml)";
}

std::map<std::string, ScenariosOfBehaviour> scenarios_by_behaviour(const std::string& folder) {
  std::map<std::string, ScenariosOfBehaviour> found;
  for (const std::string& file : scenario::find_group(scenario::all_group, folder)) {
    const scenario::Scenario loaded = scenario::load_scenario(file);
    const bool is_in_profile = std::filesystem::path(file).parent_path().filename() == scenario::profile_group;
    for (const std::string& id : loaded.behaviours) {
      if (is_in_profile) found[id].in_profile.push_back(profile_link(loaded.name));
      else found[id].others.push_back(code(loaded.name));
    }
  }
  return found;
}

void add_behaviour(Markdown& page, const scenario::Behaviour& behaviour, const ScenariosOfBehaviour& scenarios) {
  page.heading(3, std::string(behaviour.id) + ": " + std::string(behaviour.title));
  page.paragraph(behaviour.definition);
  page.item("Conformance scenarios", runtime::joined(scenarios.in_profile, ", "));
  page.item("Other scenarios", runtime::joined(scenarios.others, ", "));
  page.item("For the bundled controllers", std::string(behaviour.other_evidence));
  if (scenarios.in_profile.empty() && scenarios.others.empty() && behaviour.other_evidence.empty()) {
    page.paragraph("No scenario tests this behaviour.");
  }
}

}  // namespace

Markdown behaviours_page(const std::string& scenario_folder) {
  Markdown page;
  page.heading(1, "Behaviours");
  page.paragraph(
      "A behaviour is something that a self-managing cluster is expected to do. A scenario lists the behaviours that it tests under "
      "`behaviours`.");
  page.heading(2, "The conformance profile");
  page.table({"Family", "Scenario", "Description"});
  for (const scenario::Family& family : scenario::profile_families()) {
    for (const scenario::ProfileEntry& entry : family.scenarios) page.row({family.title, profile_link(entry.name), entry.summary});
  }
  auto scenarios = scenarios_by_behaviour(scenario_folder);
  for (const scenario::BehaviourArea& area : scenario::behaviour_areas()) {
    page.heading(2, area.title);
    for (const scenario::Behaviour& behaviour : scenario::behaviours()) {
      if (behaviour.id.front() == area.letter) add_behaviour(page, behaviour, scenarios[std::string(behaviour.id)]);
    }
  }
  return page;
}

}  // namespace skidpad::cli::reference
