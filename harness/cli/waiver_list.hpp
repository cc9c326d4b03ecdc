/// @file waiver_list.hpp
/// `skidpad list waivers`: the table of all that can excuse a violation, in Markdown.
#pragma once

#include <string>

#include "harness/check/waiver.hpp"
#include "harness/cli/reference/markdown.hpp"

namespace skidpad::cli {

/// How long the waiver applies, in Markdown.
std::string duration_of(const check::Waiver& waiver);
void add_waivers(reference::Markdown& page);
void add_impairments(reference::Markdown& page);
/// The tables of waivers and of impairments.
std::string waiver_table();

}  // namespace skidpad::cli
