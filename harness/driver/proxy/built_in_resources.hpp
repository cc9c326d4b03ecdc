/// @file built_in_resources.hpp
/// What every API server serves, known without asking one.
#pragma once

#include <string_view>

namespace skidpad::driver::proxy {

/// @param resource  "deployments" or "deployments.apps"
/// @param subresource  "" for none
bool is_built_in_resource(std::string_view resource, std::string_view subresource);

}  // namespace skidpad::driver::proxy
