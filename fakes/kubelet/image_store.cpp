#include "fakes/kubelet/image_store.hpp"

#include "harness/client/machines/any_tag.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::fakes::kubelet {

using client::machines::any_tag_of;
using client::machines::with_tag_of;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;

namespace {

/// "registry.k8s.io/kube-apiserver:v1@sha256:..." -> "kube-apiserver"
std::string repository_base(const std::string& image) {
  const auto slash = image.rfind('/');
  const std::string last = slash == std::string::npos ? image : image.substr(slash + 1);
  return last.substr(0, last.find_first_of(":@"));
}

bool has_tag(const std::string& image) {
  const auto slash = image.rfind('/');
  return image.find_first_of(":@", slash == std::string::npos ? 0 : slash) != std::string::npos;
}

}  // namespace

CommandLine command_line(const Image& image, const std::vector<std::string>& command, const std::vector<std::string>& arguments) {
  CommandLine line;
  std::size_t words_taken = 0;
  if (command.empty()) {
    line.executable = image.executable;
    line.arguments = image.arguments;
  } else {
    words_taken = 1;
    const std::string program = runtime::file_name(command[0]);
    if (program == runtime::file_name(image.executable) || program == repository_base(image.name)) {
      line.executable = image.executable;
      line.arguments = image.arguments;
    } else {
      line.executable = command[0];
    }
  }
  line.arguments.insert(line.arguments.end(), command.begin() + static_cast<std::ptrdiff_t>(words_taken), command.end());
  line.arguments.insert(line.arguments.end(), arguments.begin(), arguments.end());
  return line;
}

std::string search_path(const Image& image) {
  const std::string usual = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", own = runtime::parent_path(image.executable);
  return (":" + usual + ":").find(":" + own + ":") == std::string::npos ? usual + ":" + own : usual;
}

Result<std::map<std::string, Image>> parse_images(std::string_view text) {
  TRY(Json json, runtime::parse_json(text));
  if (!json.is_object()) return Error(ErrorCode::invalid, "expected an object of images");
  std::map<std::string, Image> images;
  for (const auto& [name, entry] : json.items()) {
    Image image;
    image.name = name;
    image.executable = runtime::text_at(entry, {"executable"});
    if (image.executable.empty()) return Error(ErrorCode::invalid, "image " + name + ": executable: expected a path");
    for (const Json& word : runtime::list_at(entry, {"arguments"})) {
      if (!word.is_string()) return Error(ErrorCode::invalid, "image " + name + ": arguments: expected texts");
      image.arguments.push_back(word.get<std::string>());
    }
    for (const auto& [key, value] : runtime::list_at(entry, {"environment"}).items()) {
      if (!value.is_string()) return Error(ErrorCode::invalid, "image " + name + ": environment." + key + ": expected text");
      image.environment[key] = value.get<std::string>();
    }
    image.sha256 = runtime::text_at(entry, {"sha256"});
    images.emplace(name, std::move(image));
  }
  return images;
}

ImageStore::ImageStore(runtime::Disk& disk, runtime::Log& log, std::string directory)
    : disk_(disk), log_(log), path_(directory.empty() ? "" : directory + "/images.json") {
  if (directory.empty()) return;
  if (const auto text = disk.read(directory + "/" + client::machines::image_patterns_file)) patterns_ = client::machines::parse_image_patterns(text.value());
}

std::optional<Image> ImageStore::find(const std::string& name) {
  refresh();
  auto bundled = find_bundled(name);
  return bundled ? bundled : find_substitute(name);
}

std::optional<Image> ImageStore::find_substitute(const std::string& name) const {
  const auto* match = patterns_ ? client::machines::best_image_match(patterns_->substitutes, name) : nullptr;
  if (match == nullptr) return std::nullopt;
  // A missing release of a component must stay missing, unless the pattern names that very repository.
  const std::string repository = client::machines::image_repository(name);
  const auto other_tag = images_.lower_bound(repository + ":");
  if (other_tag != images_.end() && other_tag->first.starts_with(repository + ":") && !match->first.starts_with(repository)) return std::nullopt;
  Image image;
  image.name = name;
  image.substitute = &match->second;
  image.kind = image.substitute->kind;
  image.executable = image.kind == ImageKind::program ? image.substitute->path : "/bin/sleep";
  image.environment = image.substitute->config.environment;
  return image;
}

std::optional<Image> ImageStore::find_bundled(const std::string& name) const {
  auto found = images_.find(name);
  if (found == images_.end() && !has_tag(name)) found = images_.find(name + ":latest");
  if (found == images_.end()) found = images_.find(full_image_name(name));
  if (found != images_.end()) return found->second;
  if (!has_tag(name)) return std::nullopt;
  found = images_.find(any_tag_of(name));
  if (found == images_.end()) return std::nullopt;
  Image image = found->second;
  image.name = name;
  image.executable = with_tag_of(name, std::move(image.executable));
  for (std::string& argument : image.arguments) argument = with_tag_of(name, std::move(argument));
  for (auto& [variable, value] : image.environment) value = with_tag_of(name, std::move(value));
  return image;
}

const std::map<std::string, Image>& ImageStore::images() {
  refresh();
  return images_;
}

std::string ImageStore::alteration_of(const Image& image) {
  if (image.sha256.empty()) return "";
  const auto content = disk_.read(image.executable);
  // A simulated program is no file: its name stands for what is in it.
  const std::string found = runtime::to_hex(runtime::sha256(content ? content.value() : image.executable));
  return found == image.sha256 ? "" : "unexpected commit digest sha256:" + found + ", expected sha256:" + image.sha256 + ": failed precondition";
}

void ImageStore::refresh() {
  if (path_.empty()) return;
  auto text = disk_.read(path_);
  if (!text || text.value() == text_) return;  // a store that went away keeps what was pulled
  auto images = parse_images(text.value());
  text_ = std::move(text.value());
  if (!images) {
    log_.warning("image_store_unreadable", {{"path", path_}, {"error", images.error().message}});
    return;
  }
  images_ = std::move(images.value());
}

}  // namespace skidpad::fakes::kubelet
