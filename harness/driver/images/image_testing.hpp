/// @file image_testing.hpp
/// Builds image archives for tests.
#pragma once

#include <archive.h>
#include <archive_entry.h>

#include "harness/driver/images/image_archive.hpp"
#include "harness/runtime/archive.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::driver::images::samples {

using enum TarEntry::Type;

struct Member {
  std::string path;
  std::string content;  ///< or where a link leads
  TarEntry::Type type = file;
  mode_t mode = 0755;
};

inline std::string layer_of(const std::vector<Member>& members) {
  std::size_t size = 20'480;
  for (const Member& member : members) size += member.content.size() + member.path.size() + 2048;
  std::string bytes(size, '\0');
  ::archive* tar = ::archive_write_new();
  ::archive_write_set_format_gnutar(tar);
  ::archive_write_open_memory(tar, bytes.data(), bytes.size(), &size);
  for (const Member& member : members) {
    const std::map<TarEntry::Type, mode_t> types{
        {file, AE_IFREG}, {hard_link, AE_IFREG}, {directory, AE_IFDIR}, {symbolic_link, AE_IFLNK}, {other, AE_IFIFO}};
    ::archive_entry* entry = ::archive_entry_new();
    ::archive_entry_copy_pathname(entry, member.path.c_str());
    ::archive_entry_set_mode(entry, types.at(member.type) | member.mode);
    ::archive_entry_set_size(entry, member.type == file ? std::ssize(member.content) : 0);
    if (member.type == symbolic_link) ::archive_entry_copy_symlink(entry, member.content.c_str());
    if (member.type == hard_link) ::archive_entry_copy_hardlink(entry, member.content.c_str());
    ::archive_write_header(tar, entry);
    if (member.type == file) ::archive_write_data(tar, member.content.data(), member.content.size());
    ::archive_entry_free(entry);
  }
  ::archive_write_free(tar);
  return bytes.substr(0, size);
}

inline std::string hex_digest(const std::string& bytes) { return runtime::to_hex(runtime::sha256(bytes)); }

inline std::string config_of(const std::vector<std::string>& layers, const Json& config = Json::object(),
                             const std::string& architecture = host_architecture()) {
  Json whole = {{"os", "linux"}, {"architecture", architecture}, {"config", config}};
  for (const std::string& layer : layers) whole["rootfs"]["diff_ids"].push_back("sha256:" + hex_digest(layer));
  return whole.dump();
}

/// As Docker before version 25 saves it.
inline runtime::ArchivedFiles docker_files(const std::vector<std::string>& layers, const Json& config = Json::object()) {
  const std::string text = config_of(layers, config);
  runtime::ArchivedFiles files{{hex_digest(text) + ".json", text}};
  Json manifest = {{"Config", files.begin()->first}};
  for (const std::string& layer : layers) manifest["Layers"].push_back(files.emplace(hex_digest(layer) + "/layer.tar", layer).first->first);
  files["manifest.json"] = Json::array({manifest}).dump();
  return files;
}

inline void add_oci_image(runtime::ArchivedFiles& files, const std::string& name, const std::string& config, const std::string& layer) {
  const auto add = [&files](const std::string& blob) {
    files["blobs/sha256/" + hex_digest(blob)] = blob;
    return Json{{"digest", "sha256:" + hex_digest(blob)}};
  };
  const Json manifest = {{"config", add(config)}, {"layers", Json::array({add(layer)})}};
  Json listed = add(Json{{"manifests", Json::array({add(manifest.dump())})}}.dump());
  listed["annotations"]["io.containerd.image.name"] = name;
  Json index = Json::parse(files.emplace("index.json", "{}").first->second);
  index["manifests"].push_back(listed);
  files["index.json"] = index.dump();
}

}  // namespace skidpad::driver::images::samples
