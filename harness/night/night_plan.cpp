#include "harness/night/night_plan.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "harness/night/night_format.hpp"
#include "harness/runtime/release.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/scenario/asked_guarantees.hpp"
#include "harness/scenario/defaults.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/reach.hpp"
#include "harness/scenario/planning/run_plan.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/planning/template_upgrade.hpp"

namespace skidpad::night {
namespace {

namespace fs = std::filesystem;
using scenario::DriverName;
using scenario::ProfileName;
using scenario::TopologyType;

[[noreturn]] void refuse_at(const scenario::Value& document, const std::string& file, const std::string& path, std::string what) {
  throw scenario::ScenarioError(file, scenario::Refusal{scenario::Stage::sense, scenario::locate(document, path), path, std::move(what)});
}

/// Parses the matrix again, to locate an error in it.
scenario::Value document_of(const std::string& text) {
  scenario::DocumentLimits limits;
  limits.kind = "matrix";
  return scenario::parse_document(text, limits);
}

/// Paths in a matrix are relative to its own folder, whatever the working directory is.
std::string from_folder_of(const fs::path& matrix, const std::string& path) {
  return fs::path(path).is_absolute() ? path : (matrix.parent_path() / path).lexically_normal().string();
}

bool belongs_to_cluster(DriverName driver) { return driver == DriverName::kind || driver == DriverName::remote; }

template <class T>
bool fits(const std::vector<T>& named, const T& value) {
  return named.empty() || std::find(named.begin(), named.end(), value) != named.end();
}

template <class Enum>
bool fits_word(const std::vector<Enum>& named, const std::string& word) {
  return named.empty() || std::any_of(named.begin(), named.end(), [&](Enum value) { return scenario::to_word(value) == word; });
}

bool leaves_out(const Exclusion& exclusion, const Cell& cell) {
  return fits(exclusion.releases, cell.release) && fits(exclusion.topologies, cell.topology) && fits(exclusion.scenarios, cell.scenario) &&
         fits_word(exclusion.drivers, cell.driver) && fits_word(exclusion.profiles, cell.profile) &&
         fits(exclusion.seeds, static_cast<std::uint32_t>(cell.seed));
}

/// The release that the run will report if the matrix leaves the choice to the scenario.
std::string release_of(const scenario::Scenario& scenario, DriverName driver) {
  return belongs_to_cluster(driver) ? "" : scenario.topology.release.value_or(runtime::release_default);
}
std::string profile_of(const scenario::Scenario& scenario, const Matrix& matrix, DriverName driver) {
  if (belongs_to_cluster(driver) || (driver == DriverName::process && matrix.assets)) return "";
  return std::string(scenario::to_word(scenario.profile.value_or(scenario::default_profile(driver))));
}

std::string title_of(const MatrixTopology& topology, const scenario::Scenario& scenario, DriverName driver) {
  if (topology.type != own_topology) return topology.title();
  return belongs_to_cluster(driver) ? "" : std::string(scenario::to_word(scenario.topology.type));
}

/// Whether the scenario permanently loses its only node, and with it anything that could replace the node.
bool loses_everything(const scenario::Scenario& scenario) {
  return scenario.topology.type == TopologyType::standalone &&
         std::any_of(scenario.faults.begin(), scenario.faults.end(), [](const scenario::Fault& fault) {
    return fault.effects().has_any({history::Effect::power_lost, history::Effect::machine_gone}) && !fault.duration;
  });
}

/// Whether the scenario has a link fault but only one node, so that there is no link.
bool cuts_off_nobody(const scenario::Scenario& scenario) {
  return scenario::node_count(scenario.topology) == 1 &&
         std::any_of(scenario.faults.begin(), scenario.faults.end(),
                     [](const scenario::Fault& fault) { return fault.kind.type->takes_links; });
}

class CellMaker {
 public:
  /// @param exclusions  those of the matrix, with scenarios given by name
  CellMaker(NightPlan& plan, const scenario::Value& document, std::vector<Exclusion> exclusions)
      : plan_(plan), document_(document), exclusions_(std::move(exclusions)), used_(exclusions_.size()) {}

