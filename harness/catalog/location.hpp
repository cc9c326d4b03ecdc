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
  files     ///< plain files on a web server, found through its directory listings
};

struct Location {
  SourceKind kind = SourceKind::folder;
  std::string address;   ///< without user and password
  std::string user;      ///< user and password, as given in the address
  std::string password;
  std::string branch;    ///< of a git repository; "": its default branch
};

/// Accepts "/srv/catalog", "https://git.example.com/team/catalog.git", "git@host:team/catalog", "https://example.com/catalog.tar.gz" and
/// "https://example.com/catalog/". Otherwise fails with `invalid` and what was expected.
/// @param branch  if set, the location is a git repository
runtime::Result<Location> read_location(std::string_view text, std::string_view branch = "");

}  // namespace skidpad::catalog
