#include "harness/history/fault_effects.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "harness/history/record.hpp"

namespace skidpad::history {
namespace {

constexpr std::array effect_words{
    std::pair{Effect::power_lost, std::string_view("power_lost")},
    std::pair{Effect::machine_gone, std::string_view("machine_gone")},
    std::pair{Effect::disk_lost, std::string_view("disk_lost")},
    std::pair{Effect::node_silent, std::string_view("node_silent")},
    std::pair{Effect::node_deleted, std::string_view("node_deleted")},
    std::pair{Effect::node_marked, std::string_view("node_marked")},
    std::pair{Effect::process_ended, std::string_view("process_ended")},
    std::pair{Effect::process_frozen, std::string_view("process_frozen")},
    std::pair{Effect::member_hit, std::string_view("member_hit")},
    std::pair{Effect::member_slowed, std::string_view("member_slowed")},
    std::pair{Effect::member_damaged, std::string_view("member_damaged")},
    std::pair{Effect::member_accused, std::string_view("member_accused")},
    std::pair{Effect::etcd_changed, std::string_view("etcd_changed")},
    std::pair{Effect::restore_asked, std::string_view("restore_asked")},
    std::pair{Effect::backups_troubled, std::string_view("backups_troubled")},
    std::pair{Effect::machines_locked, std::string_view("machines_locked")},
    std::pair{Effect::steps_unsure, std::string_view("steps_unsure")},
    std::pair{Effect::files_strewn, std::string_view("files_strewn")},
    std::pair{Effect::files_unwritable, std::string_view("files_unwritable")},
    std::pair{Effect::worker_added, std::string_view("worker_added")},
    std::pair{Effect::backup_damaged, std::string_view("backup_damaged")},
    std::pair{Effect::time_skipped, std::string_view("time_skipped")},
    std::pair{Effect::pool_changed, std::string_view("pool_changed")},
    std::pair{Effect::calls_failing, std::string_view("calls_failing")},
    std::pair{Effect::packets_spoiled, std::string_view("packets_spoiled")},
    std::pair{Effect::clock_wrong, std::string_view("clock_wrong")},
    std::pair{Effect::pods_deleted, std::string_view("pods_deleted")},
    std::pair{Effect::provider_failing, std::string_view("provider_failing")},
    std::pair{Effect::machines_sold_out, std::string_view("machines_sold_out")},
    std::pair{Effect::machines_delayed, std::string_view("machines_delayed")},
    std::pair{Effect::node_drained, std::string_view("node_drained")},
    std::pair{Effect::workload_changed, std::string_view("workload_changed")},
    std::pair{Effect::upgrade_asked, std::string_view("upgrade_asked")},
    std::pair{Effect::scheduler_unwanted, std::string_view("scheduler_unwanted")},
    std::pair{Effect::object_asked, std::string_view("object_asked")},
    std::pair{Effect::services_hit, std::string_view("services_hit")},
    std::pair{Effect::etcd_fragmented, std::string_view("etcd_fragmented")},
    std::pair{Effect::barely_felt, std::string_view("barely_felt")},
};

struct KindEffects {
  std::string_view kind;
  Effects effects;
};

/// For runs of earlier releases, which recorded no effects or only some of these. Kinds that were added later record their own effects.
std::span<const KindEffects> kinds_without_recorded_effects() {
  using enum Effect;
  static const std::array kinds{
      KindEffects{"power_off", {power_lost, node_silent, member_hit}},
      KindEffects{"destroy_machine", {machine_gone, disk_lost, node_silent, member_hit}},
      KindEffects{"reinstall_machine", {disk_lost, member_hit}},
      KindEffects{"delete_node", {node_deleted}},
      KindEffects{"mark_node", {node_marked}},
      KindEffects{"kill_process", {process_ended}},
      KindEffects{"stop_process", {process_frozen}},
      KindEffects{"partition", {node_silent, member_hit}},
      KindEffects{"packet_loss", {member_hit, packets_spoiled}},
      KindEffects{"packet_delay", {member_hit, member_slowed, packets_spoiled}},
      KindEffects{"packet_duplication", {member_hit, packets_spoiled}},
      KindEffects{"packet_reordering", {member_hit, packets_spoiled}},
      KindEffects{"change_etcd", {member_hit, etcd_changed}},
      KindEffects{"restore_etcd", {member_hit, restore_asked}},
      KindEffects{"backup_store", {member_hit, backups_troubled}},
      KindEffects{"corrupt_data", {member_hit, member_damaged}},
      KindEffects{"corrupt_alarm", {member_hit, member_accused}},
      KindEffects{"fragment_etcd", {member_hit, etcd_fragmented}},
      KindEffects{"disk_full", {member_hit}},
      KindEffects{"slow_disk", {member_hit, member_slowed}},
      KindEffects{"clock_jump", {member_slowed, clock_wrong}},
      KindEffects{"machines_locked", {machines_locked, provider_failing}},
      KindEffects{"bandwidth", {packets_spoiled}},
      KindEffects{"process_clock_jump", {clock_wrong}},
      KindEffects{"mishap_clock_jump", {clock_wrong}},
      KindEffects{"disturb_calls", {calls_failing}},
      KindEffects{"mislead_checkpointer", {calls_failing}},
      KindEffects{"mishap_failing", {calls_failing}},
      KindEffects{"mishap_timed_out", {calls_failing}},
      KindEffects{"mishap_answer_lost", {calls_failing}},
      KindEffects{"delete_pods", {pods_deleted}},
      KindEffects{"machines_unlisted", {provider_failing}},
      KindEffects{"machines_unreliable", {provider_failing}},
      KindEffects{"name_taken", {provider_failing}},
      KindEffects{"machines_sold_out", {provider_failing, machines_sold_out}},
      KindEffects{"no_new_machines", {machines_delayed}},
      KindEffects{"machines_late", {machines_delayed}},
      KindEffects{"drain_node", {node_drained}},
      KindEffects{"scale_up", {workload_changed}},
      KindEffects{"avoid_node", {workload_changed}},
      KindEffects{"upgrade_cluster", {upgrade_asked}},
      KindEffects{"owner_upgrade", {upgrade_asked}},
      KindEffects{"set_flag", {upgrade_asked}},
      KindEffects{"change_etcd_release", {upgrade_asked}},
      KindEffects{"no_scheduler", {scheduler_unwanted}},
      KindEffects{"dns_failure", {services_hit}},
      KindEffects{"registry_away", {services_hit}},
      KindEffects{"add_etcd", {object_asked}},
      KindEffects{"back_up_etcd", {object_asked}},
  };
  return kinds;
}

}  // namespace

std::string_view word_of(Effect effect) {
  const auto found = std::find_if(effect_words.begin(), effect_words.end(), [effect](const auto& word) { return word.first == effect; });
  ASSERT(found != effect_words.end());
  return found->second;
}

std::vector<std::string> Effects::words() const {
  std::vector<std::string> words;
  for (const auto& [effect, word] : effect_words) {
    if (has(effect)) words.emplace_back(word);
  }
  return words;
}

Effects Effects::of_words(std::span<const std::string> words) {
  Effects effects;
  for (const auto& [effect, word] : effect_words) {
    if (std::find(words.begin(), words.end(), word) != words.end()) effects.add(effect);
  }
  return effects;
}

Effects effects_of_kind(std::string_view fault_kind, std::string_view process) {
  Effects effects;
  for (const KindEffects& known : kinds_without_recorded_effects()) {
    if (known.kind == fault_kind) effects = known.effects;
  }
  if (process == "etcd") effects.add(Effect::member_hit);
  if (process == "kubelet" && fault_kind == "stop_process") effects.add(Effect::node_silent);
  return effects;
}

std::string layer_of(const Event& event) {
  if (event.fields.contains("layer")) return runtime::text_at(event.fields, {"layer"});
  const std::string process = runtime::text_at(event.fields, {"process"});
  if (process == "kube_apiserver") return "api";
  if (process == "kube_scheduler" || process == "kube_controller_manager" || process == "node_healer") return "controllers";
  return process == "etcd" || process == "workload" ? process : "";
}

Effects effects_of(const Event& event) {
  if (event.kind != event_kind::fault_injected) return {};
  const Json& recorded = runtime::find(event.fields, {"effects"});
  Effects effects = effects_of_kind(runtime::text_at(event.fields, {"fault_kind"}), runtime::text_at(event.fields, {"process"}));
  if (!recorded.is_array()) return effects;
  std::vector<std::string> words;
  for (const Json& word : recorded) {
    if (word.is_string()) words.push_back(word.get<std::string>());
  }
  using enum Effect;
  effects = effects.only({calls_failing, packets_spoiled, clock_wrong, pods_deleted, provider_failing, machines_sold_out, machines_delayed,
                          node_drained, workload_changed, upgrade_asked, scheduler_unwanted, object_asked, services_hit,
                          etcd_fragmented});  // effects for which earlier releases had no name
  // The fault hit pods, not their nodes.
  if (effects.has(packets_spoiled) && event.fields.contains("layer") && !layer_of(event).empty()) effects = {};
  effects.add(Effects::of_words(words));
  return effects;
}

}  // namespace skidpad::history
