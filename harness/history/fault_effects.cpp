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
};

struct KindEffects {
  std::string_view kind;
  Effects effects;
};

/// Never grows: kinds that came later are recorded with their effects.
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
      KindEffects{"packet_loss", {member_hit}},
      KindEffects{"packet_delay", {member_hit, member_slowed}},
      KindEffects{"packet_duplication", {member_hit}},
      KindEffects{"packet_reordering", {member_hit}},
      KindEffects{"change_etcd", {member_hit, etcd_changed}},
      KindEffects{"restore_etcd", {member_hit, restore_asked}},
      KindEffects{"backup_store", {member_hit, backups_troubled}},
      KindEffects{"corrupt_data", {member_hit, member_damaged}},
      KindEffects{"corrupt_alarm", {member_hit, member_accused}},
      KindEffects{"fragment_etcd", {member_hit}},
      KindEffects{"disk_full", {member_hit}},
      KindEffects{"slow_disk", {member_hit, member_slowed}},
      KindEffects{"clock_jump", {member_slowed}},
      KindEffects{"machines_locked", {machines_locked}},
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
  if (!recorded.is_array()) return effects_of_kind(runtime::text_at(event.fields, {"fault_kind"}), runtime::text_at(event.fields, {"process"}));
  std::vector<std::string> words;
  for (const Json& word : recorded) {
    if (word.is_string()) words.push_back(word.get<std::string>());
  }
  return Effects::of_words(words);
}

}  // namespace skidpad::history
