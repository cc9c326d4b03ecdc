#include "harness/night/matrix.hpp"

#include <algorithm>
#include <set>

#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/language/shell_command.hpp"
#include "harness/scenario/document_reader.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/scenario/key_reference.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/named_scenarios.hpp"

namespace skidpad::night {
namespace {

using namespace scenario;

constexpr std::uint32_t seed_max = 999'999'999;
constexpr std::size_t seeds_max = 10'000;

/// For a path, a cluster name or an image, which the code that uses it can validate better.
TextRule free_text(std::string_view expected) {
  return {"^[^\\x00-\\x1f\\x7f]{1,1000}$", [](std::string_view text) {
    return !text.empty() && text.size() <= 1000 &&
           std::none_of(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; });
  }, expected};
}

ChoiceRule topology_rule() {
  ChoiceRule rule{{own_topology}, "", ""};
  for (const auto& word : words(TopologyType{})) rule.choices.push_back(word.text);
  return rule;
}

constexpr std::size_t many = 1000;

}  // namespace

template <class Visitor>
void describe(Visitor& visit, MatrixTopology& it) {
  visit.field(Field{"type", Need::required, "how the planes share machines; `own` keeps the scenario's topology"}, it.type,
              topology_rule());
  visit.field(Field{"name", Need::optional, "name in reports; the type when absent"}, it.name, name_rule());
  visit.field(Field{"etcd", Need::optional, "voting etcd members"}, it.etcd, CountRule{1, 7});
  visit.field(Field{"control_plane", Need::optional, "control-plane nodes"}, it.control_plane, CountRule{1, 9});
  visit.field(Field{"workers", Need::optional, "dedicated worker nodes"}, it.workers, CountRule{0, 500});
  visit.field(Field{"zones", Need::optional, "zones that the workers are in"}, it.zones, CountRule{0, 9});
}

template <class Visitor>
void describe(Visitor& visit, Exclusion& it) {
  visit.field(Field{"releases", Need::optional, "matches runs with one of these"}, it.releases,
              ListRule<TextRule>{cluster::release_rule(), 1, many, true});
  visit.field(Field{"topologies", Need::optional, "matches runs with one of these"}, it.topologies,
              ListRule<TextRule>{name_rule(), 1, many, true});
  visit.field(Field{"scenarios", Need::optional, "matches runs with one of these"}, it.scenarios,
              ListRule<TextRule>{free_text("a name, a group or a file, as in `scenarios`"), 1, many, true});
  visit.field(Field{"drivers", Need::optional, "matches runs with one of these"}, it.drivers, ListRule<Plain>{{}, 1, 4, true});
  visit.field(Field{"profiles", Need::optional, "matches runs with one of these"}, it.profiles, ListRule<Plain>{{}, 1, 2, true});
  visit.field(Field{"seeds", Need::optional, "matches runs with one of these"}, it.seeds,
              ListRule<CountRule>{{0, seed_max}, 1, seeds_max, false});
  visit.field(Field{"reason", Need::optional, "a comment for readers"}, it.reason, free_text("text"));
}

template <class Visitor>
void describe(Visitor& visit, ClusterCommands& it) {
  const TextRule line = language::shell_command_rule();
  visit.field(Field{"create", Need::required,
                    "creates a cluster of `{release}`, and prints only its kubeconfig or inventory, at most 1 MiB, or the path of one"},
              it.create, line);
  visit.field(
      Field{"upgrade", Need::optional, "upgrades it to `{release}`, which is the next one of `releases`; for the fault `owner_upgrade`"},
      it.upgrade, line);
  visit.field(Field{"rollback", Need::optional, "takes it back to `{release}`, with which it was created"}, it.rollback, line);
  visit.field(Field{"delete", Need::required, "deletes it, also if `create` has failed or skidpad was killed"}, it.remove, line);
  visit.field(Field{"timeout", Need::optional, "for `create` and for `delete`; 30m when absent"}, it.timeout, SpanRule{});
}

