// What nearly every file here includes; measured: 3 to 4 s a file without it.
#pragma once
#include <utility>
#include <string>
#if defined(_GLIBCXX_RELEASE) && _GLIBCXX_RELEASE < 13
/// As later releases of the library do it: the lengths first. Otherwise each `kind == "Pod"` is a call of memcmp.
template <>
constexpr bool std::operator==(const std::string& text, const char* other) {
  return std::string_view(text) == std::string_view(other);
}
#endif
#include <algorithm>
#include <chrono>
#include <coroutine>
#include <cstdint>
#include <deque>
#include <exception>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <sstream>
#include <string_view>
#include <variant>
#include <vector>
#include <nlohmann/json.hpp>
#include "harness/runtime/runtime.hpp"
#ifdef __clang__
#include "cmake/common_templates.hpp"
#endif
