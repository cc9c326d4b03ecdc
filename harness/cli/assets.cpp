#include "harness/cli/assets.hpp"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <tuple>

#include "harness/cli/asset_folders.hpp"
#include "harness/cli/downloads/checksums.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/install/user_files.hpp"

extern char** environ;

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using cluster::Component;
using cluster::ComponentVersion;

constexpr std::string_view release_default = "v1.32.13";
constexpr std::size_t output_bytes_max = 1 << 20;

/// What a program printed on standard output and error, at most output_bytes_max of it.
struct Answer {
  std::string text;
  std::string trouble;  ///< why there is no answer; "" if there is one
};

Answer run_and_read(const std::string& path, const std::string& flag, std::chrono::milliseconds wait_max) {
  Answer answer;
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) return {"", std::string("no pipe: ") + std::strerror(errno)};
  posix_spawn_file_actions_t actions;
  posix_spawnattr_t attributes;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0);
  ::posix_spawn_file_actions_adddup2(&actions, ends[1], 1);
  ::posix_spawn_file_actions_adddup2(&actions, ends[1], 2);
  ::posix_spawnattr_init(&attributes);
  // A group of its own, so that a script dies with what it started.
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
  std::string program = path;
  std::string argument = flag;
  char* argv[] = {program.data(), argument.data(), nullptr};
  pid_t pid = 0;
  const int failure = ::posix_spawn(&pid, path.c_str(), &actions, &attributes, argv, environ);
  ::posix_spawn_file_actions_destroy(&actions);
  ::posix_spawnattr_destroy(&attributes);
  ::close(ends[1]);
  if (failure != 0) {
    ::close(ends[0]);
    return {"", std::string("cannot be run here: ") + std::strerror(failure)};
  }
  const auto due = std::chrono::steady_clock::now() + wait_max;
  bool in_time = true;
  for (;;) {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(due - std::chrono::steady_clock::now()).count();
    pollfd watched{ends[0], POLLIN, 0};
    const int ready = left > 0 ? ::poll(&watched, 1, static_cast<int>(left)) : 0;
    if (ready < 0 && errno == EINTR) continue;
    if (ready <= 0 || answer.text.size() >= output_bytes_max) {
      in_time = false;
      break;
    }
    char buffer[16384];
    const ssize_t count = ::read(ends[0], buffer, sizeof buffer);
    if (count <= 0) break;
    answer.text.append(buffer, static_cast<std::size_t>(count));
  }
  ::close(ends[0]);
  ::kill(-pid, SIGKILL);  // also where it closed its output and runs on
  int status = 0;
  while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) {
  }
  if (!in_time) answer.trouble = "did not answer " + flag + " within " + std::to_string(wait_max.count() / 1000) + " s";
  return answer;
}

/// The first words of an answer, for an error in one line.
std::string in_short(std::string text) {
  constexpr std::size_t shown_max = 80;
  const std::size_t end = text.find('\n');
  const bool cut = end != std::string::npos || text.size() > shown_max;
  text = text.substr(0, std::min(end, shown_max));
  for (char& c : text) {
    if (static_cast<unsigned char>(c) < 0x20 || static_cast<unsigned char>(c) >= 0x7f) c = '?';
  }
  return text.empty() ? "nothing" : "\"" + text + (cut ? " ..." : "") + "\"";
}

std::string trouble_with_file(const std::string& path) {
  struct stat facts {};
  if (::stat(path.c_str(), &facts) != 0) return std::strerror(errno);
  if (!S_ISREG(facts.st_mode)) return "is not a file";
  if (::access(path.c_str(), X_OK) != 0) return "is not executable";
  return "";
}