template <class Visitor>
void describe(Visitor& visit, Matrix& it) {
  visit.field(Field{"releases", Need::optional, "Kubernetes releases; the scenario's own when absent"}, it.releases,
              ListRule<TextRule>{cluster::release_rule(), 1, many, true});
  visit.field(Field{"topologies", Need::optional,
                    "replace the scenarios' topologies; an entry may be just a type. A scenario that does not fit one is not applicable"},
              it.topologies, ListRule<Plain>{{}, 1, 50, true});
  visit.field(Field{"scenarios", Need::required, "names, groups such as `conformance`, or files relative to the matrix file"}, it.scenarios,
              ListRule<TextRule>{free_text("a name that `skidpad list` shows, a group such as conformance, or a file"), 1, many, true});
  visit.field(Field{scenario::controller_tests_key, Need::optional, scenario::controller_tests_about}, it.controller_tests, Plain{});
  visit.field(Field{"drivers", Need::optional, "`sim` when absent. Simulated runs use all cores; the others run one at a time"}, it.drivers,
              ListRule<Plain>{{}, 1, 4, true});
  visit.field(Field{"profiles", Need::optional, "timer profiles; the scenario's or the driver's when absent"}, it.profiles,
              ListRule<Plain>{{}, 1, 2, true});
  visit.field(Field{"seeds", Need::optional, "a range such as `1-20`, or a list such as `[1, 7, 30-39]`; 1 when absent"}, it.seeds,
              ListRule<CountRule>{{0, seed_max}, 1, seeds_max, false});
  visit.field(Field{"exclude", Need::optional,
                    "leaves out the runs that match every key of an entry. An entry or a value that matches no run is an error"},
              it.exclude, ListRule<Plain>{{}, 0, many, false});
  visit.field(Field{"retries", Need::optional,
                    "further attempts after a run that did not pass; if one passes, the run is a flake. On `sim`, only a run that crashed "
                    "is retried"},
              it.retries, CountRule{0, 9});
  visit.field(Field{"stop_early", Need::optional, "whether the remaining seeds are skipped once one has failed all its attempts"},
              it.stop_early, Plain{});
  visit.field(Field{"assets", Need::optional, "folder with real binaries for driver `process`, as for `--assets`"}, it.assets,
              free_text("a folder, as for --assets"));
  visit.field(Field{"inventory", Need::optional, "inventory file for driver `remote`"}, it.inventory,
              free_text("a file that `skidpad discover` wrote"));
  visit.field(Field{"allow_clusters", Need::optional, "existing clusters that may be disrupted, as for `--allow-cluster`"},
              it.allow_clusters, ListRule<TextRule>{free_text("a cluster's name"), 1, 50, true});
  visit.field(Field{"workload_image", Need::optional, "workload image on existing clusters"}, it.workload_image, free_text("an image"));
  visit.field(Field{"cluster", Need::optional,
                    "your commands that make a cluster of each release, for driver `remote`, which is then the default. They run in "
                    "`/bin/sh`, in the matrix file's folder"},
              it.cluster, Plain{});
}

