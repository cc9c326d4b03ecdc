/// @file unit_program.hpp
/// Which program a machine runs for a unit or a static pod once the provider has exchanged it: files on the machine's disk, so that a
/// reboot keeps it and a machine that is installed anew has its own again.
#pragma once

#include "harness/client/machines/machine.hpp"

namespace skidpad::client::machines {

/// Where images.json of the machine's kubelet lies: what programs there are for it.
inline constexpr char image_table_path[] = "/var/lib/images/images.json";
/// "/etc/units/kubelet.json"
std::string unit_program_path(const std::string& unit);

/// The file's content, from the entry of an image table. not_found if the table has no such image.
Result<std::string> unit_program(std::string_view image_table, const std::string& image);
/// The file with these flags of a template, or else with those of the file that it replaces. Either file may be "".
std::string with_unit_flags(std::string_view file, std::string_view file_before,
                            const std::optional<std::vector<std::string>>& template_flags);
/// Where a machine's kubelet finds its static pods.
inline constexpr char static_pod_directory[] = "/etc/kubernetes/manifests";
/// A static pod's file with that program for the container of that name, or the first. The same text if it has it already.
Result<std::string> with_image(std::string_view manifest, const std::string& container, const PodProgram& program);
/// The unit as the file says; as it is where there is none that can be read.
MachineUnit with_program(MachineUnit unit, std::string_view file);

}  // namespace skidpad::client::machines
