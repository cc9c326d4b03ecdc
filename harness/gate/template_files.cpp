#include "harness/gate/template_files.hpp"

#include <algorithm>
#include <filesystem>

#include "harness/gate/files.hpp"
#include "harness/gate/formats.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::gate {
namespace {

namespace fs = std::filesystem;

/// For a user who gives `infra-templates/k8s` but means `infra-templates/k8s/62`.
std::string newest_version_in(const fs::path& folder) {
  long newest = -1;
  std::error_code error;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    const std::string name = at->path().filename();
    if (name.size() < 9 && name.find_first_not_of("0123456789") == std::string::npos) newest = std::max(newest, std::stol(name));
  }
  return newest < 0 ? "" : std::to_string(newest);
}

/// Reads as much of the `.catalog` block as there is. A template that no catalog can read still has files.
void read_names(Template& read) {
  const auto compose = read.files.find("rancher-compose.yml");
  if (compose == read.files.end()) return;
  const auto document = runtime::parse_yaml(read_bytes(compose->second));
  if (!document) return;
  read.title = runtime::text_at(document.value(), {".catalog", "name"});
  read.version = runtime::text_at(document.value(), {".catalog", "version"});
}

}  // namespace

std::string directory_digest(const std::map<std::string, runtime::Sha256>& files) {
  std::string lines;
  for (const auto& [name, digest] : files) lines += runtime::to_hex(digest) + "  " + name + "\n";
  return runtime::to_hex(runtime::sha256(lines));
}

bool Template::has_description() const {
  const auto describes = [](const auto& file) {
    return file.first.starts_with("rancher-compose.y") || file.first.starts_with("compose.y") || file.first == "template-version.yml";
  };
  return std::any_of(files.begin(), files.end(), describes);
}

Template read_template(const std::string& directory, std::string_view flag) {
  const auto refuse = [&](const std::string& what) { throw UsageError(std::string(flag) + ": " + directory + ": " + what); };
  std::error_code error;
  const fs::path root = fs::canonical(directory, error);
  if (error || !fs::is_directory(root)) {
    refuse("is not a folder; expected one with a version of a template, such as infra-templates/k8s/62");
  }
  if (const std::string version = newest_version_in(root); !version.empty() && fs::exists(root / "config.yml")) {
    refuse("holds all versions of a template; expected one of them, such as " + (fs::path(directory) / version).string());
  }
  Template read;
  read.directory = directory;
  std::map<std::string, runtime::Sha256> digests;
  for (fs::recursive_directory_iterator at(root, error), end; at != end; at.increment(error)) {
    if (error) refuse("cannot be read: " + error.message());
    const std::string name = at->path().lexically_relative(root);
    if (name == statement_file || name == withdrawal_file) continue;
    if (name.find_first_of("\n\r\\") != std::string::npos) {
      refuse(name + " has a line break or backslash in its name; expected plain names");
    }
    const fs::path file = fs::canonical(at->path(), error);
    if (error) refuse(name + " is a link to nothing; expected files");
    if (at->is_symlink() && !is_below(file, root)) {
      refuse(name + " is a link out of the folder, to " + file.string() + "; expected a self-contained template");
    }
    if (fs::is_directory(file) && !at->is_symlink()) continue;
    if (!fs::is_regular_file(file)) refuse(name + " is not a file; expected files and folders alone");
    read.files[name] = file;
    digests[name] = runtime::sha256(read_bytes(file));
    if (digests.size() > template_file_count_max) {
      refuse("holds more than " + std::to_string(template_file_count_max) + " files; expected a version of a template");
    }
  }
  if (error) refuse("cannot be read: " + error.message());
  if (digests.empty()) refuse("holds no files; expected a version of a template");
  read_names(read);
  read.name = read.title + (read.title.empty() || read.version.empty() ? "" : " ") + read.version;
  if (read.name.empty()) read.name = root.filename();
  read.digest = directory_digest(digests);
  return read;
}

}  // namespace skidpad::gate
