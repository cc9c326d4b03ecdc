#include "harness/driver/process/container/host_images.hpp"

#include "harness/driver/images/image_archive.hpp"

namespace skidpad::driver::process {

Result<void> unpack_archives(client::machines::ImagePatterns& patterns, const std::string& directory) {
  std::size_t count = 0;
  for (auto& [pattern, substitute] : patterns.substitutes) {
    if (substitute.kind != client::machines::ImageKind::archive) continue;
    TRY(make_directories(directory, 0700));
    const std::string archive = std::exchange(substitute.path, directory + "/" + std::to_string(++count));
    const auto image = images::read_image_archive(images::file_bytes(archive), pattern);
    const auto unpacked = image ? images::unpack_image(images::file_bytes(archive), image.value().tree, substitute.path) : image.error();
    if (!unpacked) return Error(unpacked.error().code, "unpack " + archive + ": " + unpacked.error().message);
    substitute.config = image.value().config;
  }
  return success();
}

}  // namespace skidpad::driver::process
