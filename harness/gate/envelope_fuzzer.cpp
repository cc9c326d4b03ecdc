// Instrumented: harness/gate/envelope.cpp harness/gate/statement.cpp harness/runtime/base64.cpp
#include "harness/gate/envelope.hpp"
#include "harness/gate/statement.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::gate {
namespace {

/// The same key in every process, so that samples on disk stay valid.
const PrivateKey& fuzzing_key() {
  static const PrivateKey key =
      read_private_key(
          "-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2VwBCIEIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f\n-----END PRIVATE KEY-----\n", [] {
    return std::string();
  }).value();
  return key;
}

Statement small_statement() {
  Statement statement;
  statement.template_name = "t", statement.template_digest = "d", statement.policy_name = "p", statement.policy_sha256 = "s";
  statement.runs = {{"r", "d"}};
  return statement;
}

}  // namespace

/// An envelope opens only with the exact payload that was signed: any edit of the payload makes it fail.
SKIDPAD_FUZZ(gate_envelope, {sign_statement(to_json(small_statement()), fuzzing_key())}) {
  static const PublicKey key = fuzzing_key().public_half();
  const auto opened = open_statement(std::string(input), {&key, 1});
  if (!opened) {
    fuzzing::expect(!opened.error().reason.empty(), "refused without a name: " + opened.error().message);
    return false;
  }
  fuzzing::expect(opened.value().statement == to_json(small_statement()), "opens with another statement than was signed");
  fuzzing::expect(statement_from_json(opened.value().statement).has_value(), "the statement is not read back");
  return true;
}

}  // namespace skidpad::gate
