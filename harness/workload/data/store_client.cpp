#include "harness/workload/data/store_client.hpp"

#include <re2/re2.h>

namespace skidpad::workload {

using driver::CommandEnd;
using runtime::Duration;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;

namespace {

constexpr std::size_t store_answer_bytes_max = 64 << 10, store_read_bytes_max = 64 << 20;
constexpr Duration store_connect_time = std::chrono::seconds(20), store_program_start_time = std::chrono::seconds(5);

std::size_t bytes_max_for(const StoreRequest& request) {
  return request.operation == StoreOperation::read_all ? store_read_bytes_max : store_answer_bytes_max;
}

/// A signal counts as an error of the client itself, except for SIGPIPE, which a closed connection causes.
Result<void> check_exit(const CommandEnd& ended) {
  constexpr int not_found = 127, by_sigpipe = 141;
  if (ended.code == 0) return runtime::success();
  const bool has_died = ended.has_not_run_through() && ended.code != by_sigpipe;
  const std::string said = ended.last_words();
  std::string message = "exited with " + std::to_string(ended.code) + (said.empty() ? "" : ": " + said);
  if (ended.code == not_found) message += "; it runs in the container, which gets files of this machine only from `data.files`";
  return Error(has_died ? ErrorCode::corrupt : ErrorCode::unavailable, std::move(message));
}

bool spoils_shell(ErrorCode code) { return code != ErrorCode::unavailable && code != ErrorCode::refused; }

}  // namespace

Task<Result<void>> StoreClient::open(Task<Streams> opening) {
  CO_TRY(auto streams, co_await opening);
  const auto unique = std::uint64_t(runtime_.wall_now().time_since_epoch().count()) ^ runtime_.random().below(std::uint64_t{1} << 62);
  auto shell = std::make_unique<driver::ContainerShell>(std::move(streams), std::to_string(unique));
  CO_TRY(co_await shell->begin(script_.files));
  shell_ = std::move(shell);
  runs_program_ = false;
  co_return runtime::success();
}

Task<Result<void>> StoreClient::connect(Task<Streams> opening) {
  return runtime::with_timeout<void>(runtime_, store_connect_time, open(std::move(opening)), "starting a shell in the container");
}

Task<Result<void>> StoreClient::set_up(std::string command, Duration timeout) {
  auto running = shell_->run(std::move(command), store_read_bytes_max);
  const auto ended = co_await runtime::with_timeout<CommandEnd>(runtime_, timeout, std::move(running), "no exit");
  if (ended) co_return check_exit(ended.value());
  disconnect();
  co_return ended.error();
}

Task<Result<StoreAnswer>> StoreClient::by_command(StoreRequest request) {
  const bool adds = request.operation == StoreOperation::add;
  std::string command = fill_in(adds ? script_.add : script_.read, request);
  CO_TRY(const CommandEnd ended, co_await shell_->run(std::move(command), bytes_max_for(request)));
  CO_TRY(check_exit(ended));
  StoreAnswer answer;
  if (!adds) {
    CO_TRY(answer.values, parse_printed_values(ended.output));
    co_return answer;
  }
  answer.output = ended.output.substr(0, ended.output.find_last_not_of(" \r\n") + 1);
  if (!script_.acknowledged || RE2::PartialMatch(answer.output, *script_.acknowledged)) co_return answer;
  co_return Error(ErrorCode::unavailable, "printed `" + ended.last_words() + "`, which does not match " + script_.acknowledged->pattern());
}

Task<Result<StoreAnswer>> StoreClient::by_program(StoreRequest request) {
  if (!std::exchange(runs_program_, true)) {
    CO_TRY(co_await shell_->start_program(script_.program));
  }
  CO_TRY(const std::string line, co_await shell_->ask(request_line(request), bytes_max_for(request)));
  co_return parse_answer_line(line, request.operation);
}

Task<Result<StoreAnswer>> StoreClient::send(StoreRequest request, Duration timeout) {
  const bool has_program = !script_.program.empty();
  if (has_program && !runs_program_) timeout += store_program_start_time;
  Task<Result<StoreAnswer>> asking = has_program ? by_program(std::move(request)) : by_command(std::move(request));
  auto answer = co_await runtime::with_timeout<StoreAnswer>(runtime_, timeout, std::move(asking));
  if (!answer && answer.error().code == ErrorCode::timeout) {
    answer.error().message = "no answer within " + runtime::format_go_duration(timeout);
  }
  if (!answer && spoils_shell(answer.error().code)) disconnect();
  co_return answer;
}

}  // namespace skidpad::workload
