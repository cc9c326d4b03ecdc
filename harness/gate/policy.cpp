#include "harness/gate/policy.hpp"

#include <algorithm>

#include "harness/check/guarantee_type.hpp"
#include "harness/gate/files.hpp"
#include "harness/gate/formats.hpp"
#include "harness/gate/policy_value.hpp"
#include "harness/gate/signing_key.hpp"
#include "harness/language/values.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/version.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/named_scenarios.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::gate {
namespace {

constexpr std::string_view components_of_kubernetes[] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy",
                                                         "kubelet"};

template <class Enum>
std::vector<std::string_view> words_for(Enum) {
  std::vector<std::string_view> texts;
  for (const auto& word : words(Enum{})) texts.push_back(word.text);
  return texts;
}

std::vector<std::string_view> keys_in(const runtime::FormatTable& table) {
  std::vector<std::string_view> keys(table.rows.size());
  std::ranges::transform(table.rows, keys.begin(), &runtime::FormatRow::names);
  return keys;
}

std::vector<std::string_view> guarantee_names(bool with_recovery) {
  std::vector<std::string_view> names;
  for (const check::GuaranteeType* type : check::guarantee_types()) names.push_back(type->name);
  if (with_recovery) names.push_back(recovery_word);
  return names;
}

/// An error does not list all guarantees: the list is long, and docs/reference/guarantees.md has it.
std::string guarantee_in(const PolicyValue& value, bool with_recovery) {
  const std::vector<std::string_view> names = guarantee_names(with_recovery);
  const std::string name = value.text("the name of a guarantee");
  if (std::find(names.begin(), names.end(), name) != names.end()) return name;
  const std::string_view near = language::nearest(name, names);
  value.refuse(language::in_quotes(name) + " is not a guarantee" +
               (near.empty() ? "" : ", did you mean " + language::in_quotes(near) + "?") +
               "; expected one of those in docs/reference/guarantees.md");
}

std::string release_in(const PolicyValue& value) {
  std::string text = value.text("a release of Kubernetes such as v1.32.13");
  if (!runtime::parse_version(text)) value.refuse(language::in_quotes(text) + " is not a release; expected one such as v1.32.13");
  return text.starts_with('v') ? text : "v" + text;
}

/// 3, or "1-20".
void add_seeds(const PolicyValue& value, std::vector<std::uint64_t>& seeds) {
  const std::string text = value.text("a seed, or several as 1-20");
  const std::size_t dash = text.find('-');
  const auto number = [&](const std::string& digits) -> std::uint64_t {
    if (digits.empty() || digits.size() > 18 || digits.find_first_not_of("0123456789") != std::string::npos) {
      value.refuse(language::in_quotes(text) + " is not a seed; expected a whole number, or several as 1-20");
    }
    return std::stoull(digits);
  };
  const std::uint64_t first = number(text.substr(0, dash)), last = dash == std::string::npos ? first : number(text.substr(dash + 1));
  if (last < first || last - first >= run_count_max) {
    value.refuse(language::in_quotes(text) + " is not a range; expected the lower seed first, and at most " +
                 std::to_string(run_count_max));
  }
  for (std::uint64_t seed = first; seed <= last; ++seed) seeds.push_back(seed);
}

template <class T>
void refuse_twice(const PolicyValue& list, std::vector<T> items) {
  std::sort(items.begin(), items.end());
  if (std::adjacent_find(items.begin(), items.end()) != items.end()) list.refuse("names one of them twice; expected each once");
}

WantedScenario scenario_in(const PolicyValue& value) {
  if (!value.is_map()) return {value.text("the name or file of a scenario"), "", value.place()};
  constexpr std::string_view keys[] = {"name", "sha256"};
  value.require_keys(keys);
  return {value.at("name", "the name or file of a scenario").text("the name or file of a scenario"),
          value.at("sha256", "the SHA-256 of its file").sha256(), value.place()};
}

