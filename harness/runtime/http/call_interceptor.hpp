/// @file call_interceptor.hpp
/// Stands between the simulator's programs and their surroundings: it hears of each HTTP request and each use of a file beforehand, and
/// decides what becomes of it. Promise: a call that is only listened to takes the course that it would take without.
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

enum class FileCall {
  read,
  write,
  rename,
  remove
};

class CallInterceptor {
 public:
  /// @param awaited_by  the coroutine that sends it, which leads to those that wait for it
  virtual CallFate fate_of(Runtime& caller, const HttpRequest& request, const PromiseBase& awaited_by) = 0;
  /// Asked when a program starts: the files of most are nobody's concern.
  virtual bool minds_files_of(std::string_view program) const = 0;
  /// A disk leaves no call `unanswered`, and the only way to interrupt one is to kill its caller. @param path  of a rename, the new one
  virtual CallFate fate_of(Runtime& caller, FileCall call, const std::string& path) = 0;

 protected:
  ~CallInterceptor() = default;
};

}  // namespace skidpad::runtime
