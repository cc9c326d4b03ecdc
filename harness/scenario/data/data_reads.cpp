#include "harness/scenario/data/data_reads.hpp"

#include "harness/history/data_events.hpp"
#include "harness/history/run_format.hpp"
#include "harness/history/value_ranges.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;
using runtime::Error;
using runtime::ErrorCode;

namespace {

/// So that a read whose output never stops changing ends too.
constexpr int data_read_patiences_max = 10;

bool are_complete(const std::vector<ReplicaRead>& reads, const std::vector<std::int64_t>& wanted) {
  return std::ranges::all_of(reads, [&](const ReplicaRead& read) {
    return read.values && reads.front().values && read.values.value() == reads.front().values.value() &&
           std::ranges::includes(read.values.value(), wanted);
  });
}

}  // namespace

std::vector<std::string> DataReads::replicas() const {
  if (site_.spec.replicas) return site_.follow_replicas();
  std::vector<std::string> keys = site_.pods(site_.clients);
  if (keys.size() > 1) keys.resize(1);
  return keys;
}

/// Uses a different client in each round, because any of them may be down.
std::string DataReads::reader_of(const std::string& replica, std::size_t round) const {
  if (!site_.spec.clients) return replica;
  const std::vector<std::string> clients = site_.pods(site_.clients);
  return clients.empty() ? replica : clients[round % clients.size()];
}

Task<void> DataReads::read_one(ReplicaRead& read, std::unique_ptr<PodClient>& client) {
  if (!client || client->key() != read.reader) client = std::make_unique<PodClient>(site_, read.reader);
  read.operation = site_.operation(read.reader, history::data_operation::read_all);
  read.operation.target = site_.title(read.replica);
  const runtime::Result<void> connected = co_await client->connect();
  if (!connected) {
    read.values = Error(ErrorCode::unavailable, connected.error().message);
    co_return;
  }
  const workload::StoreRequest request{.operation = workload::StoreOperation::read_all, .pod = site_.store_pod(read.replica)};
  auto answer = co_await client->store().send(request, std::max<Duration>(site_.timeout, 30s));
  if (!answer) {
    read.values = answer.error();
    co_return;
  }
  std::ranges::sort(answer.value().values);
  read.operation.observed = history::to_ranges(answer.value().values);
  read.values = std::move(answer.value().values);
  if (read.operation.observed->size() < history::line_bytes_max / 2) co_return;
  read.operation.observed.reset();
  read.values = Error(ErrorCode::corrupt, "printed more scattered values than a record can hold");
}

Task<std::vector<ReplicaRead>> DataReads::read_until_complete(std::vector<std::string> replicas, std::vector<std::int64_t> wanted,
                                                              Duration patience) {
  RunContext& run = site_.run;
  const Duration began = run.now(), settle = site_.spec.settle ? run.plan.resolved(*site_.spec.settle) : 10s;
  std::vector<std::unique_ptr<PodClient>> clients(replicas.size());
  std::vector<ReplicaRead> reads(replicas.size());
  std::vector<std::optional<std::string>> seen(replicas.size());
  Duration progressed = began;
  for (std::size_t round = 0;; ++round) {
    runtime::TaskGroup readers(co_await runtime::CurrentStop());
    for (std::size_t i = 0; i < replicas.size(); ++i) {
      const bool has_worked = round > 0 && reads[i].values;
      reads[i] = {replicas[i], has_worked ? reads[i].reader : reader_of(replicas[i], round)};
      readers.spawn("data read", read_one(reads[i], clients[i]));
    }
    co_await readers.join();
    for (std::size_t i = 0; i < reads.size(); ++i) {
      if (reads[i].values && std::exchange(seen[i], reads[i].operation.observed) != reads[i].operation.observed) progressed = run.now();
    }
    const bool are_all_read = std::ranges::all_of(reads, [](const ReplicaRead& read) { return read.values.has_value(); });
    const bool is_final = run.now() - progressed >= (are_all_read ? settle : std::max(settle, patience));
    if (are_complete(reads, wanted) || is_final || run.now() - began >= data_read_patiences_max * std::max(settle, patience)) {
      co_return reads;
    }
    co_await run.runtime.sleep_for(500ms);
  }
}

void DataReads::record(ReplicaRead read) const { site_.record(std::move(read.operation), read.values ? nullptr : &read.values.error()); }

Task<void> DataReads::read_registers(std::string replica, std::set<std::string> keys, Duration patience) {
  RunContext& run = site_.run;
  Duration answered = run.now();
  for (std::size_t round = 0; !keys.empty() && run.now() - answered < patience; ++round) {
    if (round > 0) co_await run.runtime.sleep_for(250ms);
    const std::vector<std::string> pods = site_.pods(site_.clients);
    if (pods.empty() && replica.empty()) continue;
    PodClient client(site_, replica.empty() ? pods[round % pods.size()] : reader_of(replica, round));
    const workload::StorePod asked = site_.store_pod(replica.empty() ? client.key() : replica);
    const runtime::Result<void> connected = co_await client.connect();
    while (connected && !keys.empty()) {
      const workload::StoreRequest request{.operation = workload::StoreOperation::read, .pod = asked, .key = *keys.begin()};
      history::Operation operation = site_.operation(client.key(), history::data_operation::get);
      operation.key = request.key;
      operation.target = site_.title(replica);
      const auto answer = co_await client.store().send(request, site_.timeout);
      if (answer && !answer.value().values.empty()) operation.observed = std::to_string(answer.value().values.front());
      if (!answer) site_.note_failure(client.key(), answer.error(), operation.call);
      site_.record(std::move(operation), answer ? nullptr : &answer.error());
      if (!answer) break;
      answered = run.now();
      keys.erase(keys.begin());
    }
  }
}

}  // namespace skidpad::scenario
