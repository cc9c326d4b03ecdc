#include "harness/cli/run/run_secrets.hpp"

#include <iostream>

#include "harness/driver/process/sweep.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::cli {
namespace {

/// Cannot be confused with base64 text.
constexpr std::string_view secrets_are_hidden = "-";

}  // namespace

int guard_secrets(const std::string& directory, const std::string& driver_name) {
  scenario::SecretMask mask;
  for (std::string line; std::getline(std::cin, line);) {
    if (line == secrets_are_hidden) return 0;
    mask.add(runtime::base64_decoded(line, runtime::Base64::lenient).value_or(""));
  }
  // Pods may still write, and their logs may be on disks in memory.
  if (driver_name == "process") {
    std::error_code ignored;
    (void)driver::process::sweep(directory + "/cluster", driver::process::LivingSupervisor::stop);
    std::filesystem::rename(directory + "/cluster/logs", directory + "/logs", ignored);
  }
  mask.hide_in_run(directory);
  return 0;
}

void RunSecrets::add(const std::string& secret) {
  if (!mask_.add(secret) || skidpad_.empty()) return;
  if (!guard_) {
    guard_.emplace(
        std::vector<std::string>{skidpad_, std::string(secrets_guard_verb), std::filesystem::absolute(directory_), driver_name_});
  }
  guard_->tell(runtime::base64_encode(secret));
}

void RunSecrets::hide() {
  mask_.hide_in_run(directory_);
  if (guard_) guard_->finish(std::string(secrets_are_hidden));
  guard_.reset();
}

}  // namespace skidpad::cli
