/// @file state_file.hpp
/// The agent's state files. If the disk is lost or full, the agent loses its saved state but keeps running.
#pragma once

#include "controllers/health_agent/settings.hpp"

namespace skidpad::controllers::health_agent {

/// Null if the file is missing or damaged.
Json load_state(Runtime& runtime, const std::string& path);
/// If saving fails, the old file is deleted, so that the next start does not act on it.
void save_state(Runtime& runtime, const std::string& path, const std::string& text);

}  // namespace skidpad::controllers::health_agent
