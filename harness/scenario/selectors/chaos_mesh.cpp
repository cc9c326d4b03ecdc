#include "harness/scenario/selectors/chaos_mesh.hpp"

#include "harness/client/kubernetes/selector.hpp"
#include "harness/language/spelling.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::scenario {
namespace {

/// A value of a Chaos Mesh object, which knows its place in the file.
struct ChaosField {
  const Manifest& manifest;
  const Json& json;
  std::string path;

  ChaosField operator[](std::string_view key) const { return {manifest, runtime::find(json, {key}), path + (path.empty() ? "" : ".") + std::string(key)}; }
  bool is_set() const { return !json.empty() && json != ""; }

  [[noreturn]] void refuse(const std::string& what) const { throw ScenarioError(manifest.file, {Stage::sense, position(), runtime::printable(path.substr(0, 200)), runtime::printable(what)}); }

  /// Of its key, where the file has that.
  Position position() const {
    if (!manifest.source) return {manifest.line, 1};
    const Value* map = manifest.source.get();
    for (std::string_view rest = path; const Entry* entry = map->find(rest.substr(0, rest.find('.'))); rest.remove_prefix(entry->key.size() + 1)) {
      if (entry->key == rest) return entry->key_position;
      map = &entry->value;
    }
    return map->position;
  }

  std::vector<std::string> keys() const {
    if (!json.is_null() && !json.is_object()) refuse("is not a map; expected a map of keys");
    std::vector<std::string> all;
    for (const auto& entry : json.items()) all.push_back(entry.key());
    return all;
  }

  void allow_only(const std::vector<std::string>& known) const {
    for (const std::string& key : keys()) {
      if (std::ranges::count(known, key) == 0 && (*this)[key].is_set()) (*this)[key].refuse("is not supported here; expected one of " + runtime::joined(known, ", "));
    }
  }

  std::string text(const std::string& expected) const {
    if (json.is_null() || json.is_structured()) refuse((json.is_null() ? "is missing; expected " : "is not a single value; expected ") + expected);
    return json.is_string() ? json.get<std::string>() : json.dump();
  }

  std::string word(const std::vector<std::string>& choices) const {
    const std::string expected = "one of " + runtime::joined(choices, ", "), found = text(expected);
    if (std::ranges::count(choices, found) == 0) refuse(in_quotes(found) + " is not supported; expected " + expected);
    return found;
  }

  std::string name(const TextRule& rule) const {
    const std::string found = text(std::string(rule.expected));
    if (!rule.matches(found)) refuse(in_quotes(found) + " does not fit; expected " + std::string(rule.expected));
    return found;
  }

  std::set<std::string> names(const TextRule& rule = object_rules::name()) const {
    if (!json.is_array() || json.empty()) refuse(std::string(is_set() ? "is not a list" : "is missing") + "; expected a list of names");
    std::set<std::string> all;
    for (const Json& item : json) all.insert(ChaosField{manifest, item, path}.name(rule));
    return all;
  }

  std::uint32_t number(std::uint32_t min, std::uint32_t max) const {
    const std::string expected = "a whole number from " + std::to_string(min) + " to " + std::to_string(max);
    const auto found = parse_count(text(expected)).value;
    if (!found || *found < min || *found > max) refuse("is " + in_quotes(text("")) + "; expected " + expected);
    return *found;
  }

  Ratio percentage() const {
    const std::string expected = "a percentage from 0 to 100";
    const auto found = parse_ratio(text(expected) + "%").value;
    if (!found) refuse("is " + in_quotes(text("")) + "; expected " + expected);
    return *found;
  }