  void make() {
    for (const std::uint32_t seed : plan_.matrix.seeds) {
      for (const DriverName driver : plan_.matrix.drivers) {
        for (std::size_t scenario = 0; scenario < plan_.scenarios.size(); ++scenario) {
          for (std::size_t topology = 0; topology < plan_.matrix.topologies.size(); ++topology) add({seed, driver, scenario, topology});
        }
      }
    }
    for (std::size_t i = 0; i < exclusions_.size(); ++i) check_exclusion(i);
  }

 private:
  struct Place {
    std::uint32_t seed;
    DriverName driver;
    std::size_t scenario, topology;
  };

  void add(Place place) {
    const Matrix& matrix = plan_.matrix;
    const scenario::Scenario& scenario = plan_.scenarios[place.scenario].scenario;
    std::vector<std::string> releases = matrix.releases, profiles;
    for (const ProfileName profile : matrix.profiles) profiles.emplace_back(scenario::to_word(profile));
    const TemplateReleases& taken = plan_.template_releases;
    if (!taken.upgraded_from.empty() && scenario::upgrades_template(scenario)) releases = {taken.upgraded_from};
    if (releases.empty() && !taken.tested.empty() && !belongs_to_cluster(place.driver)) releases = {taken.tested};
    if (releases.empty()) releases = {release_of(scenario, place.driver)};
    if (profiles.empty()) profiles = {profile_of(scenario, matrix, place.driver)};
    for (const std::string& release : releases) {
      for (const std::string& profile : profiles) {
        Cell cell{scenario.name, std::string(scenario::to_word(place.driver)),
                  release,       title_of(matrix.topologies[place.topology], scenario, place.driver),
                  profile,       place.seed};
        values_.insert({{"releases", cell.release},
                        {"topologies", cell.topology},
                        {"drivers", cell.driver},
                        {"profiles", cell.profile},
                        {"seeds", std::to_string(cell.seed)}});
        if (is_left_out(cell, matrix.topologies[place.topology])) ++plan_.excluded;
        else if (is_new(cell, place)) plan_.cells.push_back({std::move(cell), place.scenario, place.topology});
      }
    }
  }

  /// A scenario's own topology is named after its type, and the matrix may use that name, too.
  bool is_new(const Cell& cell, Place place) {
    const auto [first, is_first] = topology_of_.emplace(cell, place.topology);
    if (is_first) return true;
    const std::vector<Variant>& variants = plan_.variants[place.scenario];
    if (variants[first->second].is_own && variants[place.topology].is_own) return false;
    refuse_at(document_, plan_.file, "topologies[" + std::to_string(variants[place.topology].is_own ? first->second : place.topology) + "]",
              "has the name " + language::in_quotes(cell.topology) + ", as has the own topology of " + cell.scenario +
                  ", which is another; expected a `name` of its own");
  }

  bool is_left_out(const Cell& cell, const MatrixTopology& topology) {
    Cell by_title = cell;
    by_title.topology = topology.title();  // "own"
    values_.emplace("topologies", by_title.topology);
    bool left_out = false;
    for (std::size_t i = 0; i < used_.size(); ++i) {
      if (!leaves_out(exclusions_[i], cell) && !leaves_out(exclusions_[i], by_title)) continue;
      used_[i] = true;
      left_out = true;
    }
    return left_out;
  }

  /// Refuses an exclusion that matches nothing. Checks each of its values too, since one matching value would hide the others.
  void check_exclusion(std::size_t index) const {
    const Exclusion& exclusion = exclusions_[index];
    const std::string path = "exclude[" + std::to_string(index) + "]";
    if (!used_[index]) refuse_at(document_, plan_.file, path, "leaves nothing out; expected it to fit a run of this matrix");
    const auto check = [&](const std::string& key, const auto& named, const auto& spell) {
      for (std::size_t i = 0; i < named.size(); ++i) {
        const std::string value(spell(named[i]));
        if (!values_.contains({key, value})) {
          refuse_at(document_, plan_.file, path + "." + key + "[" + std::to_string(i) + "]",
                    language::in_quotes(value) + " is not in this matrix; expected one of its values");
        }
      }
    };
    const auto as_word = [](auto value) { return scenario::to_word(value); };
    check("releases", exclusion.releases, std::identity());
    check("topologies", exclusion.topologies, std::identity());
    check("drivers", exclusion.drivers, as_word);
    check("profiles", exclusion.profiles, as_word);
    check("seeds", exclusion.seeds, [](std::uint32_t seed) { return std::to_string(seed); });
  }

