/// @file record.hpp
/// What one run recorded, as plain data: header, operations, ordered events, metric samples.
/// Promise: everything a verdict needs is here; nothing here depends on the cluster still being there.
/// The file format of each type is in docs/reference/formats.md; reading and writing are in codec.hpp.
/// All times are nanoseconds of run time: zero when the run started, virtual time on the simulated driver.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/history/fault_effects.hpp"
#include "harness/history/timers.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::history {

/// Grows when a reader of the older number could misjudge the newer files.
inline constexpr int format_version = 1;

enum class Outcome {
  ok,       ///< answered: it took effect (a cas whose compare failed is ok with applied = false)
  failed,   ///< certainly without effect
  unknown,  ///< no answer: it may have taken effect then, later, or never
};
std::string_view name(Outcome outcome);

/// One request of one client. Closed interval [call, returned]; one client's intervals never overlap.
struct Operation {
  std::string client;                    ///< a sequential caller, such as "kv-client-3" or "probe-web"
  std::string workload;                  ///< the traffic or probe it belongs to
  std::string operation;                 ///< get, put, append, delete, cas, probe, or of a watch (watches.hpp); others are kept and not judged
  std::string target;                    ///< whom it was sent to: an endpoint, a URL
  std::string key;
  std::optional<std::string> value;      ///< what put, append or cas wrote
  std::optional<std::string> compare;    ///< what cas expected; absent: the key must not exist
  std::optional<std::string> observed;   ///< what get saw; absent: no such key
  bool applied = true;                   ///< cas only: whether the compare held
  std::optional<std::int64_t> revision;  ///< of the store: of an acknowledged write, or of what a watch saw
  Duration call{};
  std::optional<Duration> returned;      ///< absent when no answer came before the run ended
  Outcome outcome = Outcome::unknown;
  std::string error;
};

/// One thing that happened. `sequence` orders events of one time; equal seeds give equal bytes on the simulated driver.
struct Event {
  std::uint64_t sequence = 0;
  Duration time{};
  std::string kind;                      ///< one of event_kind
  std::string subject;
  Json fields = Json::object();
};

namespace event_kind {
inline constexpr std::string_view run_started = "run_started";
inline constexpr std::string_view run_ended = "run_ended";                ///< outcome: completed | interrupted | not_applicable | error; reason
inline constexpr std::string_view phase = "phase";                        ///< subject: the phase that begins now
inline constexpr std::string_view steady_state = "steady_state";          ///< subject: before | after; ok, conditions
inline constexpr std::string_view fault_injected = "fault_injected";      ///< subject: fault id; fault_kind, process, effects, targets, blast_radius, trigger
inline constexpr std::string_view fault_not_made = "fault_not_made";      ///< subject: fault id; reason
inline constexpr std::string_view fault_witness = "fault_witness";        ///< subject: fault id; witness, independent, confirmed, evidence
inline constexpr std::string_view fault_healed = "fault_healed";          ///< subject: fault id
inline constexpr std::string_view fault_not_healed = "fault_not_healed";  ///< subject: fault id; reason
inline constexpr std::string_view calls_hit = "calls_hit";                ///< subject: fault id; calls: {"patch nodes": 2}
inline constexpr std::string_view outcome = "outcome";                    ///< subject: fault id; what had come of the object that it asked for
inline constexpr std::string_view object = "object";                      ///< subject: Kind/namespace/name; change, layer, healthy, ...
inline constexpr std::string_view kubernetes_event = "kubernetes_event";  ///< subject: involved object; reason, message, source
inline constexpr std::string_view level = "level";                        ///< subject: layer; healthy, wanted
inline constexpr std::string_view milestone = "milestone";                ///< subject: layer; phase, evidence
inline constexpr std::string_view remediation = "remediation";            ///< subject: node; state: started | finished | failed | restricted
inline constexpr std::string_view cleanup = "cleanup";                    ///< checked, left: {processes: [...], ...}
inline constexpr std::string_view note = "note";                          ///< for people; never judged
}  // namespace event_kind

/// The layers recovery is told in, in the order of a report.
inline constexpr std::string_view layers[] = {"etcd", "api", "controllers", "nodes", "workload"};

/// What happens in a layer after a fault, in order. "injected" is the fault itself.
inline constexpr std::string_view recovery_phases[] = {"detected", "decided", "acted", "converged", "redundancy_back"};

struct MetricSample {
  Duration time{};
  std::string target;                              ///< the instance scraped, such as "10.0.0.11:10257"
  std::string metric;
  std::map<std::string, std::string> labels;
  double value = 0;
};

/// What the scenario wants judged, with every span resolved under the timers in force. What is absent is not judged.
struct Expectations {
  std::vector<std::string> guarantees;             ///< asked for by name, beside those every run must keep
  std::optional<std::vector<std::string>> faults;  ///< kinds of those that the run makes, in order; absent in records of former releases
  std::optional<double> recovery_floor_factor;     ///< judged limit = factor * floor + slack, never below what the timers alone may take
  Duration recovery_slack{};
  std::map<std::string, Duration> phases_within;   ///< detected, decided, acted, converged, redundancy_back: from the first fault
  std::optional<Duration> deadline;                ///< steady state regained, from the first fault
  std::vector<std::string> end;                    ///< facts that hold at the end
  std::vector<std::string> layers_restored;        ///< layers that must be back to full redundancy; empty: every disturbed one
  std::map<std::string, Duration> downtime_max;    ///< by probe
  std::map<std::string, Duration> gap_max;         ///< by probe: the longest single outage
  std::map<std::string, Duration> probe_interval;  ///< by probe: its interval and timeout together, for people
  std::optional<std::int64_t> nodes_replaced;      ///< exactly so many, by events and by the controller's own counter
  std::int64_t remediations_at_once_max = 1;
  std::optional<std::int64_t> unhealthy_nodes_max; ///< the fuse: above it no remediation starts; one is always allowed
  std::vector<std::string> controllers_up;         ///< scrape jobs of which one instance must always answer
  std::optional<Duration> controller_down_max;     ///< longest time with none answering; default: two leader leases
  /// "" where another controller replaces nodes: what it ordered of the machine provider counts.
  std::string remediation_metric = "controller_node_healer_remediations_total";
  std::map<std::string, std::string> remediation_labels;  ///< count only series with these labels
};

