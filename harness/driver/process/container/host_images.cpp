#include "harness/driver/process/container/host_images.hpp"

#include "harness/driver/images/image_archive.hpp"
#include "harness/runtime/real/stored_work.hpp"

namespace skidpad::driver::process {

Result<void> unpack_archives(client::machines::ImagePatterns& patterns, const std::string& directory) {
  std::size_t count = 0;
  for (auto& [pattern, substitute] : patterns.substitutes) {
    if (substitute.kind != client::machines::ImageKind::archive) continue;
    const runtime::StoredWork work("image " + pattern + runtime::file_stamp(substitute.path));
    const std::string folder = work.place().empty() ? directory : work.place();
    const std::string archive = std::exchange(substitute.path, folder + "/" + std::to_string(++count));
    const auto stored = client::machines::parse_image_patterns(runtime::text_at(work.find(), {"patterns"})).substitutes;
    if (const auto found = stored.find(pattern); found != stored.end()) {
      substitute.path = found->second.path;
      substitute.config = found->second.config;
      continue;
    }
    TRY(remove_tree(substitute.path));  // leftovers of a killed run
    TRY(make_directories(folder, 0700));
    const auto image = images::read_image_archive(images::file_bytes(archive), pattern);
    const auto unpacked = image ? images::unpack_image(images::file_bytes(archive), image.value().tree, substitute.path) : image.error();
    if (!unpacked) return Error(unpacked.error().code, "unpack " + archive + ": " + unpacked.error().message);
    substitute.config = image.value().config;
    work.keep({{"patterns", to_text(patterns)}});
  }
  return success();
}

}  // namespace skidpad::driver::process
