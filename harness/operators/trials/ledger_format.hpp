/// @file ledger_format.hpp
/// The files of an operator's exploration, for the reference.
#pragma once

#include "harness/runtime/format_table.hpp"

namespace skidpad::operators {

inline runtime::FormatTable ledger_format_table() {
  return {
      .title = "exploration.json",
      .about =
          "`skidpad explore` writes it for an operator, and resumes from it. Beside it are index.html, junit.xml, undisturbed.json, "
          "known.yaml, and for each finding a run directory with the bug report finding.md.",
      .rows = {
          {"format, format_version", "`skidpad-exploration` and 1"},
          {"scenario, digest, arguments", "what was explored, and with which options of `skidpad run`"},
          {"shard, shards, elsewhere", "which shard it is, and the trials that it leaves to others"},
          {"trials.*",
           "each with its `name` and `state`: left, passed, found, failed_once, not_reached or unknown. One that is left and has "
           "`symptoms` is a suspect"},
          {"findings.*",
           "each with its `trials`, `cause`, `step`, `symptoms` and `directory`; `real` says whether a real API server confirmed it"},
          {"writes, undisturbed", "the different writes of the undisturbed runs, and the directories of these runs"},
          {"unheard, restless, pause_seconds",
           "the steps after which no run has waited for late work yet, those after which it did not end, and the longest pause before it"},
          {"notes, obstacle, ended", "what limits the result, why trials could not run, and whether it ended without a signal"},
          {"runs, seconds, processor_seconds", "what it has cost"},
      }};
}

inline runtime::FormatTable known_findings_format() {
  return {.title = "known.yaml",
          .about = "A list of at most 256 KiB for `--known`. A finding is known if all its symptoms are listed for its scenario and cause.",
          .rows = {
              {"scenario, cause",
               "the scenario's name, and the kind of disturbance. A cause also covers the pairs that include it. With `+once`, it covers "
               "only failures that did not repeat"},
              {"symptoms", "compared as text; one that names a condition also accepts the same with ` details` at its end"},
              {"note", "optional, such as a link to the issue"},
          }};
}

}  // namespace skidpad::operators
