#include "harness/scenario/install/recorded_files.hpp"

#include <set>

#include "harness/history/run_directory.hpp"
#include "harness/scenario/install/install_language.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/probes/secrets.hpp"

namespace skidpad::scenario {
namespace {

void add_changes_of_folder(const std::filesystem::path& inner, const std::filesystem::path& folder,
                           const std::map<std::string, std::string>& digests, std::set<std::string>& changed) {
  std::error_code ignored;
  if (!std::filesystem::exists(inner, ignored)) return;
  for (const std::filesystem::path& file : manifest_files_in(inner)) {
    if (!digests.contains(digest_name(file, folder))) changed.insert(digest_name(file, folder));
  }
  const std::string prefix = digest_name(inner / "", folder);
  for (const auto& [name, digest] : digests) {
    if (name.starts_with(prefix) && !std::filesystem::exists(folder / name, ignored)) changed.insert(name);
  }
}

bool has_other_predecessor(const HelmChart& helm, const std::string& field, const std::filesystem::path& folder,
                           const std::map<std::string, std::string>& digests) {
  std::error_code ignored;
  if (!std::filesystem::exists(folder / helm.chart, ignored) || !std::filesystem::exists(folder / *helm.published, ignored)) return false;
  const auto earlier = find_earlier_chart(folder / *helm.published, identity_of_chart(folder / helm.chart));
  return earlier && !digests.contains(field + std::string(published_digest_infix) + identity_of_chart(*earlier).title());
}

/// The scenario of a finding has absolute paths from the machine that found it. Each is replaced by its longest suffix that exists in
/// `folder`.
std::filesystem::path place_in(const std::filesystem::path& folder, const std::filesystem::path& path) {
  std::error_code ignored;
  const std::string& text = path.native();
  for (std::size_t slash = 0; path.is_absolute() && slash < text.size() - 1; slash = text.find('/', slash + 1)) {
    if (std::filesystem::exists(folder / text.substr(slash + 1), ignored)) return folder / text.substr(slash + 1);
  }
  return folder / path;
}

bool reaches_beyond_cluster(const Probe& probe) {
  return !probe.command.empty() || probe.url || (probe.host && probe.kind != ProbeKind::dns) || !secrets_of(probe).empty();
}

}  // namespace

void keep_copies(const Scenario& scenario, const std::filesystem::path& run_directory) {
  if (!scenario.loaded.files) return;
  for (const auto& [name, bytes] : scenario.loaded.files->copies) {
    const std::filesystem::path file = run_directory / copies_folder / name;
    std::filesystem::create_directories(file.parent_path());
    history::write_whole_file(file, bytes);
  }
}

std::vector<std::string> changed_user_files(Scenario scenario, const std::filesystem::path& folder,
                                            const std::map<std::string, std::string>& digests) {
  std::set<std::string> changed;
  for (const auto& [name, then] : digests) {
    if (const std::string now = digest_of_user_file(folder / name); !now.empty() && now != then) changed.insert(name);
  }
  for (const NamedFile& named : files_named_by(scenario)) {
    if (named.use == FileUse::manifests) add_changes_of_folder(folder / *named.path, folder, digests, changed);
    if (named.field.ends_with(".chart")) add_changes_of_folder(folder / *named.path / "templates", folder, digests, changed);
  }
  for (std::size_t i = 0; i < scenario.install.size(); ++i) {
    const std::optional<HelmChart>& helm = scenario.install[i].helm;
    if (helm && helm->published && has_other_predecessor(*helm, install_field(i), folder, digests)) {
      changed.insert("version in " + *helm->published);
    }
  }
  return {changed.begin(), changed.end()};
}

std::vector<std::string> use_copies(Scenario& scenario, const std::map<std::string, std::string>& run_files,
                                    const std::filesystem::path& run_directory, const std::filesystem::path& folder) {
  const auto copy_for = [&](const std::string& field) {
    const std::string prefix = std::string(copies_folder) + "/" + field + "/";
    const auto found = run_files.lower_bound(prefix);
    return found != run_files.end() && found->first.starts_with(prefix) ? (run_directory / found->first).string() : "";
  };
  std::vector<std::string> lacking;
  for (std::size_t i = 0; i < scenario.install.size(); ++i) {
    InstallEntry& entry = scenario.install[i];
    if (const std::string copy = copy_for(install_field(i) + ".file"); !copy.empty()) {
      entry.namespace_name = entry.home();
      entry.file = copy;
      entry.kustomize.reset();
      entry.helm.reset();
    }
    if (entry.helm) lacking.push_back(install_field(i) + ".helm");
  }
  for (const NamedFile& named : files_named_by(scenario)) {
    const std::string copy = named.use == FileUse::manifests ? copy_for(named.field) : "";
    std::error_code ignored;
    const bool is_on_path = named.use == FileUse::program && named.path->find('/') == std::string::npos &&
                            !std::filesystem::exists(folder / *named.path, ignored);
    if (copy.empty()) lacking.push_back(named.field);
    if (!is_on_path) *named.path = copy.empty() ? (scenario.trial ? place_in(folder, *named.path) : folder / *named.path).string() : copy;
  }
  for (const auto& [key, probe] : keyed_probes(scenario)) {
    if (reaches_beyond_cluster(*probe)) lacking.push_back(key);
  }
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    Fault& fault = scenario.faults[i];
    if (!fault.runs_commands()) continue;
    lacking.push_back("faults[" + std::to_string(i) + "].run");
    if (!fault.settings.flag("in_pod")) fault.settings.set("directory", (folder / fault.settings.text("directory")).string());
  }
  if (scenario.data) lacking.emplace_back("data");
  return lacking;
}

}  // namespace skidpad::scenario
