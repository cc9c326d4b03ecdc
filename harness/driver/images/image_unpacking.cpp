#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "harness/driver/images/image_archive.hpp"
#include "harness/driver/process/system_call.hpp"

namespace skidpad::driver::images {
namespace {

using process::FileDescriptor;
using process::system_error;
using runtime::Result;
using runtime::success;

class ImageUnpacker {
 public:
  ImageUnpacker(const ImageTree& tree, int root) : tree_(tree), root_(root) {}

  /// Links come last, so that not even a file system that ignores case lets a write pass through one.
  Result<void> unpack(ByteSource archive) {
    for (const auto& [path, file] : tree_.files()) {
      if (file.entry.type == TarEntry::Type::file) wanted_[file.origin].push_back(path);
      if (file.entry.type != TarEntry::Type::directory) continue;
      if (::mkdirat(root_, path.c_str(), S_IRWXU) != 0) return system_error("create " + shown_name(path));
      set_attributes(path, file.entry, (file.entry.mode & 03777) | S_IRWXU);  // so that its owner can remove it
    }
    TarStream tar(without_gzip(std::move(archive)));
    for (std::size_t place = 0; !wanted_.empty() && tar.next(); ++place) {
      if (wanted_.begin()->first.first != place) continue;
      TRY(unpack_layer(tar.content(), place));
    }
    if (!wanted_.empty()) throw ImageDamage{"has changed while it was read"};
    for (const auto& [path, file] : tree_.files()) {
      if (file.entry.type == TarEntry::Type::symbolic_link && ::symlinkat(file.entry.link.c_str(), root_, path.c_str()) != 0) {
        return system_error("create " + shown_name(path));
      }
    }
    return success();
  }

 private:
  Result<void> unpack_layer(ByteSource packed, std::size_t place) {
    TarStream layer(without_gzip(std::move(packed)));
    for (std::size_t index = 0; const auto entry = layer.next(); ++index) {
      const auto paths = wanted_.extract({place, index});
      if (!paths) continue;
      const std::string& first = paths.mapped().front();
      TRY(write_file(first, layer.content()));
      set_attributes(first, *entry, entry->mode & 0777);
      for (const std::string& path : paths.mapped()) {
        if (path != first && ::linkat(root_, first.c_str(), root_, path.c_str(), 0) != 0) return system_error("create " + shown_name(path));
      }
    }
    return success();
  }

  Result<void> write_file(const std::string& path, const ByteSource& content) const {
    const FileDescriptor file(::openat(root_, path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
    if (!file.open()) return system_error("create " + shown_name(path));
    for (std::string_view piece = content(); !piece.empty(); piece = piece.empty() ? content() : piece) {
      const ssize_t written = ::write(file.get(), piece.data(), piece.size());
      if (written < 0) return system_error("write " + shown_name(path));
      piece.remove_prefix(static_cast<std::size_t>(written));
    }
    return success();
  }

  void set_attributes(const std::string& path, const TarEntry& entry, mode_t mode) const {
    (void)!::fchownat(root_, path.c_str(), entry.user, entry.group, 0);  // without root there is only one user
    ::fchmodat(root_, path.c_str(), mode, 0);
    const timespec times[] = {{entry.modified, 0}, {entry.modified, 0}};
    ::utimensat(root_, path.c_str(), times, 0);
  }

  const ImageTree& tree_;
  int root_;
  std::map<std::pair<std::size_t, std::size_t>, std::vector<std::string>> wanted_;  ///< paths by origin
};

}  // namespace

Result<void> unpack_image(ByteSource archive, const ImageTree& tree, const std::string& directory) {
  if (::mkdir(directory.c_str(), 0755) != 0) return system_error("create " + directory);
  const FileDescriptor root(::open(directory.c_str(), O_DIRECTORY | O_CLOEXEC));
  try {
    return ImageUnpacker(tree, root.get()).unpack(std::move(archive));
  } catch (const ImageDamage& damage) {
    return runtime::Error(runtime::ErrorCode::corrupt, damage.what);
  }
}

}  // namespace skidpad::driver::images
