/// @file signing.hpp
/// Reads the key files named on the command line, and provides the gate with the wall clock and threads.
#pragma once

#include <string>
#include <vector>

#include "harness/cli/installation.hpp"
#include "harness/gate/evidence.hpp"
#include "harness/gate/judged_before.hpp"
#include "harness/gate/signing_key.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::cli {

/// The password of an encrypted key comes from COSIGN_PASSWORD, as with cosign, or is asked for on the terminal.
/// @param flag  for errors, which are UsageError
gate::PrivateKey signing_key(const std::string& file, const std::string& flag);
gate::PublicKey verifying_key(const std::string& file, const std::string& flag);

runtime::WallTime wall_now();
/// On all processors.
void for_each_at_once(std::size_t count, const std::function<void(std::size_t)>& job);

/// The cache of earlier judgements, in the user's state directory with its secret beside it. Caches nothing if that is not writable.
gate::JudgedBefore judged_before(const Installation& installation);

/// Signs the recorded files of a run that has ended; leaves run.dsse.json among them.
void seal_run(const std::string& directory, const std::string& scenario, int exit_code, const gate::PrivateKey& key);

/// `skidpad gate-key NAME`: NAME.key and NAME.pub. Replaces nothing.
int make_key(const std::string& name);

}  // namespace skidpad::cli