Component look_at(const std::string& option, const std::string& name, const std::string& path, std::chrono::milliseconds wait_max) {
  Component component;
  component.executable = path;
  component.owner = option;
  component.sha256 = sha256_of_file(path);
  // Before it is run for the first time.
  if (const std::string trouble = trouble_with_checksum(path, component.sha256); !trouble.empty()) throw UsageError(option + ": " + trouble);
  const ComponentVersion version = ask_version(option, name, path, wait_max);
  component.version = version.text;
  // What the table cannot know is asked of the binary itself.
  if (name == "kubemark" || !cluster::is_covered(name, version)) component.help_flags = cluster::flags_in_help(run_and_read(path, "--help", wait_max).text);
  return component;
}

/// Such a folder is there for upgrades of etcd.
bool holds_only_etcd(const AssetFolder& folder) {
  return folder.has("etcd") && std::ranges::count_if(cluster::swappable_components(), [&](const std::string& name) { return folder.has(name); }) == 1;
}

/// Without --release: our own release, or the only one there is; none if there are only etcds, and several.
std::optional<AssetFolder> choose_folder(const AssetOptions& options) {
  if (options.directory.empty()) return std::nullopt;
  if (!options.release.empty()) return asset_folder("--release", options.directory, options.release);
  const std::vector<AssetFolder> folders = asset_folders(options.directory);
  for (const AssetFolder& folder : folders) {
    if (folders.size() == 1 || folder.is_release(std::string(release_default))) return folder;
  }
  std::vector<AssetFolder> of_kubernetes = folders;
  std::erase_if(of_kubernetes, holds_only_etcd);
  if (of_kubernetes.empty()) return std::nullopt;
  if (of_kubernetes.size() == 1) return of_kubernetes.front();
  throw UsageError("--release is needed; " + options.directory + " holds " + listed_versions(folders));
}

/// From 3.5 on the data that a release's own tool makes holds more than what that of 3.4 makes. From 3.6 on only etcdutl makes any.
std::string missing_restore_tool(const Component& etcd) {
  const ComponentVersion version = cluster::parse_version(etcd.version).value();
  const fs::path folder = fs::path(etcd.executable).parent_path();
  std::error_code error;
  const bool by_etcdctl = std::tie(version.major, version.minor) < std::tuple(3, 6) && fs::exists(folder / "etcdctl", error);
  if (std::tie(version.major, version.minor) < std::tuple(3, 5) || by_etcdctl || fs::exists(folder / "etcdutl", error)) return "";
  return (folder / "etcdutl").string();
}

bool restores_etcd(const scenario::Scenario& scenario) {
  const auto etcd_operator = scenario.controllers.managed_etcd();
  return (etcd_operator && etcd_operator->auto_recover) || std::any_of(scenario.faults.begin(), scenario.faults.end(), [](const scenario::Fault& fault) {
           return fault.effects().has(history::Effect::restore_asked) || fault.settings.has("snapshot_before");
         });
}

constexpr const char* known_runtime_sockets[] = {"/run/containerd/containerd.sock", "/run/crio/crio.sock", "/var/run/cri-dockerd.sock"};

/// Why nothing listens on a socket; "" if something does.
std::string trouble_with_socket(const std::string& path) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  if (path.size() >= sizeof address.sun_path) return "its path is too long";
  std::memcpy(address.sun_path, path.c_str(), path.size());
  const int handle = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const bool answered = handle >= 0 && ::connect(handle, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
  const std::string why = answered ? "" : std::strerror(errno);
  if (handle >= 0) ::close(handle);
  return why;
}

constexpr char runtime_mend[] = "fix: start containerd (apt-get install containerd), or name its socket with --container-runtime-endpoint=unix:///PATH";
constexpr char what_a_runtime_shares[] =
    "its pods live where its container runtime lives, by default in the network and mounts of this host, and stay in it after the cluster is gone (crictl rmp -fa)";

}  // namespace

