/// @file envelope.hpp
/// DSSE: a payload, its type, and signatures over both, as one JSON file.
/// Source: github.com/secure-systems-lab/dsse, protocol.md and envelope.md, version 1.0.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "harness/gate/signing_key.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::gate {

inline constexpr std::string_view statement_type = "application/vnd.in-toto+json";

/// What is signed: the payload together with its type, so that neither can be taken for something else.
std::string pre_authentication(std::string_view payload_type, std::string_view payload);

/// An envelope around an in-toto statement, with a newline.
std::string sign_statement(const Json& statement, const PrivateKey& key);

struct Opened {
  Json statement;
  PublicKey signer;
};

/// Returns the statement if one of the keys has signed it.
/// Refused as: envelope_unreadable, repeated_key, payload_type, signature_missing, foreign_key, signature_wrong.
runtime::Result<Opened> open_statement(std::string text, std::span<const PublicKey> keys);

/// Returns the statement without checking any signature, so it proves nothing.
/// Refused as: envelope_unreadable, repeated_key, payload_type.
runtime::Result<Json> read_statement(std::string text);

/// Parses one JSON document and refuses duplicate keys, because parsers differ in which duplicate they use.
runtime::Result<Json> parse_unambiguous(std::string_view text);

}  // namespace skidpad::gate
