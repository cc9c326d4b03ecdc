/// @file bodies.hpp
/// Reads the objects and watch events that pass the proxy, as JSON or protobuf.
#pragma once

#include "harness/calls/watch_frames.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::driver::proxy {

/// Null if it cannot be read.
Json object_of_body(std::string_view body);

/// The first 200 paths at which the response to a write differs from the previous object, in printable ASCII. A list item is named by its
/// `name` or `type`. The server's bookkeeping fields are ignored, and an absent field equals an empty one.
std::vector<std::string> fields_changed(const Json& before, std::string_view answer);

using calls::WatchFormat;

struct WatchFrame {
  std::string type, uid;
  bool is_terminating = false;
};

WatchFrame read_frame(WatchFormat format, std::string_view frame);
/// The event after which a client has to list again.
std::string expiry_frame(WatchFormat format);

}  // namespace skidpad::driver::proxy
