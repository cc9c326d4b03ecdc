// What the guarantees about the user's store must notice in a record that had passed.
#include "harness/history/value_ranges.hpp"
#include "harness/suites/data/judges.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::data {
namespace {

using namespace edits;
using namespace guarantee;

/// The simulator runs no clients. This one adds each second's number to a store of two replicas.
void add_store(Editor& e) {
  const std::int64_t first = (e.run.period().begin / 1s) + 1, last = (e.run.end / 1s) - 1;
  e.add((first - 1) * 1s, history::data_subject, history::DataBegan{.every = 1s, .gap_max = 5s});
  std::vector<std::int64_t> values;
  for (std::int64_t value = first; value <= last; ++value) {
    values.push_back(value);
    e.record.operations.push_back({.client = "db-0",
                                   .workload = history::data_subject,
                                   .operation = "data_add",
                                   .value = std::to_string(value),
                                   .call = value * 1s,
                                   .returned = value * 1s + 1ms,
                                   .outcome = history::Outcome::ok});
  }
  const Duration ended = last * 1s + 2ms;
  e.add(ended, history::data_subject, history::DataEnded{.replicas = {"db-0", "db-1"}});
  for (const char* replica : {"db-0", "db-1"}) {
    e.record.operations.push_back({.client = replica,
                                   .workload = history::data_subject,
                                   .operation = "data_read",
                                   .target = replica,
                                   .observed = history::to_ranges(values),
                                   .call = ended,
                                   .returned = ended + 1ms,
                                   .outcome = history::Outcome::ok});
  }
}

void name_it_with_store(scenario::Scenario& it) {
  lighten(it);
  it.name = "with-store";
}

const Base with_store{.scenarios = {"kubelet-crash"}, .adapt = name_it_with_store, .amend = add_store};

EDIT(data_intact, the_replicas_are_empty, with_store) {
  for (Operation& operation : e.record.operations) {
    if (operation.operation == "data_read") operation.observed = "";
  }
}
EDIT(data_intact, one_replica_is_empty, with_store) { e.record.operations.back().observed = ""; }
EDIT_EVIDENCE(data_intact, a_replica_is_not_read, with_store) { e.record.operations.pop_back(); }

EDIT(data_writable, writes_fail_for_ten_seconds, with_store) {
  const Interval time = e.recovered(10s);
  for (Operation& operation : e.record.operations) {
    if (operation.operation == "data_add" && time.contains(operation.call)) operation.outcome = history::Outcome::unknown;
  }
}
EDIT_EVIDENCE(data_writable, the_client_dies, with_store) {
  e.add(e.recovered(1s).begin, "db-0", history::DataClientFailed{.why = "exited with 139"});
}

}  // namespace
}  // namespace skidpad::suites::data