namespace {

Entry item_of(const Value& place, std::string text, bool is_quoted) {
  Entry item;
  item.value.kind = Value::Kind::scalar;
  item.value.position = place.position;
  item.value.text = std::move(text);
  item.value.is_quoted = is_quoted;
  return item;
}

/// A single value stands for a list of one.
void make_list(Value& value) {
  if (value.kind != Value::Kind::scalar && value.kind != Value::Kind::map) return;
  Entry only;
  only.value = value;
  value.entries.clear();
  value.entries.push_back(std::move(only));
  value.kind = Value::Kind::list;
}

/// "1-20", also as "1..20" or "1 to 20".
std::optional<std::pair<std::uint32_t, std::uint32_t>> seeds_between(std::string_view text) {
  for (const std::string_view joint : {"-", "..", "to", "\xE2\x80\x93"}) {
    const std::size_t at = text.find(joint);
    if (at == 0 || at == std::string_view::npos) continue;
    const auto first = guess_count(text.substr(0, at)), last = guess_count(text.substr(at + joint.size()));
    if (first.value && last.value) return std::pair(*first.value, *last.value);
  }
  return std::nullopt;
}

/// Expands ranges of seeds. A bare number is refused, because it could mean one seed or a count of seeds. In an exclusion it is allowed.
void write_seeds_out(Value& value, const std::string& path) {
  constexpr std::string_view want = "; expected a span such as 1-20, or a list such as [1, 7, 30-39]";
  if (path == "seeds" && value.kind == Value::Kind::scalar && !seeds_between(value.text) && parse_count(value.text).value) {
    throw Refusal{Stage::sense, value.position, path, in_quotes(value.text) + " could be one seed, or so many of them" + std::string(want)};
  }
  make_list(value);
  std::vector<Entry> seeds;
  for (std::size_t i = 0; i < value.entries.size(); ++i) {
    const Value& item = value.entries[i].value;
    const auto span = item.kind == Value::Kind::scalar ? seeds_between(item.text) : std::nullopt;
    if (!span) {
      seeds.push_back(value.entries[i]);
      continue;
    }
    const auto [first, last] = *span;
    if (last < first || last - first >= seeds_max || seeds.size() + (last - first) >= seeds_max) {
      throw Refusal{Stage::sense, item.position, path + "[" + std::to_string(i) + "]",
                    in_quotes(item.text) + (last < first ? " goes backwards" : " is too many") + "; expected at most " +
                        std::to_string(seeds_max) + " seeds, the lowest first"};
    }
    for (std::uint32_t seed = first; seed <= last; ++seed) seeds.push_back(item_of(item, std::to_string(seed), false));
  }
  value.entries = std::move(seeds);
}

void loosen(Value& map, const std::string& path) {
  constexpr std::string_view lists[] = {"releases", "topologies", "scenarios", "drivers", "profiles", "seeds", "exclude", "allow_clusters"};
  for (Entry& entry : map.entries) {
    const auto exact = std::find(std::begin(lists), std::end(lists), entry.key);
    const std::string_view key = exact != std::end(lists) ? *exact : guess_word(entry.key, lists);
    if (key.empty() || entry.value.kind == Value::Kind::null) continue;
    if (key == "seeds") write_seeds_out(entry.value, path + "seeds");
    make_list(entry.value);
    if (key == "exclude") {
      for (std::size_t i = 0; i < entry.value.entries.size(); ++i) {
        loosen(entry.value.entries[i].value, path + "exclude[" + std::to_string(i) + "].");
      }
    }
    if (key != "topologies" || !path.empty()) continue;
    for (Entry& item : entry.value.entries) {  // a type alone
      if (item.value.kind != Value::Kind::scalar) continue;
      Entry type = item_of(item.value, item.value.text, item.value.is_quoted);
      type.key = "type";
      type.key_position = item.value.position;
      item.value.kind = Value::Kind::map;
      item.value.entries = {std::move(type)};
    }
  }
}

[[noreturn]] void refuse(const Value& document, const std::string& path, std::string what) {
  throw Refusal{Stage::sense, scenario::locate(document, path), path, std::move(what)};
}

/// An exclusion that names something that is not in the matrix is a typo, and would exclude nothing.
template <class T, class Spell>
void check_known(const Value& document, const std::string& path, const std::vector<T>& named, const std::vector<T>& known,
                 const Spell& spell) {
  for (std::size_t i = 0; i < named.size(); ++i) {
    if (std::find(known.begin(), known.end(), named[i]) != known.end()) continue;
    std::vector<std::string> spelled;
    for (const T& one : known) spelled.push_back(spell(one));
    const std::vector<std::string_view> choices(spelled.begin(), spelled.end());
    const std::string_view near = nearest(spell(named[i]), choices);
    refuse(document, path + "[" + std::to_string(i) + "]",
           in_quotes(spell(named[i])) + " is not in this matrix" +
               (near.empty() ? std::string() : ", did you mean " + in_quotes(near) + "?") + "; expected one of its values");
  }
}

/// Refuses keys that apply to none of the drivers: a user who names real binaries or a cluster expects them to be tested.
void check_keys_of_drivers(const Value& document, const Matrix& matrix) {
  const auto has = [&](DriverName driver) {
    return std::find(matrix.drivers.begin(), matrix.drivers.end(), driver) != matrix.drivers.end();
  };
  const auto idle = [&](const char* key, const std::string& drivers) {
    refuse(document, key, "is for driver " + drivers + ", and applies to no run; expected that driver in `drivers`");
  };
  if (matrix.assets && !has(DriverName::process)) idle("assets", "process");
  if (matrix.inventory && !has(DriverName::remote)) idle("inventory", "remote");
  if (!matrix.allow_clusters.empty() && !has(DriverName::remote)) idle("allow_clusters", "remote");
  if (matrix.workload_image && !has(DriverName::remote) && !has(DriverName::kind)) idle("workload_image", "kind or remote");
}

void check_cluster_commands(const Value& document, const Matrix& matrix) {
  const ClusterCommands& commands = *matrix.cluster;
  if (matrix.drivers != std::vector{DriverName::remote}) {
    refuse(document, "drivers", "are not those of `cluster`; expected only remote, or a matrix for each");
  }
  if (matrix.inventory) refuse(document, "inventory", "is given beside `cluster`; expected `create` to print it");
  if (matrix.releases.empty()) refuse(document, "cluster", "has no release to create; expected `releases`");
  if (commands.rollback && !commands.upgrade) refuse(document, "cluster.rollback", "has nothing to take back; expected `upgrade` too");
  if (commands.upgrade && matrix.releases.size() < 2) {
    refuse(document, "cluster.upgrade", "has no release to go to; expected at least two `releases`, the oldest first");
  }
  if (commands.timeout && !commands.timeout->multiples.empty()) {
    refuse(document, "cluster.timeout", "counts in timers of a cluster; expected a duration such as 30m");
  }
}

void check(const Value& document, const Matrix& matrix) {
  if (matrix.cluster) check_cluster_commands(document, matrix);
  const auto as_it_is = [](const std::string& text) { return text; };
  const auto as_word = [](auto value) { return std::string(to_word(value)); };
  const auto as_number = [](std::uint32_t seed) { return std::to_string(seed); };
  std::vector<std::string> titles;
  for (std::size_t i = 0; i < matrix.topologies.size(); ++i) {
    const MatrixTopology& topology = matrix.topologies[i];
    const std::string path = "topologies[" + std::to_string(i) + "]";
    const bool is_own = topology.type == own_topology;
    if (is_own && !(topology == MatrixTopology{})) {
      refuse(document, path, "is the scenario's own, and changes it; expected a type, such as overlapping-planes");
    }
    if (std::find(titles.begin(), titles.end(), topology.title()) != titles.end()) {
      refuse(document, path, "has the name " + in_quotes(topology.title()) + ", which another has; expected a `name` of its own");
    }
    titles.push_back(topology.title());
  }
  check_keys_of_drivers(document, matrix);
  for (std::size_t i = 0; i < matrix.exclude.size(); ++i) {
    const Exclusion& exclusion = matrix.exclude[i];
    const std::string path = "exclude[" + std::to_string(i) + "]";
    Exclusion nothing;
    nothing.reason = exclusion.reason;
    if (exclusion == nothing) {
      refuse(document, path,
             "names nothing, and would leave out everything; expected releases, topologies, scenarios, drivers, profiles or seeds");
    }
    if (!matrix.releases.empty()) check_known(document, path + ".releases", exclusion.releases, matrix.releases, as_it_is);
    if (!matrix.topologies.empty()) check_known(document, path + ".topologies", exclusion.topologies, titles, as_it_is);
    if (!matrix.drivers.empty()) check_known(document, path + ".drivers", exclusion.drivers, matrix.drivers, as_word);
    if (!matrix.profiles.empty()) check_known(document, path + ".profiles", exclusion.profiles, matrix.profiles, as_word);
    if (!matrix.seeds.empty()) check_known(document, path + ".seeds", exclusion.seeds, matrix.seeds, as_number);
  }
}

template <class Enum>
Json words_of(const std::vector<Enum>& values) {
  Json list = Json::array();
  for (const Enum value : values) list.push_back(std::string(to_word(value)));
  return list;
}

template <class T>
void put(Json& object, const char* key, const std::optional<T>& value) {
  if (value) object[key] = *value;
}

/// An entry that is listed twice is run once.
template <class T>
void make_distinct(std::vector<T>& values) {
  std::vector<T> once;
  std::set<T> seen;
  for (const T& value : values) {
    if (seen.insert(value).second) once.push_back(value);
  }
  values = std::move(once);
}

}  // namespace

