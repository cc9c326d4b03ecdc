#include "harness/driver/container_shell.hpp"

#include "harness/runtime/last_line.hpp"
#include "harness/runtime/shell_quoted.hpp"

namespace skidpad::driver {

using runtime::Error;
using runtime::ErrorCode;
using runtime::last_line_of;
using runtime::Result;
using runtime::shell_quoted;
using runtime::Task;

namespace {

// Commands run in the background, so that the shell notices the end of its input. A line with the token on both outputs marks the end of a
// command. A killed command is reported a second later, so it is never reported if its whole container was killed.
constexpr std::string_view shell_prelude = R"SH(
skidpad_job= skidpad_folder= skidpad_last= skidpad_setsid=$(command -v setsid)
trap 'kill $skidpad_job 2>/dev/null; wait; [ -z "$skidpad_last" ] || /bin/sh -c "$skidpad_last" </dev/null >/dev/null 2>&1
  [ -z "$skidpad_folder" ] || rm -rf "$skidpad_folder"' EXIT
trap exit HUP PIPE TERM
skidpad_mark() { printf '\n%s\n' "$skidpad_token" >&2; printf '\n%s %s\n' "$skidpad_token" "$1"; }
skidpad_start() {
  (
    trap 'kill -9 -$! 2>/dev/null; kill -9 $! 2>/dev/null; wait; exit' TERM PIPE
    $skidpad_setsid /bin/sh -c "$2" <"$1" 4>&- &
    wait $!
    set -- $?
    trap - TERM PIPE
    case $1 in 137 | 143) sleep 1 ;; esac
    skidpad_mark "$1"
  ) &
  skidpad_job=$!
}
skidpad_make_folder() {
  for skidpad_base in "${TMPDIR:-/tmp}" /tmp /dev/shm /var/tmp "$PWD"; do
    if mkdir -m 700 "$skidpad_base/$skidpad_token" 2>/dev/null; then skidpad_folder=$skidpad_base/$skidpad_token; return; fi
  done
  echo 'the container has no writable folder; mount an emptyDir at /tmp' >&2
  exit 1
}
skidpad_mark 0
)SH";

constexpr std::size_t shell_error_bytes_max = 1 << 20, shell_error_bytes_kept = 4096, shell_mark_bytes_max = 100;

}  // namespace

std::string CommandEnd::last_words() const {
  // Clients such as psql add lines of advice, which they indent.
  std::string_view text = last_line_of(complaint).empty() ? output : complaint;
  for (std::string line = last_line_of(text); line.starts_with('\t') && line.size() < text.size(); line = last_line_of(text)) {
    text = text.substr(0, text.rfind(line));
  }
  return last_line_of(text);
}

ContainerShell::ContainerShell(std::unique_ptr<runtime::StandardStreams> streams, std::string token)
    : streams_(std::move(streams)), token_("skidpad-" + std::move(token)) {
  tasks_.spawn("output", read_output());
  tasks_.spawn("errors", read_errors());
}

Task<void> ContainerShell::read_output() {
  while (!has_output_ended_ && !is_flooded_) {
    const std::string more = co_await streams_->read_output();
    output_ += more;
    has_output_ended_ = more.empty();
    is_flooded_ |= output_.size() > output_bytes_max_ + shell_mark_bytes_max;
    changed_.notify_all();
  }
}

Task<void> ContainerShell::read_errors() {
  while (!have_errors_ended_ && !is_flooded_) {
    const std::string more = co_await streams_->read_error();
    errors_.erase(0, errors_.size() - std::min(errors_.size(), shell_error_bytes_kept));
    errors_ += more;
    error_bytes_ += more.size();
    have_errors_ended_ = more.empty();
    is_flooded_ |= error_bytes_ > shell_error_bytes_max;
    changed_.notify_all();
  }
}

Task<Result<void>> ContainerShell::wait_for_more() {
  if (is_flooded_) {
    const std::size_t limit = error_bytes_ > shell_error_bytes_max ? shell_error_bytes_max : output_bytes_max_;
    co_return Error(ErrorCode::corrupt, "printed more than " + std::to_string(limit >> 10) + " KiB for one request");
  }
  if (has_output_ended_ && have_errors_ended_) {
    const std::string said = last_line_of(errors_);
    co_return Error(ErrorCode::connection_lost, "the shell in the container has ended" + (said.empty() ? "" : ": " + said));
  }
  co_await changed_.wait();
  co_return runtime::success();
}

Task<Result<void>> ContainerShell::send(std::string text) {
  error_bytes_ = 0;
  const auto written = co_await streams_->write_input(std::move(text));
  while (!written) CO_TRY(co_await wait_for_more());  // the shell's last output explains more than the write error
  co_return runtime::success();
}