runtime::Result<ComponentVersion> try_version(const std::string& component, const std::string& path, std::chrono::milliseconds wait_max) {
  const auto refuse = [&](const std::string& why) { return runtime::Error(runtime::ErrorCode::invalid, path + ": " + why + "; expected a binary of " + component); };
  if (const std::string trouble = trouble_with_file(path); !trouble.empty()) return refuse(trouble);
  const Answer answer = run_and_read(path, "--version", wait_max);
  if (!answer.trouble.empty()) return refuse(answer.trouble);
  auto version = cluster::parse_version_output(component, answer.text);
  if (version) return version;
  return runtime::Error(runtime::ErrorCode::invalid,
                        path + " answered --version with " + in_short(answer.text) + "; expected \"" + std::string(cluster::version_form(component)) + "\"");
}

void show(const std::string& executable, driver::process::Programs& programs) {
  programs.visible_paths.push_back(executable);
  std::error_code error;
  const fs::path real = fs::canonical(executable, error);
  if (!error && real != executable) programs.visible_paths.push_back(real.string());
  programs.visible_paths.push_back(fs::path(executable).parent_path().string());
}

ComponentVersion ask_version(const std::string& option, const std::string& component, const std::string& path, std::chrono::milliseconds wait_max) {
  auto version = try_version(component, path, wait_max);
  if (!version) throw UsageError(option + ": " + component + ": " + version.error().message);
  return version.value();
}

std::string sha256_of_file(const std::string& path) { return scenario::digest_of_user_file(behind_launcher(path)); }

std::set<std::string> ask_help_flags(const std::string& path) { return cluster::flags_in_help(run_and_read(path, "--help", version_wait_max).text); }

Assets find_assets(const AssetOptions& options, std::chrono::milliseconds wait_max) {
  if (!options.release.empty() && !cluster::parse_version(options.release)) {
    throw UsageError("--release: \"" + options.release + "\" is not a version; expected one such as " + std::string(release_default));
  }
  Assets assets;
  assets.release = options.release.empty() ? std::string(release_default) : with_v(options.release);
  std::map<std::string, std::string> given;
  const auto& names = cluster::swappable_components();
  for (const std::string& text : options.components) {
    const std::size_t equal = text.find('=');
    const std::string name = text.substr(0, equal);
    if (equal == std::string::npos || equal + 1 == text.size()) throw UsageError("--component: \"" + text + "\"; expected NAME=PATH");
    if (std::find(names.begin(), names.end(), name) == names.end()) throw UsageError("--component: \"" + name + "\" cannot be swapped; expected " + runtime::joined(names, ", "));
    if (!given.emplace(name, fs::absolute(text.substr(equal + 1)).string()).second) throw UsageError("--component: " + name + " is given twice");
  }
  RuntimeEndpoint runtime;
  if (given.contains("kubelet")) runtime = find_runtime_endpoint(options.runtime_endpoint);
  if (!runtime.missing.empty()) throw UsageError("--component: kubelet: " + runtime.missing);
  if (const std::optional<AssetFolder> chosen = choose_folder(options)) {
    const fs::path& folder = chosen->path;
    for (const std::string& name : names) {
      if (!chosen->has(name) || given.contains(name)) continue;
      if (name == "kubelet" && chosen->is_shared && options.runtime_endpoint.empty()) {
        assets.notes.push_back((folder / name).string() + " is not used without --container-runtime-endpoint");
        continue;
      }
      if (name == "kubelet" && runtime.url.empty()) runtime = find_runtime_endpoint(options.runtime_endpoint);
      if (name == "kubelet" && !runtime.missing.empty()) {
        assets.notes.push_back((folder / name).string() + " is not used: " + runtime.missing);
        continue;
      }
      if (name == "kubemark" && options.hollow_nodes == 0) continue;
      assets.components[name] = look_at("--assets", name, (folder / name).string(), wait_max);
    }
    if (assets.components.empty() && given.empty() && assets.notes.empty()) {
      throw UsageError("--assets: " + folder.string() + " holds none of " + runtime::joined(names, ", "));
    }
    if (options.release.empty() && !holds_only_etcd(*chosen)) assets.release = with_v(chosen->version);
  }
  for (const auto& [name, path] : given) assets.components[name] = look_at("--component", name, path, wait_max);
  if (assets.components.contains("kubelet")) {
    assets.runtime_endpoint = runtime.url;
    assets.notes.push_back("kubelet: on " + std::string(runtime.url.find("${NAME}") == std::string::npos ? "worker-1" : "every worker") + ", over " + runtime.url + "; " +
                           what_a_runtime_shares);
  }
  if (const auto etcd = assets.components.find("etcd"); etcd != assets.components.end()) {
    assets.missing_restore_tool = missing_restore_tool(etcd->second);
    if (!assets.missing_restore_tool.empty()) assets.notes.push_back("etcd " + etcd->second.version + ": no snapshot can be restored, as " + assets.missing_restore_tool + " is missing");
  }
  for (const auto& [name, component] : assets.components) {
    const auto version = cluster::parse_version(component.version);
    if (cluster::is_covered(name, version.value())) continue;
    assets.notes.push_back(name + " " + component.version + ": its flags are known for " + std::string(cluster::covered_versions(name)) +
                           (component.help_flags.empty() ? "" : "; its own --help decides which are written"));
  }
  for (const auto& [name, path] : given) {
    // The machine's process table shows a program by its file.
    if (fs::path(path).filename() != name) assets.notes.push_back(name + ": faults find a process by its file's name; for them call " + path + " " + name + " (ln -s will do)");
  }
  assets.hollow_nodes = options.hollow_nodes;
  assets.hollow_proxies = options.hollow_proxies;
  if (options.hollow_proxies && (options.hollow_nodes == 0 || !assets.components.contains("kubemark"))) {
    throw UsageError("--hollow-proxies: needs --hollow-nodes and kubemark; expected DIR/<version>/kubemark in --assets or --component=kubemark=PATH");
  }
  return assets;
}

