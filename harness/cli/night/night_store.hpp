/// @file night_store.hpp
/// Nights in a bucket of any S3 server, for machines that share no file system.
/// Promise: a night's header is uploaded last, so a night that is visible is complete. A failed upload or download is an error, never a
/// gap.
/// Server and credentials are read from the variables that other S3 clients read: AWS_ENDPOINT_URL, AWS_REGION, AWS_ACCESS_KEY_ID,
/// AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN, AWS_CA_BUNDLE.
#pragma once

#include <string>
#include <vector>

namespace skidpad::cli {

/// "s3://BUCKET/PATH"
bool is_in_store(const std::string& address);
/// Throws if a night could not be uploaded there, so that this shows before its runs.
void check_store(const std::string& address);
void send_night(const std::string& directory, const std::string& address);
enum class NightFiles {
  all,
  results,  ///< without the runs, which take up nearly all of the room
};
/// Fetches every night at or below the address, each into its own folder below `directory`. Throws UsageError if there is none.
std::vector<std::string> fetch_nights(const std::string& address, const std::string& directory, NightFiles which = NightFiles::all);

}  // namespace skidpad::cli
