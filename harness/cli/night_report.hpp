/// @file night_report.hpp
/// The end of a night on the command line: its reports written, its summary printed, and the exit code that follows.
#pragma once

#include <string>

#include "harness/night/night_folder.hpp"
#include "harness/trend/night.hpp"

namespace skidpad::cli {

/// Reads the night anew, so that what is told is what was recorded. Under GitHub Actions annotations are printed, too, and the summary is
/// added to the step's.
/// @param before  folder of an earlier night; "" for none
int tell_night(const std::string& directory, const std::string& before);

/// trend::read_nights(), and what each night lacks: a trend of the runs that were made would look sound without it.
std::vector<trend::Night> read_nights_with_gaps(const std::vector<std::string>& directories, std::vector<std::string>& notes);

/// As reports name a scenario's file: from here if it lies below, or else the matrix file in its place, since annotations can only point
/// into a checkout.
std::string file_in_checkout(const std::string& file, const std::string& otherwise);

}  // namespace skidpad::cli