Matrix parse_matrix(std::string_view text, std::string_view file) {
  DocumentLimits limits;
  limits.kind = "matrix";
  try {
    Value document = parse_document(text, limits);
    if (document.kind == Value::Kind::map) loosen(document, "");
    Matrix matrix;
    DocumentReader().record(document, matrix, "");
    make_distinct(matrix.seeds);
    if (matrix.cluster && matrix.drivers.empty()) matrix.drivers = {DriverName::remote};
    check(document, matrix);
    if (matrix.drivers.empty()) matrix.drivers = {DriverName::sim};
    if (matrix.seeds.empty()) matrix.seeds = {1};
    if (matrix.topologies.empty()) matrix.topologies = {MatrixTopology{}};
    return matrix;
  } catch (Refusal& refusal) {
    throw ScenarioError(file, std::move(refusal));
  }
}

std::vector<KeyReference> matrix_keys() { return KeyDescriber::keys_of(Matrix()); }

Json to_json(const Matrix& matrix) {
  Json object = {{"releases", matrix.releases},           {"scenarios", matrix.scenarios}, {"drivers", words_of(matrix.drivers)},
                 {"profiles", words_of(matrix.profiles)}, {"seeds", matrix.seeds},         {"retries", matrix.retries},
                 {"stop_early", matrix.stop_early},       {"topologies", Json::array()},   {"exclude", Json::array()}};
  for (const MatrixTopology& topology : matrix.topologies) {
    Json item = {{"type", topology.type}};
    put(item, "name", topology.name);
    put(item, "etcd", topology.etcd);
    put(item, "control_plane", topology.control_plane);
    put(item, "workers", topology.workers);
    put(item, "zones", topology.zones);
    object["topologies"].push_back(std::move(item));
  }
  for (const Exclusion& exclusion : matrix.exclude) {
    Json item = Json::object();
    if (!exclusion.releases.empty()) item["releases"] = exclusion.releases;
    if (!exclusion.topologies.empty()) item["topologies"] = exclusion.topologies;
    if (!exclusion.scenarios.empty()) item["scenarios"] = exclusion.scenarios;
    if (!exclusion.drivers.empty()) item["drivers"] = words_of(exclusion.drivers);
    if (!exclusion.profiles.empty()) item["profiles"] = words_of(exclusion.profiles);
    if (!exclusion.seeds.empty()) item["seeds"] = exclusion.seeds;
    put(item, "reason", exclusion.reason);
    object["exclude"].push_back(std::move(item));
  }
  if (matrix.controller_tests == true) object[scenario::controller_tests_key] = true;  // false changes no run
  if (matrix.cluster) {  // store only their digest, since a command line may hold a token
    const ClusterCommands& it = *matrix.cluster;
    object["cluster_commands"] =
        runtime::to_hex(runtime::sha256(it.create + "\n" + it.upgrade.value_or("") + "\n" + it.rollback.value_or("")));
  }
  put(object, "assets", matrix.assets);
  put(object, "inventory", matrix.inventory);
  if (!matrix.allow_clusters.empty()) object["allow_clusters"] = matrix.allow_clusters;
  put(object, "workload_image", matrix.workload_image);
  return object;
}

}  // namespace skidpad::night