  NightPlan& plan_;
  const scenario::Value& document_;
  std::vector<Exclusion> exclusions_;
  std::vector<bool> used_;
  std::set<std::pair<std::string, std::string>> values_;  ///< key of an exclusion, and what some cell has for it
  std::map<Cell, std::size_t> topology_of_;
};

/// Loads the files that the scenario names. Its variants are written elsewhere, so they need absolute paths. The files also go into its
/// digest: with another manifest it is another scenario.
void load_files_of(WantedScenario& wanted) {
  const bool runs_commands = std::ranges::any_of(wanted.scenario.faults, &scenario::Fault::runs_commands);
  if (!runs_commands && wanted.scenario.install.empty() && scenario::files_named_by(wanted.scenario).empty()) return;
  wanted.scenario = scenario::load_scenario(wanted.file);
  wanted.sha256 = runtime::to_hex(runtime::sha256(wanted.sha256 + Json(wanted.scenario.loaded.files->digests).dump()));
}

scenario::NamedScenarios read_scenarios(NightPlan& plan, const scenario::Value& document, const fs::path& scenario_folder) {
  scenario::NamedScenarios scenarios(plan.file, scenario_folder);
  for (std::size_t i = 0; i < plan.matrix.scenarios.size(); ++i) {
    if (const std::string wrong = scenarios.add(plan.matrix.scenarios[i]); !wrong.empty()) {
      refuse_at(document, plan.file, "scenarios[" + std::to_string(i) + "]", wrong);
    }
  }
  if (!plan.matrix.controller_tests) plan.note_on_profile = scenarios.note_on_profile();
  if (const std::string wrong = plan.matrix.controller_tests == true ? scenarios.add_controller_tests() : ""; !wrong.empty()) {
    refuse_at(document, plan.file, scenario::controller_tests_key, wrong);
  }
  for (const Exclusion& exclusion : plan.matrix.exclude) {
    for (const std::string& word : exclusion.scenarios) scenarios.keep_in_profile(word);
  }
  return scenarios;
}

std::vector<Exclusion> exclusions_by_name(const NightPlan& plan, const scenario::Value& document,
                                          const scenario::NamedScenarios& scenarios) {
  std::vector<Exclusion> exclusions = plan.matrix.exclude;
  for (std::size_t i = 0; i < exclusions.size(); ++i) {
    const std::vector<std::string> words = std::exchange(exclusions[i].scenarios, {});
    for (std::size_t at = 0; at < words.size(); ++at) {
      const std::vector<std::string> names = scenarios.meant_by(words[at]);
      if (names.empty()) {
        refuse_at(
            document, plan.file, "exclude[" + std::to_string(i) + "].scenarios[" + std::to_string(at) + "]",
            language::in_quotes(words[at]) + " is not in this matrix" + scenarios.hint_for(words[at]) + "; expected one of its values");
      }
      exclusions[i].scenarios.insert(exclusions[i].scenarios.end(), names.begin(), names.end());
    }
  }
  return exclusions;
}

void check_drivers(const NightPlan& plan, const scenario::Value& document) {
  const Matrix& matrix = plan.matrix;
  for (std::size_t i = 0; i < matrix.drivers.size(); ++i) {
    const std::string path = "drivers[" + std::to_string(i) + "]";
    const DriverName driver = matrix.drivers[i];
    if (driver == DriverName::remote && !matrix.inventory && !matrix.cluster) {
      refuse_at(document, plan.file, path, "remote needs to know the cluster; expected `inventory` and `allow_clusters`, too");
    }
    if (!belongs_to_cluster(driver)) continue;
    if (!matrix.profiles.empty()) {
      refuse_at(document, plan.file, "profiles",
                "are for clusters that are made, and those of driver " + std::string(scenario::to_word(driver)) +
                    " have timers of their own; expected a matrix for each");
    }
    if (driver == DriverName::remote && !matrix.cluster && !matrix.releases.empty()) {
      refuse_at(document, plan.file, "releases",
                "are for clusters that are made, and that of driver remote has its own; expected a matrix for each");
    }
    if (matrix.topologies.size() > 1 || matrix.topologies.front().type != own_topology) {
      refuse_at(document, plan.file, "topologies",
                "are for clusters that are made, and those of driver " + std::string(scenario::to_word(driver)) +
                    " have their own; expected a matrix for each");
    }
  }
}

/// All runs of a release share one cluster, which cannot be reused after an upgrade.
void order_by_cluster(NightPlan& plan, const scenario::Value& document) {
  const auto upgrades = [&plan](const WantedCell& wanted) { return plan.upgrades_cluster(wanted); };
  if (plan.matrix.cluster->upgrade && std::ranges::none_of(plan.cells, upgrades)) {
    refuse_at(document, plan.file, "cluster.upgrade",
              "applies to no run; expected a scenario with owner_upgrade, such as upgraded-by-its-owner");
  }
  const std::vector<std::string>& releases = plan.matrix.releases;
  std::ranges::stable_sort(plan.cells, {}, [&](const WantedCell& wanted) {
    return std::pair(std::ranges::find(releases, wanted.cell.release), upgrades(wanted));
  });
}

}  // namespace

bool NightPlan::upgrades_cluster(const WantedCell& cell) const {
  return std::ranges::any_of(variant_of(cell).scenario.faults,
                             [](const scenario::Fault& fault) { return fault.kind->needs == driver::Capability::owner_upgrade; });
}

std::string NightPlan::release_after(const std::string& release) const {
  const auto found = std::ranges::find(matrix.releases, release);
  return std::distance(found, matrix.releases.end()) < 2 ? "" : *std::next(found);
}

std::string NightPlan::misfit_of(const WantedCell& cell) const {
  if (!matrix.cluster) return variant_of(cell).misfit;
  const std::vector<DriverName>& drivers = variant_of(cell).scenario.drivers;
  if (!fits(drivers, DriverName::remote)) return "the scenario is not meant for driver remote";
  if (!upgrades_cluster(cell)) return "";
  if (!matrix.cluster->upgrade) return "the matrix has no command cluster.upgrade";
  return release_after(cell.cell.release).empty() ? "the matrix has no later release to upgrade to" : "";
}

std::string NightPlan::mistake_at(const std::string& field, const std::string& what) const {
  const scenario::Position position = scenario::locate(document_of(scenario::read_scenario_file(file, "matrix")), field);
  return scenario::ScenarioError(file, scenario::Refusal{scenario::Stage::sense, position, field, what}).what();
}

Variant variant_on(const scenario::Scenario& scenario, const MatrixTopology& wanted) {
  Variant variant{"", true, scenario};
  if (wanted.type == own_topology) return variant;
  scenario::Topology& topology = variant.scenario.topology;
  const auto words = cluster::words(TopologyType{});
  const TopologyType type = std::find_if(words.begin(), words.end(), [&](const auto& word) { return word.text == wanted.type; })->value;
  const bool is_alone = type == TopologyType::standalone;
  if (type != topology.type) {  // the sizes that `skidpad up` uses
    topology.etcd = is_alone ? 1 : 3;
    topology.control_plane = is_alone ? 1 : type == TopologyType::separated_planes ? 2 : 3;
    if (is_alone) topology.workers = topology.zones = 0;
    if (!is_alone && topology.workers == 0) topology.workers = 3;
    topology.type = type;
  }
  topology.etcd = wanted.etcd.value_or(topology.etcd);
  topology.control_plane = wanted.control_plane.value_or(topology.control_plane);
  topology.workers = wanted.workers.value_or(topology.workers);
  topology.zones = wanted.zones.value_or(topology.zones);
  if (topology == scenario.topology) return variant;
  variant.is_own = false;
  if (scenario.defaults.has("blast_radius")) variant.scenario.blast_radius = scenario::radius_of_faults(variant.scenario);
  (void)scenario::drop_unjudgeable(variant.scenario);
  if (loses_everything(variant.scenario)) {
    variant.misfit = "the scenario loses a node for good, and here there is no other";
  } else if (cuts_off_nobody(variant.scenario)) {
    variant.misfit = "the scenario disturbs the links between nodes, and here there is one node";
  } else if (const auto problem = scenario::find_contradiction(variant.scenario)) {
    variant.misfit =
        "the scenario does not fit this topology: " + problem->path + ": " + problem->what.substr(0, problem->what.find("; expected"));
  }
  return variant;
}

NightPlan read_night_plan(const fs::path& file, const fs::path& scenario_folder, TemplateReleases template_releases) {
  const std::string text = scenario::read_scenario_file(file, "matrix");
  NightPlan plan;
  plan.template_releases = std::move(template_releases);
  plan.file = file.string();
  plan.name = file.stem().string();
  plan.matrix = parse_matrix(text, plan.file);
  const scenario::Value document = document_of(text);
  if (plan.matrix.assets) plan.matrix.assets = from_folder_of(file, *plan.matrix.assets);
  if (plan.matrix.inventory) plan.matrix.inventory = from_folder_of(file, *plan.matrix.inventory);
  check_drivers(plan, document);
  const scenario::NamedScenarios scenarios = read_scenarios(plan, document, scenario_folder);
  plan.scenarios = scenarios.all();
  for (WantedScenario& wanted : plan.scenarios) load_files_of(wanted);
  for (const WantedScenario& wanted : plan.scenarios) {
    std::vector<Variant>& variants = plan.variants.emplace_back();
    for (const MatrixTopology& topology : plan.matrix.topologies) variants.push_back(variant_on(wanted.scenario, topology));
  }
  const Matrix& matrix = plan.matrix;
  const std::size_t count = matrix.seeds.size() * matrix.drivers.size() * plan.scenarios.size() * matrix.topologies.size() *
                            std::max<std::size_t>(1, matrix.releases.size()) * std::max<std::size_t>(1, matrix.profiles.size());
  if (count > cells_max) {
    refuse_at(document, plan.file, "document",
              "asks for " + std::to_string(count) + " runs; expected at most " + std::to_string(cells_max));
  }
  CellMaker(plan, document, exclusions_by_name(plan, document, scenarios)).make();
  if (plan.cells.empty()) refuse_at(document, plan.file, "exclude", "leaves nothing to run; expected it to spare something");
  if (matrix.cluster) order_by_cluster(plan, document);
  for (const WantedCell& wanted : plan.cells) {
    const WantedScenario& one = plan.scenarios[wanted.scenario];
    if (wanted.cell.driver == scenario::to_word(DriverName::remote)) scenario::require_written_blast_radius(one.scenario, one.file);
  }
  return plan;
}

std::vector<Cell> keep_shard(NightPlan& plan, Shard shard) {
  const auto elsewhere =
      std::stable_partition(plan.cells.begin(), plan.cells.end(), [&](const WantedCell& wanted) { return shard.has(wanted.cell); });
  std::vector<Cell> others;
  for (auto at = elsewhere; at != plan.cells.end(); ++at) others.push_back(at->cell);
  plan.cells.erase(elsewhere, plan.cells.end());
  return others;
}

Json identity_of(const NightPlan& plan) {
  Json identity = to_json(plan.matrix);
  Json& files = identity["scenario_sha256"] = Json::object();
  for (const WantedScenario& wanted : plan.scenarios) files[wanted.scenario.name] = wanted.sha256;
  return identity;
}

}  // namespace skidpad::night
