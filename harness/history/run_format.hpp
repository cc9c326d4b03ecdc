/// @file run_format.hpp
/// The files of a run directory and their fields, for the reference.
#pragma once

#include "harness/runtime/format_table.hpp"

namespace skidpad::history {

inline constexpr std::size_t line_bytes_max = 16U << 20;

inline runtime::FormatTable run_directory_format() {
  return {.title = "Run directory",
          .about =
              "Recorded times are integer nanoseconds since the start of the run, in virtual time on `sim`. Each line is appended in one "
              "write, so a record survives SIGKILL. A truncated last line makes `record_complete` unknown; any other defect, including an "
              "unknown field, is an error (exit code 64).",
          .column = "File",
          .rows = {
              {"run.json", "the header, written before the cluster is touched"},
              {"scenario.yaml", "the scenario as it ran"},
              {"files/",
               "copies of your manifests, as rendered, for `skidpad replay`; none of an entry with a Secret, or with a value under a name "
               "such as PASSWORD"},
              {"trace.jsonl", "ordered events; on `sim`, the same seed gives the same bytes"},
              {"history.jsonl", "operations of clients and probes, written when each one ends"},
              {"metrics.jsonl", "scraped samples"},
              {"result.json, junit.xml, report.html", "the verdict; `skidpad check` writes them again from the recorded files"},
              {"history.edn", "with `data`: the operations on your store in Jepsen's form, written with the verdict"},
              {"run.dsse.json", "with `--sign-with`: the signature of the recorded files"},
              {"sim.log", "on `sim`: the logs of all programs, from the first warning on; never judged"},
              {"logs/", "on `process`: the logs of the supervisor and of each machine; never judged"},
          }};
}

inline runtime::FormatTable header_format() {
  return {.title = "run.json",
          .rows = {
              {"format, format_version", "`skidpad-run` and 1. The version increases when an older reader could misjudge newer files"},
              {"skidpad_version", "the version that made the run"},
              {"scenario, scenario_file, hypothesis", "the scenario's name, path and first comment"},
              {"driver, seed, repeat_command", "how the run was made"},
              {"started_at", "RFC 3339; absent on `sim`"},
              {"topology.*, versions.*", "the cluster, as strings"},
              {"images.*", "for each pattern of the scenario's `images`, what ran in their place"},
              {"files.*",
               "the SHA-256 of each manifest, program and other file that the scenario names, by its path from the scenario's folder; not "
               "of the secrets of probes. For a fetched chart or base, that of the rendered objects"},
              {"binaries.*",
               "by component: `version`, `path`, `sha256`, and `owner` (`skidpad`, `host`, `--assets`, `--component`, or `yours` for your "
               "own controller); absent on `sim`"},
              {"timers.*", "the `profile`, `probe_failure_threshold`, and every timer as a Go duration such as `50s`"},
              {"expectations.*", "see the next table"},
              {"template.*",
               "with `--template`: `version`, `digest`, `release`, `answers` without secrets, `answers_digest`, whether it was `run` or "
               "why `not_run`, the `services` as the cluster has them, `flaws`, and `untested`, each with `service`, `field` and `reason`"},
              {"made_for",
               "with `--template`, what the gate may count the run for: `template`, `template_digest`, `scenario_sha256`, `made_at`; with "
               "`--from-template`, also `from_template` and `from_template_digest`"},
          }};
}

inline runtime::FormatTable expectations_format() {
  return {
      .title = "Expectations in run.json",
      .about = "Times are resolved with the run's timers. What is absent is not judged.",
      .rows = {
          {"guarantees", "requested guarantees; one that cannot be judged is unknown"},
          {"faults", "kinds of the faults that the run injects"},
          {"deadline", "time from the first fault until the steady state must hold again"},
          {"recovery_floor_factor, recovery_slack",
           "the recovery limit is factor x shortest floor + slack, but never less than the timers alone can take"},
          {"phases_within", "limits from the first fault for `detected`, `decided`, `acted`, `converged` and `redundancy_back`"},
          {"end", "[end facts](scenario-language.md#end-facts) that must hold"},
          {"layers_restored", "layers that must have full redundancy at the end; if empty, every disturbed layer"},
          {"downtime_max.*, gap_max.*", "by probe: limits for the sum of its gaps and for its longest gap"},
          {"probe_interval.*", "by probe: its interval plus its timeout"},
          {"nodes_replaced", "exact number, according to both the events and the node healer's counter"},
          {"remediation_metric, remediation_labels.*", "that counter"},
          {"remediations_at_once_max, unhealthy_nodes_max", "the node healer's limits for concurrent replacements and for unhealthy nodes"},
          {"controllers_up, controller_down_max",
           "scrape jobs that must respond, and the longest allowed gap; by default two leader leases"},
      }};
}

inline runtime::FormatTable operation_format() {
  return {.title = "history.jsonl",
          .about = "One operation per line.",
          .rows = {
              {"call, return", "times; `return` is absent if the run ended before the response"},
              {"client, workload, target", "who sent it, and where; one client's operations never overlap"},
              {"op",
               "`get`, `put`, `append`, `delete` and `cas` are key-value traffic; `probe` is a probe; `watch_list`, `watch_event`, "
               "`watch_resume` and `watch_end` are what a watcher received. `data_add`, `data_read`, `data_get`, `data_put` and `data_cas` "
               "go to your data store; a `data_read` has observed ranges such as `1..7 9`. Others are kept but not judged"},
              {"key, value", "what was written"},
              {"compare, observed", "the value that a `cas` expected and the value that was read; absent if the key did not exist"},
              {"applied", "false for a `cas` whose comparison failed; its outcome is still `ok`"},
              {"revision", "from the response or the watch event"},
              {"outcome, error",
               "`ok`: it got a response; `failed`: it certainly had no effect; `unknown`: it may have taken effect then, later or never"},
          }};
}

inline runtime::FormatTable sample_format() {
  return {.title = "metrics.jsonl",
          .about = "One sample per line.",
          .rows = {
              {"time, target", "when it was scraped, and from which host:port"},
              {"metric",
               "skidpad adds `up` (1 or 0) for each target and scrape, and `skidpad_api_revision`, which each write to the API increases "
               "by one"},
              {"labels.*", "skidpad adds `job`, and `pod` for `up`"},
              {"value", "a number, or the string `NaN`, `+Inf` or `-Inf`"},
          }};
}

inline runtime::FormatTable trace_format() {
  return {.title = "trace.jsonl",
          .about = "One [event](#events) per line.",
          .rows = {
              {"time, sequence", "the sequence number increases by one"},
              {"kind, subject", "what happened, and to what"},
              {"fields.*",
               "depend on the kind. An unknown field or a value of the wrong type makes the guarantees that read the event unknown"},
          }};
}

}  // namespace skidpad::history