Task<Result<CommandEnd>> ContainerShell::wait_for_mark() {
  const std::string mark = "\n" + token_ + " ", error_mark = "\n" + token_ + "\n";
  for (std::size_t searched = 0;;) {
    const std::size_t at = output_.find(mark, searched), error_at = errors_.find(error_mark);
    const std::size_t end = at == std::string::npos ? at : output_.find('\n', at + 1);
    if (end != std::string::npos && error_at != std::string::npos && !is_flooded_) {
      CommandEnd ended{std::stoi(output_.substr(at + mark.size(), 3)), output_.substr(0, at), errors_.substr(0, error_at)};
      output_.erase(0, end + 1);
      errors_.erase(0, error_at + error_mark.size());
      co_return ended;
    }
    searched = std::min(at, output_.size() - std::min(output_.size(), mark.size()));
    CO_TRY(co_await wait_for_more());
  }
}

Task<Result<void>> ContainerShell::enter_folder() {
  if (std::exchange(has_folder_, true)) co_return runtime::success();
  co_return co_await send("skidpad_make_folder\n");
}

Task<Result<void>> ContainerShell::begin(const std::vector<ShellFile>& files) {
  CO_TRY(co_await send("skidpad_token=" + token_ + std::string(shell_prelude)));
  CO_TRY(co_await wait_for_mark());
  for (const ShellFile& file : files) {
    CO_TRY(co_await enter_folder());
    // The bytes follow once the shell has read this line. It exits on any failure, so that it never takes them for commands.
    const std::string path = shell_quoted("./" + file.name), copy = "head -c " + std::to_string(file.bytes.size()) + " >" + path;
    CO_TRY(co_await send("cd \"$skidpad_folder\" && skidpad_mark 0 && " + copy + " && chmod +x " + path + " && skidpad_mark 0 || exit\n"));
    CO_TRY(co_await wait_for_mark());
    if (!file.bytes.empty()) {
      CO_TRY(co_await send(file.bytes));
    }
    CO_TRY(co_await wait_for_mark());
  }
  co_return runtime::success();
}

Task<Result<CommandEnd>> ContainerShell::run(std::string command, std::size_t output_bytes_max) {
  output_bytes_max_ = output_bytes_max;
  output_.clear();
  errors_.clear();
  CO_TRY(co_await send("skidpad_start /dev/null " + shell_quoted(command) + "\n"));
  CO_TRY(CommandEnd ended, co_await wait_for_mark());
  (void)co_await streams_->write_input("wait; skidpad_job=\n");
  co_return ended;
}

Task<Result<void>> ContainerShell::run_at_exit(std::string command) {
  CO_TRY(co_await send("skidpad_last=" + shell_quoted(command) + "; skidpad_mark 0\n"));
  CO_TRY(co_await wait_for_mark());
  co_return runtime::success();
}

Task<Result<void>> ContainerShell::start_program(std::string command) {
  CO_TRY(co_await enter_folder());
  const std::string pipe = "\"$skidpad_folder/.requests\"";
  CO_TRY(co_await send("mkfifo " + pipe + " && exec 4<>" + pipe + " && skidpad_mark 0 || exit\n"));
  CO_TRY(co_await wait_for_mark());
  co_return co_await send("skidpad_start " + pipe + " " + shell_quoted(command) + "\n");
}

Task<Result<std::string>> ContainerShell::ask(std::string line, std::size_t output_bytes_max) {
  output_bytes_max_ = output_bytes_max;
  const auto first_word = [this] { return std::min(output_.find_first_not_of(" \r\n"), output_.size()); };
  const bool spoke_unasked = first_word() < output_.size();
  if (!spoke_unasked) {
    CO_TRY(co_await send("printf '%s\\n' " + shell_quoted(line) + " >&4\n"));
  }
  std::size_t end = std::string::npos;
  for (std::size_t searched = 0; (end = output_.find('\n', std::max(searched, first_word()))) == std::string::npos;) {
    searched = output_.size();
    CO_TRY(co_await wait_for_more());
  }
  std::string answer = output_.substr(first_word(), end - first_word());
  if (answer.starts_with(token_)) {
    CO_TRY(const CommandEnd ended, co_await wait_for_mark());
    const std::string said = ended.last_words();
    co_return Error(ErrorCode::corrupt, "exited with " + std::to_string(ended.code) + (said.empty() ? "" : ": " + said));
  }
  output_.erase(0, end + 1);
  if (spoke_unasked) co_return Error(ErrorCode::corrupt, "printed a line that answers no request: " + answer);
  co_return answer;
}

}  // namespace skidpad::driver
