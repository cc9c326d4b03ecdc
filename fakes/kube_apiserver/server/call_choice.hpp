/// @file call_choice.hpp
/// Which of the calls that a trouble would hit it does hit, and a count of those. See call_trouble.hpp for the order.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "harness/runtime/json.hpp"

namespace skidpad::fakes::kube_apiserver {

class CallChoice {
 public:
  CallChoice() = default;
  /// @param order  "calls": ["patch nodes", "create pods/eviction"], none for all; "skip": N are spared at first; "times": N are hit at most
  explicit CallChoice(const Json& order) : skip_(runtime::integer_at(order, {"skip"})), times_(runtime::integer_at(order, {"times"})) {
    for (const Json& call : runtime::list_at(order, {"calls"})) {
      if (call.is_string()) calls_.insert(call.get<std::string>());
    }
  }

  bool is_about(const std::string& call) const { return calls_.empty() || calls_.contains(call); }

  /// Whether a call that the trouble would hit is hit.
  bool takes(const std::string& call) {
    const std::int64_t before = counted_ + untold_++;
    if (before < skip_ || (times_ > 0 && before >= skip_ + times_)) return false;
    ++hit_[call];
    return true;
  }

  /// Adds what has happened since the last answer: "met", the number of calls that would have been hit, and "hit", of those that were, by kind.
  /// @param counted  the sum of "met" in all answers so far, those of other servers too
  void answer(std::int64_t counted, Json& answer) {
    if (untold_ > 0) answer["met"] = untold_;
    for (const auto& [call, count] : std::exchange(hit_, {})) answer["hit"][call] = count;
    counted_ = std::max(counted, counted_) + std::exchange(untold_, 0);  // an answer of ours may have been lost
  }

 private:
  std::set<std::string> calls_;
  std::int64_t skip_ = 0, times_ = 0;
  std::int64_t counted_ = 0, untold_ = 0;
  std::map<std::string, std::int64_t> hit_;
};

}  // namespace skidpad::fakes::kube_apiserver
