#include <algorithm>

#include "harness/client/etcd/fetch_snapshot.hpp"
#include "harness/client/etcd/snapshot_check.hpp"
#include "harness/cluster/addon.hpp"
#include "harness/cluster/manifests.hpp"
#include "harness/cluster/own_etcd.hpp"
#include "harness/fault/etcd_release_fault.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::fault {
namespace {

using namespace std::chrono_literals;
using client::machines::MachineFile;
using runtime::Error;
using runtime::ErrorCode;

constexpr Duration end_time_max = 60s;
constexpr Duration start_time_max = 90s;
constexpr char apiserver_manifest_path[] = "/etc/kubernetes/manifests/kube-apiserver.yaml";

/// Follows the procedure that etcd and Kubernetes document: stop the API servers, take a snapshot, stop all members, restore each, start
/// everything. The followers are stopped before the snapshot, so the leader holds every acknowledged write and cannot acknowledge any more.
class EtcdRebuildFault final : public LastingFault {
 public:
  EtcdRebuildFault(Order order, std::string release)
      : scene_(order.scene), release_(std::move(release)), targets_(std::move(order.targets)) {
    runtime::Disk& disk = scene_.driver.runtime().disk();
    restore_tool_ = cluster::etcd_restore_tool(order.spec, release_, [&disk](const std::string& path) { return disk.exists(path); });
    restore_image_ = cluster::image_of(order.spec, std::string(cluster::program_for(cluster::Duty::manages_etcd)));
  }

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      CO_TRY(co_await take_away(target.name, apiserver_manifest_path, apiservers_));
    }
    for (const TargetMachine& target : targets_) {
      CO_TRY(co_await await_end(target.name, "kube-apiserver"));
    }
    CO_TRY(const TargetMachine last, co_await leader());
    for (const TargetMachine& target : targets_) {
      if (target.name == last.name) continue;
      CO_TRY(co_await end_member(target.name));
    }
    CO_TRY(std::string snapshot, co_await take_snapshot(last));
    CO_TRY(co_await end_member(last.name));
    snapshot_ = std::move(snapshot);
    CO_TRY(co_await restore_members());
    co_await await_etcd_release(scene_, release_, targets_, start_time_max);
    co_return co_await put_back(apiserver_manifest_path, apiservers_);
  }

  /// Once any member may have replaced its data, there is no way back, so the others are restored too.
  Task<Result<void>> take_back_part() override {
    auto members = snapshot_.empty() ? put_back(cluster::etcd_manifest_path, members_) : restore_members();
    const auto started = co_await members;
    CO_TRY(co_await put_back(apiserver_manifest_path, apiservers_));
    co_return started;
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation = co_await witness_etcd_release(scene_, release_, targets_);
    runtime::Endpoint first{targets_.front().address, own_etcd_port};
    const auto now = co_await scene_.etcd.status(std::move(first));
    const bool another = now && now.value().header.cluster_id != cluster_id_;
    confirmation.confirmed = confirmation.confirmed && another;
    confirmation.evidence += another ? "; they are another cluster now" : "; they are the cluster that was there before";
    co_return confirmation;
  }

 private:
  using Manifests = std::map<std::string, std::string>;  ///< by machine

  Task<Result<void>> take_away(std::string machine, std::string path, Manifests& kept) {
    auto text = co_await scene_.driver.machines().read_file(machine, path);
    if (!text) co_return wrap(text.error(), "reading " + path + " on " + machine);
    kept[machine] = std::move(text.value());
    co_return co_await scene_.driver.machines().remove_file(machine, path);
  }

  Task<Result<void>> put_back(std::string path, Manifests kept) {
    for (const auto& [machine, text] : kept) {
      MachineFile file{path, text};
      CO_TRY(co_await scene_.driver.machines().write_file(machine, std::move(file)));
    }
    co_return runtime::success();
  }

  Task<Result<void>> restore_members() {
    const std::string sha256 = runtime::to_hex(runtime::sha256(snapshot_));
    const cluster::EtcdSnapshot origin{sha256, "restored-" + sha256.substr(0, 16)};
    for (const TargetMachine& target : targets_) CO_TRY(co_await begin_anew(target.name, origin, snapshot_));
    co_return runtime::success();
  }

  Task<Result<void>> await_end(std::string machine, std::string program) {
    runtime::Runtime& runtime = scene_.driver.runtime();
    for (const runtime::Instant due = runtime.now() + end_time_max; runtime.now() < due;) {
      CO_TRY(const auto processes, co_await scene_.driver.machines().processes(machine));
      const bool runs = std::any_of(processes.begin(), processes.end(), [&program](const auto& process) {
        return !process.argv.empty() && runtime::file_name(process.argv.front()) == program;
      });
      if (!runs) co_return runtime::success();
      co_await runtime.sleep_for(100ms);
    }
    co_return Error(ErrorCode::timeout, program + " on " + machine + " runs on although its pod was taken away");
  }

  Task<Result<void>> end_member(std::string machine) {
    CO_TRY(co_await take_away(machine, cluster::etcd_manifest_path, members_));
    co_return co_await await_end(machine, "etcd");
  }

  Task<Result<TargetMachine>> leader() {
    for (const TargetMachine& target : targets_) {
      runtime::Endpoint endpoint{target.address, own_etcd_port};
      const auto status = co_await scene_.etcd.status(std::move(endpoint));
      if (!status || status.value().leader != status.value().header.member_id) continue;
      cluster_id_ = status.value().header.cluster_id;
      co_return target;
    }
    co_return Error(ErrorCode::unavailable, "etcd has no leader to take a snapshot of");
  }

  Task<Result<std::string>> take_snapshot(TargetMachine member) {
    return client::fetch_snapshot(scene_.driver.runtime(), scene_.etcd, {member.address, own_etcd_port});
  }

  Task<Result<void>> begin_anew(std::string machine, cluster::EtcdSnapshot origin, std::string snapshot) {
    MachineFile data{cluster::etcd_snapshot_path, std::move(snapshot), 0600};
    CO_TRY(co_await scene_.driver.machines().write_file(machine, std::move(data)));
    CO_TRY(const Json manifest, runtime::parse_json(members_[machine]));
    const Json of_release = cluster::etcd_manifest_of_release(manifest, release_);
    MachineFile pod{cluster::etcd_manifest_path,
                    cluster::etcd_manifest_from_snapshot(of_release, origin, restore_image_, restore_tool_).dump(2)};
    co_return co_await scene_.driver.machines().write_file(machine, std::move(pod));
  }

  Scene scene_;
  std::string release_;
  std::vector<TargetMachine> targets_;
  std::string restore_tool_, restore_image_;
  Manifests apiservers_, members_;
  std::string snapshot_;  ///< set once all members have stopped
  std::uint64_t cluster_id_ = 0;  ///< the ID of the previous etcd cluster
};

}  // namespace

std::unique_ptr<Fault> make_etcd_rebuild(Order order, std::string release) {
  return std::make_unique<EtcdRebuildFault>(std::move(order), std::move(release));
}

}  // namespace skidpad::fault
