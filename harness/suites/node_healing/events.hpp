/// @file events.hpp
/// What the watchers of node healing record.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::suites::node_healing {

/// The workers after the recovery, as the machine provider and the API have them.
struct Machines : history::TypedEvent {
  static constexpr std::string_view kind = "machines";
  std::string error;                               ///< why they could not be listed
  std::int64_t wanted = 0;                         ///< how many
  std::vector<std::string> machines, nodes;        ///< without machines that are being deleted
  std::vector<std::string> unlabelled;             ///< replacements that lack the role of a worker, or their zone
  std::vector<std::string> in_no_pool;             ///< replacements that lack the label of their pool
  std::map<std::string, std::string> pools;        ///< by node; "none" without the label
  std::map<std::string, std::string> pools_asked;  ///< by the ID of the fault that changed one

  void fields(history::EventFields& f) {
    f.sparse("error", error), f.field("wanted", wanted), f.field("machines", machines), f.field("nodes", nodes);
    f.sparse("unlabelled", unlabelled), f.sparse("in_no_pool", in_no_pool), f.sparse("pools", pools), f.sparse("pools_asked", pools_asked);
  }
};

/// Where the processes of stateful pods are. Recorded when that changes.
struct Writers : history::TypedEvent {
  static constexpr std::string_view kind = "writers";
  std::string error;                                         ///< why the machines could not be listed
  std::map<std::string, std::vector<std::string>> machines;  ///< by pod
  std::vector<std::string> unread;                           ///< machines that may be on, and did not list their processes

  void fields(history::EventFields& f) { f.sparse("error", error), f.required("machines", machines), f.sparse("unread", unread); }
};

}  // namespace skidpad::suites::node_healing