  Duration duration(bool zero_allowed = false) const {
    const std::string expected = "a duration such as 30s or 100ms", written = text(expected);
    const auto found = guess_time_span(written == "0" ? "0s" : written).value;
    if (!found || !found->multiples.empty() || (found->is_zero() && !zero_allowed)) refuse("is " + in_quotes(written) + "; expected " + expected);
    return found->fixed;
  }
};

/// "a=b,c=d". Each pair is checked alone, so that no value can add a requirement.
template <class Parser>
std::vector<std::string> chaos_equalities(const ChaosField& map) {
  std::vector<std::string> all;
  for (const std::string& key : map.keys()) {
    const std::string pair = key + "=" + map[key].text("a text");
    const bool is_one_pair = std::ranges::count(pair, '=') == 1 && pair.find_first_of(",! ") == std::string::npos && line_rule("").matches(pair);
    if (!is_one_pair || !Parser::parse(pair)) map[key].refuse(in_quotes(pair) + " is malformed; expected a key and a value as in a selector");
    all.push_back(pair);
  }
  return all;
}

std::string chaos_labels(const ChaosField& selector) {
  std::vector<std::string> all = chaos_equalities<client::Selector>(selector["labelSelectors"]);
  const ChaosField list = selector["expressionSelectors"];
  if (list.is_set() && !list.json.is_array()) list.refuse("is not a list; expected a list of key, operator and values");
  for (const Json& item : list.json) {
    const ChaosField expression{list.manifest, item, list.path};
    expression.allow_only({"key", "operator", "values"});
    const std::string key = expression["key"].text("a label"), operation = expression["operator"].word({"In", "NotIn", "Exists", "DoesNotExist"});
    if (operation.ends_with("In")) {
      const std::set<std::string> values = expression["values"].names(line_rule("a label's value"));
      all.push_back(key + (operation == "In" ? " in (" : " notin (") + runtime::joined(std::vector(values.begin(), values.end()), ",") + ")");
    } else {
      expression.allow_only({"key", "operator"});
      all.push_back((operation == "Exists" ? "" : "!") + key);
    }
    const auto parsed = client::Selector::parse(all.back());
    if (!parsed || parsed.value().requirements().size() != 1 || parsed.value().requirements().front().key != key) list.refuse(in_quotes(all.back()) + " is malformed; expected a label and its values");
  }
  return runtime::joined(all, ",");
}

std::string chaos_fields(const ChaosField& selector) {
  std::vector<std::string> all = chaos_equalities<client::FieldSelector>(selector["fieldSelectors"]);
  if (const ChaosField phases = selector["podPhaseSelectors"]; phases.is_set()) {
    const std::set<std::string> wanted = phases.names(line_rule("a phase"));
    if (wanted.count("Pending") + wanted.count("Running") < wanted.size()) phases.refuse("has a phase that is not supported; expected Pending or Running");
    if (wanted.size() == 1) all.push_back("status.phase=" + *wanted.begin());
  }
  return runtime::joined(all, ",");
}

/// In Chaos Mesh, bps are bytes, and its multiples are those of 1024.
std::string chaos_rate(const ChaosField& field) {
  const std::string expected = "a rate from 1kbit to 99999gbit, such as 1mbps";
  std::string text = field.text(expected);
  std::ranges::transform(text, text.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  std::erase(text, ' ');
  const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  static const std::map<std::string, double> units{{"bit", 1}, {"kbit", 1e3}, {"mbit", 1e6}, {"gbit", 1e9}, {"tbit", 1e12}, {"bps", 8}, {"kbps", 0x8p10}, {"mbps", 0x8p20}, {"gbps", 0x8p30}, {"tbps", 0x8p40}};
  const auto unit = units.find(text.substr(digits));
  double rate = unit == units.end() ? 0 : unit->second * parse_count(text.substr(0, digits)).value.value_or(0);
  for (const char* ours : {"kbit", "mbit", "gbit"}) {
    rate /= 1000;
    if (rate >= 1 && rate <= 99'999) return std::to_string(std::lround(rate)) + ours;
  }
  field.refuse("is " + in_quotes(text) + "; expected " + expected);
}

class ChaosTranslator {
 public:
  ChaosTranslator(const Manifest& manifest, bool has_duration) : root_{manifest, manifest.object, ""}, spec_(root_["spec"]), has_duration_(has_duration) {}

  Json fault() && {
    const std::string kind = root_["kind"].word({"PodChaos", "NetworkChaos"});
    root_["apiVersion"].word({"chaos-mesh.org/v1alpha1"});
    root_.allow_only({"apiVersion", "kind", "metadata", "spec", "status"});
    if (const ChaosField pause = root_["metadata"]["annotations"]["experiment.chaos-mesh.org/pause"]; pause.json == "true") pause.refuse("pauses the experiment; expected one that runs");
    if (kind == "PodChaos") read_pod_chaos();
    else read_network_chaos();
    if (!notes_.empty()) fault_["note"] = kind + ": " + runtime::joined(std::vector(notes_.begin(), notes_.end()), "; ");
    return std::move(fault_);
  }

 private:
  Json pods_by_name(const ChaosField& selector) {
    Json target{{"pods", ""}};
    for (const std::string& home : selector["pods"].keys()) {
      if (!object_rules::namespace_name().matches(home)) selector["pods"][home].refuse("is not a namespace; expected a DNS label");
      target["namespaces"].push_back(home);
      for (const std::string& name : selector["pods"][home].names()) target["names"].push_back(home + "/" + name);
    }
    if (selector.keys().size() > 1) notes_.insert("selector.pods overrides the other selectors, as in Chaos Mesh");
    return target;
  }

  Json pods_by_selectors(const ChaosField& selector) {
    Json target{{"pods", chaos_labels(selector)}};
    if (selector["namespaces"].is_set()) target["namespaces"] = selector["namespaces"].names(object_rules::namespace_name());
    else if (const ChaosField home = root_["metadata"]["namespace"]; home.is_set()) target["namespace"] = home.name(object_rules::namespace_name());
    else if (target["pods"] == "") selector.refuse("has neither namespaces nor labels; expected one of the two");
    else notes_.insert("the file names no namespace, so its selector is not limited to one");
    if (selector["nodes"].is_set() && selector["nodeSelectors"].is_set()) selector["nodeSelectors"].refuse("is not supported together with `nodes`; expected one of the two");
    if (selector["nodes"].is_set()) target["node_names"] = selector["nodes"].names();
    if (selector["nodeSelectors"].is_set()) target["nodes"] = runtime::joined(chaos_equalities<client::Selector>(selector["nodeSelectors"]), ",");
    if (selector["annotationSelectors"].is_set()) target["annotations"] = runtime::joined(chaos_equalities<client::Selector>(selector["annotationSelectors"]), ",");
    if (std::string fields = chaos_fields(selector); !fields.empty()) target["fields"] = std::move(fields);
    return target;
  }

  /// @param owner  has selector, mode and value
  Json target_in(const ChaosField& owner) {
    const ChaosField selector = owner["selector"];
    if (selector.json.is_null()) selector.refuse("is missing; expected a selector of pods");
    selector.allow_only({"namespaces", "labelSelectors", "expressionSelectors", "annotationSelectors", "fieldSelectors", "podPhaseSelectors", "nodeSelectors", "nodes", "pods"});
    Json target = selector["pods"].is_set() ? pods_by_name(selector) : pods_by_selectors(selector);
    const std::string mode = owner["mode"].word({"one", "all", "fixed", "fixed-percent", "random-max-percent"});
    if (mode == "one") target["count"] = 1;
    if (mode == "fixed") target["count"] = owner["value"].number(1, 100'000);
    if (mode.ends_with("percent")) target["share"] = std::to_string(owner["value"].number(1, 100)) + "%";
    if (mode == "random-max-percent") target["up_to"] = true;
    if (mode == "one" || mode == "all") note_no_effect(owner["value"], "with mode " + mode);
    return target;
  }

  void note_no_effect(const ChaosField& field, const std::string& where) {
    if (field.is_set()) notes_.insert(field.path + " has no effect " + where + ", as in Chaos Mesh");
  }

  void read_duration() {
    const ChaosField duration = spec_["duration"];
    if (!has_duration_ && !duration.is_set()) duration.refuse("is missing, so the experiment would never end; expected a duration here, or `duration` beside `chaos_mesh` in the scenario");
    if (!has_duration_) fault_["duration"] = to_text(duration.duration());
  }

  void read_pod_chaos() {
    const std::string action = spec_["action"].word({"pod-kill", "pod-failure", "container-kill"});
    spec_.allow_only({"action", "mode", "value", "selector", "duration", "gracePeriod", "containerNames"});
    fault_["kind"] = action == "pod-kill" ? "delete_pods" : "kill_process";
    fault_["target"] = target_in(spec_);
    if (action == "pod-kill") fault_["grace_period"] = to_text(std::chrono::seconds(spec_["gracePeriod"].is_set() ? spec_["gracePeriod"].number(0, 86'400) : 0));
    else note_no_effect(spec_["gracePeriod"], "on " + action);
    if (action == "container-kill") fault_["target"]["containers"] = spec_["containerNames"].names();
    else note_no_effect(spec_["containerNames"], "on " + action);
    if (action != "pod-failure") return note_no_effect(spec_["duration"], "on " + action);
    read_duration();
    notes_.insert("the containers are killed whenever they start, where Chaos Mesh replaces their images, so the kubelet's backoff outlasts the fault");
  }

  /// Without a random part there is nothing to correlate.
  void note_correlation(const ChaosField& field, bool is_random) {
    if (field.is_set() && field.percentage().numerator > 0 && is_random) notes_.insert(field.path + " is not used: packets are hit independently");
  }

  void read_delay(const ChaosField& delay) {
    delay.allow_only({"latency", "jitter", "correlation"});
    const Duration latency = delay["latency"].duration(), jitter = delay["jitter"].is_set() ? delay["jitter"].duration(true) : Duration::zero();
    if (jitter > latency) delay["jitter"].refuse("is longer than the latency; expected at most " + to_text(latency));
    note_correlation(delay["correlation"], jitter > Duration::zero());
    fault_["kind"] = "packet_delay";
    fault_["delay"] = to_text(latency);
    if (jitter > Duration::zero()) fault_["jitter"] = to_text(jitter);
  }

  void read_chance(const std::string& action) {
    spec_[action].allow_only({action, "correlation"});
    const Ratio chance = spec_[action][action].percentage();
    if (chance.numerator == 0) spec_[action][action].refuse("is zero; expected a percentage above 0");
    note_correlation(spec_[action]["correlation"], chance.numerator < chance.denominator);
    fault_["kind"] = action == "duplicate" ? "packet_duplication" : "packet_loss";
    fault_["chance"] = to_text(chance);
    if (action == "corrupt") notes_.insert("corrupt packets are dropped, as a receiver does when their checksum is wrong");
  }

  void read_bandwidth(const ChaosField& bandwidth) {
    bandwidth.allow_only({"rate", "limit", "buffer", "peakrate", "minburst"});
    fault_["kind"] = "bandwidth";
    fault_["rate"] = chaos_rate(bandwidth["rate"]);
    notes_.insert("the rate applies to each link, with skidpad's own queue in place of limit and buffer");
    if (bandwidth["peakrate"].is_set() || bandwidth["minburst"].is_set()) notes_.insert("peakrate and minburst are not used");
  }

  void read_network_chaos() {
    if (spec_["action"].json == "netem") spec_["action"].refuse("\"netem\" is not supported; expected one document for each of its parts, with the action delay, loss, duplicate or corrupt");
    const std::string action = spec_["action"].word({"partition", "delay", "loss", "duplicate", "corrupt", "bandwidth"});
    std::vector<std::string> keys{"action", "mode", "value", "selector", "duration", "direction", "target"};
    if (action != "partition") keys.push_back(action);
    spec_.allow_only(keys);
    fault_["target"] = target_in(spec_);
    spec_["target"].allow_only({"selector", "mode", "value"});
    if (spec_["target"].is_set()) fault_["from"] = target_in(spec_["target"]);
    const std::map<std::string, std::string> directions{{"to", "outbound"}, {"from", "inbound"}, {"both", "both"}};
    fault_["direction"] = directions.at(spec_["direction"].is_set() ? spec_["direction"].word({"to", "from", "both"}) : "to");
    if (action == "partition") fault_["kind"] = action;
    else if (action == "delay") read_delay(spec_[action]);
    else if (action == "bandwidth") read_bandwidth(spec_[action]);
    else read_chance(action);
    read_duration();
    notes_.insert("wider than in Chaos Mesh: it affects the links of the pods' nodes, and so their kubelets and other pods");
  }

  ChaosField root_, spec_;
  bool has_duration_;
  Json fault_ = Json::object();
  std::set<std::string> notes_;
};

/// As if the scenario had it all in this place.
Value written_at(const Json& json, Position position) {
  Value value{.kind = json.is_object() ? Value::Kind::map : Value::Kind::list, .position = position};
  if (json.is_primitive()) return {.kind = Value::Kind::scalar, .position = position, .text = json.is_string() ? json.get<std::string>() : json.dump(), .is_quoted = json.is_string()};
  for (const auto& entry : json.items()) value.entries.push_back({json.is_object() ? entry.key() : "", position, written_at(entry.value(), position)});
  return value;
}

/// Null if the fault names a kind.
const Entry* chaos_mesh_key(const Value& fault) {
  constexpr std::string_view keys[] = {"chaos_mesh", "file"}, kind[] = {"kind"};
  if (std::ranges::any_of(fault.entries, [&kind](const Entry& entry) { return !guess_word(entry.key, kind).empty(); })) return nullptr;
  const auto found = std::ranges::find_if(fault.entries, [&keys](const Entry& entry) { return !guess_word(entry.key, keys).empty(); });
  return found == fault.entries.end() ? nullptr : &*found;
}

/// The first one has the entry's name and time; the others follow it at once.
std::vector<Value> faults_of_entry(const Value& entry, const Entry& key, const std::string& path, const std::filesystem::path& file) {
  const auto refuse = [&](const Entry& where, const std::string& what) { throw Refusal{Stage::sense, where.key_position, path + "." + runtime::printable(where.key), runtime::printable(what)}; };
  std::vector<Entry> beside;
  for (const Entry& other : entry.entries) {
    if (&other == &key) continue;
    beside.emplace_back(other).key = guess_word(other.key, keys_beside_chaos_mesh);
    if (beside.back().key.empty()) refuse(other, "is not a key beside a Chaos Mesh file; expected name, at, after, when, latest, optional, duration or until_recovered");
  }
  if (std::error_code error; !std::filesystem::is_regular_file(file, error)) refuse(key, in_quotes(key.value.text) + " is not a file; expected a PodChaos or NetworkChaos file, relative to the scenario's folder");
  std::vector<Value> faults;
  for (const Manifest& manifest : read_manifests(file)) {
    Json fault = translate_chaos(manifest, std::ranges::count(beside, "duration", &Entry::key) > 0);
    if (!faults.empty()) fault["after"] = "0s";
    std::ranges::copy(beside, std::back_inserter(faults.emplace_back(written_at(fault, key.value.position)).entries));
    std::erase_if(beside, [](const Entry& other) { return other.key != "optional" && other.key != "duration" && other.key != "until_recovered"; });
  }
  if (faults.empty()) refuse(key, in_quotes(key.value.text) + " has no object; expected a PodChaos or NetworkChaos");
  return faults;
}

}  // namespace

Json translate_chaos(const Manifest& manifest, bool has_duration) { return ChaosTranslator(manifest, has_duration).fault(); }

std::vector<std::string> expand_chaos_mesh(Value& document, const std::filesystem::path& scenario_folder) {
  constexpr std::string_view faults_key[] = {"faults"};
  const auto list = std::ranges::find_if(document.entries, [&faults_key](const Entry& entry) { return !guess_word(entry.key, faults_key).empty(); });
  if (list == document.entries.end() || !list->value.is_list()) return {};
  std::vector<Entry> written = std::exchange(list->value.entries, {});
  std::vector<std::string> files;
  for (std::size_t index = 0; index < written.size(); ++index) {
    std::filesystem::path file;
    if (const Entry* key = chaos_mesh_key(written[index].value)) {
      file = scenario_folder / key->value.text;
      for (Value& fault : faults_of_entry(written[index].value, *key, "faults[" + std::to_string(index) + "]", file)) list->value.entries.push_back({.value = std::move(fault)});
    } else {
      list->value.entries.push_back(std::move(written[index]));
    }
    files.resize(list->value.entries.size(), file.string());
  }
  return files;
}

}  // namespace skidpad::scenario
