#include "harness/cli/catalog/catalog_copy.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <thread>

#include "harness/catalog/source.hpp"
#include "harness/driver/process/process_table.hpp"
#include "harness/driver/process/supervisor.hpp"
#include "harness/driver/process/system_call.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"

extern char** environ;

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using namespace std::chrono_literals;

constexpr char copy_suffix[] = ".catalog";  ///< no cluster may have such a name
constexpr auto renewal_interval = 30s;
constexpr char catalog_source_file[] = "/source.json", catalog_state_file[] = "/state.json", catalog_log_file[] = "/follower.log",
               fetched_folder[] = "/fetched";

Json json_of(const catalog::Location& location) {
  return {{"kind", static_cast<int>(location.kind)},
          {"address", location.address},
          {"user", location.user},
          {"password", location.password},
          {"branch", location.branch}};
}

catalog::Location location_from(const Json& json) {
  const auto text = [&json](std::string_view key) { return runtime::text_at(json, {key}); };
  return {static_cast<catalog::SourceKind>(runtime::integer_at(json, {"kind"})), text("address"), text("user"), text("password"),
          text("branch")};
}

bool is_snapshot(const std::string& name) { return !name.empty() && name.find_first_not_of("0123456789") == std::string::npos; }

/// Writes the new copy beside the current one, and then replaces that atomically. A reader may still be using the previous copy.
void exchange_copy(const std::string& directory, const std::string& fetched) {
  std::vector<unsigned long> numbers;
  for (const fs::directory_entry& entry : fs::directory_iterator(directory)) {
    if (is_snapshot(entry.path().filename())) numbers.push_back(std::stoul(entry.path().filename()));
  }
  std::sort(numbers.begin(), numbers.end());
  const fs::path root = directory, next = root / std::to_string(numbers.empty() ? 1 : numbers.back() + 1);
  fs::create_directory(next);
  for (const fs::directory_entry& entry : fs::directory_iterator(fetched)) {
    if (entry.path().filename() != ".git") {
      fs::copy(entry.path(), next / entry.path().filename(), fs::copy_options::recursive | fs::copy_options::skip_symlinks);
    }
  }
  fs::remove(root / "next");
  fs::create_directory_symlink(next.filename(), root / "next");
  fs::rename(root / "next", root / "current");
  for (std::size_t i = 0; i + 1 < numbers.size(); ++i) fs::remove_all(root / std::to_string(numbers[i]));
}

class CopiedSource {
 public:
  CopiedSource(const catalog::Location& location, std::string directory)
      : directory_(std::move(directory)),
        runtime_(options()),
        source_(runtime_, {.location = location, .cache = directory_ + fetched_folder, .ca_pem = "", .time_max = 5min}),
        address_(location.address) {}

  /// Returns why it failed; "" if it did not.
  std::string look() {
    runtime_.run_until_complete(source_.look());
    const catalog::SourceState& state = source_.state();
    if (!state.away_since) exchange_copy(directory_, source_.folder());
    const Json told = {
        {"address", address_}, {"why", state.why}, {"away_since", state.away_since ? runtime::format_rfc3339(*state.away_since) : ""}};
    (void)runtime_.disk().write_atomically(directory_ + catalog_state_file, told.dump() + "\n", 0644);
    return state.away_since ? state.why : "";
  }

 private:
  static runtime::RealRuntimeOptions options() {
    runtime::RealRuntimeOptions options;
    options.stops_on_signal = true;
    options.log_level = runtime::LogLevel::error;
    return options;
  }

  std::string directory_;
  runtime::RealRuntime runtime_;
  catalog::CatalogSource source_;
  std::string address_;
};

/// The tag that identifies the copy's processes.
std::string tag_of(const std::string& directory) { return "catalog-copy:" + directory; }

}  // namespace

