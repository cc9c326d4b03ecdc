#include "harness/check/data/data_account.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/tolerances.hpp"
#include "harness/history/value_ranges.hpp"

namespace skidpad::check {
namespace data_account {
namespace {

using history::Operation;
using history::Outcome;
using Values = std::vector<std::int64_t>;
using Adds = std::vector<std::pair<std::int64_t, const Operation*>>;

Values values_in(const std::optional<std::string>& ranges) {
  auto values = ranges ? history::parse_ranges(*ranges) : std::nullopt;
  if (!values) throw history::BadEvent("the values of the data store are not ranges of integers");
  return std::move(*values);
}

Values lacking(const Values& all, const Values& these) {
  Values rest;
  std::ranges::set_difference(all, these, std::back_inserter(rest));
  return rest;
}

Values each_once(Values sorted) {
  sorted.erase(std::unique(sorted.begin(), sorted.end()), sorted.end());
  return sorted;
}

/// The adds that may have had an effect, by value.
Adds adds_of(const Observed& run) {
  Adds adds;
  for (const Operation& operation : run.operations) {
    if (operation.operation != history::data_operation::add || operation.outcome == Outcome::failed) continue;
    const Values value = values_in(operation.value);
    if (value.size() != 1) throw history::BadEvent("history.jsonl: a data_add has not one value");
    adds.emplace_back(value.front(), &operation);
  }
  std::ranges::stable_sort(adds, {}, &Adds::value_type::first);
  return adds;
}

std::vector<Values> read_replicas(const Observed& run, const history::DataEnded& ended, DataAccount& account) {
  std::map<std::string_view, const Operation*> last_reads;
  for (const Operation& read : run.operations) {
    if (read.operation == history::data_operation::read_all && read.call >= ended.time) last_reads[read.target] = &read;
  }
  std::vector<Values> all;
  for (const std::string& replica : ended.replicas) {
    const Operation* const read = last_reads[replica];
    if (read == nullptr || read->outcome != Outcome::ok) {
      account.unread.emplace_back(replica, read == nullptr ? "the record has no read" : read->error);
      continue;
    }
    all.push_back(values_in(read->observed));
    account.replicas.push_back({.replica = replica});
  }
  return all;
}

std::string without_digits(std::string text) {
  std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return text;
}

void find_lost(const Adds& adds, const Values& anywhere, DataAccount& account) {
  std::set<std::string> outputs_of_kept;
  std::map<std::string, const Operation*> outputs_of_lost;
  for (const auto& [value, add] : adds) {
    if (add->outcome != Outcome::ok) continue;
    std::string output = without_digits(add->observed.value_or(""));
    if (std::ranges::binary_search(anywhere, value)) {
      outputs_of_kept.insert(std::move(output));
      continue;
    }
    account.lost.push_back({value, add->returned.value_or(add->call), add->client});
    outputs_of_lost.try_emplace(std::move(output), add);
  }
  std::ranges::stable_sort(account.lost, {}, &LostWrite::acknowledged);
  for (const auto& [output, add] : outputs_of_lost) {
    if (!outputs_of_kept.empty() && !outputs_of_kept.contains(output)) account.output_of_lost = add->observed.value_or("");
  }
}

void compare_replicas(const Observed& run, const history::DataEnded& ended, DataAccount& account) {
  std::vector<Values> held = read_replicas(run, ended, account);
  if (held.empty()) return;
  const Adds adds = adds_of(run);
  const Values before = values_in(account.began.present), present = each_once(before), extra_before = lacking(before, present);
  Values added, anywhere;
  for (const auto& [value, add] : adds) added.push_back(value);
  for (std::size_t i = 0; i < held.size(); ++i) {
    Values distinct = each_once(held[i]), together;
    account.replicas[i].duplicated = each_once(lacking(lacking(held[i], distinct), extra_before));
    account.replicas[i].unexpected = lacking(lacking(distinct, added), present);
    held[i] = lacking(distinct, account.replicas[i].unexpected);
    std::ranges::set_union(anywhere, held[i], std::back_inserter(together));
    anywhere = std::move(together);
  }
  for (std::size_t i = 0; i < held.size(); ++i) account.replicas[i].missing = lacking(anywhere, held[i]);
  account.lost_from_before = lacking(present, anywhere);
  find_lost(adds, anywhere, account);
}

void find_gaps(const Observed& run, DataAccount& account) {
  const Duration faults_began = run.phase("faults").value_or(run.end), end = account.ended.value_or(run.end);
  std::vector<Duration> times = data_acknowledgements(run), paces;
  account.acknowledged = times.size();
  for (std::size_t i = 1; i < times.size() && times[i] <= faults_began; ++i) paces.push_back(times[i] - times[i - 1]);
  std::ranges::sort(paces);
  const Duration usual = std::max(account.began.every, paces.empty() ? Duration::zero() : paces[paces.size() / 2]) + data_pace_jitter;
  const Duration unnoticed = account.began.gap_max > Duration::zero() ? std::min(usual, account.began.gap_max) : usual;
  times.insert(times.begin(), account.began.time);
  times.push_back(std::max(end, times.back()));
  for (std::size_t i = 1; i < times.size(); ++i) {
    if (times[i] > faults_began && times[i] - times[i - 1] > unnoticed) account.gaps.push_back({times[i - 1], times[i]});
  }
  account.is_last_gap_open = times.back() - times[times.size() - 2] > usual;
}

}  // namespace
}  // namespace data_account

std::string DataAccount::tally() const {
  return counted(acknowledged, "write") + " acknowledged" + (replicas.empty() ? "" : ", " + std::to_string(lost.size()) + " lost");
}

bool is_data_write(const history::Operation& operation) {
  using namespace history::data_operation;
  return operation.operation == add || operation.operation == put || (operation.operation == cas && operation.applied);
}

std::vector<Duration> data_acknowledgements(const Observed& run) {
  std::vector<Duration> times;
  for (const history::Operation& operation : run.operations) {
    if (operation.outcome == history::Outcome::ok && is_data_write(operation)) times.push_back(operation.returned.value_or(operation.call));
  }
  std::ranges::sort(times);
  return times;
}

std::optional<DataAccount> data_account_of(const Observed& run) {
  const auto* const began = run.last<history::DataBegan>();
  if (began == nullptr) return std::nullopt;
  DataAccount account{.began = *began, .attempted = std::size_t(std::ranges::count_if(run.operations, is_data_write))};
  if (const auto* const ended = run.last<history::DataEnded>()) {
    account.ended = ended->time;
    if (!began->registers) data_account::compare_replicas(run, *ended, account);
  }
  data_account::find_gaps(run, account);
  return account;
}

}  // namespace skidpad::check