Exception exception_in(const PolicyValue& value) {
  value.require_keys(keys_in(exception_format()));
  Exception exception;
  const PolicyValue scenario = value.at("scenario", "the scenario that may break it");
  exception.scenario = scenario.text("the name or file of a scenario");
  exception.scenario_place = scenario.place();
  const PolicyValue guarantee = value.at("guarantee", "the guarantee that may be broken");
  exception.guarantee = guarantee_in(guarantee, true);
  exception.guarantee_place = guarantee.place();
  if (const auto driver = value.find("driver")) {
    exception.driver = driver->word(words_for(scenario::DriverName{}));
    exception.driver_place = driver->place();
  }
  if (const auto release = value.find("release")) {
    exception.release = release_in(*release);
    exception.release_place = release->place();
  }
  exception.reason = value.at("reason", "why it may be broken").text("why it may be broken");
  exception.owner = value.at("owner", "whom to ask about it").text("whom to ask about it");
  const PolicyValue until = value.at("until", "the last day on which it holds");
  exception.until = until.moment();
  exception.until_text = until.text("a day");
  return exception;
}

void read_recovery(const PolicyValue& value, Policy& policy) {
  if (!value.is_map()) return policy.recovery_max.push_back({"", value.duration(), value.place()});
  if (value.entries().empty()) value.refuse("is empty; expected a duration, or one for each of some scenarios");
  for (const auto& [scenario, limit] : value.entries()) {
    if (scenario.empty()) limit.refuse("names no scenario; expected a name, a suite or a file");
    policy.recovery_max.push_back({scenario, limit.duration(), limit.place()});
  }
}

AnswerSet answer_set_in(const std::string& name, const PolicyValue& value) {
  if (!value.is_map() && !value.is_null()) {
    value.refuse("is not a set of answers; expected a name with its answers, such as separated: {CONSTRAINT_TYPE: required}");
  }
  const auto is_plain = [](unsigned char letter) { return std::isalnum(letter) != 0 || letter == '-' || letter == '_' || letter == '.'; };
  if (name.empty() || name.size() > 63 || !std::ranges::all_of(name, is_plain)) {
    value.refuse("is not a name; expected up to 63 letters, digits, dashes, dots and underscores");
  }
  AnswerSet set{.name = name, .place = value.place()};
  if (value.is_null()) return set;
  for (const auto& [variable, answer] : value.entries()) {
    set.answers[variable] = answer.answer();
    set.places[variable] = answer.place();
  }
  return set;
}

void read_template_demands(const PolicyValue& document, Policy& policy) {
  policy.answers.front().place = {document.place().position, "answers"};
  if (const auto answers = document.find("answers")) {
    if (!answers->is_map() || answers->entries().empty()) {
      answers->refuse("names no sets; expected a map such as {defaults: {}, separated: {CONSTRAINT_TYPE: required}}");
    }
    if (answers->entries().size() > answer_set_count_max) {
      answers->refuse("names too many sets; expected at most " + std::to_string(answer_set_count_max));
    }
    policy.answers.clear();
    for (const auto& [name, set] : answers->entries()) policy.answers.push_back(answer_set_in(name, set));
  }
  if (const auto upgrades = document.find("upgrades")) {
    policy.upgrades = upgrades->truth();
    policy.upgrades_place = upgrades->place();
  }
  if (const auto redundancy = document.find("redundancy"); redundancy && redundancy->truth()) policy.redundancy = redundancy->place();
  if (const auto survived = document.find("survives_loss_of")) {
    constexpr std::string_view components[] = {"kube-apiserver", "etcd"};
    for (const PolicyValue& one : survived->items()) policy.survives_loss_of.push_back(one.word(components));
    refuse_twice(*survived, policy.survives_loss_of);
    policy.survival_place = survived->place();
  }
}

