/// @file image_archive.hpp
/// A container image in one file, as `docker save` or an OCI tool writes it, plain or with gzip.
/// Promise: reading writes nothing and verifies every digest. Unpacking writes only below its directory, and no device or setuid file.
#pragma once

#include "harness/client/machines/image_patterns.hpp"
#include "harness/driver/images/image_tree.hpp"
#include "harness/runtime/result.hpp"

namespace skidpad::driver::images {

struct ArchivedImage {
  client::machines::ImageConfig config;
  ImageTree tree;
};

/// As images name it: "amd64", "arm64".
std::string host_architecture();

/// Reads the image for this machine's platform. Errors: `corrupt`, with a message meant to follow the archive's name.
/// @param pattern  selects by name if the archive holds several images
runtime::Result<ArchivedImage> read_image_archive(ByteSource archive, const std::string& pattern);

/// @param archive  a second stream of the same archive
/// @param directory  is created
runtime::Result<void> unpack_image(ByteSource archive, const ImageTree& tree, const std::string& directory);

}  // namespace skidpad::driver::images
