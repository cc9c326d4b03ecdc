#include "harness/fault/volume_fault.hpp"

#include "harness/client/kubernetes/provisioned_volumes.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/fault/container_processes.hpp"
#include "harness/fault/fault_types.hpp"
#include "harness/fault/pod_trouble_fault.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::fault {
namespace {

using client::ObjectPointer;
using runtime::Error;
using runtime::ErrorCode;
using runtime::list_at;
using runtime::text_at;
using namespace std::chrono_literals;

struct MountedClaim {
  std::string volume, claim;
  std::vector<std::string> containers;
};

/// @param choice  a volume's name or mount path; "" for all
std::vector<MountedClaim> claims_mounted_by(const Json& pod, const std::string& choice) {
  std::vector<MountedClaim> claims;
  for (const Json& volume : list_at(pod, {"spec", "volumes"})) {
    const std::string name = text_at(volume, {"name"});
    MountedClaim found{
        name,
        volume.contains("ephemeral") ? client::name_of(pod) + "-" + name : text_at(volume, {"persistentVolumeClaim", "claimName"}),
        {}};
    bool is_chosen = choice.empty() || choice == name;
    for (const char* list : {"containers", "initContainers"}) {
      for (const Json& container : list_at(pod, {"spec", list})) {
        for (const Json& mount : list_at(container, {"volumeMounts"})) {
          if (text_at(mount, {"name"}) != name) continue;
          found.containers.push_back(text_at(container, {"name"}));
          is_chosen |= text_at(mount, {"mountPath"}) == choice;
        }
      }
    }
    if (is_chosen && !found.claim.empty() && !found.containers.empty()) claims.push_back(std::move(found));
  }
  return claims;
}

std::string lack_of_claim(const Json& pod, const std::string& choice) {
  std::vector<std::string> names;
  for (const MountedClaim& one : claims_mounted_by(pod, "")) names.push_back(one.volume);
  const std::string lack = "pod " + client::key_of(pod) + " mounts no claim";
  if (names.empty()) return lack + "; expected a PersistentVolumeClaim, since other volumes are part of the node's disk";
  return lack + " as " + choice + "; expected `volume` to be " + runtime::joined(names, " or ");
}

Task<Result<std::string>> handle_of_claim(client::KubernetesClient& api, std::string home, std::string name) {
  CO_TRY(const Json claim, co_await api.get(client::types::persistent_volume_claims, home, name));
  const std::string bound = text_at(claim, {"spec", "volumeName"});
  if (bound.empty()) co_return Error(ErrorCode::not_found, "claim " + name + " is not bound");
  CO_TRY(const Json volume, co_await api.get(client::types::persistent_volumes, "", bound));
  const std::string handle = client::volume_handle(runtime::find(volume, {"spec"}));
  if (handle.empty()) {
    co_return Error(ErrorCode::unsupported,
                    "the volume of claim " + name + " is not skidpad's own, and skidpad touches no other file system");
  }
  co_return handle;
}

/// The fault stays on the volumes, whatever happens to their pods.
class VolumeFault : public PodTroubleFault {
 public:
  VolumeFault(const Order& order, PodTrouble::Kind kind, std::string witness = "a write to the volume")
      : PodTroubleFault(order, std::move(witness), Proof::each), choice_(order.settings.text("volume")), kind_(kind) {}

  bool wears_off() const override { return false; }

 protected:
  /// Kills the containers so that they mount their volumes again.
  Task<Result<void>> kill_containers_of(ObjectPointer pod) {
    std::vector<std::string> names;
    for (const MountedClaim& one : claims_mounted_by(*pod, choice_)) {
      names.insert(names.end(), one.containers.begin(), one.containers.end());
    }
    if (names.empty()) co_return runtime::success();
    const auto running = co_await container_processes(scene_, pod, names);
    if (!running) co_return runtime::success();  // its node is gone
    const std::string node = text_at(*pod, {"spec", "nodeName"});
    for (const auto& process : running.value()) (void)co_await scene_.driver.machines().signal_process(node, process, 9);
    co_return runtime::success();
  }

 private:
  /// Fails if a pod that is not a target mounts the claim too: it would keep the dead file system mounted.
  Task<Result<void>> check_other_users(std::string home, std::string claim, const std::vector<ObjectPointer>& targets) {
    client::ListOptions options;
    options.namespace_name = home;
    CO_TRY(const auto all, co_await scene_.admin.list_all(client::types::pods, options));
    for (const ObjectPointer& pod : all.items) {
      const bool is_target =
          std::ranges::any_of(targets, [&pod](const ObjectPointer& one) { return client::uid_of(*one) == client::uid_of(*pod); });
      if (is_target || text_at(*pod, {"status", "phase"}) != "Running" || client::is_deleting(*pod)) continue;
      if (std::ranges::count(claims_mounted_by(*pod, ""), claim, &MountedClaim::claim) == 0) continue;
      co_return Error(ErrorCode::invalid,
                      "pod " + client::key_of(*pod) + " mounts claim " + claim + " too; expected a target with all pods that mount it");
    }
    co_return runtime::success();
  }

