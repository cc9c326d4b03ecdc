#include "harness/gate/catalog_folder.hpp"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>

#include "harness/gate/envelope.hpp"
#include "harness/gate/files.hpp"
#include "harness/gate/statement.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::gate {
namespace {

namespace fs = std::filesystem;

constexpr char staging_prefix[] = ".publishing-";  ///< catalog readers use only numbered folders

std::vector<std::string> names_in(const fs::path& folder) {
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) names.push_back(at->path().filename());
  std::sort(names.begin(), names.end());
  return names;
}

std::optional<unsigned long> number_of(const std::string& folder) {
  if (folder.empty() || folder.size() > 9 || folder.find_first_not_of("0123456789") != std::string::npos) return std::nullopt;
  return std::stoul(folder);
}

std::string title_of(const fs::path& folder) {
  std::error_code ignored;
  if (!fs::is_regular_file(folder / "config.yml", ignored)) return "";
  const auto config = runtime::parse_yaml(read_bytes(folder / "config.yml"));
  return config ? runtime::text_at(config.value(), {"name"}) : "";
}

std::string folder_name_for(const std::string& title) {
  std::string name;
  for (const unsigned char letter : title) {
    if (std::isalnum(letter) != 0) name += static_cast<char>(std::tolower(letter));
    else if (!name.empty() && !name.ends_with('-')) name += '-';
  }
  return name.substr(0, name.find_last_not_of('-') + 1);
}

/// Removes the staging folders of publishing processes that were killed. The folders of running processes stay.
void sweep(const fs::path& folder) {
  for (const std::string& name : names_in(folder)) {
    if (!name.starts_with(staging_prefix)) continue;
    const std::string process = name.substr(sizeof staging_prefix - 1);
    std::error_code ignored;
    if (!fs::exists("/proc/" + process, ignored)) fs::remove_all(folder / name, ignored);
  }
}

/// A staging folder. The destructor removes it, unless it was renamed.
class Staging {
 public:
  explicit Staging(const fs::path& folder) : path_(folder / (staging_prefix + std::to_string(::getpid()))) {
    std::error_code error;
    fs::remove_all(path_, error);  // left by an earlier process with this PID
    if (!fs::create_directory(path_, error)) throw UsageError("--catalog: " + folder.string() + ": cannot write there: " + error.message());
  }
  ~Staging() {
    std::error_code ignored;
    fs::remove_all(path_, ignored);
  }
  Staging(const Staging&) = delete;
  const fs::path& path() const { return path_; }

 private:
  fs::path path_;
};

}  // namespace

CatalogFolder::CatalogFolder(const std::string& catalog, const std::string& name, const std::string& title) {
  const fs::path templates = fs::path(catalog) / "infra-templates";
  std::error_code ignored;
  if (!fs::is_directory(templates, ignored) && (title.empty() || !fs::is_directory(catalog, ignored))) {
    throw UsageError("--catalog: " + catalog +
                     ": has no folder infra-templates; expected a catalog, or an existing folder to start one in");
  }
  std::vector<std::string> fitting;
  for (const std::string& each : names_in(templates)) {
    if (name.empty() ? !title.empty() && title_of(templates / each) == title : each == name) fitting.push_back(each);
  }
  if (!title.empty() && names_in(templates).empty()) {  // in any other catalog, an unknown name is a typo
    const std::string folder = name.empty() ? folder_name_for(title) : name;
    if (folder.empty() || folder != folder_name_for(folder)) {
      throw UsageError("--name: is missing or no name for a new template; expected lower-case letters, digits and dashes, such as k8s");
    }
    fitting.push_back(folder);
  }
  if (fitting.size() != 1) {
    const std::string known = runtime::joined(names_in(templates), ", ");
    if (!name.empty()) throw UsageError("--name: " + templates.string() + " has no template " + name + "; expected one of " + known);
    throw UsageError("--name: is missing, and " + std::to_string(fitting.size()) + " templates in " + templates.string() +
                     " are called \"" + title + "\"; expected one of " + known);
  }
  directory_ = templates / fitting.front();
}

