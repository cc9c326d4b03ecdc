/// @file shared_json.hpp
/// Equal JSON texts share one parsed value for as long as someone holds it. An object is sent to many readers, and in the simulator they
/// run in the writer's thread.
/// Promise: a reader gets a value only for exactly the bytes that it has received.
#pragma once

#include <memory>
#include <string_view>

#include "harness/runtime/json.hpp"

namespace skidpad::runtime {

/// Null for bad text.
std::shared_ptr<const Json> read_shared_json(std::string_view text);

/// A writer that has serialized `value` as `text` calls this to save its readers the parsing.
void share_json(std::string_view text, const std::shared_ptr<const Json>& value);

/// For a thread that runs a whole cluster. It then remembers thousands of texts, whereas a single program remembers a few.
void share_json_widely();

}  // namespace skidpad::runtime
