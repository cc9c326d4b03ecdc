/// @file user_files.hpp
/// The files of this machine that a scenario names. Loading makes their paths absolute, checks them, takes their digests and renders what
/// is to be installed. Promise: only load_user_files() reads them or runs a program; a scenario that was merely parsed needs none of them.
#pragma once

#include <filesystem>

#include "harness/scenario/charts/loaded_chart.hpp"
#include "harness/scenario/document.hpp"
#include "harness/scenario/install/manifest_file.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

enum class FileUse {
  manifests,  ///< a file or folder of objects; the run keeps a copy, unless a Secret is among them
  source,     ///< a file or folder that kustomize or helm reads
  program,    ///< a file that is run: an executable, a script, an image archive
  programs,   ///< a folder of such files, which has one digest
  data,       ///< any other file, such as a certificate authority
  secret,     ///< a file that is neither digested nor copied
};

struct NamedFile {
  std::string field;  ///< "install[0].file"
  std::string* path;  ///< in the scenario
  FileUse use;
};

/// Every key that holds a path.
std::vector<NamedFile> files_named_by(Scenario& scenario);

/// What loading has found: Scenario::loaded.
struct UserFiles {
  std::string scenario_file;
  std::filesystem::path folder;                ///< absolute; the base of relative paths
  Value document;                              ///< of the scenario, for the places of its keys
  std::vector<std::vector<Manifest>> install;  ///< for each entry
  std::map<std::string, std::string> digests;  ///< SHA-256 by path relative to the folder
  std::map<std::string, std::string> copies;   ///< for the run directory, by "FIELD/FILE"; none that may hold a secret
  std::map<std::string, LoadedChart> charts;   ///< the charts on this machine, by "install[0]" or "faults[2]"
  std::string release;                         ///< the Kubernetes release that charts were rendered for
  std::vector<std::string> served_kinds;  ///< an existing cluster's kinds that charts were rendered for
};

/// Throws UsageError. @param file  the scenario's, which need not exist any more
void load_user_files(Scenario& scenario, const std::filesystem::path& file, Value document);

/// Renders the charts again if they were rendered for a different cluster. Throws UsageError.
void render_for_cluster(Scenario& scenario, const std::string& release, const std::vector<std::string>& served_kinds);

/// "FILE:LINE:COLUMN: FIELD: WHAT"
std::string scenario_error(const Scenario& scenario, const std::string& field, const std::string& what);

/// The name of a file among the digests.
std::string digest_name(const std::filesystem::path& file, const std::filesystem::path& folder);
/// Hexadecimal SHA-256; "" if the file cannot be read. The digest of a folder covers the files directly in it.
std::string digest_of_user_file(const std::filesystem::path& file);

}  // namespace skidpad::scenario
