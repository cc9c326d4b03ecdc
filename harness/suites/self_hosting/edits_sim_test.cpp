// What the guarantees of a self-hosted control plane must notice in a record that had passed.
#include "harness/suites/self_hosting/judges.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::self_hosting {
namespace {

using namespace edits;
using namespace guarantee;

const Base one_node{.scenarios = {"checkpoint-grace-interrupted", "apiserver-pod-loss", "one-control-plane-node-lost"},
                    .hold = 5s,
                    .adapt = [](scenario::Scenario& it) { it.faults.front().at = Duration(150s); }};
const Base three_nodes{.scenarios = {"etcd-moves-into-pods"}, .hold = 5s};
const Base rescued{.scenarios = {"rescuer-restarts"}, .hold = 100s};
const Base renewed{.scenarios = {"certificates-renewed-after-a-full-disk", "certificates-renewed-again"}, .hold = 5s};
const Base by_hand{.scenarios = {"bootstrapper-by-hand"}, .hold = 5s};

// The bootstrap.

EDIT(bootstrapped, it_is_given_up, one_node) {
  e.change<Bootstrapped>([](auto& it) { it.error = "kube-scheduler never became Ready"; });
}
EDIT(secrets_private, a_key_can_be_read, three_nodes) {
  e.add(e.within({0s, e.run.end}).begin, e.any<OpenSecrets>().subject, OpenSecrets{.files = {"/etc/kubernetes/pki/ca.key"}});
}

Pivot departure(Editor& e) {
  const Pivot came = e.first<Pivot>([](auto& it) { return it.temporary > 0; });
  return e.first<Pivot>([&](auto& it) { return it.subject == came.subject && it.time > came.time && it.temporary == 0; });
}
EDIT(pivoted_when_ready, it_leaves_before_a_node_is_ready, three_nodes) {
  e.change<Pivot>({0s, departure(e).time}, [node = e.any<Pivot>().subject](auto& it) { it.ready = it.ready && it.subject != node; });
}
EDIT(pivoted_when_ready, it_never_leaves, three_nodes) {
  e.change<Pivot>(from(departure(e).time), [node = departure(e).subject](auto& it) { it.temporary = it.subject == node ? 3 : 0; });
}
EDIT(pivoted_when_ready, it_comes_back, three_nodes) {
  e.change_during<Pivot>(e.any<Pivot>().subject, e.within({departure(e).time + 1s, e.run.end}, 10s), [](auto& it) { it.temporary = 3; });
}
EDIT(no_double_control_plane, two_api_servers_share_a_port, one_node) {
  e.change_during<ApiServers>(e.any<ApiServers>().subject, e.calm(130s), [](auto& it) { it.ports["6443"] = 2; });
}
EDIT(no_double_control_plane, a_temporary_one_comes_up, one_node) {
  e.change_during<ApiServers>(e.any<ApiServers>().subject, e.within({e.run.period().begin, e.run.faults.front().injected}, 20s),
                              [](auto& it) { it.ports[std::string(temporary_port)] = 1; });
}
EDIT(no_double_control_plane, the_temporary_one_stays_for_minutes, one_node) {
  e.change_during<ApiServers>(e.any<ApiServers>().subject, {departure(e).time, e.run.end - 1s},
                              [](auto& it) { it.ports[std::string(temporary_port)] = 1; });
}

bool has_first(const EtcdHandover& look) {
  return std::ranges::count(look.members, EtcdHandover::first_member, &EtcdHandover::Member::name) > 0;
}
Duration handover(Editor& e) { return e.first<EtcdHandover>(std::not_fn(has_first)).time; }
EDIT(etcd_handed_over, the_first_member_never_leaves, three_nodes) { e.drop<EtcdHandover>(std::not_fn(has_first)); }
EDIT(etcd_handed_over, it_leaves_as_the_leader, three_nodes) {
  e.change<EtcdHandover>(from(handover(e)), [](auto& it) { it.led_by_first = true; });
}
EDIT(etcd_handed_over, it_leaves_before_another_votes, three_nodes) {
  e.change<EtcdHandover>({0s, handover(e)}, [name = e.pick(e.last<EtcdHandover>().members).name](auto& it) {
    for (EtcdHandover::Member& member : it.members) member.voter = member.voter && member.name != name;
  });
}
EDIT(etcd_handed_over, writes_stop, three_nodes) { e.refuse_requests({handover(e) - e.random.between(0s, 3s), handover(e) + 15s}, false); }
EDIT_EVIDENCE(etcd_handed_over, no_write_ever_succeeds, three_nodes) { e.refuse_requests({0s, *e.run.phase("faults") + 20s}, false); }

void alter_drill(Editor& e, const Editor::Test<BootstrapperDrill>& test, const Editor::Change<BootstrapperDrill>& alter) {
  e.change_one(e.any<BootstrapperDrill>(test), alter);
}
EDIT(bootstrapper_exact, it_does_the_opposite, by_hand) {
  alter_drill(e, nullptr, [](auto& it) { it.exit_code = it.exit_code == 0; });
}
EDIT(bootstrapper_exact, it_refuses_without_the_reason, by_hand) {
  alter_drill(e, [](auto& it) { return !it.names.empty(); }, [](auto& it) { it.said.clear(); });
}
EDIT(bootstrapper_exact, it_leaves_half_of_its_work, by_hand) {
  alter_drill(e, nullptr, [](auto& it) { it.wrong.push_back("a manifest was left"); });
}

// Checkpoints and rescues.

/// Alters the checkpoint of an API server for 40 idle seconds or more.
void alter_checkpoint(Editor& e, const Editor::Change<Checkpoint>& alter) {
  const Interval time = e.within({*e.run.phase("faults") + 5s, e.run.faults.front().injected - 6s}, e.random.between(40s, 2min));
  e.change_during<Checkpoint>(e.any<Checkpoint>([&](auto& it) { return !is_checkpointer(it.subject) && it.time < time.begin; }).subject,
                              time, alter);
}
EDIT(checkpoints_follow, a_ready_pod_has_none, one_node) {
  alter_checkpoint(e, [](auto& it) { it.copy = it.data = "none"; });
}
EDIT(checkpoints_follow, it_lacks_a_secret, one_node) {
  alter_checkpoint(e, [](auto& it) { it.data = "partial"; });
}
EDIT(checkpoints_follow, it_runs_beside_its_parent, one_node) {
  alter_checkpoint(e, [](auto& it) { it.copy = "active", it.running = 2; });
}
EDIT(checkpoints_follow, it_does_not_run_for_its_parent, one_node) {
  alter_checkpoint(e, [](auto& it) { it.parent = "there", it.running = 0; });
}
Checkpoint orphan(Editor& e) {
  return e.first<Checkpoint>([](auto& it) { return it.parent == "gone" && it.copy != "none"; });
}
EDIT(checkpoints_follow, it_goes_before_the_grace_is_over, one_node) {
  e.change_during<Checkpoint>(orphan(e).subject, from(orphan(e).time + e.random.between(0s, 15s)),
                              [](auto& it) { it.copy = it.data = "none"; });
}
EDIT(checkpoints_follow, it_never_goes, one_node) {
  e.change_during<Checkpoint>(orphan(e).subject, from(orphan(e).time), [](auto& it) { it.copy = "active", it.data = "whole"; });
  e.stall(e.run.end - 1ns, 5min);
}
EDIT(checkpoints_settled, a_copy_still_runs, one_node) {
  e.change<RunningCopies>([&](auto& it) { it.copies.push_back(orphan(e).subject); });
}
EDIT_EVIDENCE(checkpoints_settled, nobody_looks, one_node) { e.drop<RunningCopies>(); }

KubernetesEvent rescue(Editor& e) {
  return e.first<KubernetesEvent>([](auto& it) { return it.reason == "Rescued"; });
}
EDIT(rescues_patient, a_healthy_one_is_replaced, rescued) {
  const Duration ended = e.last<KubernetesEvent>([](auto& it) { return it.reason == "Killing" && it.subject.ends_with("-rescue"); }).time;
  e.add(e.within({ended + 1s, e.run.end}).begin, rescue(e).subject, rescue(e));
}
EDIT(rescues_patient, it_does_not_wait, rescued) { e.add(rescue(e).time - e.random.between(35s, 55s), rescue(e).subject, rescue(e)); }
EDIT(rescues_patient, it_stays_lost, rescued) { e.stall(rescue(e).time - 1s, e.random.between(10min, 1h)); }

// Certificates.

/// The first one of a server.
CertificateShown renewal(Editor& e) {
  return e.any<CertificateShown>(
      [&](auto& it) { return it.error.empty() && it.begins > 0 && it.time < std::chrono::seconds(e.first<CertificateShown>().ends); });
}
EDIT(certificates_renewed, one_comes_too_late, renewed) {
  e.drop<CertificateShown>([late = renewal(e)](auto& it) { return it.subject == late.subject && it.time == late.time; });
}
EDIT(certificates_renewed, handshakes_fail_over_a_renewal, renewed) {
  const CertificateShown shown = renewal(e);
  e.change_during<CertificateShown>(shown.subject, {shown.time, shown.time + 2s}, [](auto& it) { it.error = "key values mismatch"; });
}
EDIT(certificates_renewed, handshakes_fail_for_good_after_a_power_cut, renewed) {
  const CertificateShown failed = e.any<CertificateShown>([](auto& it) { return !it.error.empty(); });
  e.drop<CertificateShown>([&](auto& it) { return it.subject == failed.subject && it.time > failed.time; });
  e.stall(e.run.end - 1ns, 6min);
}

}  // namespace
}  // namespace skidpad::suites::self_hosting
