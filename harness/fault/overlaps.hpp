/// @file overlaps.hpp
/// What each of several faults wants of the same thing at the same time, such as the clock of a machine.
/// Promise: taking one fault's share away leaves those of the others, in the order in which they came.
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
    std::string fault;  ///< its id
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

  /// Held from changing the shares until the cluster has heard of it: otherwise the end of one fault could overtake the beginning of the
  /// next.
  runtime::Task<runtime::Mutex::Held> lock(const std::string& thing) { return locks_[thing].lock(); }

 private:
  std::map<std::string, std::vector<Share>> shares_;
  std::map<std::string, runtime::Mutex> locks_;
};

}  // namespace skidpad::fault
