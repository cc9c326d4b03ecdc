/// @file night_store.hpp
/// Nights in a bucket of any S3 server, for machines that share no file system.
/// Promise: a night appears there with its header last, so whoever finds one finds all of it; what cannot be sent or fetched is an error,
/// never a gap. Server and credentials are read from the variables that other S3 clients read: AWS_ENDPOINT_URL, AWS_REGION,
/// AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN, AWS_CA_BUNDLE.
#pragma once

#include <string>
#include <vector>

namespace skidpad::cli {

/// "s3://BUCKET/PATH"
bool is_in_store(const std::string& address);
/// Throws if a night could not be sent there: better before its runs than after.
void check_store(const std::string& address);
void send_night(const std::string& directory, const std::string& address);
enum class NightFiles {
  all,
  results,  ///< without the runs, which take up nearly all of the room
};
/// Every night at or below the address, each into a folder of its own below `directory`. Throws UsageError if there is none.
std::vector<std::string> fetch_nights(const std::string& address, const std::string& directory, NightFiles which = NightFiles::all);

}  // namespace skidpad::cli
