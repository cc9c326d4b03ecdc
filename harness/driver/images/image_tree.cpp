#include "harness/driver/images/image_tree.hpp"

#include <algorithm>
#include <filesystem>

namespace skidpad::driver::images {
namespace {

using EntryType = TarEntry::Type;

constexpr std::string_view whiteout_prefix = ".wh.", opaque_whiteout = ".wh..wh..opq";

std::string last_part_of(const std::string& path) { return path.substr(path.rfind('/') + 1); }
std::string inner_parent_of(const std::string& path) { return path.substr(0, path.rfind('/') == std::string::npos ? 0 : path.rfind('/')); }
std::string inner_child_of(const std::string& parent, const std::string& name) { return parent.empty() ? name : parent + "/" + name; }

[[noreturn]] void refuse_outer_path(const std::string& path) { throw ImageDamage{"holds " + shown_name(path) + ", a path outside itself"}; }

void check_path_length(const std::string& path) {
  if (path.size() > 3000 || std::ranges::count(path, '/') > 100) {
    throw ImageDamage{"holds " + shown_name(path) + ", a path of more than 3000 bytes or 100 folders"};
  }
}

}  // namespace

void ImageBudget::spend(const TarEntry& entry) {
  constexpr std::uint64_t name_bytes_max = 256 << 20;
  check_path_length(entry.path);
  check_path_length(entry.link);
  bytes_ += std::min(entry.size_bytes, image_bytes_max + 1);
  name_bytes_ += entry.path.size() + entry.link.size();
  if (bytes_ > image_bytes_max) throw ImageDamage{"holds more than " + std::to_string(image_bytes_max >> 30) + " GiB"};
  if (++files_ > image_files_max || name_bytes_ > name_bytes_max) {
    throw ImageDamage{"holds more than " + std::to_string(image_files_max) + " files, or more than 256 MiB of names"};
  }
}

std::string inner_path_of(const std::string& path) {
  std::string inner;
  for (const std::filesystem::path& part : std::filesystem::path(path).relative_path()) {
    if (part == "..") refuse_outer_path(path);
    if (part.native().size() > 255) throw ImageDamage{"holds " + shown_name(path) + ", a name of more than 255 bytes"};
    if (!part.empty() && part != ".") inner.append(inner.empty() ? "" : "/").append(part.native());
  }
  return inner;
}

std::string link_destination(const std::string& path, const std::string& link) {
  const std::string destination = (std::filesystem::path(inner_parent_of(path)) / link).relative_path().lexically_normal();
  if (link.empty() || (destination + "/").starts_with("../")) {
    throw ImageDamage{"holds " + shown_name(path) + ", a link to " + shown_name(link) + " outside itself"};
  }
  return inner_path_of(destination);
}

bool ImageTree::is_directory(const std::string& path) const {
  const auto found = files_.find(path);
  return path.empty() || (found != files_.end() && found->second.entry.type == EntryType::directory);
}

std::string ImageTree::follow(const std::string& path, int links_followed) {
  constexpr int links_max = 8;
  const auto found = files_.find(path);
  if (found == files_.end() || found->second.entry.type != EntryType::symbolic_link) return path;
  const TarEntry& link = found->second.entry;
  if (links_followed == links_max) throw ImageDamage{"holds " + shown_name(path) + ", a link that leads through too many others"};
  budget_.spend(link);
  const std::string destination =
      follow(resolve(link_destination(path, link.link), Parents::looked_up, links_followed + 1), links_followed + 1);
  if (!is_directory(destination)) {
    throw ImageDamage{"writes through " + shown_name(path) + ", a link to " + shown_name(link.link) + " outside itself"};
  }
  return destination;
}

std::string ImageTree::resolve(const std::string& path, Parents parents, int links_followed) {
  std::string parent = inner_parent_of(path);
  if (is_directory(parent)) return path;
  parent = follow(resolve(parent, parents, links_followed), links_followed);
  if (parents == Parents::made && !is_directory(parent)) {
    const TarEntry implied{.path = parent};
    budget_.spend(implied);
    if (!files_.emplace(parent, ImageFile{implied, {}}).second) throw ImageDamage{"holds " + shown_name(path) + " inside a file"};
  }
  return inner_child_of(parent, last_part_of(path));
}

void ImageTree::remove_below(const std::string& path) {
  if (path.empty()) files_.clear();
  else files_.erase(files_.lower_bound(path + "/"), files_.lower_bound(path + static_cast<char>('/' + 1)));
}

void ImageTree::apply_whiteout(const std::string& path) {
  const std::string parent = inner_parent_of(path), name = last_part_of(path);
  if (name == opaque_whiteout) return remove_below(parent);
  const std::string hidden = inner_path_of(inner_child_of(parent, name.substr(whiteout_prefix.size())));
  if (hidden == parent) refuse_outer_path(path);
  const std::string real = resolve(hidden, Parents::looked_up);
  files_.erase(real);
  remove_below(real);
}

void ImageTree::add(ImageFile file) {
  const std::string written = file.entry.path, inner = inner_path_of(written);
  if (inner.empty() || ("/" + inner).find("/" + std::string(whiteout_prefix)) != std::string::npos) return;
  // ko and Nix write absolute names, and mean folders of the image.
  if (written.starts_with('/') && file.entry.type != EntryType::directory &&
      !is_directory(inner_parent_of(resolve(inner, Parents::looked_up)))) {
    refuse_outer_path(written);
  }
  const std::string path = resolve(inner, Parents::made);
  check_path_length(path);
  if (file.entry.type == EntryType::symbolic_link) (void)link_destination(path, file.entry.link);
  if (file.entry.type == EntryType::hard_link) {
    const auto original = files_.find(resolve(inner_path_of(file.entry.link), Parents::looked_up));
    if (original == files_.end() || original->second.entry.type == EntryType::directory) {
      throw ImageDamage{"holds " + shown_name(written) + ", a link to " + shown_name(file.entry.link) + " outside itself"};
    }
    file = original->second;
  }
  if (file.entry.type != EntryType::directory) remove_below(path);
  if (file.entry.type == EntryType::other) files_.erase(path);
  else files_[path] = std::move(file);
}

void ImageTree::add_layer(const std::vector<TarEntry>& entries, std::size_t place) {
  // Whiteouts hide only files of lower layers, wherever they appear in their own layer.
  for (const TarEntry& entry : entries) {
    budget_.spend(entry);
    if (const std::string path = inner_path_of(entry.path); last_part_of(path).starts_with(whiteout_prefix)) apply_whiteout(path);
  }
  for (std::size_t index = 0; index < entries.size(); ++index) add({entries[index], {place, index}});
}

}  // namespace skidpad::driver::images
