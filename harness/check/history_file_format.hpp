/// @file history_file_format.hpp
/// The histories of other systems that `skidpad check FILE` reads, for the reference.
#pragma once

#include "harness/runtime/format_table.hpp"

namespace skidpad::check {

inline constexpr std::size_t edn_depth_max = 100;

inline runtime::FormatTable history_file_format() {
  return {
      .title = "Histories of other systems",
      .about =
          "`skidpad check FILE` checks one history for linearizability. It reads history.jsonl, Jepsen logs (`INFO jepsen.util - 3 :invoke "
          ":cas [1 2]`; other log lines are ignored), and EDN or JSON events (`{:process 3, :type :invoke, :f :write, :value 7}`), one per "
          "line or in one list, in UTF-8 or UTF-16 and of any size.",
      .rows = {
          {"process", "the client"},
          {"type",
           "`invoke`, `ok`, `fail` (no effect) or `info` (outcome unknown). `--failed-cas=mismatch` reads a failed `cas` as a comparison "
           "that did not match; the output says if the verdict depends on that"},
          {"f", "`read`, `write` and `cas` use a register; `get`, `put` and `append` use a map whose absent keys read as an empty string"},
          {"key", "the key in that map"},
          {"value", "`[old new]` for a `cas`. If all values are `[key value]`, there is one register per key"},
      }};
}

}  // namespace skidpad::check
