/// @file followed_pods.hpp
/// Tracks the pods that a fault targets while it lasts.
/// Promise: a pod that was hit stays hit, whatever labels it gets, and a pod that existed and was not hit stays unharmed. A new pod that
/// the selector matches is hit too; with `count` or `share`, only in place of a pod that is gone.
#pragma once

#include "harness/client/kubernetes/informer.hpp"
#include "harness/language/values.hpp"

namespace skidpad::scenario {

class FollowedPods {
 public:
  /// Both stores outlive it. @param may_hit  asked once for each newcomer, with its node's name
  FollowedPods(const client::Store& pods, const client::Store& nodes, language::Selection selection,
               std::vector<client::ObjectPointer> first, std::function<bool(const std::string&)> may_hit);

  std::vector<client::ObjectPointer> now();

 private:
  bool is_selected(const Json& pod) const;

  const client::Store &pods_, &nodes_;
  language::Selection selection_;
  std::vector<client::ObjectPointer> current_;
  std::function<bool(const std::string&)> may_hit_;
  std::size_t count_;
  std::set<std::string> namespaces_;
  std::set<std::string> known_;  ///< UIDs of the pods that cannot be newcomers
};

}  // namespace skidpad::scenario
