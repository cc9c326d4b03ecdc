/// @file template_folder.hpp
/// One version of a template: a numbered folder with docker-compose.yml and rancher-compose.yml, either of which may end in .tpl. The two
/// may be combined in compose.yml, and the block .catalog may be a file of its own, template-version.yml.
/// Promise: any set of files yields a version and a list of all its problems. Nothing is written, and only the template's own files are
/// read.
#pragma once

#include "harness/catalog/question.hpp"
#include "harness/catalog/service.hpp"
#include "harness/runtime/disk.hpp"

namespace skidpad::catalog {

/// The gate writes this file beside a template. It is not part of the template.
inline constexpr char verdict_file[] = "verdict.dsse.json";
inline constexpr char withdrawal_file[] = "withdrawn.json";

/// Larger files are refused: the largest of Rancher's own has 30 KB.
inline constexpr std::uint64_t file_bytes_max = 2 << 20;

struct TemplateFile {
  std::string name;  ///< "docker-compose.yml.tpl"
  std::string text;
};

struct TemplateVersion {
  std::string folder;   ///< "infra-templates/k8s/62"
  std::string number;   ///< "62"; or a version, where folders are named after them
  std::string name;     ///< "Kubernetes"
  std::string version;  ///< "v1.12.7-rancher1-1-1"
  std::string description;
  std::string manager_least, manager_most;  ///< versions of the cluster manager that it works with
  std::string upgrade_from;
  std::map<std::string, std::string> labels;
  std::vector<Question> questions;
  std::vector<TemplateFile> files;          ///< the compose files
  std::vector<std::string> other_files;     ///< README.md and the like
  std::string verdict;                      ///< the text of verdict_file; "" where there is none
  std::optional<std::string> withdrawn;     ///< the reason, if the version is withdrawn
  std::string digest;                       ///< of all its files, as the verdict names it
  Problems problems;                        ///< only the problems of its own files

  /// The Kubernetes release that it stands for: its label skidpad.dev/release, or the numbers its version begins with; "" if neither.
  std::string release() const;
};

/// @param root    of the catalog
/// @param folder  below it
TemplateVersion read_template_version(runtime::Disk& disk, const std::string& root, const std::string& folder);
/// @param version  what is known without the files: the folder's path for use in problems, and what its name implies
TemplateVersion read_version_files(runtime::Disk& disk, const std::string& directory, TemplateVersion version);

/// What Rancher tells templates besides the answers.
struct Surroundings {
  std::string stack = "kubernetes";
  std::string environment = "Default";
  std::string previous_version;
};

struct Rendered {
  std::vector<TemplateFile> templates;     ///< the output of the text templates, still with ${NAME}
  std::vector<std::pair<std::string, YamlValue>> files;  ///< with answers in the place of ${NAME}, and without the block .catalog
  std::vector<Service> services;
};

/// Appends problems, and still returns what could be read.
/// @param answers  must be complete
Rendered render(const TemplateVersion& version, const Answers& answers, const Surroundings& surroundings, Problems& problems);

/// Replaces $NAME and ${NAME} with answers; $$ is one $. Fails with `invalid` if a $ is followed by anything else.
runtime::Result<std::string> interpolate(std::string_view text, const Answers& answers);

}  // namespace skidpad::catalog