catalog::Location locate_catalog(const std::string& text, const std::string& branch, const std::string& option) {
  std::error_code ignored;
  const bool is_here = fs::exists(text, ignored);
  const fs::path path = is_here ? fs::absolute(text).lexically_normal() : fs::path();
  auto location = catalog::read_location(is_here ? path.string() : text, branch);
  if (!location) throw UsageError(option + ": " + location.error().message);
  const bool is_bare_repository = is_here && fs::exists(path / "HEAD", ignored) && fs::exists(path / "objects", ignored);
  if (is_bare_repository) location.value().kind = catalog::SourceKind::git;
  return std::move(location.value());
}

CatalogCopy::CatalogCopy(const std::string& cluster) : cluster_(cluster), directory_(cluster + copy_suffix) {}

void CatalogCopy::make(const catalog::Location& location) const {
  remove();
  fs::create_directories(directory_);
  try {
    runtime::RealDisk disk;
    auto written = disk.write_atomically(directory_ + catalog_source_file, json_of(location).dump() + "\n", 0600);
    const std::string why = written ? CopiedSource(location, directory_).look() : written.error().message;
    if (!why.empty()) throw UsageError("--catalog: " + why);
  } catch (...) {
    remove();
    throw;
  }
}

void CatalogCopy::follow(const std::string& executable) const {
  std::vector<std::string> texts{executable, follow_verb, cluster_};
  std::vector<char*> arguments, variables;
  for (std::string& text : texts) arguments.push_back(text.data());
  arguments.push_back(nullptr);
  std::string tag = std::string(driver::process::tag_variable) + "=" + tag_of(directory_);
  for (char** variable = environ; *variable != nullptr; ++variable) variables.push_back(*variable);
  variables.push_back(tag.data());
  variables.push_back(nullptr);
  const std::string log = directory_ + catalog_log_file;
  posix_spawn_file_actions_t actions;
  posix_spawnattr_t attributes;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0);
  ::posix_spawn_file_actions_addopen(&actions, 1, log.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0644);
  ::posix_spawn_file_actions_adddup2(&actions, 1, 2);
  ::posix_spawnattr_init(&attributes);
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);  // keeps the terminal's Ctrl-C away from it
  pid_t pid = 0;
  const int failure = ::posix_spawn(&pid, executable.c_str(), &actions, &attributes, arguments.data(), variables.data());
  ::posix_spawn_file_actions_destroy(&actions);
  ::posix_spawnattr_destroy(&attributes);
  if (failure != 0) throw std::runtime_error("following the catalog: " + std::string(std::strerror(failure)));
}

int CatalogCopy::keep_up_to_date() const {
  runtime::RealDisk disk;
  const auto text = disk.read(directory_ + catalog_source_file, 1 << 20);
  const auto json = runtime::parse_json(text ? text.value() : "");
  if (!json) return 2;
  CopiedSource source(location_from(json.value()), directory_);
  for (bool is_up = false;;) {
    for (auto waited = 0s; waited < renewal_interval; waited += 1s) {
      std::this_thread::sleep_for(1s);
      const bool was_up = std::exchange(is_up, driver::process::read_supervisor_state(cluster_).has_value());
      if (was_up && !is_up) return 0;
    }
    if (!is_up) return 0;  // the cluster is not going to come up
    (void)source.look();
  }
}

void CatalogCopy::remove() const {
  const auto followers = [this] { return driver::process::descendants_and_tagged(-1, tag_of(directory_)); };
  (void)driver::process::kill_until_gone(followers, 5s);
  const auto removed = driver::process::remove_tree(directory_);
  if (!removed) throw std::runtime_error(removed.error().message);
}

std::string CatalogCopy::state() const {
  runtime::RealDisk disk;
  const auto text = disk.read(directory_ + catalog_state_file, 1 << 20);
  const auto json = runtime::parse_json(text ? text.value() : "");
  if (!json) return "";
  const std::string since = runtime::text_at(json.value(), {"away_since"});
  return runtime::text_at(json.value(), {"address"}) +
         (since.empty() ? "" : ", out of reach since " + since + ": " + runtime::text_at(json.value(), {"why"}));
}

}  // namespace skidpad::cli
