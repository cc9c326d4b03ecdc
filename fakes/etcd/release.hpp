/// @file release.hpp
/// The differences between etcd's releases that the model reproduces. Checked against 3.4.23, 3.5.33 and 3.6.14.
#pragma once

#include <cstdio>
#include <string>
#include <tuple>

namespace skidpad::fakes::etcd {

/// Major, minor, patch.
using Release = std::tuple<int, int, int>;

inline Release release_of(const std::string& version) {
  int major = 0, minor = 0, patch = 0;
  std::sscanf(version.c_str(), "%d.%d.%d", &major, &minor, &patch);
  return {major, minor, patch};
}

/// Before 3.5.10 the gateway had one path for this hash and that of the whole backend.
inline bool has_hash_of_keys(const Release& release) { return release >= Release(3, 5, 10); }

/// --pre-vote
inline bool asks_before_election(const Release& release) { return release >= Release(3, 5, 0); }

/// Since 3.5.25 and 3.6.6, --force-new-cluster also removes the learners from the log's last snapshot.
inline bool removes_learners_by_force(const Release& release) {
  return release >= Release(3, 6, 0) ? release >= Release(3, 6, 6) : release >= Release(3, 5, 25);
}

}  // namespace skidpad::fakes::etcd
