/// @file calm.hpp
/// Times in which nothing disturbed a controller or what it looks after: only there must it be exact.
#pragma once

#include <algorithm>
#include <functional>
#include <set>
#include <vector>

#include "harness/history/record.hpp"

namespace skidpad::check {

using runtime::Duration;

/// An operator looks every beat, and asks a silent member for half of one.
Duration time_to_look(const history::RunRecord& record);

/// A controller whose calls kept failing may rest this long before it looks again.
inline Duration rest_after_errors_max(const history::Timers& timers) { return 45 * timers.healer_poll_interval; }
/// Who has failed for a long time waits about as long before the next try.
inline Duration rest_after_errors(Duration failed_for, const history::Timers& timers) { return std::min(failed_for * 3 / 2, rest_after_errors_max(timers)); }

/// A program that was ended again and again waits about as long for its kubelet's next try. Nothing after any other fault.
Duration back_off_after(const history::FaultInterval& fault, const history::Timers& timers);

/// We may hear of one thing so much later than of another.
inline constexpr Duration heard_late_max = std::chrono::seconds(3);

/// A field of looks that may hang: what they tell has happened within so many milliseconds before.
inline constexpr char since_last_look[] = "since_last_look_ms";
/// When all was last seen to be as before this look.
inline Duration last_look_before(const history::Event& look) { return look.time - std::chrono::milliseconds(runtime::integer_at(look.fields, {since_last_look})); }

/// From then on nobody looks. The end of the record, if it has no cleanup.
Duration begin_of_cleanup(const history::RunRecord& record);

/// All that there ever were.
std::set<std::string> workers_of(const history::RunRecord& record);

/// Whether it hits some of these nodes, and no other.
bool is_on(const std::set<std::string>& nodes, const history::FaultInterval& fault);

using FaultFilter = std::function<bool(const history::FaultInterval&)>;

struct Disturbance {
  Duration begin{};
  Duration end{};
};

/// From its beginning until nothing of it is felt any more; of one that is never taken back, until it was seen to be made.
Disturbance time_of(const history::FaultInterval& fault);
/// Of the faults that count, in order of their beginning.
std::vector<Disturbance> times_of(const history::RunRecord& record, const FaultFilter& counts);
/// In order of their beginning.
std::vector<Disturbance> both(std::vector<Disturbance> some, const std::vector<Disturbance>& others);
bool overlaps(const std::vector<Disturbance>& disturbances, Duration from, Duration to);

/// Faults, the ones that are never taken back for a moment only, and the times in which no member served. In order of their beginning. Faults that `is_harmless` names do not count.
std::vector<Disturbance> disturbances(const history::RunRecord& record, const FaultFilter& is_harmless = {});

/// The same for backups: a member that is away excuses none while others serve.
std::vector<Disturbance> backup_disturbances(const history::RunRecord& record);

/// Those that touch more than workers, such as the control plane, the machine provider or the backups' store: controllers may be hindered.
std::vector<history::FaultInterval> faults_beyond_workers(const history::RunRecord& record);

/// The same as times, each until another leader can have taken over after it, or did: a controller that ended may have to wait for its restart.
std::vector<Disturbance> hindrances(const history::RunRecord& record, const FaultFilter& is_harmless = {});

/// Times in which a controller was frozen or had ended, each until another leader can have taken over, or did.
std::vector<Disturbance> controller_absences(const history::RunRecord& record);

/// Whether a fault of this kind loses, delays or mixes up packets. Those who look at the cluster suffer from it as its programs do.
inline bool spoils_packets(std::string_view fault_kind) { return fault_kind.starts_with("packet_"); }
std::vector<Disturbance> spoiled_packets(const history::RunRecord& record);

/// Of the kinds of fault that happen at one call of a simulated controller.
inline constexpr std::string_view mishap_prefix = "mishap_";
inline bool is_mishap(const history::FaultInterval& fault) { return fault.kind.starts_with(mishap_prefix); }
inline bool is_failing_mishap(const history::FaultInterval& fault) { return is_mishap(fault) && std::string_view(fault.kind).substr(mishap_prefix.size()) == "failing"; }

/// It takes calls for as long as it hangs, also from other nodes.
inline bool freezes_api_server(const history::FaultInterval& fault) { return fault.process == "kube_apiserver" && fault.effects.has(history::Effect::process_frozen); }
inline bool misleads_checkpointer(const history::FaultInterval& fault) { return fault.kind == "mislead_checkpointer"; }
inline bool hits_checkpointer(const history::FaultInterval& fault) { return misleads_checkpointer(fault) || fault.process == "checkpointer" || fault.effects.has(history::Effect::files_unwritable); }
inline bool may_take_data(const history::FaultInterval& fault) { return fault.effects.has(history::Effect::node_silent) || fault.effects.has_any(history::data_lost); }
inline bool hits_provider(const history::FaultInterval& fault) { return fault.kind.starts_with("machines_"); }
inline bool fragments_etcd(const history::FaultInterval& fault) { return fault.kind == "fragment_etcd"; }
inline bool skips_time(const history::FaultInterval& fault) { return fault.effects.has(history::Effect::time_skipped); }
inline bool moves_clock(const history::FaultInterval& fault) { return fault.kind.ends_with("clock_jump"); }

/// No program ran in most of them.
std::vector<Disturbance> skipped_times(const history::RunRecord& record);

/// Times in which the etcd operator may have written down wrong dates.
std::vector<Disturbance> wrong_operator_clocks(const history::RunRecord& record);

/// A slow member, or one behind a bad link, answers one who asks in time and another too late, and may do what it was not heard to acknowledge.
inline bool makes_answers_doubtful(const history::FaultInterval& fault) { return fault.effects.has(history::Effect::member_slowed) || spoils_packets(fault.kind); }

/// Moments at which somebody else wrote to the EtcdCluster: the operator cannot save a look that was under way then, and needs another.
std::vector<Disturbance> overtaken_looks(const history::RunRecord& record);

/// Times in which nobody could act for the etcd operator: it was hit, or the control plane was. Hits on it that `is_harmless` names do not count.
std::vector<Disturbance> operator_absences(const history::RunRecord& record, const FaultFilter& is_harmless = nullptr);

/// The longest stretch between `from` and `to` without any.
Duration longest_calm(const std::vector<Disturbance>& disturbances, Duration from, Duration to);

}  // namespace skidpad::check
