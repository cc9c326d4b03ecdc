/// @file host_images.hpp
/// Makes the programs and archives of a scenario's `images` available to the machines of driver `process`.
#pragma once

#include "harness/client/machines/image_patterns.hpp"
#include "harness/driver/process/system_call.hpp"

namespace skidpad::driver::process {

/// Unpacks each archive into the store of `--stored`, or else below `directory`, which only the current user can enter. In `patterns`,
/// replaces the archive's path with that of the unpacked files.
Result<void> unpack_archives(client::machines::ImagePatterns& patterns, const std::string& directory);

}  // namespace skidpad::driver::process