/// Whose program a component was, and which.
struct Binary {
  std::string owner;                               ///< skidpad, host, --assets or --component; yours for an own controller
  std::string version;                             ///< as the binary says; of ours: what it stands for
  std::string path;
  std::string sha256;                              ///< hexadecimal
};
std::map<std::string, Binary> binaries_from_json(const Json& json, std::string_view where);
Json to_json(const std::map<std::string, Binary>& binaries);

/// What a run is to be evidence for, so that nobody counts it for anything else (`skidpad run --template`).
struct Purpose {
  std::string template_name;                       ///< for people
  std::string template_digest;                     ///< of the folder's files, see harness/gate/template_files.hpp
  std::string scenario_sha256;                     ///< of the scenario's file
  std::string made_at;                             ///< RFC 3339, on the simulated driver too
  std::string from_template = {};                  ///< the version from which the cluster upgraded to it, and went back to; "" = none
  std::string from_template_digest = {};
};
Purpose purpose_from_json(const Json& json, std::string_view where);
Json to_json(const Purpose& purpose);

/// run.json: who, what and with which timers. Written first, before the cluster is touched.
struct Header {
  std::string skidpad_version;
  std::string scenario;
  std::string scenario_file;
  std::string hypothesis;
  std::string driver;
  std::uint64_t seed = 0;
  std::string started_at;                          ///< RFC 3339; empty on the simulated driver
  std::map<std::string, std::string> topology;     ///< for people: {"control_plane": "3", "workers": "5"}
  std::map<std::string, std::string> versions;     ///< component -> version
  std::map<std::string, std::string> images;       ///< pattern of the scenario's `images` -> what ran in their place
  std::map<std::string, Binary> binaries;          ///< by component; empty on the simulated driver
  std::map<std::string, std::string> files;        ///< SHA-256 of the user's files, by their paths from the scenario's folder
  Timers timers;
  Expectations expectations;
  std::string repeat_command;
  std::optional<Purpose> made_for;                 ///< most runs are made to look at, not to prove anything
  Json blueprint;                                  ///< of the template that the cluster was made from (harness/catalog/blueprint.hpp); null: none
};

struct RunRecord {
  Header header;
  std::vector<Operation> operations;               ///< in order of completion, as recorded
  std::vector<Event> events;                       ///< by sequence
  std::vector<MetricSample> metrics;
  std::vector<std::string> torn_files;             ///< files whose last line was cut off (the recorder was killed)
};

struct Witness {
  std::string name;
  bool independent = false;                        ///< seen by another means than the one that made the fault
  bool confirmed = false;
  std::string evidence;
  Duration time{};
};

/// The moment at which the cluster has recovered from the faults so far.
inline constexpr std::string_view when_recovered = "recovered";

/// The moment that a fault waited for, and the event that showed it.
struct ObservedTrigger {
  std::string when;                                ///< as the scenario words it, such as node_not_ready
  std::string seen;                                ///< for people
  std::uint64_t sequence = 0;                      ///< of the event
};

/// From injection to healing, with who saw it.
struct FaultInterval {
  std::string id;
  std::string kind;
  std::string process;                             ///< for faults of one process: its name, such as etcd
  std::string layer;                               ///< of that process, see layer_of()
  Effects effects;
  std::vector<std::string> targets;
  std::vector<std::string> blast_radius;           ///< subjects this fault may touch; the targets where not declared
  std::optional<ObservedTrigger> trigger;             ///< none for a fault at a time
  Duration injected{};
  std::optional<Duration> healed;
  Duration lingers{};                              ///< how long it may be felt after that
  std::vector<Witness> witnesses;

  bool is_on(std::string_view node) const { return std::find(targets.begin(), targets.end(), node) != targets.end(); }
  /// When nothing of it is felt any more; for one that is never taken back, when it was seen to be made.
  Duration over() const { return healed.value_or(witnesses.empty() ? injected : witnesses.front().time) + lingers; }
  bool is_step() const { return kind == "apply" || kind == "patch" || kind == "delete" || kind.starts_with("helm_"); }
  /// Whether it happened at one call of a simulated controller.
  bool is_mishap() const { return kind.starts_with(mishap_prefix); }
  static constexpr std::string_view mishap_prefix = "mishap_";
};

/// Faults of a trace in order of injection. Witnesses and healings of faults never injected are ignored.
std::vector<FaultInterval> fault_intervals(const std::vector<Event>& events);

/// The phases of a run as intervals; the last ends at the last event.
struct PhaseInterval {
  std::string name;
  Duration begin{};
  Duration end{};
};
std::vector<PhaseInterval> phase_intervals(const std::vector<Event>& events);

/// The end of the run: the latest time recorded anywhere.
Duration end_time(const RunRecord& record);
/// From this event on the run takes the cluster apart: what changes then is its own doing.
bool is_cleanup(const Event& event);

}  // namespace skidpad::history
