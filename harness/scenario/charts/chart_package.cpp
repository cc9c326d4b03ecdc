#include "harness/scenario/charts/chart_package.hpp"

#include <re2/re2.h>

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>

#include "harness/runtime/real/scratch_folder.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/yaml.hpp"
#include "harness/scenario/install/renderers.hpp"

namespace skidpad::scenario {
namespace chart_packages {
namespace {

namespace fs = std::filesystem;

[[noreturn]] void refuse(const std::string& where, const std::string& what) { throw UsageError(where + ": " + what); }

/// Helm also takes a `v` in front, and fewer than three numbers.
const RE2& version_pattern() {
  static const RE2 pattern(R"(v?(\d+(?:\.\d+){0,2})(?:-([\w.-]+))?(?:\+[\w.-]+)?)");
  return pattern;
}

struct SemanticVersion {
  /// Numbers come before words, and the shorter number is the smaller.
  using Part = std::tuple<bool, std::size_t, std::string>;
  std::vector<Part> numbers;
  bool is_release = true;
  std::vector<Part> pre_release;

  explicit SemanticVersion(const std::string& text) {
    std::string core, suffix;
    RE2::FullMatch(text, version_pattern(), &core, &suffix);
    numbers = parts_of(core);
    numbers.resize(3, {false, 0, ""});
    is_release = suffix.empty();
    pre_release = parts_of(suffix);
  }
  auto order() const { return std::tie(numbers, is_release, pre_release); }

  static std::vector<Part> parts_of(const std::string& text) {
    std::vector<std::string> words;
    boost::split(words, text, boost::is_any_of("."));
    std::vector<Part> parts;
    for (std::string& word : words) {
      const bool is_word = word.find_first_not_of("0123456789") != std::string::npos;
      if (!is_word) word.erase(0, word.find_first_not_of('0'));
      parts.emplace_back(is_word, is_word ? 0 : word.size(), word);
    }
    return parts;
  }
};

/// Reads the fields as they are written, because YAML would read 1.10 as a number.
ChartIdentity identity_in(const std::string& text, const std::string& where) {
  const auto tree = runtime::parse_yaml_as_written(text);
  if (!tree) refuse(where, tree.error().message);
  const auto field = [&](const std::string& key, const RE2& form, const std::string& example) {
    const runtime::YamlValue* value = tree.value().find_value(key);
    if (value != nullptr && value->is_scalar() && RE2::FullMatch(value->text, form)) return value->text;
    const std::string line = std::to_string(value == nullptr ? 1 : value->position.line);
    refuse(where + ":" + line, key + ": is missing or invalid; expected one such as " + example);
  };
  static const RE2 name(R"(\w[\w.-]{0,249})");
  return {field("name", name, "shop"), field("version", version_pattern(), "1.4.0")};
}

bool is_chart_folder(const fs::path& path) {
  std::error_code ignored;
  return fs::is_regular_file(path / "Chart.yaml", ignored);
}

/// Packages are opened only if their file name fits, since a repository may have thousands.
void collect_charts(const fs::path& folder, const std::string& name, int depth, std::vector<fs::path>& found, bool& has_any) {
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    const std::string file = entry.path().filename();
    if (file.starts_with('.')) continue;
    const bool is_folder = is_chart_folder(entry.path()), is_package = file.ends_with(".tgz") || file.ends_with(".tar.gz");
    has_any |= is_folder || is_package;
    if (is_folder || (is_package && file.starts_with(name))) found.push_back(entry.path());
    else if (depth > 1 && entry.is_directory(error)) collect_charts(entry.path(), name, depth - 1, found, has_any);
  }
}

std::vector<fs::path> charts_in(const fs::path& published, const std::string& name) {
  std::error_code error;
  if (!fs::exists(published, error)) refuse(published, "does not exist; expected a folder with the published packages");
  if (!fs::is_directory(published, error) || is_chart_folder(published)) return {published};
  std::vector<fs::path> found;
  bool has_any = false;
  collect_charts(published, name, 3, found, has_any);
  for (const fs::directory_entry& entry : fs::directory_iterator(published, error)) {
    if (has_any || entry.path().filename().string().starts_with('.')) continue;
    refuse(published, "has files, but no chart; expected the published packages themselves, or an empty folder before the first release");
  }
  std::ranges::sort(found);
  return found;
}

}  // namespace
}  // namespace chart_packages

std::string ChartPackage::digest_of_files() const {
  std::string lines;
  for (const auto& [name, text] : files) lines += runtime::to_hex(runtime::sha256(text)) + "  " + name + "\n";
  return runtime::to_hex(runtime::sha256(lines));
}

ChartPackage parse_package(std::string bytes, const std::string& where) {
  using chart_packages::refuse;
  const std::string expected = "; expected a package from `helm package`";
  auto archived = runtime::read_archive(bytes, {.bytes_max = chart_bytes_max});
  if (!archived) refuse(where, archived.error().message + expected);
  ChartPackage package{.bytes = std::move(bytes)};
  std::string top;
  for (auto& [path, text] : archived.value()) {
    if (top.empty()) top = path.substr(0, path.find('/')) + "/";
    if (!path.starts_with(top)) refuse(where, "has " + path + " outside the chart's folder" + expected);
    if (path.find_first_of("\n\r\\") != std::string::npos) refuse(where, "has a line break or a backslash in a file's name" + expected);
    package.files[path.substr(top.size())] = std::move(text);
  }
  if (!package.files.contains("Chart.yaml")) refuse(where, "has no Chart.yaml" + expected);
  package.identity = chart_packages::identity_in(package.files.at("Chart.yaml"), where + ": Chart.yaml");
  return package;
}

ChartPackage read_package(const std::filesystem::path& chart) {
  std::error_code ignored;
  if (!std::filesystem::is_directory(chart, ignored)) return parse_package(read_manifest_bytes(chart), chart);
  const ChartIdentity identity = identity_of_chart(chart);
  const runtime::ScratchFolder scratch;
  const auto packed = output_of_renderer({"helm", "package", "--destination=" + scratch.path(), "--", chart});
  if (!packed) chart_packages::refuse(chart, packed.error().message);
  return parse_package(read_manifest_bytes(scratch.path() + "/" + identity.package_name()), chart);
}

ChartIdentity identity_of_chart(const std::filesystem::path& chart) {
  std::error_code ignored;
  if (!std::filesystem::is_directory(chart, ignored)) return read_package(chart).identity;
  if (!chart_packages::is_chart_folder(chart)) chart_packages::refuse(chart, "has no Chart.yaml; expected a chart's folder or package");
  return chart_packages::identity_in(read_manifest_bytes(chart / "Chart.yaml"), chart / "Chart.yaml");
}

bool is_earlier_version(const std::string& version, const std::string& than) {
  using chart_packages::SemanticVersion;
  return SemanticVersion(version).order() < SemanticVersion(than).order();
}

std::optional<std::filesystem::path> find_earlier_chart(const std::filesystem::path& published, const ChartIdentity& chart) {
  using chart_packages::SemanticVersion;
  std::optional<std::filesystem::path> found;
  SemanticVersion newest("0");
  for (const std::filesystem::path& path : chart_packages::charts_in(published, chart.name)) {
    const ChartIdentity other = identity_of_chart(path);
    if (other.name != chart.name || !is_earlier_version(other.version, chart.version)) continue;
    const SemanticVersion version(other.version);
    if (found && std::pair(version.is_release, version.order()) <= std::pair(newest.is_release, newest.order())) continue;
    found = path;
    newest = version;
  }
  return found;
}

}  // namespace skidpad::scenario
