#include "harness/catalog/catalog.hpp"

#include <algorithm>

#include "harness/catalog/template_version.hpp"
#include "harness/language/values.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::catalog {
namespace {

using runtime::Error;
using runtime::ErrorCode;

constexpr char no_compose_file[] = "has no compose file, and so is no version; expected docker-compose.yml and rancher-compose.yml";

bool is_directory(runtime::Disk& disk, const std::string& path) {
  const auto status = disk.status(path);
  return status && status.value().is_directory;
}

std::vector<std::string> directories_in(runtime::Disk& disk, const std::string& path) {
  std::vector<std::string> names;
  const auto listed = disk.list(path);
  if (!listed) return names;
  for (const std::string& name : listed.value()) {
    if (!name.starts_with('.') && is_directory(disk, path + "/" + name)) names.push_back(name);
  }
  return names;
}

/// "62", or "v1.2.3" where folders are named after versions.
bool is_version_folder(std::string_view name) {
  const std::string_view number = name.substr(name.starts_with('v') ? 1 : 0);
  if (!name.empty() && name.find_first_not_of("0123456789") == name.npos) return true;
  return !number.empty() && number[0] >= '0' && number[0] <= '9' && std::count(number.begin(), number.end(), '.') >= 2;
}

/// Project templates and Helm charts use the same kind of folders, but are not templates for skidpad.
bool has_compose_file(runtime::Disk& disk, const std::string& path) {
  const auto listed = disk.list(path);
  return listed && std::any_of(listed.value().begin(), listed.value().end(),
                               [](const std::string& name) { return name.find("compose.y") != name.npos; });
}

bool is_template_folder(runtime::Disk& disk, const std::string& path) {
  const std::vector<std::string> names = directories_in(disk, path);
  return std::any_of(names.begin(), names.end(),
                     [&](const std::string& name) { return is_version_folder(name) && has_compose_file(disk, path + "/" + name); });
}

/// Whether the folder is meant to be a template for skidpad. If so, a missing compose file is a mistake to report to its author.
bool is_meant_as_template(runtime::Disk& disk, const std::string& group, const std::string& path) {
  if (group != "templates" && group != "infra-templates") return false;
  const std::vector<std::string> names = directories_in(disk, path);
  return disk.exists(path + "/config.yml") && std::any_of(names.begin(), names.end(), is_version_folder);
}

void read_configuration(runtime::Disk& disk, const std::string& root, Template& read) {
  const bool is_newer_name =
      !disk.exists(root + "/" + read.folder + "/config.yml") && disk.exists(root + "/" + read.folder + "/template.yml");
  const std::string file = read.folder + (is_newer_name ? "/template.yml" : "/config.yml");
  const auto text = disk.read(root + "/" + file, file_bytes_max);
  if (!text) return read.problems.push_back({file, 0, "", "is missing; expected name, category and version", true});
  const auto document = parse_yaml_tree(text.value());
  if (!document) return read.problems.push_back({file, 0, "", document.error().message});
  FieldReader fields(document.value(), file, "", read.problems);
  read.name = fields.text("name");
  read.category = fields.text("category");
  read.description = fields.text("description");
  read.default_version = fields.text({"version", "defaultVersion", "default_version"});
  for (const char* key : {"categories", "labels", "projectURL", "project_url", "license", "maintainer", "minimum_rancher_version",
                          "maximum_rancher_version", "uuid", "isSystem", "path"}) {
    (void)fields.value(key);
  }
  fields.check_keys();
  if (!read.default_version.empty() && read.find(read.default_version) == nullptr) {
    fields.complain("version", read.default_version + " is none of its versions; new users get the newest", true);
  }
}

void check_versions(Template& read) {
  for (std::size_t at = 1; at < read.versions.size(); ++at) {
    TemplateVersion &one = read.versions[at - 1], &other = read.versions[at];
    if (one.version.empty() || one.version != other.version) continue;
    other.problems.push_back(
        {other.folder, 0, ".catalog.version", "is " + other.version + ", as in " + one.folder + "; people cannot tell them apart", true});
  }
}

Template read_one_template(runtime::Disk& disk, const std::string& root, const std::string& folder) {
  Template read;
  read.folder = folder;
  read.id = folder.substr(folder.rfind('/') + 1);
  const std::string group = folder.substr(0, std::min(folder.find('/'), folder.size()));
  if (const std::size_t dash = group.find('-'); dash != group.npos && group.ends_with("templates")) read.base = group.substr(0, dash);
  for (const std::string& name : directories_in(disk, root + "/" + folder)) {
    if (!is_version_folder(name)) continue;
    const std::string version = folder + "/" + name;
    if (has_compose_file(disk, root + "/" + version)) read.versions.push_back(read_template_version(disk, root, version));
    else read.problems.push_back({version, 0, "", no_compose_file});
  }
  const auto is_older = [](const TemplateVersion& one, const TemplateVersion& other) {
    return is_newer(other.version, one.version) || (one.version == other.version && is_newer(other.number, one.number));
  };
  std::stable_sort(read.versions.begin(), read.versions.end(), is_older);
  check_versions(read);
  read_configuration(disk, root, read);
  return read;
}

/// Finds the template folders, relative to the root. The root itself may be a group of templates, or a single one.
std::vector<std::string> find_folders(runtime::Disk& disk, std::string& root) {
  std::vector<std::string> folders;
  if (is_template_folder(disk, root)) {
    folders.push_back(runtime::file_name(root));
    root = runtime::parent_path(root);
    return folders;
  }
  for (const std::string& group : directories_in(disk, root)) {
    if (is_template_folder(disk, root + "/" + group)) folders.push_back(group);
    if (!group.ends_with("templates")) continue;
    for (const std::string& name : directories_in(disk, root + "/" + group)) {
      const std::string path = std::string(root).append("/").append(group).append("/").append(name);
      if (is_template_folder(disk, path) || is_meant_as_template(disk, group, path)) {
        folders.push_back(std::string(group).append("/").append(name));
      }
    }
  }
  return folders;
}

}  // namespace

