// Instrumented: harness/driver/proxy/bodies.cpp
#include "harness/driver/proxy/bodies.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::driver::proxy {

SKIDPAD_FUZZ(bodies, {R"({"type": "ADDED", "object": {"metadata": {"uid": "a"}, "b": [{"name": "c", "d": 1}]}})" + std::string("\n"),
                      expiry_frame(WatchFormat::protobuf)}) {
  bool is_read = false;
  for (const WatchFormat format : {WatchFormat::json, WatchFormat::protobuf}) {
    const std::size_t size = frame_size(format, input);
    fuzzing::expect(size <= input.size(), "the event is longer than the bytes");
    if (size == 0) continue;
    fuzzing::expect(frame_size(format, input.substr(0, size - 1)) == 0, "a part of an event counts as one");
    is_read = !read_frame(format, input.substr(0, size)).type.empty() || is_read;
  }
  fuzzing::expect(fields_changed(object_of_body(input), input).empty(), "an object differs from itself");
  fuzzing::expect(runtime::parse_json(Json(fields_changed(Json::object(), input)).dump()).has_value(), "the fields cannot be recorded");
  return is_read;
}

}  // namespace skidpad::driver::proxy
