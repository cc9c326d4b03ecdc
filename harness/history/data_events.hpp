/// @file data_events.hpp
/// What a run records about the user's store, beside the operations of its clients.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::history {

/// The store's name among the subjects of a run. It is also the `workload` of the store's operations.
inline constexpr char data_subject[] = "data store";

/// These operations have their own names, so that the judges of the cluster's stores ignore them.
namespace data_operation {
inline constexpr std::string_view add = "data_add", read_all = "data_read", get = "data_get", put = "data_put", cas = "data_cas";
}

inline bool is_about_data(const Operation& operation) { return operation.operation.starts_with("data_"); }

/// The clients start. Holds the scenario's limits.
struct DataBegan : TypedEvent {
  static constexpr std::string_view kind = "data_began";
  bool registers = false;  ///< otherwise a set
  std::string present;     ///< the values that the set had before, as ranges
  std::optional<std::int64_t> lost_max;
  Duration every{}, lost_within{}, gap_max{};  ///< the last two are zero if they are not set
  bool duplicates = false;

  void fields(EventFields& f) {
    f.sparse("registers", registers), f.sparse("present", present), f.milliseconds("every_ms", every), f.sparse("lost_max", lost_max);
    f.milliseconds("lost_within_ms", lost_within), f.milliseconds("gap_max_ms", gap_max), f.sparse("duplicates", duplicates);
  }
};

/// A client now has its shell in a different container than before. Subject: the client.
struct DataClientBegan : TypedEvent {
  static constexpr std::string_view kind = "data_client_began";
  std::string node;
  bool through_api = false;  ///< if so, a fault in the node's network cuts skidpad off from the client
  void fields(EventFields& f) { f.required("node", node), f.sparse("through_api", through_api); }
};

/// Subject: the client.
struct DataClientFailed : TypedEvent {
  static constexpr std::string_view kind = "data_client_failed";
  std::string why;
  Duration hung_for{};  ///< zero if the client died, flooded its output or printed nonsense; it is then not used again
  void fields(EventFields& f) { f.required("why", why), f.milliseconds("hung_for_ms", hung_for); }
};

/// Every request has ended, and the final reads begin.
struct DataEnded : TypedEvent {
  static constexpr std::string_view kind = "data_ended";
  std::vector<std::string> replicas;  ///< the targets of those reads
  void fields(EventFields& f) { f.sparse("replicas", replicas); }
};

}  // namespace skidpad::history
