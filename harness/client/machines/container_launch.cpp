#include "harness/client/machines/container_launch.hpp"

#include <nlohmann/json.hpp>

namespace skidpad::client::machines {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ContainerMount, source, destination, is_read_only, takes_fs_group)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ContainerLaunch, command, replaced_word, programs, environment, working_directory, image_root,
                                   oci_runtime, is_root_read_only, mounts, network_namespace, hostname, user, group, further_groups,
                                   fs_group, stop_signal, memory_bytes_max)

std::string to_text(const ContainerLaunch& launch) {
  return nlohmann::json(launch).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::optional<ContainerLaunch> parse_container_launch(std::string_view text) {
  try {
    return nlohmann::json::parse(text).get<ContainerLaunch>();
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

}  // namespace skidpad::client::machines
