/// @file watch_frames.hpp
/// Finds the end of a watch event: at a line break in JSON, and by its length prefix in protobuf.
#pragma once

#include <string_view>

namespace skidpad::calls {

enum class WatchFormat {
  json,
  protobuf
};

inline constexpr std::size_t frame_length_bytes = 4;

/// The size of the first event in these bytes; 0 while it is incomplete.
inline std::size_t frame_size(WatchFormat format, std::string_view bytes) {
  if (format == WatchFormat::json) {
    const std::size_t end = bytes.find('\n');
    return end == std::string_view::npos ? 0 : end + 1;
  }
  std::size_t size = 0;
  for (const char byte : bytes.substr(0, frame_length_bytes)) size = size << 8U | static_cast<unsigned char>(byte);
  return bytes.size() < frame_length_bytes + size ? 0 : frame_length_bytes + size;
}

}  // namespace skidpad::calls
