#include "harness/cli/night/night_report.hpp"

#include <filesystem>
#include <iostream>
#include <optional>

#include "harness/check/describe.hpp"
#include "harness/cli/github_step.hpp"
#include "harness/night/night_reports.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {

namespace fs = std::filesystem;

int tell_night(const std::string& directory, const std::string& before) {
  const night::Night night = night::read_night(directory);
  std::optional<night::Night> earlier;
  if (!before.empty()) earlier = night::read_night(before);
  const reports::NightPicture picture = night::picture_of(night, earlier ? &*earlier : nullptr);
  night::write_night_reports(directory, picture);
  std::cout << reports::night_summary(picture) << "report   " << runtime::printable(directory) << "/index.html" << std::endl;
  if (is_github_step()) tell_github(reports::night_annotations(picture), reports::night_markdown(picture));
  return check::exit_code(reports::verdict_of(picture));
}

std::vector<trend::Night> read_nights_with_gaps(const std::vector<std::string>& directories, std::vector<std::string>& notes) {
  std::vector<trend::Night> nights = trend::read_nights(directories, notes);
  for (trend::Night& one : nights) {
    if (one.parts.empty()) continue;
    try {
      const reports::NightPicture picture = night::picture_of_parts(one.parts);
      one.missing = picture.gaps;
      if (const std::size_t count = reports::count(picture).missing; count > 0) {
        one.missing.push_back(check::counted(count, "run") + " not made");
      }
    } catch (const UsageError&) {
      // The night's header does not list the planned runs. A trend works without them.
    }
  }
  return nights;
}

std::string file_in_checkout(const std::string& file, const std::string& otherwise) {
  std::error_code error;
  for (const std::string& each : {file, otherwise}) {
    const std::string below = fs::relative(each, fs::current_path(), error).string();
    if (!error && !below.empty() && !below.starts_with("..")) return below;
  }
  return fs::path(otherwise).filename().string();
}

}  // namespace skidpad::cli
