#include "harness/cli/run_secrets.hpp"

#include <iostream>
#include <thread>

#include "harness/driver/process/process_table.hpp"
#include "harness/driver/process/supervisor.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::cli {
namespace {

/// No base64 text is like it.
constexpr std::string_view secrets_are_hidden = "-";

/// The machines end with their supervisor, which first moves their logs.
void wait_for_end_of_cluster(const std::string& state_directory) {
  const auto supervisor = driver::process::read_supervisor_state(state_directory);
  for (int tries = 0; supervisor && tries < 1200; ++tries) {
    const auto process = driver::process::find_process(supervisor.value().pid);
    if (!process || process->state == 'Z') return;
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
}

}  // namespace

int guard_secrets(const std::string& directory) {
  scenario::SecretMask mask;
  for (std::string line; std::getline(std::cin, line);) {
    if (line == secrets_are_hidden) return 0;
    mask.add(runtime::base64_decoded(line, runtime::Base64::lenient).value_or(""));
  }
  wait_for_end_of_cluster(directory + "/cluster");
  mask.hide_in_run(directory);
  return 0;
}

void RunSecrets::add(const std::string& secret) {
  if (!mask_.add(secret) || skidpad_.empty()) return;
  if (!guard_) guard_.emplace(std::vector<std::string>{skidpad_, std::string(secrets_guard_verb), std::filesystem::absolute(directory_)});
  guard_->tell(runtime::base64_encode(secret));
}

void RunSecrets::hide() {
  mask_.hide_in_run(directory_);
  if (guard_) guard_->finish(std::string(secrets_are_hidden));
  guard_.reset();
}

}  // namespace skidpad::cli
