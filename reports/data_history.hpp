/// @file data_history.hpp
/// The operations on the user's store, for other tools and for the page.
#pragma once

#include <functional>

#include "reports/reports.hpp"

namespace skidpad::reports {

/// Writes history.edn: one Jepsen event per line, with the faults as the nemesis. A set has the format of Jepsen's checker `set-full`, and
/// registers that of `independent`. A client becomes a new process after each unknown outcome.
void write_jepsen_history(std::ostream& out, const history::RunRecord& record);

/// The writes of one client that began in one slice of time.
struct WriteSlice {
  std::size_t kept = 0, lost = 0, unacknowledged = 0;
};

/// By client and slice. @param slice_of  negative for a time that is not drawn
std::map<std::string, std::map<int, WriteSlice>> write_slices(const history::RunRecord& record, const check::DataAccount& data,
                                                              const std::function<int(runtime::Duration)>& slice_of);

}  // namespace skidpad::reports