std::vector<PublishedVersion> CatalogFolder::versions() const {
  std::vector<PublishedVersion> versions;
  for (const std::string& name : names_in(directory_)) {
    const auto number = number_of(name);
    const fs::path folder = fs::path(directory_) / name;
    if (!number || !fs::is_directory(folder)) continue;
    PublishedVersion version{*number, folder, "", "", fs::exists(folder / withdrawal_file)};
    try {
      const Template read = read_template(folder, "--catalog");
      version.name = read.version;
      version.digest = read.digest;
    } catch (const UsageError&) {
      // An unreadable version was there before the gate. No new version can be identical to it.
    }
    versions.push_back(std::move(version));
  }
  std::sort(versions.begin(), versions.end(), [](const auto& a, const auto& b) { return a.number < b.number; });
  return versions;
}

PublishedVersion CatalogFolder::find(const std::string& wanted) const {
  std::vector<std::string> known;
  for (PublishedVersion& version : versions()) {
    if (version.name == wanted || number_of(wanted) == version.number) return version;
    known.push_back(std::to_string(version.number) + " (" + version.name + ")");
  }
  throw UsageError("--version: " + directory_ + " has no version " + wanted + "; expected one of " + runtime::joined(known, ", "));
}

std::string CatalogFolder::find_withdrawn(const std::string& digest) const {
  const fs::path templates = fs::path(directory_).parent_path();
  for (const std::string& name : names_in(templates)) {
    for (const std::string& number : names_in(templates / name)) {
      const fs::path folder = templates / name / number;
      try {
        if (number_of(number) && fs::exists(folder / withdrawal_file) && read_template(folder, "--catalog").digest == digest) return folder;
      } catch (const UsageError&) {
        // The version is incomplete, so it cannot have this digest.
      }
    }
  }
  return "";
}

std::string CatalogFolder::add(const Template& subject, const std::string& statement) const {
  std::error_code unmade;
  fs::create_directories(directory_, unmade);
  const fs::path config = fs::path(directory_) / "config.yml";
  if (!unmade && !fs::exists(config)) {
    history::write_whole_file(config, "name: " + Json(subject.title).dump() + "\nversion: " + Json(subject.version).dump() + "\n");
  }
  sweep(directory_);
  const Staging staging(directory_);
  for (const auto& [name, source] : subject.files) {
    const fs::path target = staging.path() / name;
    fs::create_directories(target.parent_path());
    fs::copy_file(source, target);
  }
  if (read_template(staging.path()).digest != subject.digest) {
    throw UsageError("--template: " + subject.directory + ": was changed while it was published; nothing is");
  }
  history::write_whole_file(staging.path() / statement_file, statement);
  const std::vector<PublishedVersion> there = versions();
  unsigned long number = there.empty() ? 0 : there.back().number + 1;
  for (;; ++number) {
    const fs::path target = fs::path(directory_) / std::to_string(number);
    if (::renameat2(AT_FDCWD, staging.path().c_str(), AT_FDCWD, target.c_str(), RENAME_NOREPLACE) == 0) return target;
    if (errno != EEXIST) throw UsageError("--catalog: " + target.string() + ": cannot be made: " + std::strerror(errno));
  }
}

void CatalogFolder::put(const PublishedVersion& version, const char* name, const std::string& text) const {
  sweep(directory_);
  const Staging staging(directory_);
  history::write_whole_file(staging.path() / name, text);
  std::error_code error;
  fs::rename(staging.path() / name, fs::path(version.directory) / name, error);
  if (error) throw UsageError("--catalog: " + version.directory + ": cannot write there: " + error.message());
}

std::string to_file(const Withdrawal& withdrawal, const PublishedVersion& version, const PrivateKey& key) {
  const std::string date = runtime::format_rfc3339(withdrawal.date);
  const Json subjects = Json::array({{{"name", version.name}, {"digest", {{"dirHash", version.digest}}}}});
  const Json predicate{{"result", "FAILED"},
                       {"configuration", Json::array()},
                       {"skidpad", {{"withdrawn", {{"reason", withdrawal.reason}, {"date", date}}}}}};
  nlohmann::ordered_json file;
  file["reason"] = withdrawal.reason;
  file["date"] = date;
  file["envelope"] = nlohmann::ordered_json::parse(sign_statement(in_toto_statement(subjects, predicate), key));
  return file.dump(2) + "\n";
}

}  // namespace skidpad::gate
