/// @file call_interceptor.hpp
/// Stands between the simulator's programs and the network: it hears of each HTTP request before it is sent, and decides what becomes of it.
/// Promise: a call that is only listened to takes the course that it would take without.
#pragma once

#include <functional>

#include "harness/runtime/http/http.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::runtime {

struct CallFate {
  enum class Course {
    usual,
    rejected,     ///< not sent; the caller gets `rejection`, and of a stream an error
    unanswered,   ///< not sent; the caller waits until its time is up
    answer_lost,  ///< sent; the connection breaks before the answer
    interrupted,  ///< answered; `ended` may stop the caller before it has read the answer
  };
  Course course = Course::usual;
  HttpResponse rejection;
  std::function<void(bool is_served)> ended;  ///< of a call that was sent; may be null
};

class CallInterceptor {
 public:
  /// @param awaited_by  the coroutine that sends it, which leads to those that wait for it
  virtual CallFate fate_of(Runtime& caller, const HttpRequest& request, const PromiseBase& awaited_by) = 0;

 protected:
  ~CallInterceptor() = default;
};

}  // namespace skidpad::runtime
