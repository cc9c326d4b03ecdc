#include "harness/gate/run_seal.hpp"

#include "harness/gate/envelope.hpp"
#include "harness/gate/refusal.hpp"
#include "harness/gate/statement.hpp"

namespace skidpad::gate {

std::string seal_of_run(const FileDigests& recorded, const std::string& scenario, std::string_view result, const PrivateKey& key) {
  Json subjects = Json::array();
  for (const auto& [name, digest] : recorded) subjects.push_back({{"name", name}, {"digest", {{"sha256", runtime::to_hex(digest)}}}});
  const Json predicate{{"result", result}, {"configuration", Json::array({{{"name", scenario}}})}};
  return sign_statement(in_toto_statement(std::move(subjects), predicate), key);
}

namespace {

runtime::Result<Json> signed_statement(const std::string& seal, std::span<const PublicKey> keys) {
  TRY(Opened opened, open_statement(seal, keys));
  return std::move(opened.statement);
}

}  // namespace

runtime::Result<void> check_seal(const std::string& seal, const FileDigests& recorded, std::span<const PublicKey> keys) {
  TRY(const Json statement, keys.empty() ? read_statement(seal) : signed_statement(seal, keys));
  std::map<std::string, std::string> sealed;
  for (const Json& subject : runtime::list_at(statement, {"subject"})) {
    sealed[runtime::text_at(subject, {"name"})] = runtime::text_at(subject, {"digest", "sha256"});
  }
  for (const auto& [name, digest] : recorded) {
    const auto found = sealed.find(name);
    if (found == sealed.end()) return refused("altered_record", name + " was added after the run was signed");
    if (found->second != runtime::to_hex(digest)) return refused("altered_record", name + " was changed after the run was signed");
    sealed.erase(found);
  }
  if (!sealed.empty()) return refused("altered_record", sealed.begin()->first + " was removed after the run was signed");
  return runtime::success();
}

}  // namespace skidpad::gate
