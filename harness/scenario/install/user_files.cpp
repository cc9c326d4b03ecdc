#include "harness/scenario/install/user_files.hpp"

#include <openssl/evp.h>
#include <unistd.h>

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>
#include <fstream>

#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/stored_work.hpp"
#include "harness/runtime/release.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/yaml.hpp"
#include "harness/scenario/data/data_checks.hpp"
#include "harness/scenario/images/image_files.hpp"
#include "harness/scenario/install/install_sources.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/objects/check_problems.hpp"
#include "harness/scenario/probes/probe_files.hpp"
#include "harness/scenario/secrets/secret_mask.hpp"
#include "harness/scenario/secrets/scenario_secrets.hpp"
#include "harness/scenario/steps/step_types.hpp"

namespace skidpad::scenario {
namespace {

constexpr std::uintmax_t stored_digest_bytes_min = 100'000;

std::string digest_of_contents(const std::filesystem::path& file) {
  std::ifstream stream(file, std::ios::binary);
  const std::unique_ptr<EVP_MD_CTX, void (*)(EVP_MD_CTX*)> context(::EVP_MD_CTX_new(), &::EVP_MD_CTX_free);
  bool is_good = ::EVP_DigestInit_ex(context.get(), ::EVP_sha256(), nullptr) == 1;
  std::vector<char> chunk(1 << 16);
  while (is_good && stream) {
    stream.read(chunk.data(), std::ssize(chunk));
    is_good = ::EVP_DigestUpdate(context.get(), chunk.data(), static_cast<std::size_t>(stream.gcount())) == 1;
  }
  runtime::Sha256 digest{};
  return is_good && stream.eof() && ::EVP_DigestFinal_ex(context.get(), digest.data(), nullptr) == 1 ? runtime::to_hex(digest) : "";
}

std::string digest_of_folder(const std::filesystem::path& folder) {
  Json digests = Json::object();
  std::error_code error;
  for (const std::filesystem::directory_entry& entry : std::filesystem::directory_iterator(folder, error)) {
    if (entry.is_regular_file(error)) digests[runtime::printable(entry.path().filename().string())] = digest_of_user_file(entry.path());
  }
  return runtime::to_hex(runtime::sha256(digests.dump()));
}

std::string trouble_with_named_file(const NamedFile& named) {
  const bool may_be_folder = named.use == FileUse::manifests || named.use == FileUse::source;
  const bool must_be_folder = named.use == FileUse::programs;
  const std::string expected = std::string("; expected a ") + (must_be_folder ? "folder" : may_be_folder ? "file or folder" : "file");
  std::error_code error;
  const std::filesystem::file_type type = std::filesystem::status(*named.path, error).type();
  if (type == std::filesystem::file_type::not_found) return " does not exist" + expected + ", relative to the scenario's folder";
  if (error || ::access(named.path->c_str(), R_OK) != 0) return " cannot be read" + expected + " that you may read";
  if (type == std::filesystem::file_type::directory) return may_be_folder || must_be_folder ? "" : " is a folder" + expected;
  if (must_be_folder) return " is not a folder" + expected + ", or the key `program`";
  return type == std::filesystem::file_type::regular ? "" : " is not a regular file" + expected;
}

void resolve_named_file(const Scenario& scenario, const NamedFile& named, UserFiles& files) {
  if (named.path->find("://") != std::string::npos) {
    throw UsageError(scenario_error(scenario, named.field, "is a URL; expected a path on this machine, so download it first"));
  }
  const std::filesystem::path joined = files.folder / *named.path;
  std::error_code error;
  const bool leaves_link = std::filesystem::exists(joined, error) &&
                           !std::filesystem::equivalent(joined, joined.lexically_normal(), error) &&
                           named.path->find("..") != std::string::npos;
  *named.path = leaves_link ? std::filesystem::weakly_canonical(joined, error) : joined.lexically_normal();
  if (const std::string trouble = trouble_with_named_file(named); !trouble.empty()) {
    throw UsageError(scenario_error(scenario, named.field, *named.path + trouble));
  }
}

void digest_named_file(const NamedFile& named, UserFiles& files) {
  if (named.use == FileUse::secret || named.use == FileUse::source) return;  // rendering knows which sources count
  const bool is_whole = named.use == FileUse::programs;
  for (const std::filesystem::path& file : is_whole ? std::vector<std::filesystem::path>{*named.path} : manifest_files_in(*named.path)) {
    const auto [digest, is_new] = files.digests.try_emplace(digest_name(file, files.folder));
    if (is_new) digest->second = digest_of_user_file(file);
  }
}

/// The scripts that a `command` fault names by a relative path. Other files are left out, because the command may write them.
void digest_scripts_of(const Fault& fault, UserFiles& files) {
  static const std::set<std::string> script_endings{".sh", ".bash", ".py", ".pl", ".rb", ".js"};
  const std::string commands = fault.settings.text("run") + " " + fault.settings.text("undo") + " " + fault.settings.text("witness");
  std::vector<std::string> words;
  boost::split(words, commands, boost::is_any_of(" \t\r\n;&|()<>`'\""));
  for (const std::filesystem::path word : words) {
    const std::filesystem::path file = fault.settings.text("directory") / word;
    std::error_code ignored;
    if (word.is_absolute() || !std::filesystem::is_regular_file(file, ignored)) continue;
    if (::access(file.c_str(), X_OK) != 0 && !script_endings.contains(file.extension())) continue;
    files.digests[digest_name(file, files.folder)] = digest_of_user_file(file);
  }
}

/// The folder is written into the fault, because a matrix or a shrunk scenario moves it to a file elsewhere.
void place_command_faults(Scenario& scenario, UserFiles& files) {
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    Fault& fault = scenario.faults[i];
    if (!fault.runs_commands() || fault.settings.flag("in_pod")) continue;
    const std::string directory = (files.folder / fault.settings.text("directory")).lexically_normal();
    std::error_code ignored;
    if (!std::filesystem::is_directory(directory, ignored)) {
      throw UsageError(scenario_error(scenario, "faults[" + std::to_string(i) + "].directory",
                                      directory + " is not a folder; expected one, relative to the scenario's"));
    }
    fault.settings.set("directory", directory);
    digest_scripts_of(fault, files);
  }
}

/// Skips the files of `install`, which are kept as they were rendered.
void copy_named_file(const NamedFile& named, UserFiles& files) {
  const std::filesystem::path file = *named.path;
  if (named.use != FileUse::manifests || named.field.starts_with("install[") || std::filesystem::is_directory(file)) return;
  std::string bytes = read_manifest_bytes(file);
  const auto documents = runtime::parse_yaml_documents(bytes);
  if (documents && std::ranges::none_of(documents.value(), may_hold_secret)) {
    files.copies[named.field + "/" + file.filename().string()] = std::move(bytes);
  }
}

/// A secret from one file may appear in another, under a name that does not look secret.
void drop_copies_with_secrets(const Scenario& scenario, UserFiles& files) {
  SecretMask mask;
  for (const std::string& secret : secrets_outside_install(scenario, files.folder, NameLike::kept)) mask.add(secret);
  for (std::size_t i = 0; i < files.install.size(); ++i) {
    if (scenario.install[i].object || scenario.install[i].objects) continue;  // the run keeps the scenario's text anyway
    for (const Manifest& manifest : files.install[i]) {
      for (const std::string& secret : secret_values_in(manifest.object, NameLike::kept)) mask.add(secret);
    }
  }
  std::erase_if(files.copies, [&mask](const auto& copy) { return mask.hide(copy.second) != copy.second; });
}

}  // namespace

