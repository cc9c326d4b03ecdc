/// @file installation.hpp
/// Where this skidpad's parts are: programs, scenarios, state of running clusters. Found from the executable, in a build and where
/// cmake/install.cmake and packaging/assemble.bash put them.
#pragma once

#include <map>
#include <string>

#include "harness/driver/process/process_driver.hpp"
#include "harness/driver/sim/sim_driver.hpp"

namespace skidpad::cli {

inline constexpr char version[] = "0.2.0";

struct Installation {
  std::string executable;       ///< this program
  std::string command;          ///< the same as a user calls it from any folder: its bare name if PATH leads to it
  std::string bin_directory;    ///< holds the executable
  std::string programs_folder;  ///< holds fakes/ and controllers/
  std::string scenario_folder;  ///< bundled scenarios; "" if they are nowhere to be found
  std::string state_directory;  ///< of clusters made by `skidpad up`
};

/// @param called_as  the program's argument 0
Installation find_installation(const std::string& called_as = "");
/// Fakes and controllers of this build, and the host's etcd.
driver::process::Programs programs_of(const Installation& installation);
/// For a launcher of the release archive, the program that it starts; any other path stays as it is.
std::string behind_launcher(const std::string& path);
/// Makes up for what a bare host lacks: the release archive's programs join PATH, and temporary files go into the current folder if there is no /tmp.
void complete_environment();
/// The etcd server of the release archive, on PATH or where Debian puts it; "" if there is none.
std::string find_etcd();
std::string find_on_path(const std::string& program);

}  // namespace skidpad::cli
