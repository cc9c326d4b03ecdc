/// @file night_report.hpp
/// Ends a night on the command line: writes its reports, prints its summary, and returns its exit code.
#pragma once

#include <string>

#include "harness/night/night_folder.hpp"
#include "harness/trend/night.hpp"

namespace skidpad::cli {

/// Reads the night again, so that the report shows what was recorded. Under GitHub Actions, also prints annotations and adds the summary to
/// the step's.
/// @param before  folder of an earlier night; "" for none
int tell_night(const std::string& directory, const std::string& before);

/// trend::read_nights(), plus each night's missing runs. Without those, a trend of the finished runs would look healthy.
std::vector<trend::Night> read_nights_with_gaps(const std::vector<std::string>& directories, std::vector<std::string>& notes);

/// The path by which reports name a scenario's file: relative to the working directory if the file is below it, or else the matrix file.
/// Annotations can only point into a checkout.
std::string file_in_checkout(const std::string& file, const std::string& otherwise);

}  // namespace skidpad::cli