std::vector<NamedFile> files_named_by(Scenario& scenario) {
  std::vector<NamedFile> files;
  add_install_files(scenario, files);
  add_image_files(scenario, files);
  add_assert_files(scenario, files);
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    if (auto& file = scenario.faults[i].step.file) files.push_back({"faults[" + std::to_string(i) + "].file", &*file, FileUse::manifests});
  }
  add_probe_files(scenario, files);
  add_data_files(scenario, files);
  return files;
}

void load_user_files(Scenario& scenario, const std::filesystem::path& file, Value document) {
  const auto files = std::make_shared<UserFiles>();
  files->scenario_file = file.string();
  files->folder = std::filesystem::absolute(file).lexically_normal().parent_path();
  files->document = std::move(document);
  files->release = scenario.topology.release.value_or(runtime::release_default);
  scenario.loaded.files = files;
  find_image_programs(scenario, files->folder);
  const std::vector<NamedFile> named_files = files_named_by(scenario);
  for (const NamedFile& named : named_files) resolve_named_file(scenario, named, *files);
  place_command_faults(scenario, *files);
  // What the files hold is checked from here on.
  check_probe_files(scenario);
  check_data_files(scenario);
  read_install_sources(scenario, *files);
  check_assert_files(scenario, *files);
  for (const Fault& fault : scenario.faults) (void)manifests_of_step(fault.step);
  for (const NamedFile& named : named_files) {
    digest_named_file(named, *files);
    copy_named_file(named, *files);
  }
  drop_copies_with_secrets(scenario, *files);
  for (const Fault& fault : scenario.faults) {
    if (const std::string& chaos = fault.translated_from.file; !chaos.empty()) {
      files->digests[digest_name(std::filesystem::absolute(chaos), files->folder)] = digest_of_user_file(chaos);
    }
  }
  check_image_files(scenario);  // last, since it may move a path that `named_files` points to
}

