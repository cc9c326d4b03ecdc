#include "harness/driver/images/image_archive.hpp"

#include <sys/utsname.h>

#include "harness/runtime/json.hpp"

namespace skidpad::driver::images {
namespace {

using runtime::list_at;
using runtime::text_at;

/// A file in the archive. Its role is unknown while it is read, because the manifest may come last.
struct Blob {
  std::size_t place = 0;
  std::string link;  ///< `docker save` keeps a repeated layer once
  std::string digest, unpacked_digest;
  std::string text;  ///< the content, if it may be JSON
  std::vector<TarEntry> entries;
  std::string why_no_layer;
};

class ArchiveBlobs {
 public:
  explicit ArchiveBlobs(ByteSource archive) {
    constexpr std::size_t blobs_max = 10'000;
    TarStream tar(without_gzip(std::move(archive)));
    ImageBudget packed;
    for (std::size_t place = 0; const auto entry = tar.next(); ++place) {
      packed.spend(*entry);
      if (place == blobs_max) throw ImageDamage{"holds more than " + std::to_string(blobs_max) + " layers and manifests"};
      const std::string path = inner_path_of(entry->path);
      if (entry->path.starts_with('/') || entry->link.starts_with('/')) {
        throw ImageDamage{"holds " + shown_name(entry->path) + ", which leads outside itself"};
      }
      Blob& blob = blobs_[path] = Blob{.place = place};
      if (entry->type == TarEntry::Type::symbolic_link) blob.link = link_destination(path, entry->link);
      if (entry->type == TarEntry::Type::hard_link) blob.link = inner_path_of(entry->link);
      if (entry->type == TarEntry::Type::file) read_blob(tar.content(), entry->size_bytes, blob);
    }
  }

  bool has(const std::string& path) const { return blobs_.contains(path); }

  /// Verified, if its name is a digest.
  const Blob& at(const std::string& name) const {
    const std::string path = inner_path_of(name);
    auto found = blobs_.find(path);
    if (found != blobs_.end() && !found->second.link.empty()) found = blobs_.find(found->second.link);
    if (found == blobs_.end() || found->second.digest.empty()) throw ImageDamage{"is damaged: it lacks " + shown_name(name)};
    std::string named;
    if (path.starts_with("blobs/sha256/") || path.starts_with("sha256:")) named = path.substr(path.find_last_of("/:") + 1);
    if (path.ends_with(".json") && path.find_first_not_of("0123456789abcdef") == 64) named = path.substr(0, 64);
    if (!named.empty() && "sha256:" + named != found->second.digest) {
      throw ImageDamage{"is damaged: " + shown_name(name) + " does not match its digest"};
    }
    return found->second;
  }

  Json json_at(const std::string& name) const {
    auto json = runtime::parse_json(at(name).text);
    if (!json) throw ImageDamage{"is damaged: " + shown_name(name) + " is not JSON of at most 4 MiB"};
    return std::move(json.value());
  }

 private:
  void read_blob(const ByteSource& content, std::uint64_t size_bytes, Blob& blob) {
    StreamDigest digest;
    bool is_text = size_bytes <= (4 << 20) && text_bytes_ < (64 << 20);
    const ByteSource source = digest.watch([&] {
      const std::string_view piece = content();
      is_text = is_text && piece.find('\0') == std::string_view::npos;
      if (is_text) blob.text += piece;
      return piece;
    });
    try {
      StreamDigest unpacked;
      TarStream layer(unpacked.watch(without_gzip(source)));
      while (auto entry = layer.next()) {
        unpacked_.spend(*entry);
        blob.entries.push_back(std::move(*entry));
      }
      blob.unpacked_digest = unpacked.finish();
    } catch (const ImageDamage& damage) {
      blob.why_no_layer = damage.what;
    }
    while (!source().empty()) continue;
    blob.digest = digest.finish();
    text_bytes_ += blob.text.size();
  }

