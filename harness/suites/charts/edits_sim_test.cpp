// What the guarantees about charts must notice in a record that had passed.
#include "harness/suites/charts/judges.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::charts {
namespace {

using namespace edits;
using namespace guarantee;

const history::ChartObject edited_object{"Deployment/shop/web", "templates/web.yaml"};

/// The simulator runs no Helm, so this adds the events of a sound release.
void add_release(Editor& e) {
  const Duration time = e.run.period().begin;
  for (const char* verb : {"install", "upgrade", "uninstall"}) {
    e.add(time, verb, history::HelmRan{.verb = verb, .chart = "shop 1.4.0", .exited = true});
  }
  e.add(time, "upgrade", history::PasswordsCompared{.values = {{edited_object, "PASSWORD", "kept"}}});
  e.add(time, "upgrade", history::ClaimsCompared{.claims = {{edited_object, "", "kept"}}});
  e.add(time, "uninstall", history::ReleaseLeft{.kept = {edited_object}});
  e.add(time, "before", history::BudgetsSeen{.budgets = {{edited_object, 2, 1}}});
  e.add(time, "before", history::ReplicasSeen{.workers = 3, .workloads = {{edited_object, {"worker-1", "worker-2"}}}});
  e.add(time, "after", history::ReferencesSeen{});
  e.record.header.expectations.guarantees.insert(e.record.header.expectations.guarantees.end(),
                                                 {"drains_allowed", "replicas_spread", "references_resolved"});
}

void name_it_with_release(scenario::Scenario& it) {
  lighten(it);
  it.name = "with-release";
}

const Base with_release{.scenarios = {"kubelet-crash"}, .adapt = name_it_with_release, .amend = add_release};

template <class T>
void set_field(Editor& e, const char* path, const Json& value, std::string_view subject = "") {
  for (history::Event& event : e.record.events) {
    if (event.kind == T::kind && (subject.empty() || event.subject == subject)) event.fields[Json::json_pointer(path)] = value;
  }
}

void fail_upgrade(Editor& e, std::string_view reason) {
  set_field<history::HelmRan>(e, "/why", "UPGRADE FAILED", "upgrade");
  set_field<history::HelmRan>(e, "/reason", reason, "upgrade");
}

EDIT(helm_succeeds, the_upgrade_fails, with_release) { fail_upgrade(e, ""); }
EDIT_EVIDENCE(helm_succeeds, helm_hangs, with_release) {
  fail_upgrade(e, "");
  set_field<history::HelmRan>(e, "/exited", false, "upgrade");
}
EDIT(immutable_fields_kept, the_api_refuses_a_field, with_release) { fail_upgrade(e, history::HelmRan::immutable_field); }
EDIT(hooks_repeatable, a_hook_fails_the_second_time, with_release) { fail_upgrade(e, history::HelmRan::repeated_hook); }
EDIT(hooks_repeatable, a_hook_is_skipped, with_release) {
  set_field<history::HelmRan>(e, "/hooks_not_run/0/id", "Job/shop/migration", "upgrade");
}
EDIT(passwords_kept, a_password_changes, with_release) { set_field<history::PasswordsCompared>(e, "/values/0/fate", "changed"); }
EDIT_EVIDENCE(passwords_kept, nobody_compares_them, with_release) {
  std::erase_if(e.record.events, [](const history::Event& event) { return event.kind == history::PasswordsCompared::kind; });
}
EDIT(claims_kept, a_claim_is_no_longer_mounted, with_release) { set_field<history::ClaimsCompared>(e, "/claims/0/fate", "unused"); }
EDIT(uninstall_complete, a_hook_stays, with_release) { set_field<history::ReleaseLeft>(e, "/objects/0/id", "Job/shop/migration"); }
EDIT(drains_allowed, no_disruption_is_allowed, with_release) { set_field<history::BudgetsSeen>(e, "/budgets/0/allowed", 0); }
EDIT(drains_allowed, a_pod_has_two_budgets, with_release) {
  set_field<history::BudgetsSeen>(e, "/budgets/0/overlaps", "PodDisruptionBudget/shop/all");
}
EDIT(replicas_spread, both_share_a_node, with_release) { set_field<history::ReplicasSeen>(e, "/workloads/0/nodes/1", "worker-1"); }
EDIT(references_resolved, a_secret_is_gone, with_release) {
  set_field<history::ReferencesSeen>(e, "/missing/0", {{"object", {{"id", edited_object.id}}}, {"needs", "Secret/shop/web"}});
}
EDIT_EVIDENCE(references_resolved, nobody_reads_them, with_release) {
  std::erase_if(e.record.events, [](const history::Event& event) { return event.kind == history::ReferencesSeen::kind; });
}

}  // namespace
}  // namespace skidpad::suites::charts
