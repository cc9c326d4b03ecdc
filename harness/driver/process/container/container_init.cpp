#include "harness/driver/process/container/container_init.hpp"

#include <fcntl.h>
#include <linux/capability.h>
#include <sched.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>

#include "harness/driver/process/container/memory_limit.hpp"
#include "harness/driver/process/container/oci_bundle.hpp"
#include "harness/driver/process/container/program_root.hpp"
#include "harness/driver/process/process_table.hpp"

namespace skidpad::driver::process {
namespace {

constexpr int start_error_code = 128;
/// Names the container of a process that `exec`, a probe or a hook has started. Such processes are children of the kubelet, not of the
/// container.
constexpr char exec_variable[] = "SKIDPAD_EXEC_IN";

int container_exit_code(int status) { return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status); }

int stop_signal_number(const std::string& name) {
  for (int number = 1; number < SIGSYS; ++number) {
    const std::string known = ::sigabbrev_np(number);
    if (name == "SIG" + known || name == known || name == std::to_string(number)) return number;
  }
  return SIGTERM;
}

pid_t pid_in_file(const std::string& path) {
  const auto text = read_text(path);
  return text ? static_cast<pid_t>(std::strtol(text.value().c_str(), nullptr, 10)) : 0;
}

Result<void> join_namespace_at(const std::string& path) {
  const FileDescriptor space(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!space.open() || ::setns(space.get(), 0) != 0) return system_error("enter " + path);
  return success();
}

/// Returns only if it fails.
Error replace_process_by(std::vector<std::string> command) {
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  std::vector<char*> words(command.size() + 1);
  std::ranges::transform(command, words.begin(), [](std::string& word) { return word.data(); });
  ::execvp(words.front(), words.data());
  return system_error("exec " + command.front());
}

/// Without destructors and exit handlers, which belong to the process that this one was forked from.
[[noreturn]] void end_container_process(const Result<int>& code) {
  if (!code) ::dprintf(STDERR_FILENO, "container-init: %s\n", code.error().message.c_str());
  ::_exit(code ? code.value() : start_error_code);
}

/// The container writes to a pipe: a program that opens /dev/stdout, as nginx does, would otherwise empty the log or be refused.
/// Its reading end raises SIGIO.
Result<std::pair<FileDescriptor, FileDescriptor>> make_output_pipe() {
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) return system_error("create a pipe");
  ::fchmod(ends[1], 0666);
  ::fcntl(ends[0], F_SETOWN, ::getpid());
  ::fcntl(ends[0], F_SETFL, O_NONBLOCK | O_ASYNC);
  return std::pair(FileDescriptor(ends[0]), FileDescriptor(ends[1]));
}

void copy_container_output(const FileDescriptor& output) {
  static char piece[1 << 20];  // all that a pipe can hold
  if (const ssize_t size = ::read(output.get(), piece, sizeof piece); size > 0) {
    (void)!::write(STDOUT_FILENO, piece, static_cast<std::size_t>(size));
  }
}

/// Passes SIGTERM on as `stop_signal`, and reaps orphans. @param parent  a process whose exit is signalled by SIGCONT; 0 for none
int wait_for_container(pid_t child, int stop_signal, pid_t parent, const FileDescriptor& output, MemoryLimit limit = {}) {
  sigset_t all;
  ::sigfillset(&all);
  bool is_stopping = false;
  while (parent == 0 || ::getppid() == parent) {
    int status = 0;
    for (pid_t ended = 0; (ended = ::waitpid(-1, &status, WNOHANG)) != 0;) {
      if (ended < 0) return start_error_code;
      if (ended == child) return container_exit_code(status);
    }
    if (::sigtimedwait(&all, nullptr, limit.time_between_checks()) == SIGTERM && !std::exchange(is_stopping, true)) {
      ::kill(child, stop_signal);
    }
    limit.enforce_on(child);
    if (output.open()) copy_container_output(output);
  }
  return 128 + SIGKILL;
}

class ContainerInit {
 public:
  ContainerInit(const std::string& directory, ContainerLaunch launch, ContainerUser user)
      : directory_(directory),
        pid_file_(directory + client::machines::container_pid_file),
        launch_(std::move(launch)),
        user_(std::move(user)) {
    launch_.environment.emplace("HOME", user_.home);
    if (const char* tag = std::getenv(tag_variable)) launch_.environment[tag_variable] = tag;
  }

  /// The kubelet's SIGKILL leaves this process no time to end the container. A monitor in a session of its own does that.
  Result<int> run() {
    sigset_t all;
    ::sigfillset(&all);
    ::sigprocmask(SIG_SETMASK, &all, nullptr);
    const pid_t self = ::getpid(), monitor = ::fork();
    if (monitor < 0) return system_error("start a process");
    if (monitor > 0) return wait_for_container(monitor, SIGTERM, 0, FileDescriptor());
    ::setsid();
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
    ::prctl(PR_SET_PDEATHSIG, SIGCONT);  // SIGCONT also wakes the monitor if a fault has frozen the container
    // The monitor of the last instance may still be at work.
    const FileDescriptor turn(::open(directory_.c_str(), O_DIRECTORY | O_CLOEXEC));
    if (::flock(turn.get(), LOCK_EX) != 0) return system_error("lock " + directory_);
    end_execs();  // a fault may have killed the last monitor too
    TRY(const auto pipe, make_output_pipe());
    Result<int> code = start_and_wait(self, pipe.first, pipe.second);
    ::unlink(pid_file_.c_str());
    kill_until_gone([] { return descendants_and_tagged(::getpid(), ""); }, std::chrono::seconds(5));
    end_execs();
    copy_container_output(pipe.first);
    return code;
  }

