/// @file effect.hpp
/// The effects that a rule can have on a call.
/// Promise: no response is false. A client that follows the API's contract can recover from each effect.
#pragma once

#include "harness/calls/call.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::calls {

enum class Effect {
  none,             ///< served as usual; the rule only reports the call
  conflict,         ///< an update is refused, because another writer came first
  throttled,        ///< too many requests
  failing,          ///< it ends with an internal error, and has no effect
  timed_out,        ///< it ends with a timeout, and has no effect
  timed_out_after,  ///< it is served, and ends with a timeout all the same
  answer_lost,      ///< it is served, and the connection breaks before the answer
  lists_late,       ///< lists are as they were when the rule began
  pages_expire,     ///< lists come in small pages, and the continue token for the second has expired
  events_late,      ///< watches deliver all events late
  events_stop,      ///< watches deliver nothing; they break when the rule ends
  hold_after,       ///< it is served, and its answer waits, so that something can happen to the caller first
  hold_before       ///< it waits likewise, and then is not served
};

/// The caller gets an error in place of the effect that it asked for.
inline bool refuses(Effect effect) {
  return effect == Effect::conflict || effect == Effect::throttled || effect == Effect::failing || effect == Effect::timed_out;
}

/// The Status object of a refusal.
Json failure_status(int code, std::string reason, std::string message, int retry_after_seconds);
/// That Status as a response. Clients parse it as JSON, whichever format they asked for.
runtime::HttpResponse failure(int code, std::string reason, std::string message, int retry_after_seconds = 0);
/// The API server's error response for an effect.
/// @param effect  one for which refuses() is true
runtime::HttpResponse refusal_of(Effect effect, const Call& call);

}  // namespace skidpad::calls
