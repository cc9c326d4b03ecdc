#include "harness/runtime/real/host_command.hpp"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>

#include "harness/runtime/real/own_environment.hpp"

namespace skidpad::runtime {
namespace {

struct CommandPipe {
  FileDescriptor reading, writing;
};

Result<CommandPipe> open_command_pipe() {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return Error(ErrorCode::io, "pipe: " + error_text(errno));
  return CommandPipe{FileDescriptor(ends[0]), FileDescriptor(ends[1])};
}

std::vector<char*> as_c_strings(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

/// @param streams  standard input, output and error; negative for /dev/null
/// @param group    0 for a new one
Result<pid_t> spawn_in_group(HostCommandSpec spec, std::array<int, 3> streams, pid_t group) {
  if (spec.inherits_environment) spec.environment.merge(own_environment());
  std::vector<std::string> variables;
  for (const auto& [name, value] : spec.environment) variables.push_back(name + "=" + value);
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  for (int number = 0; const int stream : streams) {
    if (stream < 0) ::posix_spawn_file_actions_addopen(&files, number++, "/dev/null", O_RDWR, 0);
    else ::posix_spawn_file_actions_adddup2(&files, stream, number++);
  }
  ::posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
  if (!spec.working_directory.empty()) ::posix_spawn_file_actions_addchdir_np(&files, spec.working_directory.c_str());
  sigset_t none, all;
  ::sigemptyset(&none);
  ::sigfillset(&all);
  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  ::posix_spawnattr_setsigmask(&attributes, &none);
  ::posix_spawnattr_setsigdefault(&attributes, &all);
  ::posix_spawnattr_setpgroup(&attributes, group);
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
  pid_t process = 0;
  const int error = ::posix_spawnp(&process, spec.words.front().c_str(), &files, &attributes, as_c_strings(spec.words).data(),
                                   as_c_strings(variables).data());
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&files);
  if (error != 0) {
    return Error(error == ENOENT ? ErrorCode::not_found : ErrorCode::io, "start " + spec.words.front() + ": " + error_text(error));
  }
  return process;
}

/// Reads at most what the largest pipe holds, so that the time limit also applies to a command that never stops writing. Returns whether
/// output was dropped.
bool read_command_pipe(FileDescriptor& pipe, std::string& bytes, std::size_t bytes_max) {
  std::array<char, 65536> chunk;
  bool is_cut = false;
  for (int round = 0; pipe && round < 16; ++round) {
    const ssize_t count = ::read(pipe.number(), chunk.data(), chunk.size());
    if (count == 0) pipe = FileDescriptor();
    if (count <= 0) break;
    const std::size_t kept = std::min(static_cast<std::size_t>(count), bytes_max - bytes.size());
    bytes.append(chunk.data(), kept);
    is_cut = is_cut || kept < static_cast<std::size_t>(count);
  }
  return is_cut;
}

}  // namespace

Result<std::unique_ptr<HostCommand>> HostCommand::start(const HostCommandSpec& spec) {
  ASSERT(!spec.words.empty());
  TRY(CommandPipe lifeline, open_command_pipe());
  TRY(CommandPipe output, open_command_pipe());
  TRY(CommandPipe error_output, open_command_pipe());
  std::unique_ptr<HostCommand> command(new HostCommand());
  TRY(command->guard_, spawn_in_group({.words = {"/bin/sh", "-c", "trap '' HUP INT TERM; read -r line; kill -KILL 0"}},
                                      {lifeline.reading.number(), -1, -1}, 0));
  TRY(command->process_, spawn_in_group(spec, {-1, output.writing.number(), error_output.writing.number()}, command->guard_));
  for (const CommandPipe* pipe : {&output, &error_output}) ::fcntl(pipe->reading.number(), F_SETFL, O_NONBLOCK);
  command->lifeline_ = std::move(lifeline.writing);
  command->output_ = std::move(output.reading);
  command->error_output_ = std::move(error_output.reading);
  command->due_ = std::chrono::steady_clock::now() + spec.time_max;
  command->output_bytes_max_ = spec.output_bytes_max;
  return command;
}

HostCommand::~HostCommand() {
  for (const pid_t child : {guard_, process_}) {
    if (child == 0) continue;
    ::kill(-child, SIGKILL);  // the command may have made a group of its own, as `timeout` does
    ::kill(child, SIGKILL);
    while (::waitpid(child, nullptr, 0) < 0 && errno == EINTR) continue;
  }
}

void HostCommand::read_output() {
  end_.is_cut = read_command_pipe(output_, end_.output, output_bytes_max_) || end_.is_cut;
  read_command_pipe(error_output_, end_.error_output, output_bytes_max_);
}

std::optional<HostCommandEnd> HostCommand::poll(std::chrono::milliseconds wait_max) {
  std::array<pollfd, 2> streams{{{output_.number(), POLLIN, 0}, {error_output_.number(), POLLIN, 0}}};
  if (!output_ && !error_output_) wait_max = std::min(wait_max, std::chrono::milliseconds(1));  // it is about to end
  ::poll(streams.data(), streams.size(), static_cast<int>(wait_max.count()));
  siginfo_t ended{};
  ::waitid(P_PID, static_cast<id_t>(process_), &ended, WEXITED | WNOHANG | WNOWAIT);
  read_output();
  if (ended.si_pid == 0 && std::chrono::steady_clock::now() < due_) return std::nullopt;
  for (const pid_t group : {guard_, process_}) ::kill(-group, SIGKILL);
  end_.timed_out = ended.si_pid == 0;
  end_.code = end_.timed_out ? 128 + SIGKILL : ended.si_status + (ended.si_code == CLD_EXITED ? 0 : 128);
  return std::move(end_);
}

Task<Result<HostCommandEnd>> await_host_command(Clock& clock, HostCommandSpec spec) {
  CO_TRY(const auto command, HostCommand::start(spec));
  for (;;) {
    if (auto end = command->poll()) co_return std::move(*end);
    co_await clock.sleep_for(std::chrono::milliseconds(5));
  }
}

Result<HostCommandEnd> run_host_command(const HostCommandSpec& spec) {
  TRY(const auto command, HostCommand::start(spec));
  for (;;) {
    if (auto end = command->poll(std::chrono::milliseconds(10))) return std::move(*end);
  }
}

}  // namespace skidpad::runtime
