/// @file run_seal.hpp
/// The signature of a finished run: `skidpad run --sign-with KEY` writes it as run.dsse.json beside the recorded files.
/// Promise: without the key, nobody can change a byte of a sealed run unnoticed.
/// Not proved: that the run took place. Anybody with the key can seal anything.
#pragma once

#include <map>
#include <span>
#include <string>

#include "harness/gate/signing_key.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::gate {

inline constexpr char seal_file[] = "run.dsse.json";

/// By file name.
using FileDigests = std::map<std::string, runtime::Sha256>;

/// The text of run.dsse.json.
/// @param result  PASSED, WARNED or FAILED, for other tools: the gate judges the run itself
std::string seal_of_run(const FileDigests& recorded, const std::string& scenario, std::string_view result, const PrivateKey& key);

/// Refused as: altered_record, or for the same reasons as an envelope (envelope.hpp).
/// @param keys  one of these must have signed the seal; empty: only checks that the files are those that were sealed
runtime::Result<void> check_seal(const std::string& seal, const FileDigests& recorded, std::span<const PublicKey> keys);

}  // namespace skidpad::gate
