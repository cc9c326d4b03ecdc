#include "harness/calls/effect.hpp"

#include "harness/runtime/runtime.hpp"

namespace skidpad::calls {

Json failure_status(int code, std::string reason, std::string message, int retry_after_seconds) {
  Json status = {
      {"kind", "Status"}, {"apiVersion", "v1"}, {"metadata", Json::object()}, {"status", "Failure"}, {"message", std::move(message)},
      {"code", code}};
  if (!reason.empty()) status["reason"] = std::move(reason);
  if (retry_after_seconds > 0) status["details"]["retryAfterSeconds"] = retry_after_seconds;
  return status;
}

runtime::HttpResponse failure(int code, std::string reason, std::string message, int retry_after_seconds) {
  const Json status = failure_status(code, std::move(reason), std::move(message), retry_after_seconds);
  runtime::HttpResponse response{code, {{"Content-Type", "application/json"}}};
  if (retry_after_seconds > 0) response.headers.add("Retry-After", std::to_string(retry_after_seconds));
  response.body = status.dump(-1, ' ', false, Json::error_handler_t::replace);
  return response;
}

runtime::HttpResponse refusal_of(Effect effect, const Call& call) {
  ASSERT(refuses(effect));
  if (effect == Effect::throttled) return failure(429, "TooManyRequests", "Too many requests, please try again later.", 1);
  if (effect == Effect::failing) return failure(500, "InternalError", "etcdserver: leader changed");
  if (effect == Effect::timed_out) {
    return failure(504, "Timeout", "Timeout: request did not complete within requested timeout - context deadline exceeded");
  }
  const std::string object = call.resource_in_group() + " \"" + call.name + "\"";
  return failure(409, "Conflict",
                 "Operation cannot be fulfilled on " + object +
                     ": the object has been modified; please apply your changes to the latest version and try again");
}

}  // namespace skidpad::calls