bool Assets::hollow_is_slow() const {
  const auto kubemark = components.find("kubemark");
  return hollow_nodes > 0 && kubemark != components.end() && !kubemark->second.help_flags.contains("node-lease-duration-seconds");
}

std::string profile_of(const Assets& assets, const std::string& asked, const std::string& ordinary) {
  if (asked.empty()) return assets.hollow_is_slow() ? "kubernetes" : needs_easing(assets) && ordinary == "fast" ? "eased" : ordinary;
  if (assets.hollow_is_slow() && asked != "kubernetes") {
    throw UsageError("--profile: " + asked + " is too quick for hollow nodes, whose Leases are renewed every 10 s; expected kubernetes");
  }
  return asked;
}

RuntimeEndpoint find_runtime_endpoint(const std::string& asked) {
  const char* variable = std::getenv("CONTAINER_RUNTIME_ENDPOINT");
  RuntimeEndpoint found;
  found.url = !asked.empty() ? asked : variable != nullptr ? variable : "";
  std::vector<std::string> tried;
  if (!found.url.empty()) {
    if (found.url.starts_with('/')) found.url = "unix://" + found.url;
    if (!found.url.starts_with("unix:///")) throw UsageError("--container-runtime-endpoint: \"" + found.url + "\"; expected unix:///PATH");
    std::string path = found.url.substr(7);
    if (const std::size_t at = path.find("${NAME}"); at != std::string::npos) path.replace(at, 7, "worker-1");
    tried.push_back(path);
  } else {
    tried.assign(std::begin(known_runtime_sockets), std::end(known_runtime_sockets));
  }
  for (const std::string& path : tried) {
    const std::string trouble = trouble_with_socket(path);
    if (trouble.empty()) {
      if (found.url.empty()) found.url = "unix://" + path;
      found.missing.clear();
      return found;
    }
    found.missing += (found.missing.empty() ? "" : ", ") + path + " (" + trouble + ")";
  }
  found.missing = "a real kubelet needs a container runtime, and none answers: tried " + found.missing + "; " + runtime_mend;
  return found;
}

