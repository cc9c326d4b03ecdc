#include "harness/history/controller_calls.hpp"

namespace skidpad::history {

Duration ControllerCall::sent() const {
  return time - std::chrono::microseconds(std::max<std::int64_t>(0, std::min<std::int64_t>(took_us, time / std::chrono::microseconds(1))));
}

bool ControllerCall::is_review() const {
  return group == "authentication.k8s.io" || group == "authorization.k8s.io" || subresource == "token";
}

bool ControllerCall::is_write() const {
  const bool reads = verb == "get" || verb == "list" || verb == "watch";
  const bool connects = subresource == "exec" || subresource == "attach" || subresource == "portforward" || subresource == "proxy";
  return !reads && !connects && !resource.empty() && !dry_run && !is_review();
}

std::string ControllerCall::in_words() const {
  std::string words = verb;
  if (!resource.empty()) words += " " + resource + (subresource.empty() ? "" : "/" + subresource);
  if (!name.empty()) return words + " " + (namespace_name.empty() ? "" : namespace_name + "/") + name;
  return namespace_name.empty() ? words : words + " in " + namespace_name;
}

}  // namespace skidpad::history
