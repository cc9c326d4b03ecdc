#include "harness/scenario/selectors/chaos_experiment.hpp"

#include "harness/client/kubernetes/selector.hpp"

namespace skidpad::scenario {
namespace {

/// "a=b,c=d". Each pair is checked alone, so that no value can add a requirement.
template <class Parser>
std::vector<std::string> chaos_equalities(const ChaosField& map) {
  std::vector<std::string> all;
  for (const std::string& key : map.keys()) {
    const std::string pair = key + "=" + map[key].text("a text");
    const bool is_one_pair =
        std::ranges::count(pair, '=') == 1 && pair.find_first_of(",! ") == std::string::npos && line_rule("").matches(pair);
    if (!is_one_pair || !Parser::parse(pair)) {
      map[key].refuse(in_quotes(pair) + " is malformed; expected a key and a value as in a selector");
    }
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
    const std::string key = expression["key"].text("a label"),
                      operation = expression["operator"].word({"In", "NotIn", "Exists", "DoesNotExist"});
    if (operation.ends_with("In")) {
      const std::set<std::string> values = expression["values"].names(line_rule("a label's value"));
      all.push_back(key + (operation == "In" ? " in (" : " notin (") + runtime::joined(std::vector(values.begin(), values.end()), ",") +
                    ")");
    } else {
      expression.allow_only({"key", "operator"});
      all.push_back((operation == "Exists" ? "" : "!") + key);
    }
    const auto parsed = client::Selector::parse(all.back());
    if (!parsed || parsed.value().requirements().size() != 1 || parsed.value().requirements().front().key != key) {
      list.refuse(in_quotes(all.back()) + " is malformed; expected a label and its values");
    }
  }
  return runtime::joined(all, ",");
}

std::string chaos_fields(const ChaosField& selector) {
  std::vector<std::string> all = chaos_equalities<client::FieldSelector>(selector["fieldSelectors"]);
  if (const ChaosField phases = selector["podPhaseSelectors"]; phases.is_set()) {
    const std::set<std::string> wanted = phases.names(line_rule("a phase"));
    if (wanted.count("Pending") + wanted.count("Running") < wanted.size()) {
      phases.refuse("has a phase that is not supported; expected Pending or Running");
    }
    if (wanted.size() == 1) all.push_back("status.phase=" + *wanted.begin());
  }
  return runtime::joined(all, ",");
}

/// In Chaos Mesh, bps means bytes per second, and its multiples are powers of 1024.
std::string chaos_rate(const ChaosField& field) {
  const std::string expected = "a rate from 1kbit to 99999gbit, such as 1mbps";
  std::string text = field.text(expected);
  std::ranges::transform(text, text.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  std::erase(text, ' ');
  const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  static const std::map<std::string, double> units{{"bit", 1}, {"kbit", 1e3},    {"mbit", 1e6},    {"gbit", 1e9},    {"tbit", 1e12},
                                                   {"bps", 8}, {"kbps", 0x8p10}, {"mbps", 0x8p20}, {"gbps", 0x8p30}, {"tbps", 0x8p40}};
  const auto unit = units.find(text.substr(digits));
  double rate = unit == units.end() ? 0 : unit->second * parse_count(text.substr(0, digits)).value.value_or(0);
  for (const char* ours : {"kbit", "mbit", "gbit"}) {
    rate /= 1000;
    if (rate >= 1 && rate <= 99'999) return std::to_string(std::lround(rate)) + ours;
  }
  field.refuse("is " + in_quotes(text) + "; expected " + expected);
}

/// Chaos Mesh takes MB as well as MiB, and percentages.
std::string chaos_size(const ChaosField& field) {
  const std::string expected = "a size of at least 1MB, such as 256MB, or a percentage";
  std::string text = field.text(expected);
  std::ranges::transform(text, text.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  std::erase(text, ' ');
  const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  const double number = parse_count(text.substr(0, digits)).value.value_or(0);
  if (text.substr(digits) == "%" && number >= 1 && number <= 100) return text;
  if (text.ends_with('b')) text.pop_back();
  static const std::map<std::string, double> units{{"", 1},        {"k", 1e3},     {"m", 1e6},    {"g", 1e9},
                                                   {"ki", 0x1p10}, {"mi", 0x1p20}, {"gi", 0x1p30}};
  const auto unit = units.find(text.substr(digits));
  const long mebibytes = unit == units.end() ? 0 : std::lround(number * unit->second / 0x1p20);
  if (mebibytes < 1 || mebibytes > 999'999) field.refuse("is " + in_quotes(field.text("")) + "; expected " + expected);
  return std::to_string(mebibytes) + "Mi";
}

class ChaosTranslator {
 public:
  ChaosTranslator(ChaosField root, ChaosField spec, bool has_duration)
      : root_(std::move(root)), spec_(std::move(spec)), has_duration_(has_duration) {}

  std::vector<Json> faults(const std::string& kind) && {
    if (kind == "PodChaos") read_pod_chaos();
    else if (kind == "NetworkChaos") read_network_chaos();
    else if (kind == "StressChaos") read_stress_chaos();
    else if (kind == "IOChaos") read_io_chaos();
    else read_dns_chaos();
    if (!notes_.empty()) fault_["note"] = kind + ": " + runtime::joined(std::vector(notes_.begin(), notes_.end()), "; ");
    if (parts_.empty()) return {std::move(fault_)};
    for (Json& part : parts_) part.update(fault_);
    return std::move(parts_);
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
    if (selector["namespaces"].is_set()) {
      target["namespaces"] = selector["namespaces"].names(object_rules::namespace_name());
    } else if (const ChaosField home = root_["metadata"]["namespace"]; home.is_set()) {
      target["namespace"] = home.name(object_rules::namespace_name());
    } else if (target["pods"] == "") {
      selector.refuse("has neither namespaces nor labels; expected one of the two");
    } else {
      notes_.insert("the file names no namespace, so its selector is not limited to one");
    }
    if (selector["nodes"].is_set() && selector["nodeSelectors"].is_set()) {
      selector["nodeSelectors"].refuse("is not supported together with `nodes`; expected one of the two");
    }
    if (selector["nodes"].is_set()) target["node_names"] = selector["nodes"].names();
    if (selector["nodeSelectors"].is_set()) {
      target["nodes"] = runtime::joined(chaos_equalities<client::Selector>(selector["nodeSelectors"]), ",");
    }
    if (selector["annotationSelectors"].is_set()) {
      target["annotations"] = runtime::joined(chaos_equalities<client::Selector>(selector["annotationSelectors"]), ",");
    }
    if (std::string fields = chaos_fields(selector); !fields.empty()) target["fields"] = std::move(fields);
    return target;
  }

  /// @param owner  has selector, mode and value
  Json target_in(const ChaosField& owner) {
    const ChaosField selector = owner["selector"];
    if (selector.json.is_null()) selector.refuse("is missing; expected a selector of pods");
    selector.allow_only({"namespaces", "labelSelectors", "expressionSelectors", "annotationSelectors", "fieldSelectors",
                         "podPhaseSelectors", "nodeSelectors", "nodes", "pods"});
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
    if (!has_duration_ && !duration.is_set()) {
      duration.refuse(
          "is missing, so the experiment would never end; expected a duration here, or `duration` beside `chaos_mesh` in the scenario");
    }
    if (!has_duration_) fault_["duration"] = to_text(duration.duration());
  }

  void read_pod_chaos() {
    const std::string action = spec_["action"].word({"pod-kill", "pod-failure", "container-kill"});
    spec_.allow_only({"action", "mode", "value", "selector", "duration", "gracePeriod", "containerNames"});
    fault_["kind"] = action == "pod-kill" ? "delete_pods" : "kill_process";
    fault_["target"] = target_in(spec_);
    if (action == "pod-kill") {
      fault_["grace_period"] = to_text(std::chrono::seconds(spec_["gracePeriod"].is_set() ? spec_["gracePeriod"].number(0, 86'400) : 0));
    } else {
      note_no_effect(spec_["gracePeriod"], "on " + action);
    }
    if (action == "container-kill") fault_["target"]["containers"] = spec_["containerNames"].names();
    else note_no_effect(spec_["containerNames"], "on " + action);
    if (action != "pod-failure") return note_no_effect(spec_["duration"], "on " + action);
    read_duration();
    notes_.insert(
        "the containers are killed whenever they start, where Chaos Mesh replaces their images, so the kubelet's backoff outlasts the "
        "fault");
  }

  /// Without a random part there is nothing to correlate.
  void note_correlation(const ChaosField& field, bool is_random) {
    if (field.is_set() && field.percentage().numerator > 0 && is_random) {
      notes_.insert(field.path + " is not used: packets are hit independently");
    }
  }

  void read_delay(const ChaosField& delay) {
    delay.allow_only({"latency", "jitter", "correlation"});
    const Duration latency = delay["latency"].duration(),
                   jitter = delay["jitter"].is_set() ? delay["jitter"].duration(true) : Duration::zero();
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
    if (spec_["action"].json == "netem") {
      spec_["action"].refuse(
          "\"netem\" is not supported; expected one document for each of its parts, with the action delay, loss, duplicate or corrupt");
    }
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
  }

  void note_unused(const ChaosField& field) {
    if (field.is_set()) notes_.insert(field.path + " is not used");
  }

  void read_stress_chaos() {
    spec_.allow_only({"mode", "value", "selector", "duration", "stressors", "containerNames"});
    fault_["target"] = target_in(spec_);
    if (spec_["containerNames"].is_set()) fault_["target"]["containers"] = spec_["containerNames"].names();
    spec_["stressors"].allow_only({"cpu", "memory"});
    if (const ChaosField cpu = spec_["stressors"]["cpu"]; cpu.is_set()) {
      cpu.allow_only({"workers", "load", "options"});
      const std::uint32_t load = cpu["workers"].number(1, 8192) * (cpu["load"].is_set() ? cpu["load"].number(1, 100) : 100);
      parts_.push_back({{"kind", "cpu_pressure"}, {"load", std::to_string(std::min(load, 100U)) + "%"}});
      notes_.insert("workers times load counts as a share of the container's CPU time");
      note_unused(cpu["options"]);
    }
    if (const ChaosField memory = spec_["stressors"]["memory"]; memory.is_set()) {
      memory.allow_only({"workers", "size", "options", "oomScoreAdj"});
      const std::string size = memory["size"].text("a size such as 256MB");
      parts_.push_back({{"kind", "memory_pressure"}, {size.ends_with('%') ? "used" : "size", chaos_size(memory["size"])}});
      if (size.ends_with('%')) notes_.insert("a percentage counts from the container's memory limit");
      for (const char* key : {"options", "oomScoreAdj"}) note_unused(memory[key]);
    }
    if (parts_.size() > 1 && spec_["mode"].json != "all") notes_.insert("cpu and memory each draw their own pods");
    if (parts_.empty()) spec_["stressors"].refuse("is missing; expected cpu or memory");
    read_duration();
  }

  void read_io_chaos() {
    const std::string action = spec_["action"].text("latency or fault");
    if (action != "latency" && action != "fault") {
      spec_["action"].refuse(in_quotes(action) + " is not supported; expected latency or fault. The nearest fault is disk_failing");
    }
    spec_.allow_only({"action", "mode", "value", "selector", "duration", "containerNames", "volumePath", "path", "methods", "percent",
                      action == "fault" ? "errno" : "delay"});
    fault_["target"] = target_in(spec_);
    if (action == "latency") {
      fault_["kind"] = "slow_disk";
      fault_["delay"] = to_text(spec_["delay"].duration());
      if (spec_["containerNames"].is_set()) fault_["target"]["containers"] = spec_["containerNames"].names();
      notes_.insert("each sync of the containers is delayed, and no other call");
    } else {
      const std::uint32_t error = spec_["errno"].number(1, 200);
      if (error != EIO && error != ENOSPC) {
        spec_["errno"].refuse("is not supported; expected 5 or 28, which are the faults disk_failing and disk_full");
      }
      fault_["kind"] = error == EIO ? "disk_failing" : "disk_full";
      fault_["volume"] = spec_["volumePath"].name(line_rule("the mount path of a volume"));
      notes_.insert(error == EIO ? "the whole volume fails, and its containers are killed at the end" : "the whole volume is full");
      note_unused(spec_["containerNames"]);
    }
    for (const char* key : {"path", "methods"}) note_unused(spec_[key]);
    if (spec_["percent"].is_set() && spec_["percent"].number(1, 100) < 100) note_unused(spec_["percent"]);
    read_duration();
  }

  void read_dns_chaos() {
    if (spec_["action"].json == "random") {
      spec_["action"].refuse("\"random\" is not supported; expected error, which is the fault dns_failure");
    }
    spec_["action"].word({"error"});
    spec_.allow_only({"action", "mode", "value", "selector", "duration", "patterns", "containerNames"});
    fault_["kind"] = "dns_failure";
    fault_["target"] = target_in(spec_);
    notes_.insert("queries for all names time out");
    for (const char* key : {"patterns", "containerNames"}) note_unused(spec_[key]);
    read_duration();
  }

  ChaosField root_, spec_;
  bool has_duration_;
  Json fault_ = Json::object();
  std::vector<Json> parts_;  ///< if the experiment becomes several faults: the fields specific to each
  std::set<std::string> notes_;
};

}  // namespace

const std::vector<std::string>& chaos_experiment_kinds() {
  static const std::vector<std::string> kinds{"PodChaos", "NetworkChaos", "StressChaos", "IOChaos", "DNSChaos"};
  return kinds;
}

std::string chaos_kind(const ChaosField& field, std::vector<std::string> others) {
  static const std::map<std::string, std::string> nearest{
      {"TimeChaos", "The nearest fault is clock_jump"},
      {"BlockChaos", "The nearest fault is slow_disk"},
      {"KernelChaos", "The nearest fault is disk_failing"},
      {"HTTPChaos", "The nearest faults are packet_delay and partition"},
      {"StatusCheck", "A probe does that"},
      {"Task", "The nearest fault is command"},
  };
  others.insert(others.begin(), chaos_experiment_kinds().begin(), chaos_experiment_kinds().end());
  const std::string expected = "one of " + runtime::joined(others, ", "), kind = field.text(expected);
  const bool is_known = nearest.contains(kind) || (kind.ends_with("Chaos") && std::ranges::count(others, kind) == 0);
  if (is_known) {
    field.refuse(in_quotes(kind) + " is not supported; expected " + expected + ". " + nearest.at(nearest.contains(kind) ? kind : "Task"));
  }
  return field.word(others);
}

std::vector<Json> translate_experiment(const ChaosField& root, const std::string& kind, const ChaosField& spec, bool has_duration) {
  return ChaosTranslator(root, spec, has_duration).faults(kind);
}

}  // namespace skidpad::scenario