  std::map<std::string, Blob> blobs_;
  ImageBudget unpacked_;
  std::size_t text_bytes_ = 0;
};

struct ListedImage {
  std::vector<std::string> names;
  std::string config;
  std::vector<std::string> layers;
};

std::vector<std::string> texts_of_list(const Json& list) {
  std::vector<std::string> texts;
  for (const Json& item : list) {
    if (item.is_string()) texts.push_back(item.get<std::string>());
  }
  return texts;
}

std::string blob_path_of(const Json& descriptor) {
  std::string path = "blobs/" + text_at(descriptor, {"digest"});
  std::ranges::replace(path, ':', '/');
  return path;
}

constexpr std::size_t listed_images_max = 200;

std::vector<ListedImage> list_oci_images(const ArchiveBlobs& blobs) {
  std::vector<ListedImage> images;
  std::vector<std::pair<std::string, std::string>> documents{{"index.json", ""}};  // path and name
  for (std::size_t i = 0; i < documents.size(); ++i) {
    if (documents.size() > listed_images_max) throw ImageDamage{"lists more than " + std::to_string(listed_images_max) + " images"};
    const auto [path, name] = documents[i];
    const Json document = blobs.json_at(path);
    for (const Json& listed : list_at(document, {"manifests"})) {
      const std::string own_name = text_at(listed, {"annotations", "io.containerd.image.name"},
                                           text_at(listed, {"annotations", "org.opencontainers.image.ref.name"}, name));
      // Other platforms are often listed but not saved.
      if (blobs.has(blob_path_of(listed)) || text_at(listed, {"platform", "architecture"}, host_architecture()) == host_architecture()) {
        documents.emplace_back(blob_path_of(listed), own_name);
      }
    }
    if (!document.contains("config")) continue;
    ListedImage& image = images.emplace_back(ListedImage{{name}, blob_path_of(document["config"]), {}});
    for (const Json& layer : list_at(document, {"layers"})) image.layers.push_back(blob_path_of(layer));
  }
  return images;
}

std::vector<ListedImage> list_archived_images(const ArchiveBlobs& blobs) {
  if (!blobs.has("manifest.json")) {
    if (!blobs.has("index.json")) throw ImageDamage{"has neither manifest.json nor index.json, so it is cut off or is not an image"};
    return list_oci_images(blobs);
  }
  const Json manifest = blobs.json_at("manifest.json");
  if (!manifest.is_array() || manifest.size() > listed_images_max) {
    throw ImageDamage{"is damaged: manifest.json is not a list of at most " + std::to_string(listed_images_max) + " images"};
  }
  std::vector<ListedImage> images;
  for (const Json& image : manifest) {
    images.push_back({texts_of_list(list_at(image, {"RepoTags"})), text_at(image, {"Config"}), texts_of_list(list_at(image, {"Layers"}))});
  }
  return images;
}

ListedImage choose_archived_image(const ArchiveBlobs& blobs, const std::string& pattern) {
  const std::string wanted = "linux/" + host_architecture();
  std::map<std::string, ListedImage> runnable, named;  // by configuration, since one image may have several names
  std::string other_platform;
  for (const ListedImage& image : list_archived_images(blobs)) {
    const Json config = blobs.json_at(image.config);
    const std::string platform = text_at(config, {"os"}, "linux") + "/" + text_at(config, {"architecture"}, host_architecture());
    if (platform != wanted) {
      if (other_platform.empty()) other_platform = platform;
      continue;
    }
    runnable[image.config] = image;
    if (std::ranges::any_of(image.names, [&pattern](const std::string& name) { return client::machines::image_matches(pattern, name); })) {
      named[image.config] = image;
    }
  }
  if (runnable.empty()) {
    throw ImageDamage{"holds no image for this machine, " + wanted +
                      (other_platform.empty() ? "" : ", but one for " + shown_name(other_platform))};
  }
  if (runnable.size() == 1) return runnable.begin()->second;
  if (named.size() != 1) {
    throw ImageDamage{"holds " + std::to_string(runnable.size()) + " images, and the pattern matches the names of " +
                      std::to_string(named.size()) + " instead of one"};
  }
  return named.begin()->second;
}

client::machines::ImageConfig image_config_of(const Json& config) {
  client::machines::ImageConfig read{.entrypoint = texts_of_list(list_at(config, {"Entrypoint"})),
                                     .command = texts_of_list(list_at(config, {"Cmd"})),
                                     .user = text_at(config, {"User"}),
                                     .working_directory = text_at(config, {"WorkingDir"}),
                                     .stop_signal = text_at(config, {"StopSignal"})};
  for (const std::string& assignment : texts_of_list(list_at(config, {"Env"}))) {
    if (const std::size_t equals = assignment.find('='); equals != std::string::npos && equals > 0) {
      read.environment[assignment.substr(0, equals)] = assignment.substr(equals + 1);
    }
  }
  return read;
}

ArchivedImage assemble_image(const ArchiveBlobs& blobs, const ListedImage& listed) {
  const Json config = blobs.json_at(listed.config);
  const std::vector<std::string> digests = texts_of_list(list_at(config, {"rootfs", "diff_ids"}));
  if (digests.size() != listed.layers.size()) {
    throw ImageDamage{"is damaged: it has " + std::to_string(listed.layers.size()) + " layers, and rootfs.diff_ids names " +
                      std::to_string(digests.size())};
  }
  ArchivedImage image{image_config_of(runtime::find(config, {"config"})), {}};
  for (std::size_t i = 0; i < digests.size(); ++i) {
    const Blob& layer = blobs.at(listed.layers[i]);
    if (!layer.why_no_layer.empty()) throw ImageDamage{"has a layer " + shown_name(listed.layers[i]) + " that " + layer.why_no_layer};
    image.tree.add_layer(layer.entries, layer.place);
    if (layer.unpacked_digest != digests[i]) {
      throw ImageDamage{"is damaged: " + shown_name(listed.layers[i]) + " does not match its digest"};
    }
  }
  return image;
}

}  // namespace

std::string host_architecture() {
  utsname host{};
  ::uname(&host);
  const std::string machine = host.machine;
  if (machine == "x86_64") return "amd64";
  return machine == "aarch64" ? "arm64" : machine;
}

runtime::Result<ArchivedImage> read_image_archive(ByteSource archive, const std::string& pattern) {
  try {
    const ArchiveBlobs blobs(std::move(archive));
    return assemble_image(blobs, choose_archived_image(blobs, pattern));
  } catch (const ImageDamage& damage) {
    return runtime::Error(runtime::ErrorCode::corrupt, damage.what);
  }
}

}  // namespace skidpad::driver::images