void apply(const Assets& assets, driver::process::Programs& programs) {
  programs.container_runtime_endpoint = assets.runtime_endpoint;
  programs.hollow_nodes = assets.hollow_nodes;
  programs.hollow_proxies = assets.hollow_proxies;
  if (!assets.runtime_endpoint.empty()) programs.visible_paths.push_back(fs::path(assets.runtime_endpoint.substr(7)).parent_path().string());
  for (const auto& [name, component] : assets.components) {
    programs.components[name == "kubelet" ? std::string(cluster::real_kubelet_component) : name] = component;
    show(component.executable, programs);
  }
  Component& etcd = programs.components["etcd"];
  if (etcd.executable.empty()) return;
  if (!etcd.foreign()) {
    etcd.owner = "host";
    etcd.version = ask_version("etcd on PATH", "etcd", etcd.executable, version_wait_max).text;
    return;
  }
  // A release's own tool restores its snapshots; etcdctl names the folder of both. Only etcd 3.4 can do with the host's.
  const fs::path folder = fs::path(etcd.executable).parent_path();
  std::error_code error;
  if (!assets.missing_restore_tool.empty() || fs::exists(folder / "etcdctl", error) || fs::exists(folder / "etcdutl", error)) programs.etcdctl = (folder / "etcdctl").string();
}

std::vector<std::string> arguments_of(const AssetOptions& options) {
  std::vector<std::string> arguments;
  if (!options.release.empty()) arguments.push_back("--release=" + options.release);
  if (!options.directory.empty()) arguments.push_back("--assets=" + fs::absolute(options.directory).string());
  for (const std::string& component : options.components) {
    const std::size_t path = component.find('=') + 1;
    arguments.push_back("--component=" + component.substr(0, path) + fs::absolute(component.substr(path)).string());
  }
  if (!options.runtime_endpoint.empty()) arguments.push_back("--container-runtime-endpoint=" + options.runtime_endpoint);
  if (options.hollow_nodes > 0) arguments.push_back("--hollow-nodes=" + std::to_string(options.hollow_nodes));
  if (options.hollow_proxies) arguments.emplace_back("--hollow-proxies");
  return arguments;
}

std::string misfit(const Assets& assets, const scenario::Scenario& scenario) {
  if (!assets.missing_restore_tool.empty() && restores_etcd(scenario)) {
    const Component& etcd = assets.components.at("etcd");
    return etcd.owner + ": etcd: the scenario restores a snapshot, and etcd " + etcd.version + " needs its own etcdutl for that; expected " + assets.missing_restore_tool;
  }
  const auto apiserver = assets.components.find("kube-apiserver");
  if (!scenario.topology.etcd_in_pods || apiserver == assets.components.end()) return "";
  const ComponentVersion version = cluster::parse_version(apiserver->second.version).value();
  if (std::tie(version.major, version.minor) >= std::tuple(1, 29)) return "";
  return apiserver->second.owner + ": kube-apiserver: the scenario runs etcd in pods with a sidecar, which " + apiserver->second.version + " does not know; expected v1.29 or later";
}

void offer_etcd_releases(const AssetOptions& options, Assets& assets, driver::process::Programs& programs) {
  const Component in_use = programs.components["etcd"];
  if (in_use.executable.empty()) return;
  programs.etcd_releases[in_use.version] = in_use;
  const auto offer = [&](const std::string& owner, const std::string& path) {
    if (path.empty() || path == in_use.executable) return;
    const std::string altered = trouble_with_checksum(path, sha256_of_file(path));
    const auto version = altered.empty() ? try_version("etcd", path, version_wait_max) : runtime::Error(runtime::ErrorCode::invalid, altered);
    if (!version) {
      assets.notes.push_back(version.error().message + "; it is not offered for upgrades");
      return;
    }
    Component release;
    release.executable = path;
    release.owner = owner;
    release.version = version.value().text;
    if (programs.etcd_releases.try_emplace(release.version, release).second) show(path, programs);
  };
  offer("host", find_etcd());
  if (options.directory.empty()) return;
  for (const AssetFolder& folder : asset_folders(options.directory)) {
    if (folder.has("etcd")) offer("--assets", folder.path / "etcd");
  }
}

