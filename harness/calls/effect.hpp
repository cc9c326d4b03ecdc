/// @file effect.hpp
/// What can become of a call.
/// Promise: no answer is a lie. A client that keeps to the API's contract gets over each of them.
#pragma once

#include "harness/calls/call.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::calls {

enum class Effect {
  none,             ///< it is served as ever; the rule only tells that it came
  conflict,         ///< a change of an object is refused, because somebody else was quicker
  throttled,        ///< too many requests
  failing,          ///< it ends with an internal error, and has no effect
  timed_out,        ///< it ends with a timeout, and has no effect
  timed_out_after,  ///< it is served, and ends with a timeout all the same
  answer_lost,      ///< it is served, and the connection breaks before the answer
  lists_late,       ///< lists are as they were when the rule began
  pages_expire,     ///< lists come in small pages, and the second is no longer to be had
  events_late,      ///< watches tell everything later
  events_stop,      ///< watches tell nothing; they break when the rule ends
  hold_after,       ///< it is served, and its answer waits, so that something can happen to the caller first
  hold_before       ///< it waits likewise, and then is not served
};

/// The caller gets an error in place of the effect that it asked for.
inline bool refuses(Effect effect) {
  return effect == Effect::conflict || effect == Effect::throttled || effect == Effect::failing || effect == Effect::timed_out;
}

/// The Status object of a refusal.
Json failure_status(int code, std::string reason, std::string message, int retry_after_seconds);
/// That Status as an answer. Clients read it as JSON whatever they asked for.
runtime::HttpResponse failure(int code, std::string reason, std::string message, int retry_after_seconds = 0);
/// What an API server says. @param effect  one that refuses()
runtime::HttpResponse refusal_of(Effect effect, const Call& call);

}  // namespace skidpad::calls
