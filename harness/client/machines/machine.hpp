/// @file machine.hpp
/// Machines as the provider knows them, and their JSON form on its API (version v1).
/// Texts in files and units may hold ${ROOT} (the machine's disk as its processes see it; "" in the simulator), ${NAME},
/// ${ADDRESS} and ${POD_CIDR}; nothing else is expanded.
/// Promise: every refused field is named with its path ("units[0].argv: ...").
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/runtime/json.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::client::machines {

using runtime::Duration;
using runtime::Result;

/// Written to the disk before the machine starts for the first time.
struct MachineFile {
  std::string path;     ///< absolute on the machine; a leading ${ROOT} may be left out
  std::string content;
  unsigned mode = 0644;
};

/// A program that the machine keeps running, as systemd would with Restart=always.
struct MachineUnit {
  std::string name;
  std::vector<std::string> argv;  ///< argv[0] is the executable
  std::map<std::string, std::string> env;
  double restart_seconds = 1;
};

struct MachineSpec {
  std::string name;     ///< "" = the provider makes one
  std::string address;  ///< "" = the provider chooses
  std::map<std::string, std::string> labels;
  std::vector<MachineFile> files;
  std::vector<MachineUnit> units;
};

enum class MachineState { provisioning, running, off, deleting };
std::string_view name(MachineState state);  ///< "Provisioning", "Running", "Off", "Deleting"

struct Machine {
  MachineSpec spec;
  MachineState state = MachineState::provisioning;
  std::string root;            ///< what ${ROOT} stands for
  std::uint64_t boot_count = 0;
  std::string last_error;      ///< why it is not what was asked for; "" if it is
  runtime::WallTime created{};
};

/// One process on a machine: the witness of process faults.
struct MachineProcess {
  std::int64_t pid = 0;             ///< as seen on the machine
  std::int64_t parent_pid = 0;      ///< as seen on the machine; 0 for its first process
  std::uint64_t start_time = 0;     ///< tells a later process with the same pid
  std::vector<std::string> argv;
  std::string state;                ///< "running", "stopped", "zombie"
  std::string program = "";         ///< what it is called, where its file does not tell: that of a script is the interpreter; "" = its file's name
  std::string container = "";       ///< its ID, where a container runtime has started it

  std::string name() const;
};
/// The ID of the innermost container in a /proc/PID/cgroup; "" if there is none.
std::string container_in_cgroup(std::string_view text);

/// What becomes of a machine's disk, as etcd there meets it; what is not named stays. It ends with the machine's power.
struct DiskChange {
  std::optional<bool> full;            ///< there is no room for anything more
  std::optional<Duration> sync_delay;  ///< each sync takes so much longer
  std::optional<Duration> write_delay;  ///< what is appended to a log gets there so much later
  std::optional<bool> config_full;      ///< of another disk: there is no room below /etc/kubernetes
  bool flush = false;                   ///< instead of all that: what was written so far is made durable
};

/// What is wrong with the provider, for all but its administrator.
struct ProviderTrouble {
  bool lists_nothing = false;  ///< as if there were no machine
  bool boots_nothing = false;  ///< a machine that is asked for ends Off
  bool boots_late = false;     ///< a machine that is asked for stays Provisioning until this is over
  bool changes_nothing = false;  ///< it refuses all but questions
  double fails_share = 0;        ///< of all calls; half of the changes among them take effect nevertheless
  std::uint32_t seed = 0;        ///< tells which
  bool fails_each_once = false;  ///< instead: every different call does, without effect
  bool creates_nothing = false;  ///< it refuses new machines, and nothing else
};

/// What a component's pod is to run.
struct PodProgram {
  explicit PodProgram(std::string image, std::string emulated_version = "") : image(std::move(image)), emulated_version(std::move(emulated_version)) {}
  std::string image;
  std::string emulated_version;  ///< "1.32": the version that it behaves as; "" = its own
  std::optional<std::vector<std::string>> template_flags;  ///< see template_flags.hpp; none: they stay. With them the image may be "": it stays
};

struct InstallRequest {
  std::vector<MachineFile> files;
  std::vector<MachineUnit> units;
};

/// The addresses that a machine's pods get, on the same network: "10.240.1.7" -> "10.240.8.0/24"; "" for "".
std::string pod_cidr_of(const std::string& address);
/// Replaces ${ROOT}, ${NAME}, ${ADDRESS} and ${POD_CIDR}.
std::string expand(std::string_view text, const Machine& machine);
/// The unit with everything expanded.
MachineUnit expand(const MachineUnit& unit, const Machine& machine);
/// The file with everything expanded; its path is absolute and below the machine's root. invalid if it leaves it.
Result<MachineFile> expand(const MachineFile& file, const Machine& machine);

Result<MachineSpec> machine_spec_from_json(const Json& json);
Result<InstallRequest> install_request_from_json(const Json& json);
Json to_json(const MachineSpec& spec);
Json to_json(const InstallRequest& request);
/// Without the files' contents: they hold secrets.
Json to_json(const Machine& machine);
Result<Machine> machine_from_json(const Json& json);
Json to_json(const DiskChange& change);
Result<DiskChange> disk_change_from_json(const Json& json);
Json to_json(const MachineProcess& process);
Result<MachineProcess> machine_process_from_json(const Json& json);

}  // namespace skidpad::client::machines
