#include "harness/scenario/data/data_traffic.hpp"

#include "harness/history/data_events.hpp"
#include "harness/scenario/probes/secrets.hpp"

namespace skidpad::scenario {

using runtime::ErrorCode;
using runtime::Result;
using workload::StoreAnswer;
using workload::StoreOperation;
using workload::StoreRequest;

namespace {

constexpr Duration data_retry_pause = std::chrono::milliseconds(100), data_pod_poll = std::chrono::milliseconds(250);
/// At these limits a new key replaces the old one, because the cost of judging a key doubles with each write of unknown outcome.
constexpr std::size_t register_requests_max = 500, register_unknown_writes_max = 8;
/// A lasting write has its own key, which is read only at the end. So no later write can hide its loss.
constexpr std::uint64_t requests_per_lasting_write = 5;

std::string_view recorded_name(StoreOperation operation) {
  switch (operation) {
    case StoreOperation::add: return history::data_operation::add;
    case StoreOperation::write: return history::data_operation::put;
    case StoreOperation::cas: return history::data_operation::cas;
    default: return history::data_operation::get;
  }
}

}  // namespace

DataTraffic::DataTraffic(DataSite& site, std::int64_t first_value)
    : site_(site), random_(site.run.random.split("data")), next_value_(first_value) {
  // The store of an existing cluster may have the keys of an earlier run.
  key_prefix_ = "k" + std::to_string(site.run.runtime.wall_now().time_since_epoch() / std::chrono::seconds(1)) + "-";
}

Task<void> DataTraffic::run() {
  runtime::TaskGroup clients(co_await runtime::CurrentStop());
  while (!ending_.is_set()) {
    site_.follow_replicas();
    for (const std::string& key : site_.pods(site_.clients)) {
      if (clients.running_count() >= data_pods_max || !site_.broken.empty()) break;
      const auto [writer, is_new] = writers_.try_emplace(key);
      if (is_new || !std::exchange(writer->second.is_running, true)) clients.spawn("data client", write_from(key, writer->second));
    }
    (void)co_await ending_.wait_for(site_.run.runtime, data_pod_poll);
  }
  co_await clients.join();
  ended_.set();
}

Task<void> DataTraffic::end() {
  ending_.set();
  co_await ended_.wait();
}

std::vector<std::int64_t> DataTraffic::acknowledged_values() const {
  std::vector<std::int64_t> values = acknowledged_;
  std::ranges::sort(values);
  return values;
}

Task<void> DataTraffic::write_from(std::string key, Writer& writer) {
  RunContext& run = site_.run;
  PodClient client(site_, key);
  for (Duration next = run.now() + random_.between(Duration::zero(), site_.every); site_.pod(key) != nullptr;) {
    if (next > run.now()) (void)co_await ending_.wait_until(run.runtime, run.start + next);
    if (ending_.is_set()) break;
    const Result<void> connected = co_await client.connect();
    writer.is_connected = connected.has_value();
    if (!connected) {
      writer.error = connected.error().message;
      next = run.now() + data_pod_poll;
      continue;
    }
    const Duration called = run.now();
    const Result<void> sent = co_await send_one(client);
    writer.error = sent ? "" : sent.error().message;
    next = called + (sent ? site_.every : std::max(site_.every, data_retry_pause));
    if (!sent) site_.note_failure(key, sent.error(), called);
    if (!sent && sent.error().code == ErrorCode::corrupt) break;
    if (!sent && sent.error().code == ErrorCode::timeout) writer.hung = run.now();
    else writer.answered = called;
  }
  writer.is_running = writer.is_connected = false;
}

StoreRequest DataTraffic::next_request(const std::string& key) {
  StoreRequest request{.pod = site_.store_pod(key)};
  if (!site_.spec.is_set() && random_.below(requests_per_lasting_write) == 0) {
    request.operation = StoreOperation::write;
    request.key = key_prefix_ + std::to_string(++keys_made_);
  } else if (!site_.spec.is_set()) {
    Register& chosen = registers_.at(random_.below(registers_.size()));
    const bool is_used_up = ++chosen.requests > register_requests_max || chosen.unknown_writes >= register_unknown_writes_max;
    if (chosen.key.empty() || is_used_up) chosen = {.key = key_prefix_ + std::to_string(++keys_made_)};
    request.key = chosen.key;
    request.from = chosen.last_seen.value_or(0);
    const bool compares = site_.spec.model == DataModel::cas_register && chosen.last_seen && random_.below(2) == 0;
    request.operation = random_.below(2) == 0 ? StoreOperation::read : compares ? StoreOperation::cas : StoreOperation::write;
  }
  if (request.operation != StoreOperation::read) request.value = next_value_++;
  return request;
}

void DataTraffic::remember(const StoreRequest& request, const Result<StoreAnswer>& answer, Duration called) {
  const bool writes = request.operation != StoreOperation::read, has_written = writes && answer && answer.value().applied;
  if (has_written) last_acknowledged_ = std::max(called, last_acknowledged_.value_or(called));
  if (has_written && request.key.empty()) acknowledged_.push_back(request.value);
  if (has_written && !request.key.empty()) keys_.insert(request.key);
  auto* const asked = std::ranges::find(registers_, request.key, &Register::key);
  if (request.key.empty() || asked == registers_.end()) return;
  if (has_written) asked->last_seen = request.value;
  if (!writes && answer && !answer.value().values.empty()) asked->last_seen = answer.value().values.front();
  if (writes && !answer && answer.error().code != ErrorCode::refused) ++asked->unknown_writes;
}

Task<Result<void>> DataTraffic::send_one(PodClient& client) {
  constexpr std::size_t output_kept = 100;
  const StoreRequest request = next_request(client.key());
  history::Operation operation = site_.operation(client.key(), recorded_name(request.operation));
  operation.key = request.key;
  if (request.operation != StoreOperation::read) operation.value = std::to_string(request.value);
  if (request.operation == StoreOperation::cas) operation.compare = std::to_string(request.from);
  const Result<StoreAnswer> answer = co_await client.store().send(request, site_.timeout);
  remember(request, answer, operation.call);
  if (answer) {
    const StoreAnswer& it = answer.value();
    operation.applied = it.applied;
    if (!it.values.empty()) operation.observed = std::to_string(it.values.front());
    if (!it.output.empty() && !site_.script.acknowledged) operation.observed = Redactor().redact(it.output.substr(0, output_kept));
  }
  site_.record(std::move(operation), answer ? nullptr : &answer.error());
  if (!answer) co_return answer.error();
  co_return runtime::success();
}

}  // namespace skidpad::scenario
