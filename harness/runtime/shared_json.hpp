/// @file shared_json.hpp
/// Equal texts give one shared value while somebody still holds it. An object goes to many readers, and in the simulator they live in its
/// writer's thread. Promise: a reader gets a value only for the very bytes that it has received.
#pragma once

#include <memory>
#include <string_view>

#include "harness/runtime/json.hpp"

namespace skidpad::runtime {

/// Null for bad text.
std::shared_ptr<const Json> read_shared_json(std::string_view text);

/// Who has written `value` as `text` spares its readers the parsing.
void share_json(std::string_view text, const std::shared_ptr<const Json>& value);

/// For a thread that holds a whole cluster: it remembers thousands of texts, where a single program remembers a few.
void share_json_widely();

}  // namespace skidpad::runtime