void read_into(const PolicyValue& document, Policy& policy) {
  document.require_keys(keys_in(policy_format()));
  const PolicyValue scenarios = document.at("scenarios", "the scenarios that must pass");
  std::vector<std::string> names;
  for (const PolicyValue& one : scenarios.items()) names.push_back(policy.scenarios.emplace_back(scenario_in(one)).name);
  refuse_twice(scenarios, names);
  if (const auto included = document.find(scenario::controller_tests_key)) {
    policy.controller_tests = included->truth();
    policy.controller_tests_place = included->place();
  }
  const PolicyValue drivers = document.at("drivers", "where they must pass: sim, process, kind or remote");
  for (const PolicyValue& one : drivers.items()) policy.drivers.push_back(one.word(words_for(scenario::DriverName{})));
  refuse_twice(drivers, policy.drivers);
  if (const auto topologies = document.find("topologies")) {
    for (const PolicyValue& one : topologies->items()) {
      policy.topologies.push_back(one.word(words_for(scenario::TopologyType{})));
      policy.topology_places.push_back(one.place());
    }
  }
  if (const auto releases = document.find("releases")) {
    for (const PolicyValue& one : releases->items()) {
      policy.releases.push_back(one.text("a release of Kubernetes") == own_release ? std::string(own_release) : release_in(one));
    }
    refuse_twice(*releases, policy.releases);
  }
  if (const auto seeds = document.find("seeds")) {
    policy.seeds.clear();
    for (const PolicyValue& one : seeds->items()) add_seeds(one, policy.seeds);
    refuse_twice(*seeds, policy.seeds);
  }
  if (policy.scenarios.size() * policy.drivers.size() * std::max<std::size_t>(1, policy.releases.size()) * policy.seeds.size() >
      run_count_max) {
    document.refuse("asks for more than " + std::to_string(run_count_max) + " runs; expected fewer scenarios, drivers, releases or seeds");
  }
  constexpr std::string_view profiles[] = {"kubernetes", "fast", "eased", "kind"};
  if (const auto profile = document.find("profile")) {
    policy.profile = profile->word(profiles);
    policy.profile_place = profile->place();
  }
  if (const auto binaries = document.find("binaries")) {
    for (const PolicyValue& one : binaries->items()) policy.binaries.push_back(one.word(components_of_kubernetes));
    if (std::find(policy.drivers.begin(), policy.drivers.end(), "process") == policy.drivers.end()) {
      binaries->refuse("are run by driver process alone, which `drivers` does not name");
    }
  }
  if (const auto guarantees = document.find("guarantees")) {
    for (const PolicyValue& one : guarantees->items()) {
      policy.guarantees.push_back(guarantee_in(one, false));
      policy.guarantee_places.push_back(one.place());
    }
  }
  if (const auto recovery = document.find(recovery_word)) read_recovery(*recovery, policy);
  if (const auto age = document.find("run_age_max")) policy.run_age_max = age->duration();
  if (const auto valid = document.find("valid_for")) policy.valid_for = valid->duration();
  if (const auto keys_of_runs = document.find("runs_signed_by")) {
    for (const PolicyValue& one : keys_of_runs->items()) {
      const auto key = read_public_key(one.text("a public key"));
      if (!key) one.refuse(key.error().message);
      policy.run_keys.push_back(key.value().pem());
    }
  }
  if (const auto exceptions = document.find("exceptions")) {
    for (const PolicyValue& one : exceptions->items()) policy.exceptions.push_back(exception_in(one));
  }
  read_template_demands(document, policy);
}

}  // namespace

Policy parse_policy(std::string_view bytes, const std::string& file) {
  Policy policy;
  policy.file = file;
  policy.sha256 = runtime::to_hex(runtime::sha256(bytes));
  try {
    const scenario::Value document = scenario::parse_document(bytes);
    read_into(PolicyValue(document, file, ""), policy);
  } catch (const scenario::Refusal& refusal) {
    throw scenario::ScenarioError(file, refusal);
  }
  return policy;
}

std::string mistake_at(const Policy& policy, const Place& place, const std::string& what) {
  return scenario::ScenarioError(policy.file, scenario::Refusal{scenario::Stage::sense, place.position, place.field, what}).what();
}

Policy read_policy(const std::string& file) { return parse_policy(read_bytes(file), file); }

}  // namespace skidpad::gate
