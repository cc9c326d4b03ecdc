/// @file template_version.hpp
/// The order of versions in a catalog, and the ranges of `upgrade_from`, as in Rancher 1.x.
/// Versions are compared part by part between dots and dashes, words before numbers within a part. An extra number makes a version newer
/// (1.2.4-rancher6.1 > 1.2.4-rancher6). An extra word makes it older (1.6.0-rc1 < 1.6.0).
#pragma once

#include <string>
#include <string_view>

#include "harness/runtime/result.hpp"

namespace skidpad::catalog {

bool is_newer(std::string_view version, std::string_view than);
/// An empty limit means no limit. An empty version is within any limits.
bool is_between(std::string_view least, std::string_view version, std::string_view most);

/// In a range such as ">=1.0.0 <2.0.0 !1.3.0 || 3.x", spaces mean "and". Fails with `invalid` if the range or the version is malformed. The
/// version needs three numbers.
runtime::Result<bool> is_within(std::string_view version, std::string_view range);
/// What is wrong with a range; "" if nothing is.
std::string trouble_with_range(std::string_view range);

}  // namespace skidpad::catalog
