/// @file run_context.hpp
/// What the parts of a run share: its plan, its record and, once they exist, its cluster and the watchers of that cluster.
#pragma once

#include "harness/check/guarantee_type.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/cluster/cluster_assets.hpp"
#include "harness/driver/driver.hpp"
#include "harness/history/recorder.hpp"
#include "harness/scenario/running/cluster_view.hpp"
#include "harness/scenario/install/manifest_file.hpp"
#include "harness/scenario/running/run_observer.hpp"
#include "harness/scenario/planning/run_plan.hpp"
#include "harness/scenario/running/running_workload.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/scenario/running/watcher.hpp"

namespace skidpad::scenario {

class ChartWatcher;
class OwnControllers;

/// Why a run did not come to its natural end. Thrown inside a run, caught once in Runner::run().
struct RunAborted {
  std::string outcome;  ///< "error" or "not_applicable"
  std::string reason;
  bool is_bad_input = false;  ///< the reason is a line for the user, with file and line
};

class Proving;
class SteadyObjects;
class SubjectBoard;

struct RunContext {
  RunContext(driver::Driver& driver, const RunPlan& plan, history::Recorder& recorder, RunObserver& observer, Instant start,
             std::function<std::vector<Duration>(std::size_t made)> change_faults)
      : change_faults(std::move(change_faults)),
        driver(driver),
        runtime(driver.runtime()),
        plan(plan),
        recorder(recorder),
        observer(observer),
        start(start),
        random(runtime::Random(plan.options.seed).split("runner")),
        tasks(background) {
    background.gate = nullptr;
    watchers = watchers_for(*this);
  }

  Duration now() const { return runtime.now() - start; }
  bool asks_for(const check::GuaranteeType& type) const {
    const auto& asked = plan.scenario.expect.guarantees;
    return std::find(asked.begin(), asked.end(), type.name) != asked.end();
  }
  /// Calls this method on every watcher.
  void all(void (Watcher::*step)()) const {
    for (const auto& watcher : watchers) (*watcher.*step)();
  }
  Task<void> all(Task<void> (Watcher::*step)()) const {
    for (const auto& watcher : watchers) co_await (*watcher.*step)();
  }
  [[noreturn]] void abort(const std::string& reason) const { throw RunAborted{"error", reason}; }
  /// Ends the run for bad input that shows only on the cluster: one line with file and line, and exit code 64. Not from a background task.
  /// @param field  "faults[0].target"
  [[noreturn]] void refuse(const std::string& field, const std::string& what) const;
  [[noreturn]] void refuse(const Manifest& manifest, const std::string& what) const;

  const std::function<std::vector<Duration>(std::size_t made)> change_faults;  ///< may be null: see Runner::before_faults
  std::function<void(const PassingEvent&)> change_waiting_fault;  ///< likewise: see Runner::before_trigger
  driver::Driver& driver;
  runtime::Runtime& runtime;
  const RunPlan& plan;
  history::Recorder& recorder;
  RunObserver& observer;
  const Instant start;
  const runtime::Random random;
  cluster::ClusterAssets assets;
  std::unique_ptr<client::KubernetesClient> admin;
  std::unique_ptr<ClusterView> view;
  std::vector<Manifest> installed;  ///< what `install` has applied so far, each with its namespace
  std::vector<std::unique_ptr<Watcher>> watchers;
  const ManagedEtcd* managed_etcd = nullptr;  ///< owned by a watcher; null if no controller manages an etcd
  std::string managed_etcd_version;
  SteadyObjects* objects = nullptr;  ///< owned by a watcher: see objects/steady_objects.hpp
  SubjectBoard* subjects = nullptr;  ///< owned by a watcher
  Proving* proving = nullptr;  ///< likewise
  ChartWatcher* charts = nullptr;  ///< a watcher
  OwnControllers* own = nullptr;  ///< a watcher; null where no controller calls through a proxy
  /// Not a child of the program's own stop state, so that healing still works after Ctrl-C. The background tasks are stopped afterwards.
  runtime::StopState background;
  runtime::TaskGroup tasks;
  std::unique_ptr<RunningWorkload> workload;
  std::optional<Instant> faults_began;
  std::optional<Instant> first_fault;  ///< the first fault since `faults_began`
  Instant mishaps_felt_until{};  ///< no recovery counts before this time
  client::machines::MachineProviderClientOptions provider;  ///< as controllers reach it; no address for an existing cluster
};

/// How often the controllers' metrics are scraped.
inline Duration scrape_interval(const history::Timers& timers) {
  return std::max<Duration>(timers.healer_poll_interval, std::chrono::milliseconds(500));
}

inline bool is_worker_machine(const std::map<std::string, std::string>& labels) {
  const auto role = labels.find("role");
  return role != labels.end() && role->second == "worker";
}

}  // namespace skidpad::scenario
