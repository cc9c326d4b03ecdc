/// @file overlaps.hpp
/// Tracks what several overlapping faults each request of the same thing, such as a machine's clock.
/// Promise: removing one fault's share keeps the shares of the other faults, in the order in which they were added.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "harness/runtime/sync.hpp"

namespace skidpad::fault {

template <class Value>
class Overlaps {
 public:
  struct Share {
    std::string fault;  ///< the fault's ID
    Value value;
  };

  void put(const std::string& thing, const std::string& fault, Value value) {
    remove(thing, fault);
    shares_[thing].push_back({fault, std::move(value)});
  }
  void remove(const std::string& thing, const std::string& fault) {
    std::erase_if(shares_[thing], [&fault](const Share& share) { return share.fault == fault; });
  }
  void remove_all(const std::string& thing) { shares_.erase(thing); }

  /// @param except  a fault that is left out
  std::vector<Share> on(const std::string& thing, const std::string& except = "") const {
    std::vector<Share> shares;
    if (const auto found = shares_.find(thing); found != shares_.end()) shares = found->second;
    if (!except.empty()) std::erase_if(shares, [&except](const Share& share) { return share.fault == except; });
    return shares;
  }
  Value sum(const std::string& thing) const {
    Value total{};
    for (const Share& share : on(thing)) total += share.value;
    return total;
  }

  /// Hold this lock from changing the shares until the change has reached the cluster. Otherwise the end of one fault could overtake the
  /// start of the next.
  runtime::Task<runtime::Mutex::Held> lock(const std::string& thing) { return locks_[thing].lock(); }

 private:
  std::map<std::string, std::vector<Share>> shares_;
  std::map<std::string, runtime::Mutex> locks_;
};

}  // namespace skidpad::fault
