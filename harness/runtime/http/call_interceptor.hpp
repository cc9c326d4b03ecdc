/// @file call_interceptor.hpp
/// Sits between the simulator's programs and their environment. It is called before each HTTP request and each file access, and decides the
/// outcome.
/// Promise: a call that is only observed behaves exactly as it would without the interceptor.
#pragma once

#include <functional>

#include "harness/runtime/http/http.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::runtime {

struct CallFate {
  enum class Course {
    usual,
    rejected,  ///< not sent; the caller gets `rejection`, or an error for a stream
    unanswered,  ///< not sent; the caller waits until its time is up
    answer_lost,  ///< sent; the connection breaks before the answer
    interrupted,  ///< answered; `ended` may stop the caller before it has read the answer
  };
  Course course = Course::usual;
  HttpResponse rejection;
  std::function<void(bool is_served)> ended;  ///< of a call that was sent; may be null
};

enum class FileCall {
  read,
  write,
  rename,
  remove
};

class CallInterceptor {
 public:
  /// @param awaited_by  the coroutine that sends the request; it links to the coroutines that await it
  virtual CallFate fate_of(Runtime& caller, const HttpRequest& request, const PromiseBase& awaited_by) = 0;
  /// Called when a program starts. The file accesses of most programs are not intercepted.
  virtual bool minds_files_of(std::string_view program) const = 0;
  /// A file call is never `unanswered`, and the only way to interrupt one is to kill its caller. @param path  for a rename, the new path
  virtual CallFate fate_of(Runtime& caller, FileCall call, const std::string& path) = 0;

 protected:
  ~CallInterceptor() = default;
};

}  // namespace skidpad::runtime