  Result<int> run_inside(std::vector<std::string> command) {
    launch_.environment[exec_variable] = directory_;
    constexpr int looks_max = 1000;  // a hook or probe may come while the container is set up
    for (int look = 0; look < looks_max && pid_in_file(pid_file_) == 0; ++look) ::usleep(10'000);
    const pid_t first = pid_in_file(pid_file_);
    if (first == 0) return Error(ErrorCode::not_found, "the container is not running");
    for (const char* kind : {"net", "uts", "ipc", "mnt"}) TRY(join_namespace_at("/proc/" + std::to_string(first) + "/ns/" + kind));
    if (command.front() == launch_.replaced_word) command.front() = launch_.command.front();
    return execute(std::move(command));
  }

 private:
  void end_execs() const {
    kill_until_gone([this] { return processes_with_variable(exec_variable, directory_); }, std::chrono::seconds(5));
  }

  Result<int> execute(std::vector<std::string> command) const {
    if (::chdir(launch_.working_directory.c_str()) != 0) return system_error("enter " + launch_.working_directory);
    TRY(become_container_user(user_, launch_));
    ::clearenv();
    for (const auto& [name, value] : launch_.environment) ::setenv(name.c_str(), value.c_str(), 1);
    const std::string in_folder = launch_.programs + "/" + std::filesystem::path(command.front()).filename().string();
    const bool is_missing = command.front().find('/') != std::string::npos && ::access(command.front().c_str(), F_OK) != 0;
    if (is_missing && !launch_.programs.empty() && ::access(in_folder.c_str(), F_OK) == 0) command.front() = in_folder;
    return replace_process_by(std::move(command));
  }

  /// Executes the program, or the runtime that starts the image, in place of this process.
  Result<int> set_up(const std::string& scratch) const {
    ::setsid();
    if (!launch_.network_namespace.empty()) {
      TRY(join_namespace_at(launch_.network_namespace));
    }
    if (::unshare(CLONE_NEWNS | CLONE_NEWUTS | CLONE_NEWIPC) != 0 || ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) {
      return system_error("create namespaces");
    }
    if (::sethostname(launch_.hostname.data(), launch_.hostname.size()) != 0) return system_error("set the host name");
    TRY(prepare_container_volumes(launch_));
    if (!launch_.image_root.empty()) {
      TRY(auto command, prepare_oci_bundle(launch_, user_, scratch));
      return replace_process_by(std::move(command));
    }
    const FileDescriptor note(::open(pid_file_.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644));
    TRY(enter_program_root(launch_, scratch));
    if (::dprintf(note.get(), "%d", ::getpid()) < 0) return system_error("write " + pid_file_);
    return execute(launch_.command);
  }

  Result<int> start_and_wait(pid_t parent, const FileDescriptor& reading, const FileDescriptor& writing) const {
    const std::string scratch = directory_ + "/instance";
    TRY(remove_tree(scratch));
    TRY(make_directories(scratch));
    pid_t first = ::fork();
    if (first < 0) return system_error("start a process");
    if (first == 0) {
      for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) ::dup2(writing.get(), stream);
      end_container_process(set_up(scratch));
    }
    if (!launch_.image_root.empty()) {
      if (int status = 0; ::waitpid(first, &status, 0) < 0 || status != 0) return start_error_code;
      first = pid_in_file(scratch + oci_pid_file);
      if (first <= 0) return Error(ErrorCode::io, launch_.oci_runtime + " has named no process");
      TRY(write_text(pid_file_, std::to_string(first)));
    }
    MemoryLimit limit(launch_.memory_bytes_max, directory_ + client::machines::container_oom_file);
    return wait_for_container(first, stop_signal_number(launch_.stop_signal), parent, reading, std::move(limit));
  }

  std::string directory_, pid_file_;
  ContainerLaunch launch_;
  ContainerUser user_;
};

Result<int> run_container_init(const std::vector<std::string>& arguments) {
  const std::string directory = (std::filesystem::path(arguments.front()) / "").parent_path();
  TRY(const std::string text, read_text(directory + client::machines::container_launch_file));
  auto launch = client::machines::parse_container_launch(text);
  if (!launch || launch->command.empty()) return Error(ErrorCode::corrupt, directory + " describes no container");
  TRY(ContainerUser user, find_container_user(*launch));
  ContainerInit init(directory, std::move(*launch), std::move(user));
  return arguments.size() == 1 ? init.run() : init.run_inside({arguments.begin() + 1, arguments.end()});
}

}  // namespace

int container_init_main(const std::vector<std::string>& arguments) {
  const bool is_confined = std::getenv(tag_variable) != nullptr && ::prctl(PR_CAPBSET_READ, CAP_SYS_ADMIN) == 0;
  if (arguments.empty() || !is_confined) {
    std::fprintf(stderr, "container-init is started by skidpad's kubelet on a confined machine, not by hand\n");
    return 64;
  }
  ::prctl(PR_SET_NAME, client::machines::container_init_verb);
  end_container_process(run_container_init(arguments));
}

}  // namespace skidpad::driver::process
