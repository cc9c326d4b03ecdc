#include "fakes/kubelet/user_container.hpp"

#include <filesystem>

#include "harness/client/kubernetes/object.hpp"
#include "harness/client/kubernetes/quantity.hpp"
#include "harness/runtime/mounting_process.hpp"

namespace skidpad::fakes::kubelet {
namespace {

using client::machines::ContainerLaunch;
using client::machines::ContainerMount;
using runtime::list_at;
using runtime::text_at;

std::vector<std::string> expanded_words(const Json& container, std::string_view field, const Environment& environment) {
  std::vector<std::string> list;
  for (const Json& word : list_at(container, {field})) {
    if (word.is_string()) list.push_back(expand(word.get<std::string>(), environment));
  }
  return list;
}

void append_words(std::vector<std::string>& to, const std::vector<std::string>& more) { to.insert(to.end(), more.begin(), more.end()); }

/// Such as `sh -ec SCRIPT`.
bool is_inline_script(const std::vector<std::string>& line) {
  const std::string shell = runtime::file_name(line.front());
  const auto has_script = [](const std::string& word) {
    return word.starts_with('-') && !word.starts_with("--") && word.find('c') != std::string::npos;
  };
  return (shell == "sh" || shell == "bash" || shell == "dash") && std::ranges::any_of(line, has_script);
}

void choose_command(const Json& container, const Image& image, ContainerLaunch& launch) {
  std::vector<std::string> arguments;
  std::vector<std::string>& line = launch.command;
  if (image.substitute == nullptr || !image.substitute->replaces_arguments) {
    line = expanded_words(container, "command", launch.environment);
    arguments = expanded_words(container, "args", launch.environment);
  }
  if (image.substitute == nullptr) {
    const CommandLine bundled = command_line(image, line, arguments);
    line = {bundled.executable};
    return append_words(line, bundled.arguments);
  }
  for (const std::string& word : image.substitute->arguments) arguments.push_back(expand(word, launch.environment));
  if (line.empty()) {
    line =
        image.kind == ImageKind::program && !image.executable.empty() ? std::vector{image.executable} : image.substitute->config.entrypoint;
    const std::size_t added = image.substitute->replaces_arguments ? 0 : image.substitute->arguments.size();
    if (arguments.size() == added) append_words(line, image.substitute->config.command);
  }
  append_words(line, arguments);
  launch.programs = image.substitute->folder;
  if (image.kind == ImageKind::program && launch.programs.empty() && !is_inline_script(line)) {
    launch.replaced_word = std::exchange(line.front(), image.executable);
  }
}

/// The container's setting, or else the pod's.
const Json& security_setting(const Json& pod, const Json& container, std::string_view name) {
  const Json& own = runtime::find(container, {"securityContext", name});
  return own.is_null() ? runtime::find(pod, {"spec", "securityContext", name}) : own;
}

runtime::Result<void> choose_user(const ContainerSite& site, const Image& image, ContainerLaunch& launch) {
  const bool is_non_root = security_setting(site.pod, site.container, "runAsNonRoot") == true;
  // A bare program has no image to name a user, so it gets the user of distroless images.
  std::string user = is_non_root ? "65532:65532" : "";
  if (image.kind == ImageKind::archive) user = image.substitute->config.user;
  if (const Json& named = security_setting(site.pod, site.container, "runAsUser"); named.is_number_integer()) user = named.dump();
  launch.user = user.substr(0, user.find(':'));
  if (launch.user != user) launch.group = user.substr(launch.user.size() + 1);
  if (const Json& named = security_setting(site.pod, site.container, "runAsGroup"); named.is_number_integer()) launch.group = named.dump();
  for (const Json& group : list_at(site.pod, {"spec", "securityContext", "supplementalGroups"})) {
    if (group.is_number_integer()) launch.further_groups.push_back(group.get<std::uint32_t>());
  }
  launch.fs_group = runtime::integer_at(site.pod, {"spec", "securityContext", "fsGroup"}, -1);
  if (launch.fs_group >= 0) launch.further_groups.push_back(static_cast<std::uint32_t>(launch.fs_group));
  if (!is_non_root) return runtime::success();
  if (launch.user.empty() || launch.user == "0") {
    return runtime::Error(runtime::ErrorCode::invalid, "container has runAsNonRoot and image will run as root");
  }
  if (launch.user.find_first_not_of("0123456789") != std::string::npos) {
    return runtime::Error(runtime::ErrorCode::invalid, "container has runAsNonRoot and image has non-numeric user (" + launch.user +
                                                           "), cannot verify user is non-root");
  }
  return runtime::success();
}

std::string mount_destination(const std::string& path) { return (std::filesystem::path("/") / path / "").lexically_normal().parent_path(); }

runtime::Result<void> add_volume_mounts(const ContainerSite& site, ContainerLaunch& launch) {
  for (const Json& volume : list_at(site.pod, {"spec", "volumes"})) {
    const auto path = site.volumes.find(text_at(volume, {"name"}));
    if (path == site.volumes.end()) continue;
    const bool is_from_api =
        volume.contains("secret") || volume.contains("configMap") || volume.contains("projected") || volume.contains("downwardAPI");
    for (const Json& mount : list_at(site.container, {"volumeMounts"})) {
      if (text_at(mount, {"name"}) != path->first) continue;
      const std::string inner = text_at(mount, {"subPath"}) + expand(text_at(mount, {"subPathExpr"}), launch.environment);
      if (("/" + inner + "/").find("/../") != std::string::npos) {
        return runtime::Error(runtime::ErrorCode::invalid, "unable to provision SubPath `" + inner + "`: must not contain '..'");
      }
      launch.mounts.push_back({.source = inner.empty() ? path->second : path->second + "/" + inner,
                               .destination = mount_destination(text_at(mount, {"mountPath"})),
                               .is_read_only = is_from_api || runtime::bool_at(mount, {"readOnly"}) ||
                                               runtime::bool_at(volume, {"persistentVolumeClaim", "readOnly"}),
                               .takes_fs_group = !volume.contains("hostPath")});
    }
  }
  return runtime::success();
}

/// A program's files keep their host path in the container. If a volume covers that path, as an emptyDir at /tmp may, the program's folder
/// is mounted elsewhere.
void show_program(const ContainerSite& site, const std::string& program, ContainerLaunch& launch) {
  const auto is_covered = [volumes = launch.mounts](const std::string& path) {
    return std::ranges::any_of(volumes, [&path](const ContainerMount& mount) { return (path + "/").starts_with(mount.destination + "/"); });
  };
  for (const std::string& path : site.patterns.shown_paths) {
    if (!is_covered(path)) launch.mounts.push_back({.source = path, .destination = path});
  }
  if (!launch.programs.empty()) {
    if (is_covered(launch.programs)) {
      launch.mounts.push_back({.source = std::exchange(launch.programs, "/.programs"), .destination = "/.programs"});
    }
    launch.environment["PATH"].insert(0, launch.programs + ":");
  }
  if (program.empty() || !is_covered(program)) return;
  const std::string elsewhere = "/.program";
  launch.mounts.push_back({.source = runtime::parent_path(program), .destination = elsewhere});
  launch.environment["PATH"] += ":" + elsewhere;
  if (launch.command.front() == program) launch.command.front() = elsewhere + "/" + runtime::file_name(program);
}

}  // namespace

ImageKind kind_in_pod(ImageStore& images, const Json& pod, ContainerKind kind, const std::string& image) {
  const auto kind_of = [&images](const std::string& name) { return images.find(name).value_or(Image()).kind; };
  const auto stands_in = [&](const Json& container) { return kind_of(runtime::text_at(container, {"image"})) == ImageKind::stand_in; };
  const ImageKind own = kind_of(image);
  const bool is_skipped = own == ImageKind::program && kind == ContainerKind::init && images.patterns()->skips_preparation &&
                          std::ranges::all_of(runtime::list_at(pod, {"spec", "containers"}), stands_in);
  return is_skipped ? ImageKind::stand_in : own;
}

runtime::ProcessSpec stand_in_process(const Json& pod, ContainerKind kind, const Environment& environment) {
  bool is_task = !text_at(pod, {"metadata", "annotations", "helm.sh/hook"}).empty();
  for (const Json& owner : list_at(pod, {"metadata", "ownerReferences"})) is_task = is_task || text_at(owner, {"kind"}) == "Job";
  const bool completes =
      kind == ContainerKind::init || (kind == ContainerKind::main && is_task && text_at(pod, {"spec", "restartPolicy"}) != "Always");
  runtime::ProcessSpec spec;
  spec.executable = "/bin/sleep";
  spec.arguments = {completes ? "0" : "infinity"};
  if (const auto name = environment.find("SKIDPAD_PROGRAM"); name != environment.end()) spec.environment.insert(*name);
  return spec;
}

runtime::Result<ContainerLaunch> plan_launch(const ContainerSite& site, const Image& image, Environment environment) {
  ContainerLaunch launch;
  launch.hostname = environment["HOSTNAME"].substr(0, 63);
  if (image.substitute != nullptr) {
    for (const auto& [name, value] : image.substitute->environment) environment[name] = expand(value, environment);
    launch.working_directory = image.substitute->config.working_directory;
    launch.stop_signal = image.substitute->config.stop_signal;
    launch.memory_bytes_max = client::quantity_units(runtime::find(site.container, {"resources", "limits", "memory"}));
  }
  launch.environment = std::move(environment);
  launch.working_directory = mount_destination(text_at(site.container, {"workingDir"}, launch.working_directory));
  launch.network_namespace = site.network_namespace;
  choose_command(site.container, image, launch);
  if (launch.command.empty()) return runtime::Error(runtime::ErrorCode::invalid, "no command specified");
  TRY(choose_user(site, image, launch));
  for (const std::string file : {"/hosts", "/resolv.conf"}) {
    launch.mounts.push_back({.source = site.directory + file, .destination = "/etc" + file});
  }
  launch.mounts.push_back({.source = site.directory + "/termination-log",
                           .destination = mount_destination(text_at(site.container, {"terminationMessagePath"}, "/dev/termination-log"))});
  TRY(add_volume_mounts(site, launch));
  if (image.kind == ImageKind::archive) {
    launch.image_root = image.substitute->path;
    launch.oci_runtime = site.patterns.oci_runtime;
    launch.is_root_read_only = security_setting(site.pod, site.container, "readOnlyRootFilesystem") == true;
  } else {
    show_program(site, image.executable, launch);
  }
  std::ranges::stable_sort(launch.mounts, {}, &ContainerMount::destination);
  return launch;
}

std::string hosts_file_of(const Json& pod, const std::string& address, const std::string& hostname) {
  std::string text = "# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n" + address + "\t";
  if (const std::string subdomain = text_at(pod, {"spec", "subdomain"}); !subdomain.empty()) {
    text += hostname + "." + subdomain + "." + client::namespace_of(pod) + ".svc.cluster.local\t";
  }
  text += hostname + "\n";
  for (const Json& alias : list_at(pod, {"spec", "hostAliases"})) {
    text += text_at(alias, {"ip"});
    for (const std::string& name : expanded_words(alias, "hostnames", {})) text.append("\t").append(name);
    text += "\n";
  }
  return text;
}

runtime::ProcessSpec launcher_process(const std::string& launcher, const std::string& directory, const std::vector<std::string>& command) {
  runtime::ProcessSpec spec;
  spec.executable = launcher;
  // The trailing slash keeps faults from mistaking the container's name for a program's name.
  spec.arguments = {client::machines::container_init_verb, directory + "/"};
  append_words(spec.arguments, command);
  runtime::let_mount(spec);
  return spec;
}

}  // namespace skidpad::fakes::kubelet
