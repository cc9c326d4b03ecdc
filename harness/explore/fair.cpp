#include "harness/explore/fair.hpp"

#include <algorithm>
#include <utility>

#include "harness/explore/disturbances.hpp"
#include "harness/explore/wrong_clocks.hpp"
#include "harness/scenario/controller_call.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::explore {

using language::Target;
using scenario::Fault;
using scenario::Scenario;

namespace {

constexpr std::ptrdiff_t losses_in_one_place_max = 5;  ///< after more the healer waits for minutes, then gives up, and should

bool is_loss(const Fault& fault) {
  using enum history::Effect;
  return !fault.duration && fault.effects().has_any({power_lost, machine_gone, node_deleted, node_marked, worker_added});  // until it has joined it counts against the fuse
}

/// How often the same worker, or its replacement, is lost at the most.
std::ptrdiff_t losses_in_one_place(const Scenario& scenario) {
  const auto of_replacements = std::count_if(scenario.faults.begin(), scenario.faults.end(), [](const Fault& fault) { return is_loss(fault) && fault.target.choice == Target::Choice::new_worker; });
  std::ptrdiff_t most = 0;
  for (const Fault& one : scenario.faults) {
    if (one.target.choice != Target::Choice::indexed) continue;
    most = std::max(most, std::count_if(scenario.faults.begin(), scenario.faults.end(), [&](const Fault& fault) { return is_loss(fault) && fault.target == one.target; }));
  }
  return most + of_replacements;
}

/// The most workers that are lost for good before the cluster has recovered.
std::size_t losses_at_once(const Scenario& scenario) {
  std::size_t most = 0, now = 0;
  for (const Fault& fault : scenario.faults) {
    if (fault.when == scenario::recovered) now = 0;
    const bool is_lost_already = fault.target.choice == Target::Choice::same_as && fault.effects().has(history::Effect::node_deleted) && &fault != scenario.faults.data() && is_loss(*std::prev(&fault));
    const bool takes_lost_ones_place = fault.target.choice == Target::Choice::new_worker && now > 0;
    if (is_loss(fault) && !is_lost_already && !takes_lost_ones_place) most = std::max(most, now += node_count(scenario.topology, fault.target));
  }
  return most;
}

/// A new version of etcd can be taken back only while some member still has the old one.
bool delays_taking_back(const Scenario& scenario) {
  const auto comes_between = [](const Fault& before, const Fault& fault) { return fault.settings.text("version") == "first" && before.kind->word != fault.kind->word && before.is_optional.value_or(false); };
  return std::adjacent_find(scenario.faults.begin(), scenario.faults.end(), comes_between) != scenario.faults.end();
}

/// The etcd operator may not have mended one loss of data by the time that a scenario has for the next.
bool hurries_hindered_operator(const Scenario& scenario) {
  bool is_hindered = false, has_lost = false;
  for (const Fault& fault : scenario.faults) {
    if (fault.when == scenario::recovered) is_hindered = has_lost = false;
    is_hindered = is_hindered || fault.until_recovered.value_or(false) || (fault.process == "etcd_operator" && fault.duration);
    if (!fault.effects().has_any(history::data_lost)) continue;
    const language::TimeSpan wait = fault.after.value_or(fault.at.value_or(language::TimeSpan()));
    const bool comes_at_once = fault.when || (wait.multiples.empty() && wait.fixed < std::chrono::seconds(1));
    if (std::exchange(has_lost, true) && is_hindered && !comes_at_once) return true;
  }
  return false;
}

/// The deletion of the first Node that is to be left alone for good; end() if there is none.
std::vector<Fault>::const_iterator retirement_in(const std::vector<Fault>& faults) {
  const auto mark = std::find_if(faults.begin(), faults.end(), [](const Fault& fault) { return fault.settings.text("mark") == "leave_alone" && !fault.duration; });
  return std::find_if(mark, faults.end(), [mark](const Fault& fault) { return fault.effects().has(history::Effect::node_deleted) && fault.target == mark->target; });
}

/// A healer that ends before it has written down that a Node is to be left alone cannot know of it once the Node has gone.
bool may_forget_retirement(const Scenario& variation, const Scenario& base) {
  if (retirement_in(base.faults) == base.faults.end()) return false;
  const auto ends_healer = [](const Fault& fault) { return fault.process == "node_healer" && fault.effects().has(history::Effect::process_ended); };
  const auto is_added = [](const Fault& fault) { return fault.is_optional.value_or(false); };
  const auto retirement = retirement_in(variation.faults);
  const bool is_hindered_and_ends = std::any_of(variation.faults.begin(), retirement, ends_healer) && std::any_of(variation.faults.begin(), retirement, is_added);
  return is_hindered_and_ends || std::count_if(variation.faults.begin(), variation.faults.end(), ends_healer) > std::count_if(base.faults.begin(), base.faults.end(), ends_healer);
}

/// A retired worker that only loses its power registers again. The scenario counts on one worker fewer, and would end before its last repair.
bool brings_retired_back(const Scenario& scenario) {
  const auto retirement = retirement_in(scenario.faults);
  return std::any_of(retirement, scenario.faults.end(), [&](const Fault& fault) { return fault.target == retirement->target && fault.duration && fault.effects().has(history::Effect::power_lost); });
}

/// Whoever watches the members turns to any worker when they are silent, and might find their copy there.
bool hits_members_beside_copy(const Scenario& scenario) {
  const auto hits_members = [](const Fault& fault) { return fault.is_optional.value_or(false) && fault.effects().has(history::Effect::member_hit) && !fault.effects().has_any({history::Effect::backups_troubled, history::Effect::restore_asked}); };
  return std::ranges::any_of(scenario.faults, [](const Fault& fault) { return fault.settings.has("into"); }) && std::ranges::any_of(scenario.faults, hits_members);
}

runtime::Duration sum_of_fixed_times(const Scenario& scenario) {
  runtime::Duration sum{};
  for (const Fault& fault : scenario.faults) {
    for (const auto& span : {fault.at, fault.after, fault.duration}) sum += span.value_or(language::TimeSpan()).fixed;
    if (fault.skips_time()) sum += fault.settings.span("by").value().fixed;
  }
  return sum;
}

/// A cluster ends when the successors of its authorities expire too.
bool may_outlast_authorities(const Scenario& variation, const Scenario& base) {
  return base.topology.authority_lifetime && sum_of_fixed_times(variation) > std::max(sum_of_fixed_times(base), base.topology.authority_lifetime->fixed * 3 / 2);
}

}  // namespace

