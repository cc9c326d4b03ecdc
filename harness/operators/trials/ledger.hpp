/// @file ledger.hpp
/// What the exploration of an operator has planned, run and found. It is stored as exploration.json in the exploration's folder, and is
/// used to resume and to merge explorations.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::operators {

inline constexpr char ledger_file_name[] = "exploration.json";
inline constexpr char baseline_file_name[] = "undisturbed.json";
/// The name of the trial without a disturbance.
inline constexpr char undisturbed_trial[] = "undisturbed";

/// How a trial ended, after its repetitions.
namespace trial_state {
inline constexpr char left[] = "left";  ///< not run, or failed and not yet repeated
inline constexpr char passed[] = "passed";
inline constexpr char found[] = "found";
inline constexpr char failed_once[] = "failed_once";  ///< it did not fail again when repeated
inline constexpr char not_reached[] = "not_reached";  ///< the operator did not make that call again
inline constexpr char unknown[] = "unknown";
}  // namespace trial_state

struct TrialEntry {
  std::string name;       ///< its disturbances in words; the same on every machine
  bool is_extra = false;  ///< pairs, faults of nodes and repeated calls: an exploration is complete without them
  std::string state = trial_state::left;
  std::string reason;     ///< empty if it passed
  std::string directory;  ///< of a kept run, relative to the exploration's folder
  std::string cause;                  ///< set if it has failed but is not a finding; see OperatorFinding
  std::vector<std::string> symptoms;  ///< likewise
  std::string write;                  ///< one of Ledger::writes, if it disturbs one

  /// The trial has failed, and has not been repeated yet.
  bool is_suspect() const { return state == trial_state::left && !symptoms.empty(); }
  /// The trial has run, but has no verdict. It is tried again when the exploration is resumed.
  bool lacks_verdict() const { return state == trial_state::unknown || state == trial_state::not_reached; }
  void fields(history::EventFields& f) {
    f.required("name", name), f.sparse("extra", is_extra), f.required("state", state), f.sparse("reason", reason),
        f.sparse("directory", directory);
    f.sparse("cause", cause), f.sparse("symptoms", symptoms), f.sparse("write", write);
  }
};

/// The result of repeating a finding against a real API server.
namespace real_server {
inline constexpr char not_tried[] = "not_tried";
inline constexpr char no_verdict[] = "no_verdict";  ///< it was tried, and neither failed in that way nor passed
inline constexpr char confirmed[] = "confirmed";
inline constexpr char not_confirmed[] = "not_confirmed";
}  // namespace real_server

struct OperatorFinding {
  std::vector<std::string> trials;    ///< the trials that show it; the first was repeated and kept
  /// "interrupted", "old_view", "unseen", "late_view", "frozen" or "undisturbed"; those of a pair joined by "+".
  std::string cause;
  std::vector<std::string> symptoms;  ///< "GUARANTEE: SYMPTOM"; those that recurred in the repetition
  std::string directory;              ///< of the run, relative to the exploration's folder
  std::int64_t failed = 0, runs = 0;  ///< of the first trial
  std::string real = real_server::not_tried;
  std::string real_note;  ///< the server's release, or why it was not tried or has no verdict
  std::int64_t found_after_seconds = 0;
  std::int64_t step = 0;  ///< the step in which the first trial's disturbance ends

  /// Whether one bug may well cause both findings, and this finding has all symptoms of the other. Numbers in names, such as those of
  /// replicas, may differ.
  bool explains(const OperatorFinding& other) const;
  /// A real API server has neither confirmed nor denied it.
  bool awaits_real_server() const { return real == real_server::not_tried || real == real_server::no_verdict; }
  /// Adds the trials and symptoms of a finding that this one explains.
  void absorb(const OperatorFinding& other);
  void fields(history::EventFields& f) {
    f.required("trials", trials), f.required("cause", cause), f.required("symptoms", symptoms), f.required("directory", directory),
        f.field("failed", failed), f.field("runs", runs);
    f.field("real", real), f.sparse("real_note", real_note), f.field("found_after_seconds", found_after_seconds), f.sparse("step", step);
  }
};

struct Ledger {
  std::string scenario;
  std::string digest;                  ///< of the scenario, its files and programs, and the options that choose trials
  std::vector<std::string> arguments;  ///< of `skidpad run`, with which its trials ran
  std::int64_t shard = 1, shards = 1;
  std::vector<TrialEntry> trials;      ///< of this shard, in their order
  std::vector<std::string> elsewhere;  ///< the trials left to other shards, except extra ones
  std::vector<OperatorFinding> findings;
  std::vector<std::string> notes;  ///< what limits the result
  std::string obstacle;            ///< why no trial could run
  std::int64_t runs = 0, seconds = 0, processor_seconds = 0;
  bool has_ended = false;  ///< by itself or by its time limit; not by a signal
  std::vector<std::string> writes;       ///< the distinct writes of the undisturbed runs
  std::vector<std::string> undisturbed;  ///< the directories of the undisturbed runs
  std::vector<std::int64_t> unheard;     ///< steps after which no run has yet waited for late work; see rhythm.hpp
  std::vector<std::int64_t> restless;    ///< steps after which such work did not end
  std::int64_t pause_seconds = 0;        ///< the longest pause before such work; 0 if there is none
  void fields(history::EventFields& f) {
    f.required("scenario", scenario), f.required("digest", digest), f.field("arguments", arguments), f.field("shard", shard),
        f.field("shards", shards);
    f.required("trials", trials), f.sparse("elsewhere", elsewhere), f.required("findings", findings), f.sparse("notes", notes),
        f.sparse("obstacle", obstacle);
    f.field("runs", runs), f.field("seconds", seconds), f.field("processor_seconds", processor_seconds), f.required("ended", has_ended);
    f.sparse("writes", writes), f.sparse("undisturbed", undisturbed), f.sparse("unheard", unheard), f.sparse("restless", restless),
        f.sparse("pause_seconds", pause_seconds);
  }
};

/// Appends to `all` the texts that it lacks.
void add_new_texts(const std::vector<std::string>& texts, std::vector<std::string>& all);

/// Throws UsageError.
Ledger read_ledger(const std::string& folder);
void write_ledger(const std::string& folder, Ledger ledger);

}  // namespace skidpad::operators
