/// @file formats.hpp
/// The fields of the JSON reports, for the reference.
#pragma once

#include "harness/runtime/format_table.hpp"

namespace skidpad::reports {

inline runtime::FormatTable result_format() {
  return {.title = "result.json",
          .about = "Times are seconds. Missing values are null.",
          .rows = {
              {"format, format_version, skidpad_version", "the format is `skidpad-result`"},
              {"verdict", "`pass`, `fail`, `unknown` or `not_applicable`"},
              {"summary, causes", "the verdict in one sentence, and what was stuck"},
              {"scenario, scenario_file, driver, seed, repeat_command, topology.*, versions.*, binaries.*, files.*, timers.*",
               "as in run.json"},
              {"release", "the Kubernetes release"},
              {"components, real_components",
               "whose Kubernetes components ran (`skidpad`, `real`, `mixed`, `cluster` for an existing cluster's own, or `unknown`), and "
               "the names of the real ones, including etcd"},
              {"disturbed", "whether the faults disturbed anything that the run watches"},
              {"recovery_seconds, recovery_limit_seconds, recovery_phases_seconds.*",
               "the recovery time, its limit, and the time until each phase"},
              {"floor", "`shortest_seconds` and `longest_seconds` that the timers allow, and their `terms`, each with `phase` and `what`"},
              {"run_seconds, simulated_seconds, wall_seconds", "duration by the run's clock, the same on `sim` only, and in real time"},
              {"subjects",
               "each with `subject`, `failed`, `lowest`, `wanted`, `down_seconds`, `unobserved_seconds`, `healthy` (at the end), "
               "`recovery_seconds`, `evidence`, and the `restarts` that no fault caused"},
              {"data",
               "with `data`: the numbers of writes `attempted`, `acknowledged` and `lost` (null unless a replica of a set was read), "
               "`replicas_read` and `gap_longest_seconds`"},
              {"untested", "objects that had less effect than on a real cluster, and why"},
              {"guarantees",
               "each with `name`, `verdict`, `claim`, `reason`, `evidence`, `judged_share`, `violations` and `waived`. A violation has "
               "`rule`, `subject`, `begin_seconds`, `end_seconds` and `evidence`; a waived one also has `waivers` and `causes`"},
              {"layers", "each with `layer`, `watched`, `disturbed`, the levels `wanted`, `lowest` and `last`, and `phases_seconds.*`"},
              {"probes",
               "each with `probe`, `sent`, `answered`, `downtime_seconds`, `gap_longest_seconds`, `silence_longest_seconds`, "
               "`latency_p50_seconds`, `latency_p99_seconds`, `latency_max_seconds` and `gaps` (`begin_seconds`, `end_seconds`, `ended`, "
               "`probes_failed`, `first_error`)"},
              {"faults",
               "each with `id`, `kind`, `process`, `targets`, `blast_radius`, `trigger` (`when`, `seen`, `sequence`), `injected_seconds`, "
               "`healed_seconds` and `witnesses` (`witness`, `independent`, `confirmed`, `evidence`, `seconds`)"},
              {"restores",
               "if etcd was restored, each with `recovery`, `from_backup`, `restored_revision`, `raised_to`, `writes_acknowledged`, "
               "`writes_lost`, `recovery_point_seconds`, `recovery_time_seconds`, `back_from_the_dead` (keys that reverted to older "
               "values), `watchers_told_to_list_again` and `revisions_seen_going_back`"},
          }};
}

inline runtime::FormatTable trend_format() {
  return {.title = "Trend",
          .about = "The output of `skidpad trend --json`.",
          .rows = {
              {"format, format_version", "the format is `skidpad-trend`"},
              {"nights", "each with `name`, `started_at`, `directory`, `runs` and `missing`"},
              {"series.*", "a list; see the next table"},
          }};
}

inline runtime::FormatTable series_format() {
  return {.title = "Series of a trend",
          .rows = {
              {"scenario, driver, release, topology, profile", "what identifies the series"},
              {"failing_since", "name of a night, or null"},
              {"moves",
               "lasting changes, each with `number` (`recovery`, `passes` or `flakes`), `night`, `before` and `after` (seconds or shares), "
               "`worse`, and the `chance` that noise gives so clear a change"},
              {"nights",
               "each with `night`, `cells` (seeds), `passed`, `flakes`, `runs`, `recovery_seconds`, the `failed` guarantees, and the "
               "`directory` of a run that shows them"},
          }};
}

}  // namespace skidpad::reports
