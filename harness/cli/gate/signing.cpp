#include "harness/cli/gate/signing.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <iostream>
#include <thread>

#include "harness/gate/files.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/child_runs.hpp"
#include "harness/runtime/real/file_descriptor.hpp"
#include "harness/runtime/real/own_file.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

std::string password_for(const std::string& file) {
  if (const char* given = std::getenv("COSIGN_PASSWORD")) return given;
  if (::isatty(STDIN_FILENO) == 0) throw UsageError(file + ": is encrypted; expected its password in COSIGN_PASSWORD");
  const char* typed = ::getpass(("Password of " + runtime::printable(file) + ": ").c_str());
  if (typed == nullptr) throw UsageError(file + ": no password was given");
  return typed;
}

/// Fails if the file exists, because an overwritten key cannot be recovered.
void write_new_file(const std::string& path, const std::string& text, mode_t mode) {
  const runtime::FileDescriptor file(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode));
  if (!file && errno == EEXIST) throw UsageError(path + ": is there already, and a key is not replaced; expected another name");
  if (!file || ::write(file.number(), text.data(), text.size()) != static_cast<ssize_t>(text.size())) {
    throw UsageError(path + ": cannot write: " + std::strerror(errno));
  }
}

/// An identifier that differs for any two builds. It uses the file's ctime, which nobody can set, because reading the whole program would
/// take longer than many verdicts.
std::string this_program() {
  struct stat file = {};
  if (::stat(runtime::own_file().c_str(), &file) != 0) throw UsageError(runtime::own_file() + ": " + std::strerror(errno));
  std::string told;
  for (const auto number : {std::int64_t(file.st_dev), std::int64_t(file.st_ino), std::int64_t(file.st_size),
                            std::int64_t(file.st_ctim.tv_sec), std::int64_t(file.st_ctim.tv_nsec)}) {
    told += std::to_string(number) + " ";
  }
  return told;
}

}  // namespace

gate::PrivateKey signing_key(const std::string& file, const std::string& flag) {
  auto key = gate::read_private_key(history::read_file(file), [&file] { return password_for(file); });
  if (!key) throw UsageError(flag + ": " + file + " " + key.error().message);
  return std::move(key.value());
}

gate::PublicKey verifying_key(const std::string& file, const std::string& flag) {
  auto key = gate::read_public_key(history::read_file(file));
  if (!key) throw UsageError(flag + ": " + file + " " + key.error().message);
  return std::move(key.value());
}

runtime::WallTime wall_now() { return std::chrono::time_point_cast<runtime::Duration>(std::chrono::system_clock::now()); }

void for_each_at_once(std::size_t count, const std::function<void(std::size_t)>& job) {
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    for (std::size_t i = next++; i < count; i = next++) job(i);
  };
  std::vector<std::jthread> helpers;
  for (std::size_t i = 1; i < std::min(runtime::processor_count(), count); ++i) helpers.emplace_back(work);
  work();
}

gate::JudgedBefore judged_before(const Installation& installation) {
  const std::filesystem::path folder = std::filesystem::path(installation.state_directory) / "gate";
  const std::string secret = folder / "secret";
  std::error_code error;
  if (installation.state_directory.empty()) return {"", "", ""};
  try {
    std::filesystem::create_directories(folder, error);
    if (!std::filesystem::exists(secret, error)) write_new_file(secret, gate::make_private_key().pem(), 0600);
    return {folder / "judged", gate::read_bytes(secret), this_program()};
  } catch (const UsageError&) {
    return {"", "", ""};  // everything is judged anew
  }
}

void seal_run(const std::string& directory, const std::string& scenario, int exit_code, const gate::PrivateKey& key) {
  const std::string_view result = exit_code == 0 ? "PASSED" : exit_code == 1 ? "FAILED" : "WARNED";
  history::write_whole_file(directory + "/" + gate::seal_file, gate::seal_of_run(gate::recorded_digests(directory), scenario, result, key));
}

int make_key(const std::string& name) {
  const gate::PrivateKey key = gate::make_private_key();
  const std::string secret = name + ".key", open = name + ".pub";
  if (std::filesystem::exists(open)) throw UsageError(open + ": is there already, and a key is not replaced; expected another name");
  write_new_file(secret, key.pem(), 0600);
  write_new_file(open, key.public_half().pem(), 0644);
  std::cout << "private  " << runtime::printable(secret) << ": signs verdicts and runs; keep it where nobody else reads it\n"
            << "public   " << runtime::printable(open) << ": checks them; for everybody" << std::endl;
  return 0;
}

}  // namespace skidpad::cli
