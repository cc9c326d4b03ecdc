#include "harness/fault/slowed_containers.hpp"

#include "harness/fault/container_processes.hpp"
#include "harness/fault/pod_trouble_fault.hpp"

namespace skidpad::fault {
namespace {

class SlowedContainers final : public PodTroubleFault {
 public:
  SlowedContainers(const Order& order, PodTrouble trouble)
      : PodTroubleFault(order, trouble.kind == PodTrouble::Kind::throttled ? "cgroup state" : "trace of system calls",
                        trouble.kind == PodTrouble::Kind::throttled ? Proof::each : Proof::any),
        trouble_(std::move(trouble)),
        containers_(order.containers),
        is_for_etcd_alone_(order.settings.has("write_delay")) {}

 private:
  Task<Result<PlacedTroubles>> wanted(std::vector<client::ObjectPointer> pods) override {
    if (is_for_etcd_alone_) co_return runtime::Error(runtime::ErrorCode::unsupported, "`write_delay` is only for etcd");
    PlacedTroubles troubles;
    for (const client::ObjectPointer& pod : pods) {
      CO_TRY(const auto running, co_await container_processes(scene_, pod, containers_));
      PodTrouble trouble = trouble_;
      for (const auto& process : first_processes(running)) trouble.pids.push_back(process.pid);
      if (!trouble.pids.empty()) troubles.push_back(placed(*pod, "", std::move(trouble)));
    }
    co_return troubles;
  }

  PodTrouble trouble_;
  std::vector<std::string> containers_;
  bool is_for_etcd_alone_;
};

}  // namespace

std::unique_ptr<Fault> make_slow_syncs(Order order) {
  const Duration delay = order.resolved(order.settings.span("delay").value());
  return std::make_unique<SlowedContainers>(order, PodTrouble{.kind = PodTrouble::Kind::slow_syncs, .sync_delay = delay});
}

std::unique_ptr<Fault> make_throttling(const Order& order) {
  return std::make_unique<SlowedContainers>(order,
                                            PodTrouble{.kind = PodTrouble::Kind::throttled, .load = order.settings.share("load").value()});
}

}  // namespace skidpad::fault