bool is_fair(const Scenario& variation, const Scenario& base) {
  if (may_outlast_authorities(variation, base)) return false;
  if (hits_members_beside_copy(variation) && !hits_members_beside_copy(base)) return false;
  if ((strands_worker(variation) && !strands_worker(base)) || delays_taking_back(variation)) return false;
  if (base.controllers.etcd_operator() && hurries_hindered_operator(variation) && !hurries_hindered_operator(base)) return false;
  const auto healer = base.controllers.node_healer();
  if (!healer) return true;
  if (may_forget_retirement(variation, base) || (brings_retired_back(variation) && !brings_retired_back(base))) return false;
  // Above its fuse the healer replaces nobody, and it should not.
  const std::size_t losses_max = std::max<std::size_t>({1, resolve(healer->max_unhealthy, node_count(base.topology, language::Role::worker)), losses_at_once(base)});
  return losses_at_once(variation) <= losses_max && losses_in_one_place(variation) <= std::max(losses_in_one_place_max, losses_in_one_place(base));
}

bool is_fair(const scenario::Mishap& mishap, bool is_after_faults, const Scenario& base) {
  if (base.stop_when != scenario::StopWhen() || (scenario::is_file_call(mishap.call) && !can_hit_files(mishap.how))) return false;
  if (mishap.call.starts_with("REMOVE ") && mishap.call.find("pod-checkpointer") != std::string::npos) return false;  // it removes itself, and leaves nobody to finish that
  if (mishap.how == scenario::MishapKind::clock_jump) {
    const bool has_wrong_clock = std::any_of(base.faults.begin(), base.faults.end(), [](const Fault& fault) { return fault.settings.has("offset"); });
    if (has_wrong_clock || !base.controllers.runs(mishap.process) || !bears_wrong_clock(base, mishap.process)) return false;
  }
  // An operator that sees no progress for longer than its owner allows is right to turn back.
  const auto deadline = progress_deadline_of(base, mishap.process);
  if (deadline && spoils_calls(mishap.how) && mishap.duration) return false;
  if (deadline && mishap.how == scenario::MishapKind::frozen && deadline->fixed < std::chrono::seconds(40)) return false;  // its own pod does not serve meanwhile
  return is_after_faults || retirement_in(base.faults) == base.faults.end();
}

}  // namespace skidpad::explore
