#include "harness/gate/statement.hpp"

#include "harness/gate/refusal.hpp"

namespace skidpad::gate {
namespace {

constexpr char statement_uri[] = "https://in-toto.io/Statement/v1";
constexpr char predicate_uri[] = "https://in-toto.io/attestation/test-result/v0.1";

}  // namespace

Json in_toto_statement(Json subjects, Json predicate) {
  return {
      {"_type", statement_uri}, {"subject", std::move(subjects)}, {"predicateType", predicate_uri}, {"predicate", std::move(predicate)}};
}

Json to_json(const Statement& statement) {
  Json passed = Json::array(), warned = Json::array(), runs = Json::array();
  for (const ShownRun& run : statement.runs) {
    (run.is_excused ? warned : passed).push_back(run.name);
    runs.push_back({{"name", run.name}, {"digest", {{"dirHash", run.digest}}}});
  }
  Json predicate = Json::object();
  predicate["result"] = warned.empty() ? "PASSED" : "WARNED";
  predicate["configuration"] = Json::array({{{"name", statement.policy_name}, {"digest", {{"sha256", statement.policy_sha256}}}}});
  predicate["passedTests"] = std::move(passed);
  predicate["warnedTests"] = std::move(warned);
  predicate["failedTests"] = Json::array();
  predicate["skidpad"] = {{"version", statement.skidpad_version},
                          {"judgedAt", runtime::format_rfc3339(statement.judged_at)},
                          {"expires", runtime::format_rfc3339(statement.expires)},
                          {"runs", std::move(runs)}};
  if (statement.basis) {
    predicate["skidpad"]["templateRelease"] = statement.template_release;
    predicate["skidpad"]["restsOn"] = to_json(*statement.basis);
    predicate["skidpad"]["leftOut"] = statement.left_out;
  }
  if (statement.coverage) predicate["skidpad"].update(to_json(*statement.coverage));
  if (!statement.chart.is_null()) predicate["skidpad"]["chart"] = statement.chart;
  // A dirHash is the SHA-256 of the list of files. Tools such as cosign know it by that name alone.
  const Json digest{{"dirHash", statement.template_digest},
                    {"sha256", statement.chart.is_null() ? statement.template_digest : statement.package_sha256}};
  return in_toto_statement(Json::array({{{"name", statement.template_name}, {"digest", digest}}}), std::move(predicate));
}

runtime::Result<Statement> statement_from_json(const Json& json) {
  const auto other = [](const std::string& what) {
    return refused("statement_kind", "is signed, but is not a verdict of the gate: " + what);
  };
  if (runtime::text_at(json, {"_type"}) != statement_uri || runtime::text_at(json, {"predicateType"}) != predicate_uri) {
    return other("its type is " + runtime::text_at(json, {"predicateType"}, "missing"));
  }
  const Json& subjects = runtime::list_at(json, {"subject"});
  const Json& configuration = runtime::list_at(json, {"predicate", "configuration"});
  const Json& own = runtime::find(json, {"predicate", "skidpad"});
  if (!subjects.is_array() || subjects.size() != 1 || !configuration.is_array() || configuration.size() != 1) {
    return other("it is not about one template and one policy");
  }
  Statement statement;
  statement.template_name = runtime::text_at(subjects.front(), {"name"});
  statement.template_digest = runtime::text_at(subjects.front(), {"digest", "dirHash"});
  statement.chart = runtime::find(own, {"chart"});
  if (!statement.chart.is_null()) {
    statement.package_sha256 = runtime::text_at(subjects.front(), {"digest", "sha256"});
  } else if (runtime::text_at(subjects.front(), {"digest", "sha256"}, statement.template_digest) != statement.template_digest) {
    return other("its subject has two digests that differ");
  }
  statement.template_release = runtime::text_at(own, {"templateRelease"});
  if (runtime::find(own, {"restsOn"}).is_array()) statement.basis = basis_from_json(runtime::list_at(own, {"restsOn"}));
  for (const Json& name : runtime::list_at(own, {"leftOut"})) {
    if (name.is_string()) statement.left_out.push_back(name.get<std::string>());
  }
  if (own.contains("templateRun")) statement.coverage = coverage_from_json(own);
  statement.policy_name = runtime::text_at(configuration.front(), {"name"});
  statement.policy_sha256 = runtime::text_at(configuration.front(), {"digest", "sha256"});
  statement.skidpad_version = runtime::text_at(own, {"version"});
  if (!runtime::parse_rfc3339(runtime::text_at(own, {"judgedAt"}), statement.judged_at) ||
      !runtime::parse_rfc3339(runtime::text_at(own, {"expires"}), statement.expires)) {
    return other("it does not say when it was given and when it expires");
  }
  const std::string result = runtime::text_at(json, {"predicate", "result"});
  if (result != "PASSED" && result != "WARNED") return other("its result is \"" + result + "\"");
  std::set<std::string> excused;
  for (const Json& name : runtime::list_at(json, {"predicate", "warnedTests"})) {
    if (name.is_string()) excused.insert(name.get<std::string>());
  }
  for (const Json& run : runtime::list_at(own, {"runs"})) {
    const std::string name = runtime::text_at(run, {"name"});
    statement.runs.push_back({name, runtime::text_at(run, {"digest", "dirHash"}), excused.contains(name)});
  }
  if (statement.template_digest.empty() || statement.policy_sha256.empty() || statement.runs.empty()) {
    return other("it lacks the digests of template, policy or runs");
  }
  return statement;
}

}  // namespace skidpad::gate
