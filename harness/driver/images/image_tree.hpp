/// @file image_tree.hpp
/// The files that an image's layers add up to, worked out in memory. Throws ImageDamage.
/// Promise: every path is relative, has no "..", and each of its parents is a directory of the tree. So writing the tree follows no link.
#pragma once

#include <map>
#include <vector>

#include "harness/driver/images/tar_stream.hpp"

namespace skidpad::driver::images {

inline constexpr std::size_t image_files_max = 1'000'000;
inline constexpr std::uint64_t image_bytes_max = 16ULL << 30;

/// Counts entries, their names and their sizes against the limits.
class ImageBudget {
 public:
  void spend(const TarEntry& entry);

 private:
  std::uint64_t files_ = 0, bytes_ = 0, name_bytes_ = 0;
};

/// "a/b" for "./a//b/" and for "/a/b".
std::string inner_path_of(const std::string& path);
/// Where a symbolic link at an inner path leads, as an inner path.
std::string link_destination(const std::string& path, const std::string& link);

struct ImageFile {
  TarEntry entry;  ///< a file, directory or symbolic link
  /// The layer's position in the archive, and the entry's position in the layer. Hard links to one file have the same origin.
  std::pair<std::size_t, std::size_t> origin;
};

class ImageTree {
 public:
  /// Add the lowest layer first. Devices and pipes are left out.
  void add_layer(const std::vector<TarEntry>& entries, std::size_t place);
  const std::map<std::string, ImageFile>& files() const { return files_; }

 private:
  enum class Parents {
    looked_up,
    made
  };
  /// Resolves the symbolic links in the path's parent directories.
  std::string resolve(const std::string& path, Parents parents, int links_followed = 0);
  std::string follow(const std::string& path, int links_followed);
  bool is_directory(const std::string& path) const;
  void remove_below(const std::string& path);
  void apply_whiteout(const std::string& path);
  void add(ImageFile file);

  std::map<std::string, ImageFile> files_;
  ImageBudget budget_;
};

}  // namespace skidpad::driver::images
