#include "harness/bundle/bundle.hpp"

#include <filesystem>
#include <fstream>
#include <sstream>

#include "harness/bundle/bundle_format.hpp"
#include "harness/history/codec.hpp"
#include "harness/history/fields.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/real/own_file.hpp"

namespace skidpad::bundle {
namespace {

namespace fs = std::filesystem;
using history::Fields;

constexpr std::string_view manifest_name = "bundle.json", readme_name = "README.txt", run_folder = "run/";

std::string bytes_of(const fs::path& path) {
  std::ifstream file(path, std::ios::binary);
  std::ostringstream bytes;
  if (file.peek() != std::ifstream::traits_type::eof()) bytes << file.rdbuf();
  if (!file && !file.eof()) throw UsageError(path.string() + ": cannot read");
  return std::move(bytes).str();
}

/// Regular files only: a symlink would lead outside the run.
Files files_below(const fs::path& directory) {
  Files files;
  std::uint64_t size = 0;
  for (fs::recursive_directory_iterator at(directory), end; at != end; ++at) {
    const std::string name = fs::relative(at->path(), directory).string();
    if (at->is_symlink() || name == "cluster") {
      if (at->is_directory()) at.disable_recursion_pending();
      continue;
    }
    if (!at->is_regular_file()) continue;
    size += at->file_size();
    if (size > unpacked_bytes_max / 2) {
      throw UsageError(directory.string() + ": holds more than " + std::to_string(unpacked_bytes_max >> 21) +
                       " MiB; expected less: logs/ is not needed to repeat a run, and may be removed");
    }
    files[name] = bytes_of(at->path());
  }
  return files;
}

/// A scenario's file is named after the scenario, or `skidpad run` refuses it.
std::string scenario_name(const history::Header& header) { return header.scenario + ".yaml"; }

std::string verdict_in(const Files& run) {
  const auto result = run.find(history::file_name::result);
  const auto json = result == run.end() ? runtime::Result<Json>(Json()) : runtime::parse_json(result->second);
  return json ? runtime::text_at(json.value(), {"verdict"}) : "";
}

std::string readme_of(const Bundle& bundle) {
  return "A run of skidpad: " + bundle.header.scenario + " on driver " + bundle.header.driver + ", seed " +
         std::to_string(bundle.header.seed) + ", verdict " + (bundle.verdict.empty() ? "none" : bundle.verdict) +
         ".\n\nrun/report.html   what happened\nrun/              everything that was recorded\n" + scenario_name(bundle.header) +
         "  the scenario as it ran\nbundle.json       versions, digests, the machine\n\n"
         "Repeat it:        skidpad replay FILE     (the archive this came from)\nJudge it again:   skidpad check run\n";
}

std::string manifest_of(const Bundle& bundle) {
  nlohmann::ordered_json json;
  json["format"] = "skidpad-bundle";
  json["format_version"] = format_version;
  json["scenario"] = bundle.header.scenario;
  json["driver"] = bundle.header.driver;
  json["seed"] = bundle.header.seed;
  json["verdict"] = bundle.verdict;
  json["repeat_command"] = bundle.header.repeat_command;
  json["skidpad_version"] = bundle.place.skidpad_version;
  json["skidpad_sha256"] = bundle.place.skidpad_sha256;
  json["skidpad_is_later"] = bundle.skidpad_is_later;
  json["scenario_is_later"] = bundle.scenario_is_later;
  json["machine"] = bundle.place.machine;
  json["versions"] = bundle.header.versions;
  json["binaries"] = history::to_json(bundle.header.binaries);
  if (!bundle.header.files.empty()) json["scenario_files"] = bundle.header.files;
  json["files"] = nlohmann::ordered_json::object();
  json["files"][scenario_name(bundle.header)] = runtime::to_hex(runtime::sha256(bundle.scenario));
  for (const auto& [name, bytes] : bundle.run) json["files"][std::string(run_folder) + name] = runtime::to_hex(runtime::sha256(bytes));
  return history::dump(json, 2) + "\n";
}

/// The archive's top-level folder, with its slash. An archive that somebody repacked may have none.
std::string folder_of(const Files& files, const std::string& file) {
  for (const auto& [path, bytes] : files) {
    const std::size_t slash = path.find('/');
    if (path == manifest_name) return "";
    if (slash != std::string::npos && path.substr(slash + 1) == manifest_name) return path.substr(0, slash + 1);
  }
  throw UsageError(file + ": holds no bundle.json; expected a file that `skidpad bundle` wrote");
}

/// Takes a file that the manifest lists. Throws UsageError if it is missing or its checksum differs.
std::string take(Files& files, const std::string& path, const std::string& sha256, const std::string& file) {
  const auto found = files.find(path);
  if (found == files.end()) throw UsageError(file + ": " + path + " is missing");
  if (runtime::to_hex(runtime::sha256(found->second)) != sha256) {
    throw UsageError(file + ": " + path + " was altered: it is not what bundle.json says");
  }
  return std::move(found->second);
}

}  // namespace

std::string name_of(const history::Header& header) { return header.scenario + "-" + header.driver + "-" + std::to_string(header.seed); }

Bundle make_bundle(const std::string& directory, Place place) {
  history::expect_run_directory(directory);
  std::error_code error;
  Bundle bundle;
  bundle.place = std::move(place);
  bundle.run = files_below(directory);
  const std::string header_path = directory + "/" + history::file_name::header;
  bundle.header = history::decode_header(history::read_file(header_path), header_path);
  bundle.verdict = verdict_in(bundle.run);
  if (const auto kept = bundle.run.find(history::file_name::scenario); kept != bundle.run.end()) {
    bundle.scenario = kept->second;
  } else {
    const std::string& file = bundle.header.scenario_file;
    if (!fs::is_regular_file(file, error)) {
      throw UsageError(directory + ": the run kept no scenario.yaml, and its scenario " + file +
                       " is gone; put the file there to pack the run");
    }
    bundle.scenario = bytes_of(file);
    bundle.scenario_is_later = true;
  }
  const auto built = fs::last_write_time(runtime::own_file(), error);
  bundle.skidpad_is_later = !error && built > fs::last_write_time(header_path, error) && !error;
  return bundle;
}

std::string encode(const Bundle& bundle) {
  const std::string folder = name_of(bundle.header) + "/";
  Files files;
  files[folder + std::string(manifest_name)] = manifest_of(bundle);
  files[folder + std::string(readme_name)] = readme_of(bundle);
  files[folder + scenario_name(bundle.header)] = bundle.scenario;
  for (const auto& [name, bytes] : bundle.run) files[folder + std::string(run_folder) + name] = bytes;
  return runtime::pack_archive(files);
}

Bundle read_bundle(const std::string& file) {
  std::error_code error;
  if (!fs::exists(file, error)) throw UsageError(file + ": no such file");
  if (!fs::is_regular_file(file, error)) throw UsageError(file + ": is not a file; expected one that `skidpad bundle` wrote");
  if (fs::file_size(file, error) > unpacked_bytes_max) throw UsageError(file + ": is larger than any bundle");
  const std::string bytes = bytes_of(file);
  if (!bytes.starts_with("\x1f\x8b")) {
    throw UsageError(file + ": is not a gzip-compressed archive; expected a file that `skidpad bundle` wrote");
  }
  auto unpacked = runtime::read_archive(bytes, {.bytes_max = unpacked_bytes_max});
  if (!unpacked) throw UsageError(file + ": " + unpacked.error().message);
  Files files = std::move(unpacked.value());
  const std::string folder = folder_of(files, file), where = file + ": " + std::string(manifest_name);
  const auto json = runtime::parse_json(files.at(folder + std::string(manifest_name)), 100);
  if (!json) throw UsageError(where + ": " + json.error().message);
  Fields fields(json.value(), where);
  if (fields.text("format") != "skidpad-bundle") fields.refuse("format", "expected skidpad-bundle");
  if (fields.integer("format_version", 1, 1'000'000) > format_version) {
    fields.refuse("format_version", "comes from a newer skidpad; expected at most " + std::to_string(format_version));
  }
  Bundle bundle;
  bundle.verdict = fields.text_or("verdict", "");
  bundle.place = {fields.text_or("skidpad_version", ""), fields.text_or("skidpad_sha256", ""), fields.text_or("machine", "")};
  bundle.skidpad_is_later = fields.boolean_or("skidpad_is_later", false);
  bundle.scenario_is_later = fields.boolean_or("scenario_is_later", false);
  for (const auto& [path, sha256] : fields.text_map_or_empty("files")) {
    std::string bytes = take(files, folder + path, sha256, file);
    if (path.starts_with(run_folder)) bundle.run[path.substr(run_folder.size())] = std::move(bytes);
    else bundle.scenario = std::move(bytes);
  }
  const auto header = bundle.run.find(history::file_name::header);
  if (header == bundle.run.end() || bundle.scenario.empty()) throw UsageError(where + ": files: names no run/run.json or no scenario");
  bundle.header = history::decode_header(header->second, file + ": run/run.json");
  if (name_of(bundle.header).find_first_of(std::string_view("/\0", 2)) != std::string::npos) {
    throw UsageError(file + ": run/run.json: scenario, driver: are no names");
  }
  return bundle;
}

}  // namespace skidpad::bundle
