/// @file judges.hpp
/// The guarantees about the user's data store. Each is defined with its judge.
#pragma once

#include "harness/check/waiver.hpp"

namespace skidpad::suites::data {

using namespace check;

namespace guarantee {
extern const GuaranteeType data_intact, data_writable;
}

/// Why the clients' writes say too little about the run's faults; "" if they say enough. The run must have a DataAccount.
std::string doubt_about_clients(const JudgedRun& run);

}  // namespace skidpad::suites::data
