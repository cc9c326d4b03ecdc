/// @file download.hpp
/// Downloads that survive interruptions. They resume where the server allows it, start over where not, and give up after three attempts in
/// a row that get no further. Errors name the URL, without its password: UsageError if the server has no such file, otherwise
/// DownloadFailed.
#pragma once

#include <stdexcept>
#include <string>

namespace skidpad::cli {

struct DownloadFailed : std::runtime_error {
  DownloadFailed(const std::string& url, const std::string& reason);
};

struct RemoteFile {
  std::string url;
  std::string sha256;
};

/// At most 1 MiB.
std::string download_text(const std::string& url);

/// At most 1 GiB. Continues what is at `path`, shows progress on standard error, and returns only if the checksum matches.
void download_file(const RemoteFile& remote, const std::string& path);

std::string without_credentials(std::string url);

}  // namespace skidpad::cli