  Task<Result<PlacedTroubles>> wanted(std::vector<ObjectPointer> pods) override {
    PlacedTroubles troubles;
    std::set<std::string> handles;
    for (const ObjectPointer& pod : pods) {
      const std::vector<MountedClaim> claims = claims_mounted_by(*pod, choice_);
      if (claims.empty()) co_return Error(runs_etcd(*pod) ? ErrorCode::unsupported : ErrorCode::invalid, lack_of_claim(*pod, choice_));
      for (const MountedClaim& one : claims) {
        CO_TRY(const std::string handle, co_await handle_of_claim(scene_.admin, client::namespace_of(*pod), one.claim));
        if (!handles.insert(handle).second) continue;
        if (kind_ != PodTrouble::Kind::volume_full) {
          CO_TRY(co_await check_other_users(client::namespace_of(*pod), one.claim, pods));
        }
        troubles.push_back(placed(*pod, handle, {.kind = kind_, .volume = handle}));
        troubles.back().title = "claim " + client::make_key(client::namespace_of(*pod), one.claim);
      }
    }
    co_return troubles;
  }

  std::string choice_;
  PodTrouble::Kind kind_;
};

class FailingVolume final : public VolumeFault {
 public:
  explicit FailingVolume(const Order& order) : VolumeFault(order, PodTrouble::Kind::volume_failing) {}

  Task<Result<void>> heal() override {
    CO_TRY(co_await VolumeFault::heal());
    const std::vector<ObjectPointer> pods = pods_now_();
    for (const ObjectPointer& pod : pods) CO_TRY(co_await kill_containers_of(pod));
    co_await scene_.driver.runtime().sleep_for(2s);  // the kubelet reports the restarts while the fault still explains them
    co_return runtime::success();
  }
};

class LostVolume final : public VolumeFault {
 public:
  explicit LostVolume(const Order& order) : VolumeFault(order, PodTrouble::Kind::volume_lost, "a listing of the volume") {}

  Task<Result<void>> inject() override {
    const std::vector<ObjectPointer> pods = pods_now_();
    CO_TRY(co_await VolumeFault::inject());
    confirmation_ = co_await VolumeFault::witness();
    CO_TRY(co_await VolumeFault::heal());
    for (const ObjectPointer& pod : pods) CO_TRY(co_await start_anew(pod));
    co_return runtime::success();
  }
  bool can_heal() const override { return false; }
  Task<Confirmation> witness() override { co_return confirmation_; }

 private:
  /// A new pod runs its init containers again.
  Task<Result<void>> start_anew(ObjectPointer pod) {
    if (list_at(*pod, {"metadata", "ownerReferences"}).empty()) co_return co_await kill_containers_of(pod);
    client::DeleteOptions at_once;
    at_once.uid = client::uid_of(*pod);
    at_once.grace_period_seconds = 1;
    const auto ask = [&] { return scene_.admin.remove(client::types::pods, client::namespace_of(*pod), client::name_of(*pod), at_once); };
    const auto removed = co_await ask_until_answered(scene_.driver.runtime(), ask);
    if (!removed && removed.error().code != ErrorCode::not_found && removed.error().code != ErrorCode::conflict) co_return removed.error();
    co_return runtime::success();
  }

  Confirmation confirmation_;
};

template <class Kind>
std::unique_ptr<Fault> make_volume_fault(Order order) {
  return std::make_unique<Kind>(order);
}

}  // namespace

Key volume_choice() {
  const auto fits = [](std::string_view text) {
    return !text.empty() && text.size() <= 1024 && std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
  };
  return {"volume", Need::optional, "name or mount path of one of the pods' volumes; all their claims when absent",
          language::TextRule{"^[ -~]{1,1024}$", fits, "the name or mount path of a volume"}};
}

std::unique_ptr<Fault> make_full_volume(Order order) { return std::make_unique<VolumeFault>(order, PodTrouble::Kind::volume_full); }

namespace types {

FaultType disk_failing() {
  return {.word = "disk_failing",
          .about = "reads and writes on the pods' claims fail with an I/O error",
          .details =
              "What was not synced is lost, as when a real disk fails. Such a file system works again only when it is mounted anew, so the "
              "containers that use it are killed at the end.",
          .witness = "a write to the volume",
          .takes_pods = true,
          .lasts = Lasts::always_for_a_time,
          .keys = {volume_choice()},
          .needs = driver::Capability::break_volumes,
          .effects = {history::Effect::process_ended},
          .make = make_volume_fault<FailingVolume>,
          .on_pods = {.make = make_volume_fault<FailingVolume>, .effects = {history::Effect::process_ended}}};
}

FaultType disk_lost() {
  return {
      .word = "disk_lost",
      .about = "the pods' claims are replaced by empty ones",
      .details = "The pods are deleted, so that their init containers run again. A pod without an owner has its containers killed instead.",
      .witness = "a listing of the volume",
      .takes_pods = true,
      .keys = {volume_choice()},
      .needs = driver::Capability::break_volumes,
      .touches = "Pod",
      .touches_how = "deletes pods",
      .effects = {history::Effect::pods_deleted},
      .make = make_volume_fault<LostVolume>,
      .on_pods = {.make = make_volume_fault<LostVolume>, .effects = {history::Effect::pods_deleted}}};
}

}  // namespace types

}  // namespace skidpad::fault
