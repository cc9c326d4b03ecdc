// Edits that fit the records of every suite, and that no guarantee is without edits.
#include "harness/suites/core/events.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::edits {
namespace {

TEST(Edits, EveryGuaranteeHasOne) {
  for (const GuaranteeType* const type : guarantee_types()) {
    EXPECT_GT(std::ranges::count(all_edits, type, &Edit::guarantee), 0)
        << type->name << " needs an EDIT in edits_sim_test.cpp of its suite";
  }
}

struct Tally final : ::testing::Environment {
  void TearDown() override {
    std::cout << all_edits.size() << " edits of " << guarantee_types().size() << " guarantees; " << edited_count
              << " edited records were judged\n";
  }
};
const ::testing::Environment* const tally = ::testing::AddGlobalTestEnvironment(new Tally);

Interval idle_period(Editor& e) { return e.calm(e.random.between(10s, 30s)); }

EDIT_ANY(etcd_loses_its_quorum) { e.outage("etcd", idle_period(e)); }
EDIT_ANY(no_api_server_is_ready) { e.outage("api", idle_period(e)); }
EDIT_ANY(probes_fail) { e.fail_probes(idle_period(e)); }
EDIT_ANY(writes_are_refused) { e.refuse_requests(e.calm(30s), false); }
EDIT_ANY(a_node_is_not_ready) { e.not_ready(e.bystander(), idle_period(e)); }
EDIT_ANY(a_node_is_gone) { e.delete_node(e.bystander(), e.within({e.run.period().begin + 1s, e.run.end - 1s}).begin); }
EDIT_ANY(no_pod_of_the_workload_is_ready) {
  const Interval time = e.calm(30s);
  std::set<std::string> pods;
  for (const ObjectSeen& pod : e.all<ObjectSeen>([&](auto& it) { return it.layer == "workload" && it.time < time.begin; })) {
    pods.insert(pod.subject);
  }
  for (const std::string& pod : pods) e.change_during<ObjectSeen>(pod, time, [](auto& it) { it.healthy = false; });
  if (std::ranges::any_of(e.run.probes, [](const ProbeSummary& probe) { return !probe.asks_api; })) e.fail_probes(time, "Service/");
}
EDIT_ANY(etcd_or_the_api_goes_while_only_workers_are_hit) {
  if (std::ranges::any_of(e.run.faults, [&](const FaultInterval& fault) { return e.run.hits_control_plane(fault); })) {
    throw Unfit("the control plane is hit");
  }
  e.outage(e.pick(std::vector<std::string>{"etcd", "api"}), e.within({e.run.faults.front().injected, e.run.end}, 20s));
}

EDIT_ANY(the_last_write_of_a_key_is_dropped) { e.drop_write(e.is_final_read()); }
EDIT_ANY(an_earlier_write_is_dropped) {
  if (std::ranges::count(e.run.expected.guarantees, "only_writes_since_snapshot_lost") > 0) {
    throw Unfit("the scenario asks only what its restore loses");
  }
  e.drop_write([&](const Operation& read) { return read.call < e.run.faults.front().injected; });
}
EDIT_ANY(a_hash_differs) {
  e.change_one(e.any<core::EtcdData>([](auto& it) { return it.members.size() > 1; }),
               [&](auto& it) { it.members[e.random.below(it.members.size())].hash = 4711; });
}

EDIT_ANY(a_second_instance_acts) {
  const MetricSample standby = e.instance(false, e.calm(15s));
  e.count(standby, {standby.time, standby.time + 20s}, standby.metric.substr(0, standby.metric.rfind("is_leader")) + "steps_total", {});
}
EDIT_ANY(a_second_instance_leads_and_reconciles) {
  const Interval time = e.calm(30s);
  const MetricSample standby = e.instance(false, time);
  e.samples(standby.metric, time, [](auto& it) { it.value = 1; });
  e.count(standby, time, "controller_reconcile_total", {{"result", "success"}});
}

EDIT_ANY(the_end_is_cut_off) {
  const Duration end = e.within({0s, e.run.end - 1ms}).begin;
  std::erase_if(e.record.events, [end](const history::Event& event) { return event.time > end; });
  std::erase_if(e.record.operations, [end](const Operation& operation) { return operation.returned > end; });
  std::erase_if(e.record.metrics, [end](const MetricSample& sample) { return sample.time > end; });
}
/// Keeps at most nine tenths of a file's lines, as a copy does that was interrupted.
template <class Line>
void cut(Editor& e, std::vector<Line>& lines) {
  if (lines.size() < 10) throw Unfit("the file is empty");
  const std::size_t kept = e.random.below(lines.size() * 9 / 10);
  e.story += std::to_string(kept) + " of " + counted(lines.size(), "line") + " are kept, ";
  lines.resize(kept);
}
EDIT_ANY(the_trace_is_cut_off) { cut(e, e.record.events); }
EDIT_ANY(the_history_is_cut_off) { cut(e, e.record.operations); }
EDIT_ANY(the_metrics_are_cut_off) { cut(e, e.record.metrics); }
EDIT_ANY(a_file_ends_within_a_line) {
  history::RunTexts texts;
  for (const history::Event& event : e.record.events) texts.trace += history::encode(event);
  for (const Operation& operation : e.record.operations) texts.history += history::encode(operation);
  for (const MetricSample& sample : e.record.metrics) texts.metrics += history::encode(sample);
  std::string& text = *e.pick(std::vector{&texts.trace, &texts.history, &texts.metrics});
  if (text.empty()) throw Unfit("the file is empty");
  text.resize(text.find('\n', e.random.below(text.size())) - 1);
  e.record = history::decode_run(e.record.header, texts, "run");
}

/// A field of an event before the cleanup. Each kind of event is drawn as often as any other.
std::pair<Json&, std::string> any_field(Editor& e) {
  // Free text; a copy of a status, to which its controller may add fields; what is read only where a scenario asks for it.
  static const std::set<std::string> not_strict{"note", "etcd_recovery", "running_copies"};
  std::map<std::string, std::vector<history::Event*>> by_kind;
  for (history::Event& event : e.record.events) {
    if (history::is_cleanup(event)) break;
    if (!event.fields.empty() && !not_strict.contains(event.kind)) by_kind[event.kind].push_back(&event);
  }
  history::Event& event = *e.pick(e.pick(by_kind).second);
  const std::string name = e.pick(event.fields.get_ref<const Json::object_t&>()).first;
  e.story += name + " of " + event.kind + ", ";
  return {event.fields, name};
}
EDIT_ANY(a_field_is_misspelt) {
  const auto [fields, name] = any_field(e);
  fields[name + "x"] = Json(fields.at(name));
  fields.erase(name);
}
EDIT_ANY(a_field_is_of_another_type) {
  const auto [fields, name] = any_field(e);
  fields[name] = fields[name].is_string() ? Json(1) : Json(fields[name].dump());
}

}  // namespace
}  // namespace skidpad::suites::edits
