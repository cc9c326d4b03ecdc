/// @file names.hpp
/// The checks of names, for the validation of objects.
#pragma once

#include "harness/client/kubernetes/names.hpp"

namespace skidpad::fakes::kube_apiserver {

using client::Problems;
using client::dns1123_label_problems;
using client::dns1123_subdomain_problems;
using client::dns1035_label_problems;
using client::qualified_name_problems;
using client::label_value_problems;
using client::config_map_key_problems;
using client::path_segment_problems;
using client::port_name_problems;

}  // namespace skidpad::fakes::kube_apiserver
