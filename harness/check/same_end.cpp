#include "harness/check/same_end.hpp"

#include <algorithm>
#include <map>

#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/inventory.hpp"
#include "harness/check/machines.hpp"
#include "harness/check/recovery.hpp"
#include "harness/check/release_events.hpp"
#include "harness/check/remediation.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using history::RunRecord;
using runtime::text_at;

/// What is compared, by its name for people.
using End = std::map<std::string, std::string>;

/// Only for a scenario to expect: the labels of a deleted Node may be lost with the healer that saw them.
constexpr char unlabelled_workers[] = "unlabelled workers";

bool is_complete(const RunRecord& record) {
  return std::any_of(record.events.begin(), record.events.end(), [](const Event& event) { return event.kind == history::event_kind::run_ended && text_at(event.fields, {"outcome"}) == "completed"; });
}

/// Fields of the last event of this kind for each subject: what an operator said in the end.
void add_last_words(const RunRecord& record, std::string_view kind, std::initializer_list<const char*> fields, End& end) {
  for (const Event& event : record.events) {
    if (event.kind != kind) continue;
    for (const char* field : fields) {
      if (const auto value = event.fields.find(field); value != event.fields.end()) end[std::string(kind) + " of " + event.subject + ", " + field] = value->is_string() ? value->get<std::string>() : value->dump();
    }
  }
}

End end_of(const RunRecord& record) {
  End end;
  for (const LayerRecovery& layer : recovery_of(record).layers) {
    if (!layer.levels.empty()) end["healthy in layer " + layer.layer] = std::to_string(layer.last);
  }
  std::size_t replaced = 0;
  for (const Remediation& remediation : remediations(record.events)) {
    if (remediation.finished && end.emplace("node " + remediation.node, "replaced").second) ++replaced;
  }
  end["nodes replaced"] = std::to_string(replaced);
  for (const Event& event : record.events) {
    if (event.kind == machines_event) end["worker machines"] = std::to_string(runtime::list_at(event.fields, {"machines"}).size());
    if (event.kind == machines_event) end[unlabelled_workers] = std::to_string(runtime::list_at(event.fields, {"unlabelled"}).size());
    if (const std::string etcd = event.kind == cluster_version_event ? text_at(event.fields, {"etcd", "version"}) : ""; !etcd.empty()) end["release of the cluster's etcd"] = etcd;
    if (event.kind != inventory_event || event.subject != "after") continue;
    for (const auto& [name, uid] : runtime::list_at(event.fields, {"objects"}).items()) end["object " + name] = "there";
  }
  add_last_words(record, "etcd_status", {"available", "ready", "voters", "version", "phase"}, end);
  add_last_words(record, "etcd_restore", {"phase"}, end);
  add_last_words(record, cluster_version_event, {"version", "desired"}, end);
  return end;
}

}  // namespace

ConductResult check_same_end(const RunRecord& with_crash, const RunRecord& without) {
  if (with_crash.header.seed != without.header.seed || with_crash.header.topology != without.header.topology) return {Verdict::unknown, "the runs are of different seeds or topologies"};
  if (!is_complete(with_crash) || !is_complete(without)) return {Verdict::unknown, std::string("the run ") + (is_complete(with_crash) ? "without" : "with") + " the crash did not come to its end"};
  const End crashed = end_of(with_crash), calm = end_of(without);
  ConductResult result;
  const auto compare = [&result](const End& one, const End& other, bool both) {
    for (const auto& [what, value] : one) {
      const auto known = other.find(what);
      if (known == other.end()) result.evidence.push_back(what + ": " + value + (both ? " only with the crash" : " only without the crash"));
      else if (both && known->second != value) result.evidence.push_back(what + ": " + value + " with the crash, " + known->second + " without");
    }
  };
  compare(crashed, calm, true);
  compare(calm, crashed, false);
  if (result.evidence.empty()) {
    result.reason = counted(calm.size(), "fact") + " the same with and without the crash";
    return result;
  }
  result.verdict = Verdict::fail;
  result.reason = result.evidence.front();
  return result;
}

std::vector<std::string> facts_of_end(const RunRecord& record) {
  std::vector<std::string> facts;
  for (const auto& [what, value] : end_of(record)) {
    if (!what.starts_with("object ") && what != unlabelled_workers) facts.push_back(std::string(what).append(": ").append(value));
  }
  return facts;
}

ConductResult check_expected_end(const RunRecord& record) {
  const std::vector<std::string>& expected = record.header.expectations.end;
  if (expected.empty()) return left_out();
  if (!is_complete(record)) return {Verdict::unknown, "the run did not come to its end"};
  const End end = end_of(record);
  std::vector<std::string> evidence;
  for (const std::string& fact : expected) {
    const auto found = end.find(fact.substr(0, fact.find(':')));
    if (found == end.end()) evidence.push_back("expected \"" + fact + "\", and the run has no such fact");
    else if (found->first + ": " + found->second != fact) evidence.push_back("expected \"" + fact + "\", and it is " + found->second);
  }
  if (evidence.empty()) return {Verdict::pass, counted(expected.size(), "fact") + " as expected"};
  return {Verdict::fail, evidence.front(), evidence};
}

const GuaranteeType guarantee::same_end{
    .name = "same_end",
    .claim = "The run ended as it does without its mishaps",
    .judge = of_record<check_expected_end>};

}  // namespace skidpad::check