bool needs_easing(const Assets& assets) {
  return std::any_of(assets.components.begin(), assets.components.end(), [](const auto& entry) { return entry.first != "etcd"; });
}

void tell_foreign(const Assets& assets) {
  for (const auto& [name, component] : assets.components) {
    std::fprintf(stderr, "binary: %s %s (%s) %s\n", name.c_str(), runtime::printable(component.version).c_str(), component.owner.c_str(), runtime::printable(component.executable).c_str());
  }
  for (const std::string& note : assets.notes) std::fprintf(stderr, "note: %s\n", runtime::printable(note).c_str());
}

bool tell_failure(driver::Driver& driver) {
  const auto& failure = driver.component_failure();
  if (!failure) return false;
  std::fprintf(stderr, "error: %s\n", runtime::printable(failure->headline).c_str());
  for (const std::string& line : failure->log_end) std::fprintf(stderr, "    %s\n", runtime::printable(line).c_str());
  return true;
}

std::map<std::string, history::Binary> binaries_of(const driver::process::Programs& programs, const std::string& release) {
  std::map<std::string, history::Binary> binaries;
  std::map<fs::path, std::string> digests;  // our components are links to one large file
  for (const auto& [name, component] : programs.components) {
    std::error_code error;
    if (component.executable.empty() || !fs::exists(component.executable, error)) continue;
    // Ours stand for the release where they have a namesake in Kubernetes; the others are this build's.
    const bool namesake = name.starts_with("kube");
    history::Binary& binary = binaries[name];
    binary.owner = component.owner;
    binary.version = !component.version.empty() ? component.version : namesake ? release : version;
    binary.path = component.executable;
    std::string& digest = digests[fs::canonical(component.executable)];
    if (digest.empty()) digest = component.sha256.empty() ? sha256_of_file(component.executable) : component.sha256;
    binary.sha256 = digest;
  }
  return binaries;
}

int tell_assets(const std::string& directory) {
  int code = 0;
  for (const AssetFolder& folder : asset_folders(directory)) {
    const std::string& version = folder.version;
    for (const std::string& name : cluster::swappable_components()) {
      if (!folder.has(name)) continue;
      const std::string path = folder.path / name;
      const std::string sha256 = sha256_of_file(path), altered = trouble_with_checksum(path, sha256);
      const auto found = altered.empty() ? try_version(name, path, version_wait_max) : runtime::Error(runtime::ErrorCode::invalid, altered);
      if (!found) {
        std::printf("%-8s %-26s %s\n", "bad", runtime::printable((version + "/" + name)).c_str(), runtime::printable(found.error().message).c_str());
        code = 1;
        continue;
      }
      std::string detail = found.value().text + ", sha256 " + sha256.substr(0, 12);
      const RuntimeEndpoint runtime = name == "kubelet" && !folder.is_shared ? find_runtime_endpoint("") : RuntimeEndpoint();
      if (!runtime.missing.empty()) {
        std::printf("%-8s %-26s %s; %s\n", "limited", runtime::printable((version + "/" + name)).c_str(), runtime::printable(detail).c_str(), runtime.missing.c_str());
        continue;
      }
      if (name == "kubelet") detail += folder.is_shared ? "; used only with --container-runtime-endpoint" : "; for worker-1, over " + runtime.url;
      else if (name == "kubemark") detail += "; for --hollow-nodes";
      if (!cluster::is_covered(name, found.value())) detail += "; its flags are known for " + std::string(cluster::covered_versions(name));
      std::printf("%-8s %-26s %s\n", "ok", runtime::printable((version + "/" + name)).c_str(), runtime::printable(detail).c_str());
    }
  }
  return code;
}

}  // namespace skidpad::cli
