#include "harness/driver/process/pod_troubles.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <filesystem>

#include "harness/driver/process/package_advice.hpp"
#include "harness/runtime/pod_networks.hpp"

namespace skidpad::driver::process {
namespace {

using client::machines::PodTroubleStep;
using TroubleKind = client::machines::PodTrouble::Kind;
using runtime::Task;

std::string pod_network_on(const PodHome& home, const std::string& address) {
  return "/proc/" + std::to_string(home.init) + "/root" + runtime::pod_network_path(address);
}

/// The processes with these pids first, then their descendants, and whatever has entered the mount namespace of one of those.
std::vector<HostProcess> processes_of_containers(std::int64_t init, const std::vector<std::int64_t>& pids) {
  std::vector<HostProcess> all = processes_in_namespace_of(init), found;
  for (const HostProcess& process : all) {
    if (process.state == 'Z' || std::ranges::count(pids, process.pid) == 0) continue;
    found.push_back(process);
    std::ranges::copy(descendants_and_tagged(process.host_pid, ""), std::back_inserter(found));
  }
  std::set<std::string> spaces;
  for (const HostProcess& process : found) spaces.insert(mount_namespace_of(process.host_pid));
  for (const HostProcess& process : found) {
    if (std::ranges::count(pids, process.pid) > 0) spaces.erase(mount_namespace_of(process.host_pid));  // that is the kubelet's namespace
  }
  spaces.erase("");
  for (const HostProcess& process : all) {
    const bool is_new = std::ranges::count(found, process.host_pid, &HostProcess::host_pid) == 0;
    if (is_new && spaces.contains(mount_namespace_of(process.host_pid))) found.push_back(process);
  }
  std::erase_if(found, [](const HostProcess& process) { return process.state == 'Z'; });
  return found;
}

/// Tries to write a new file in the folder, and reports whether that fails with the expected error.
PodTroubles::Observation try_writing_in(const std::string& folder, int expected) {
  const std::string block(1 << 16, 'x');
  const FileDescriptor file(::open(folder.c_str(), O_TMPFILE | O_WRONLY | O_CLOEXEC, 0));
  const bool has_written =
      file.open() && ::write(file.get(), block.data(), block.size()) >= 0 && ::write(file.get(), block.data(), block.size()) >= 0;
  const int error = errno;
  if (has_written) return {false, "a write succeeded"};
  return {error == expected, system_error("a write failed", error).message};
}

}  // namespace

Task<Result<PodTroubles::Observation>> PodTroubles::carry_out(PodHome home, client::machines::PodTroubleRequest request) {
  if (request.step == PodTroubleStep::look) co_return look(home, request.trouble.id);
  const runtime::Mutex::Held held = co_await changing_.lock();
  if (request.step == PodTroubleStep::end) {
    CO_TRY(co_await end(home, request.trouble.id));
    co_return Observation();
  }
  CO_TRY(check(home, request.trouble));
  if (request.step == PodTroubleStep::begin) {
    CO_TRY(co_await begin(home, request.trouble));
  }
  co_return Observation();
}

Result<void> PodTroubles::check(const PodHome& home, const Trouble& trouble) {
  const auto lacking = [](std::string why) { return Error(ErrorCode::unsupported, std::move(why)); };
  if (!trouble.volume.empty()) {
    if (home.disks == nullptr) return lacking(home.why_no_disks);
    if (home.disks->volume(trouble.volume) == nullptr) return Error(ErrorCode::not_found, "there is no volume " + trouble.volume);
    return success();
  }
  if (home.init == 0) return Error(ErrorCode::conflict, "machine " + home.machine + " is off");
  switch (trouble.kind) {
    case TroubleKind::network:
      if (::access(pod_network_on(home, trouble.packets.address).c_str(), F_OK) != 0) {
        return lacking("only programs and archives of `images` have a network of their own");
      }
      if (::access("/dev/net/tun", R_OK | W_OK) != 0) return lacking("/dev/net/tun cannot be opened");
      return success();
    case TroubleKind::slow_syncs:
      if (find_tracer().empty()) return lacking("strace is missing; " + install_advice("strace"));
      break;
    case TroubleKind::throttled:
      if (home.cgroup.directory().empty()) return lacking("a pod is throttled by a cgroup, which needs root");
      break;
    default: return Error(ErrorCode::invalid, "volume: is missing");
  }
  if (processes_of_containers(home.init, trouble.pids).empty()) return Error(ErrorCode::not_found, "its processes have ended");
  return success();
}

Result<std::shared_ptr<PodWire>> PodTroubles::wire_for(const PodHome& home, const std::string& address) {
  const std::string network = pod_network_on(home, address);
  const auto is_there = [&](const auto& entry) {
    return entry.second.wire && entry.second.machine == home.machine && entry.second.trouble.packets.address == address;
  };
  std::erase_if(active_, [&](const auto& entry) { return is_there(entry) && !entry.second.wire->leads_to(network); });
  if (const auto known = std::ranges::find_if(active_, is_there); known != active_.end()) return known->second.wire;
  TRY(std::shared_ptr<PodWire> wire, PodWire::open({network, "/proc/" + std::to_string(home.init) + "/ns/net", address, home.address}));
  return wire;
}

Result<void> PodTroubles::update_volume(const PodHome& home, const std::string& handle) const {
  const auto is_wanted = [&](TroubleKind kind) {
    return std::ranges::any_of(
        active_, [&](const auto& entry) { return entry.second.trouble.volume == handle && entry.second.trouble.kind == kind; });
  };
  LoopDisk* const disk = home.disks->volume(handle);
  if (disk == nullptr) return success();  // its claim was deleted
  TRY(disk->set_failing(is_wanted(TroubleKind::volume_failing)));
  return disk->set_full(is_wanted(TroubleKind::volume_full));
}

Task<Result<void>> PodTroubles::add_tracer(Active& active) {
  std::vector<HostProcess> untraced = processes_of_containers(active.init, active.trouble.pids);
  std::erase_if(untraced, is_traced);
  if (untraced.empty()) co_return Error(ErrorCode::conflict, "another fault already slows its processes down");
  std::erase_if(active.tracers, [](const std::shared_ptr<DiskTrouble>& one) { return one->has_ended(); });
  const auto tracer =
      active.tracers.emplace_back(std::make_shared<DiskTrouble>(runtime_, tag_, [untraced] { return untraced; }, active.trace));
  client::machines::DiskChange slower;
  slower.sync_delay = active.trouble.sync_delay;
  co_return co_await tracer->change(slower);
}

Task<void> PodTroubles::follow_newcomers() {
  const runtime::Mutex::Held held = co_await changing_.lock();
  // Iterates by ID, because forget() may remove entries during any wait.
  for (auto next = active_.begin(); next != active_.end();) {
    const std::string id = next->first;
    Active& active = next->second;
    if (active.throttle) active.throttle->add(processes_of_containers(active.init, active.trouble.pids));
    if (!active.trace.empty()) (void)co_await add_tracer(active);
    next = active_.upper_bound(id);
  }
}

Task<Result<void>> PodTroubles::begin(PodHome home, Trouble trouble) {
  Active active{home.machine, trouble, home.init};
  if (trouble.kind == TroubleKind::network) {
    CO_TRY(active.wire, wire_for(home, trouble.packets.address));
    active.wire->set_rule(trouble);
  } else {
    CO_TRY(co_await end(home, trouble.id));
  }
  if (trouble.kind == TroubleKind::throttled) {
    const auto has_them = [&](const auto& entry) {
      const std::vector<std::int64_t>& theirs = entry.second.trouble.pids;
      return entry.second.throttle && entry.second.machine == home.machine &&
             std::ranges::find_first_of(theirs, trouble.pids) != theirs.end();
    };
    if (std::ranges::any_of(active_, has_them)) co_return Error(ErrorCode::conflict, "another fault already throttles it");
    const std::vector<HostProcess> running = processes_of_containers(home.init, trouble.pids);
    if (running.empty()) co_return Error(ErrorCode::not_found, "its processes have ended");
    CO_TRY(active.throttle, Throttle::begin(home.cgroup, running, trouble.load));
  } else if (trouble.kind == TroubleKind::slow_syncs) {
    active.trace = home.directory + "/syncs-" + std::to_string(trouble.pids.front());
    CO_TRY(co_await add_tracer(active));
  } else if (trouble.kind == TroubleKind::volume_lost) {
    CO_TRY(home.disks->volume(trouble.volume)->replace());
  }
  active_.insert_or_assign(trouble.id, std::move(active));
  co_return trouble.volume.empty() ? success() : update_volume(home, trouble.volume);
}

Task<Result<void>> PodTroubles::end(PodHome home, std::string id) {
  const auto ended = active_.extract(id);
  if (!ended) co_return success();
  const Active& active = ended.mapped();
  if (active.wire) active.wire->remove_rule(id);
  for (const std::shared_ptr<DiskTrouble>& tracer : active.tracers) {
    client::machines::DiskChange sound;
    sound.sync_delay = Duration::zero();
    CO_TRY(co_await tracer->change(sound));
  }
  if (!active.trace.empty()) ::unlink(active.trace.c_str());
  co_return active.trouble.volume.empty() ? success() : update_volume(home, active.trouble.volume);
}

void PodTroubles::forget(const std::string& machine) {
  std::erase_if(active_, [&machine](const auto& entry) { return entry.second.machine == machine && entry.second.trouble.volume.empty(); });
}

Result<PodTroubles::Observation> PodTroubles::look(const PodHome& home, const std::string& id) const {
  if (!active_.contains(id)) return Error(ErrorCode::not_found, "it has ended");
  const Active& active = active_.at(id);
  const auto counted = [](std::uint64_t count, const char* what) { return Observation{count > 0, std::to_string(count) + what}; };
  if (active.wire) {
    const std::uint64_t hit = active.wire->packets_hit(id);
    if (hit == 0) active.wire->send_samples(active.trouble.packets);
    return counted(hit, " packets were affected");
  }
  if (active.throttle) return counted(static_cast<std::uint64_t>(active.throttle->periods_frozen()), " times throttled");
  if (!active.trace.empty()) {
    TRY(const std::string trace, read_text(active.trace));
    std::uint64_t delayed = 0;
    for (std::size_t at = trace.find("(DELAYED)"); at != std::string::npos; at = trace.find("(DELAYED)", at + 1)) ++delayed;
    return counted(delayed, " syncs were delayed");
  }
  const LoopDisk* const disk = home.disks->volume(active.trouble.volume);
  if (disk == nullptr) return Error(ErrorCode::not_found, "the volume was deleted");
  if (active.trouble.kind != TroubleKind::volume_lost) {
    return try_writing_in(disk->place(), active.trouble.kind == TroubleKind::volume_full ? ENOSPC : EIO);
  }
  std::error_code unreadable;
  const bool is_empty = std::filesystem::is_empty(disk->place(), unreadable);
  return Observation{is_empty, is_empty ? "it is empty" : "it still has files"};
}

}  // namespace skidpad::driver::process
