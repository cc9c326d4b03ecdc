/// @file state_file.hpp
/// The agent's files. A disk that is lost or full costs it its memory, and never stops it.
#pragma once

#include "controllers/health_agent/settings.hpp"

namespace skidpad::controllers::health_agent {

/// Null if the file is missing or damaged.
Json load_state(Runtime& runtime, const std::string& path);
/// If that fails, the old file goes too, so that the next start does not act on it.
void save_state(Runtime& runtime, const std::string& path, const std::string& text);

}  // namespace skidpad::controllers::health_agent
