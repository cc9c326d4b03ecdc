/// @file host_command.hpp
/// A command of the user's on this machine. It needs no event loop, so it also runs beside the simulator. Its time limit is in real time.
/// Promise: its whole process group is killed when it ends, at the time limit, when its owner is destroyed, and when this program is
/// killed.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/runtime/clock.hpp"
#include "harness/runtime/real/file_descriptor.hpp"
#include "harness/runtime/result.hpp"

namespace skidpad::runtime {

struct HostCommandSpec {
  std::vector<std::string> words;                    ///< the first is looked up on the PATH
  std::map<std::string, std::string> environment{};  ///< in addition to this program's
  std::string working_directory{};                   ///< "" = inherited
  Duration time_max = std::chrono::seconds(60);
  std::size_t output_bytes_max = 65536;  ///< of each stream; the rest is dropped
  bool inherits_environment = true;
};

struct HostCommandEnd {
  int code = 0;  ///< exit code, or 128 + signal
  bool timed_out = false;
  bool is_cut = false;  ///< some of `output` was dropped
  std::string output;
  std::string error_output;
};

class HostCommand {
 public:
  /// not_found if there is no such program.
  static Result<std::unique_ptr<HostCommand>> start(const HostCommandSpec& spec);
  HostCommand(const HostCommand&) = delete;
  ~HostCommand();

  /// Blocks for at most `wait_max`. Returns the command's result only once; do not call it again after that.
  std::optional<HostCommandEnd> poll(std::chrono::milliseconds wait_max = {});

 private:
  HostCommand() = default;
  void read_output();

  pid_t guard_ = 0;  ///< leads the group, and kills it when `lifeline_` closes
  pid_t process_ = 0;
  FileDescriptor lifeline_, output_, error_output_;
  std::chrono::steady_clock::time_point due_;
  std::size_t output_bytes_max_ = 0;
  HostCommandEnd end_;
};

/// Blocks until the command has ended.
Result<HostCommandEnd> run_host_command(const HostCommandSpec& spec);
/// The same without blocking, on a real clock.
Task<Result<HostCommandEnd>> await_host_command(Clock& clock, HostCommandSpec spec);

}  // namespace skidpad::runtime
