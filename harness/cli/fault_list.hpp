/// @file fault_list.hpp
/// What `skidpad list faults` prints: which driver can inject which kind of fault, and why the others cannot.
/// Promise: the list comes from the faults' descriptions and the drivers' own reasons, so it offers nothing that a run would always refuse.
/// Not here: what one particular host or node lacks. A run reports that, and so does `skidpad doctor`.
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

namespace skidpad::cli {

enum class Support {
  yes,
  depends,
  no
};
/// "yes", "no" or "if".
std::string_view word_of(Support support);

/// One kind of fault with one driver.
struct FaultSupport {
  std::string fault;
  std::string driver;  ///< sim, process, kind, remote
  Support support = Support::yes;
  std::vector<std::string> reasons;  ///< why not, or on what it depends
};

/// Faults in the order of the reference, and the four drivers of each.
std::vector<FaultSupport> fault_support();
int list_faults(std::ostream& out);

}  // namespace skidpad::cli
