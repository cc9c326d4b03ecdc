/// @file renewed_credentials.hpp
/// Keeps the user's credentials valid for as long as a run and its cleanup take.
/// Promise: credentials are renewed before they expire and in another thread, so a slow plugin does not look like downtime of the API,
/// and neither a probe's timeout nor Ctrl-C interrupts it. All clients share one renewal.
#pragma once

#include <atomic>
#include <functional>

#include "harness/client/kubernetes/credential_source.hpp"

namespace skidpad::driver::adopted {

struct IssuedCredentials {
  client::Credentials credentials;
  runtime::WallTime expires = runtime::WallTime::max();
};

/// Blocks until it has new credentials, or until nobody needs them any more.
using IssueCredentials = std::function<runtime::Result<IssuedCredentials>(const std::atomic<bool>& is_abandoned)>;

std::shared_ptr<client::CredentialSource> renewed_credentials(IssuedCredentials first, runtime::WallTime now, IssueCredentials issue);

/// Reads the file for each request. While it is missing or empty, the last token counts, beginning with `token`.
std::shared_ptr<client::CredentialSource> token_file_credentials(std::string path, std::string token);

}  // namespace skidpad::driver::adopted
