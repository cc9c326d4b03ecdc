/// @file unit_program.hpp
/// Records which program a unit or static pod runs after the provider has replaced it. The record is in files on the machine's disk, so it
/// survives a reboot, and a reinstalled machine runs its original programs again.
#pragma once

#include "harness/client/machines/machine.hpp"

namespace skidpad::client::machines {

/// The image table of the machine's kubelet, which lists the available programs.
inline constexpr char image_table_path[] = "/var/lib/images/images.json";
/// "/etc/units/kubelet.json"
std::string unit_program_path(const std::string& unit);

/// The file's content, from the entry of an image table. not_found if the table has no such image.
Result<std::string> unit_program(std::string_view image_table, const std::string& image);
/// Returns `file` with these template flags or, if none are given, with those of `file_before`. Either file may be "".
std::string with_unit_flags(std::string_view file, std::string_view file_before,
                            const std::optional<std::vector<std::string>>& template_flags);
/// Where a machine's kubelet finds its static pods.
inline constexpr char static_pod_directory[] = "/etc/kubernetes/manifests";
/// The static pod manifest with `program` set for the named container, or else for the first. Returns the same text if nothing changes.
Result<std::string> with_image(std::string_view manifest, const std::string& container, const PodProgram& program);
/// Applies the program file to the unit. Returns the unit unchanged if the file cannot be parsed.
MachineUnit with_program(MachineUnit unit, std::string_view file);

}  // namespace skidpad::client::machines
