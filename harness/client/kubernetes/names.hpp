/// @file names.hpp
/// Validates names, labels and qualified names. Each function returns the real API server's error messages, or none for valid input.
/// Source: k8s.io/apimachinery/pkg/util/validation (documented forms of RFC 1123 and RFC 1035 names).
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace skidpad::client {

using Problems = std::vector<std::string>;

Problems dns1123_label_problems(std::string_view text);
Problems dns1123_subdomain_problems(std::string_view text);
Problems dns1035_label_problems(std::string_view text);
Problems qualified_name_problems(std::string_view text);
Problems label_value_problems(std::string_view text);
Problems config_map_key_problems(std::string_view text);
Problems path_segment_problems(std::string_view text);
Problems port_name_problems(std::string_view text);

}  // namespace skidpad::client
