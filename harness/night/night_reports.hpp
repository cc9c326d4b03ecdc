/// @file night_reports.hpp
/// From the folder of a night to its reports. What a night showed is derived from night.json and results.jsonl alone.
#pragma once

#include <optional>

#include "harness/night/night_folder.hpp"
#include "reports/night.hpp"

namespace skidpad::night {

/// @param before  an earlier night, to say what is new
reports::NightPicture picture_of(const Night& night, const Night* before = nullptr);

/// The picture of the whole night that these folders are parts of, without merging them on disk. Throws UsageError.
reports::NightPicture picture_of_parts(const std::vector<std::string>& directories);

/// Writes index.html, summary.md, junit.xml, annotations.txt and code-quality.json into the night's folder.
void write_night_reports(const std::string& directory, const reports::NightPicture& picture);

}  // namespace skidpad::night
