/// @file container_launch.hpp
/// What skidpad's kubelet asks of `skidpad container-init DIRECTORY [COMMAND...]`, which runs a user's container, or a command in it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace skidpad::client::machines {

inline constexpr char container_init_verb[] = "container-init";
/// Files in the container's directory. The pid file exists while the container's first process runs.
inline constexpr char container_launch_file[] = "/launch.json", container_pid_file[] = "/pid";
/// Also in the container's directory. Exists if the last instance was killed for exceeding its memory limit.
inline constexpr char container_oom_file[] = "/oom-killed";

struct ContainerMount {
  std::string source, destination;
  bool is_read_only = false;
  bool takes_fs_group = false;
};

struct ContainerLaunch {
  std::vector<std::string> command;
  std::string replaced_word;  ///< the first word of the manifest's command, which command[0] replaces
  std::string programs;       ///< folder of programs that commands name but the machine lacks; "" if there is none
  std::map<std::string, std::string> environment;
  std::string working_directory;
  std::string image_root;   ///< "" for a program, which sees the machine's files
  std::string oci_runtime;  ///< for an image
  bool is_root_read_only = false;
  std::vector<ContainerMount> mounts;  ///< parent mounts come before mounts nested in them
  std::string network_namespace;       ///< "" = the node's
  std::string hostname;
  std::string user, group;  ///< numeric IDs, or names defined in the image; "" = root, and the user's own group
  std::vector<std::uint32_t> further_groups;
  std::int64_t fs_group = -1;
  std::string stop_signal;  ///< "SIGQUIT"; "" = SIGTERM
  std::int64_t memory_bytes_max = 0;  ///< 0: no limit
};

std::string to_text(const ContainerLaunch& launch);
std::optional<ContainerLaunch> parse_container_launch(std::string_view text);

}  // namespace skidpad::client::machines