void render_for_cluster(Scenario& scenario, const std::string& release, const std::vector<std::string>& served_kinds) {
  const bool has_chart = std::ranges::any_of(scenario.install, [](const InstallEntry& entry) { return entry.helm.has_value(); });
  if (!has_chart || !scenario.loaded.files || release.empty()) return;
  if (scenario.loaded.files->release == release && scenario.loaded.files->served_kinds == served_kinds) return;
  const auto files = std::make_shared<UserFiles>(*scenario.loaded.files);
  files->release = release;
  files->served_kinds = served_kinds;
  files->install.clear();
  std::erase_if(files->copies, [](const auto& copy) { return copy.first.starts_with("install["); });
  read_install_sources(scenario, *files);
  drop_copies_with_secrets(scenario, *files);
  scenario.loaded.files = files;
}

std::string scenario_error(const Scenario& scenario, const std::string& field, const std::string& what) {
  const UserFiles* files = scenario.loaded.files.get();
  const Refusal refusal{Stage::sense, files != nullptr ? locate(files->document, field) : Position{}, field, what};
  return runtime::printable(ScenarioError(files != nullptr ? files->scenario_file : scenario.name + ".yaml", refusal).what());
}

std::string digest_name(const std::filesystem::path& file, const std::filesystem::path& folder) {
  return runtime::printable(file.lexically_normal().lexically_proximate(folder).string());
}

std::string digest_of_user_file(const std::filesystem::path& file) {
  std::error_code error;
  if (std::filesystem::is_directory(file, error)) return digest_of_folder(file);
  if (!std::filesystem::is_regular_file(file, error)) return "";
  // Files in /proc also have size 0, and reading them may never end.
  if (std::filesystem::file_size(file, error) == 0) return runtime::to_hex(runtime::sha256(""));
  if (std::filesystem::file_size(file, error) < stored_digest_bytes_min) return digest_of_contents(file);
  const runtime::StoredWork work("digest " + runtime::file_stamp(file));
  if (const Json stored = work.find(); stored.is_string()) return stored;
  std::string digest = digest_of_contents(file);
  if (!digest.empty()) work.keep(digest);
  return digest;
}

}  // namespace skidpad::scenario
