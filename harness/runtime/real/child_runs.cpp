#include "harness/runtime/real/child_runs.hpp"

#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <iostream>
#include <map>
#include <stdexcept>
#include <utility>

#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/stop_signals.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::runtime {
namespace {

/// Wakes the parent when a child ends. SIGCHLD is blocked, so it stays pending until it is waited for. Children get the previous signal
/// mask back.
class ChildSignal {
 public:
  ChildSignal() {
    ::sigemptyset(&signals_);
    ::sigaddset(&signals_, SIGCHLD);
    ::sigprocmask(SIG_BLOCK, &signals_, &before_);
  }
  ~ChildSignal() { restore(); }
  ChildSignal(const ChildSignal&) = delete;
  ChildSignal& operator=(const ChildSignal&) = delete;
  void restore() const { ::sigprocmask(SIG_SETMASK, &before_, nullptr); }
  void wait_for(timespec time) const { ::sigtimedwait(&signals_, nullptr, &time); }

 private:
  sigset_t signals_{}, before_{};
};

/// Uses only calls that are allowed between fork() and exec(). Returns false if this process must exit.
bool detach(const char* output, pid_t parent) {
  // A new session, so that Ctrl-C reaches only the parent: two signals would end a run at once, and leave its cluster behind. Also, Linux
  // divides processors among sessions, so runs in one session would starve beside their machines.
  ::setsid();
  ::prctl(PR_SET_PDEATHSIG, SIGTERM);
  if (::getppid() != parent) ::_exit(130);  // the parent died before PR_SET_PDEATHSIG was set
  const int nothing = ::open("/dev/null", O_RDONLY | O_CLOEXEC), file = ::open(output, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);
  if (nothing < 0 || file < 0) return false;
  ::dup2(nothing, 0);
  ::dup2(file, 1);
  ::dup2(file, 2);
  ::signal(SIGINT, SIG_DFL);
  ::signal(SIGTERM, SIG_DFL);
  return true;
}

/// Handles errors as main() does, but does not clean up what belongs to the parent.
[[noreturn]] void work_and_end(const std::function<int()>& work) {
  int code = 2;
  try {
    code = work();
  } catch (const UsageError& error) {
    std::cerr << "error: " << printable(error.what()) << std::endl;
    code = 64;
  } catch (const std::exception& error) {
    std::cerr << "error: " << printable(error.what()) << std::endl;
  }
  std::cout.flush();
  std::fflush(nullptr);
  ::_exit(code);
}

pid_t start(const ChildRun& run, const ChildSignal& signal) {
  std::vector<std::string> words = run.arguments;
  std::vector<char*> arguments;
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  std::cout.flush();  // otherwise the fork would print the buffer too
  std::fflush(nullptr);
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child < 0) throw std::runtime_error(std::string("no process can be started: ") + std::strerror(errno));
  if (child != 0) return child;
  signal.restore();
  if (!detach(run.output.c_str(), parent)) ::_exit(126);
  if (run.work) work_and_end(run.work);
  ::execv(arguments[0], arguments.data());
  ::_exit(127);
}

/// Waits in short steps, because a stop signal may arrive just before a wait that has no timeout.
pid_t wait_for_any(int& status, const ChildSignal& signal, const std::function<ChildrenGoOn()>& between) {
  for (;;) {
    const pid_t child = ::waitpid(-1, &status, WNOHANG);
    if (child != 0) return child;
    const ChildrenGoOn go_on = between();
    signal.wait_for({0, 20'000'000});
    if (go_on == ChildrenGoOn::ask_again) return 0;
  }
}

}  // namespace

std::string last_error(const std::string& output) {
  std::ifstream file(output, std::ios::binary);
  const std::string text{std::istreambuf_iterator<char>(file), {}};
  constexpr std::string_view begin = "error: ";
  const std::size_t at = text.rfind(begin);
  return at == std::string::npos ? "" : text.substr(at + begin.size(), text.find('\n', at) - at - begin.size());
}

std::size_t processor_count() {
  cpu_set_t allowed;
  CPU_ZERO(&allowed);
  const int count = ::sched_getaffinity(0, sizeof allowed, &allowed) == 0 ? CPU_COUNT(&allowed) : 1;
  return static_cast<std::size_t>(count > 0 ? count : 1);
}

bool run_children(const std::vector<ChildRun>& runs, std::size_t at_once, const ChildEnded& ended) {
  std::size_t count = 0;
  return run_children([&]() { return count < runs.size() ? std::optional<ChildRun>(runs[count++]) : std::nullopt; }, at_once, ended, {});
}

bool run_children(const std::function<std::optional<ChildRun>()>& next, std::size_t at_once, const ChildEnded& ended,
                  const std::function<void()>& meanwhile) {
  return run_paced_children(next, at_once, ended, [&meanwhile] {
    if (meanwhile) meanwhile();
    return ChildrenGoOn::wait;
  });
}

bool run_paced_children(const std::function<std::optional<ChildRun>()>& next, std::size_t at_once, const ChildEnded& ended,
                        const std::function<ChildrenGoOn()>& meanwhile) {
  catch_stop_signals();
  const ChildSignal signal;
  std::map<pid_t, std::size_t> running;
  bool passed_on = false;
  const auto between = [&] {
    const ChildrenGoOn go_on = meanwhile();
    if ((!stop_signal_caught() && go_on != ChildrenGoOn::stop) || std::exchange(passed_on, true)) return go_on;
    for (const auto& [child, index] : running) ::kill(child, SIGTERM);
    return go_on;
  };
  std::size_t count = 0;
  for (;;) {
    while (running.size() < at_once && !stop_signal_caught()) {
      const std::optional<ChildRun> run = next();
      if (!run) break;
      running.emplace(start(*run, signal), count++);
    }
    if (running.empty()) break;  // stopped, or done
    int status = 0;
    const pid_t child = wait_for_any(status, signal, between);
    const auto found = running.find(child);
    if (found == running.end()) continue;
    const std::size_t index = found->second;
    running.erase(found);
    ended(index, WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
  }
  return !stop_signal_caught();
}

}  // namespace skidpad::runtime
