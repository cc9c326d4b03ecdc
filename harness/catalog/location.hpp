/// @file location.hpp
/// Where a catalog comes from, as users write it: a folder, a git repository, or a web address.
#pragma once

#include <string>
#include <string_view>

#include "harness/runtime/result.hpp"

namespace skidpad::catalog {

enum class SourceKind {
  folder,
  git,
  archive,  ///< a tar file on a web server
  files     ///< the plain files there, found by the server's own listings
};

struct Location {
  SourceKind kind = SourceKind::folder;
  std::string address;   ///< without user and password
  std::string user;      ///< as they stood in the address
  std::string password;
  std::string branch;    ///< of a git repository; "": its own choice
};

/// "/srv/catalog", "https://git.example.com/team/catalog.git", "git@host:team/catalog", "https://example.com/catalog.tar.gz",
/// "https://example.com/catalog/"
/// @param branch  with one, it is a git repository
/// invalid, with what was expected.
runtime::Result<Location> read_location(std::string_view text, std::string_view branch = "");

}  // namespace skidpad::catalog