const TemplateVersion* Template::find(std::string_view number_or_version) const {
  for (const bool by_number : {true, false}) {
    // If two folders have the same version, the newer one wins.
    for (auto version = versions.rbegin(); version != versions.rend(); ++version) {
      if ((by_number ? version->number : version->version) == number_or_version) return &*version;
    }
  }
  return nullptr;
}

const TemplateVersion* Template::usual() const {
  const TemplateVersion* chosen = default_version.empty() ? nullptr : find(default_version);
  if (chosen != nullptr && !chosen->withdrawn) return chosen;
  for (auto version = versions.rbegin(); version != versions.rend(); ++version) {
    if (!version->withdrawn) return &*version;
  }
  return versions.empty() ? nullptr : &versions.back();
}

runtime::Result<Catalog> read_catalog(runtime::Disk& disk, const std::string& root) {
  Catalog catalog;
  catalog.root = root;
  while (catalog.root.size() > 1 && catalog.root.ends_with('/')) catalog.root.pop_back();
  if (!is_directory(disk, catalog.root)) return Error(ErrorCode::not_found, root + " is no folder; expected one with a catalog");
  for (const std::string& folder : find_folders(disk, catalog.root)) {
    catalog.templates.push_back(read_one_template(disk, catalog.root, folder));
  }
  if (catalog.templates.empty()) {
    return Error(ErrorCode::not_found,
                 root + " holds no templates; expected infra-templates/NAME/config.yml and numbered folders beside it");
  }
  return catalog;
}

TemplateVersion read_version_to_publish(runtime::Disk& disk, const std::string& directory, const std::string& name) {
  TemplateVersion version = read_version_files(disk, directory, {.folder = name});
  if (!has_compose_file(disk, directory)) version.problems.push_back({name, 0, "", no_compose_file});
  return version;
}

runtime::Result<const Template*> find_template(const Catalog& catalog, std::string_view name) {
  if (name.empty() && catalog.templates.size() == 1) return &catalog.templates.front();
  std::vector<std::string> names;
  for (const Template& each : catalog.templates) names.push_back(each.id);
  for (const std::string_view wanted :
       name.empty() ? std::vector<std::string_view>{"infra*k8s", "k8s", "kubernetes", "Kubernetes"} : std::vector<std::string_view>{name}) {
    for (const Template& each : catalog.templates) {
      if (each.id == wanted || each.folder == wanted || each.base + "*" + each.id == wanted) return &each;
    }
    for (const Template& each : catalog.templates) {
      if (each.name == wanted) return &each;
    }
  }
  const std::vector<std::string_view> known(names.begin(), names.end());
  const std::string_view meant = language::nearest(name, known);
  if (!meant.empty()) {
    return Error(ErrorCode::not_found, "there is no template " + std::string(name) + "; is " + std::string(meant) + " meant?");
  }
  return Error(ErrorCode::not_found, (name.empty() ? "the catalog has several templates" : "there is no template " + std::string(name)) +
                                         "; expected one of " + runtime::joined(names, ", "));
}

}  // namespace skidpad::catalog
