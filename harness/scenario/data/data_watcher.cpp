#include "harness/scenario/data/data_watcher.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/tolerances.hpp"
#include "harness/history/data_events.hpp"
#include "harness/history/value_ranges.hpp"
#include "harness/scenario/data/data_reads.hpp"
#include "harness/scenario/data/data_traffic.hpp"
#include "harness/scenario/probes/secrets.hpp"

namespace skidpad::scenario {
namespace {

using namespace std::chrono_literals;

class DataWatcher final : public Watcher {
 public:
  explicit DataWatcher(RunContext& run) : Watcher(run) {}

  Task<void> prepare() override {
    site_ = std::make_unique<DataSite>(run_, run_.plan.scenario.data.value());
    const DataSpec& spec = site_->spec;
    if (spec.replicas) co_await require_pods("data.replicas", *spec.replicas);
    if (spec.clients) co_await require_pods("data.clients", *spec.clients);
    if (spec.setup) co_await set_up(*spec.setup);
    if (spec.is_set()) present_ = co_await read_first();
    record_beginning(present_);
    traffic_ = std::make_unique<DataTraffic>(*site_, present_.empty() ? 1 : std::max<std::int64_t>(present_.back(), 0) + 1);
    run_.tasks.spawn("data", traffic_->run());
  }

  Task<void> look_before_faults() override {
    if (std::exchange(is_proven_, true)) co_return;
    const Duration began = run_.now();
    for (std::string trouble; !(trouble = trouble_since(began, Duration::zero())).empty();) {
      if (!site_->broken.empty()) give_up(site_->broken);
      if (run_.now() > began + patience()) give_up(trouble);
      co_await run_.runtime.sleep_for(50ms);
    }
    if (site_->spec.is_set()) co_await prove_reads();
    if (!site_->broken.empty()) give_up(site_->broken);
  }

  /// The cluster may look healthy long before the store has a primary again.
  Task<void> stay_idle() override {
    const Duration began = run_.now(), gap_max = resolved(site_->spec.gap_max);
    const Duration deadline = run_.first_fault.value_or(run_.start) - run_.start + run_.plan.resolved(run_.plan.scenario.deadline);
    for (bool is_told = false; site_->broken.empty() && run_.now() < std::max(deadline, began + std::max(patience(), gap_max));) {
      const std::string trouble = trouble_since(began, check::endpoints_delay);
      if (trouble.empty()) break;
      if (run_.now() > began + 2s && !std::exchange(is_told, true)) {
        run_.observer.note("data: waiting, because " + Redactor().redact(trouble));
      }
      co_await run_.runtime.sleep_for(50ms);
    }
  }

  Task<void> end_traffic() override { return traffic_->end(); }

  Task<void> audit() override {
    DataReads reads(*site_);
    const std::vector<std::string> replicas = site_->spec.is_set() || site_->spec.replicas ? reads.replicas() : std::vector<std::string>();
    history::DataEnded ended;
    for (const std::string& replica : replicas) ended.replicas.push_back(site_->title(replica));
    run_.recorder.event(run_.now(), history::data_subject, std::move(ended));
    run_.observer.note("data: reading the store back");
    if (!site_->spec.is_set()) {
      runtime::TaskGroup readers(co_await runtime::CurrentStop());
      for (const std::string& replica : replicas.empty() ? std::vector<std::string>{""} : replicas) {
        readers.spawn("data read", reads.read_registers(replica, traffic_->keys(), patience()));
      }
      co_return co_await readers.join();
    }
    std::vector<std::int64_t> wanted = traffic_->acknowledged_values();
    wanted.insert(wanted.begin(), present_.begin(), present_.end());
    for (ReplicaRead& read : co_await reads.read_until_complete(replicas, std::move(wanted), patience())) reads.record(std::move(read));
  }

 private:
  Duration resolved(const std::optional<TimeSpan>& span) const { return span ? run_.plan.resolved(*span) : Duration::zero(); }

  /// How long to wait for a store that does not work yet, although its pods are Ready.
  Duration patience() const {
    const Scenario& scenario = run_.plan.scenario;
    const bool is_written = !scenario.defaults.has("steady_state") && !scenario.defaults.has("steady_state.within");
    return is_written ? run_.plan.resolved(scenario.steady_state.within) : 1min;
  }

  [[noreturn]] void give_up(const std::string& why) const { run_.abort("before any fault, " + Redactor().redact(why)); }

  Task<void> require_pods(std::string field, DataPods which) {
    const Duration due = run_.now() + patience();
    while (site_->pods(which).empty() && run_.now() < due) co_await run_.runtime.sleep_for(100ms);
    const std::vector<std::string> keys = site_->pods(which);
    const std::string matches = in_quotes(which.pods) + " matches " + check::counted(keys.size(), "pod");
    if (keys.empty() || keys.size() > data_pods_max) {
      run_.refuse(field + ".pods", matches + "; expected 1 to " + std::to_string(data_pods_max));
    }
    std::vector<std::string> names;
    for (const char* list : {"containers", "initContainers"}) {
      for (const Json& container : runtime::list_at(*site_->pod(keys.front()), {"spec", list})) {
        names.push_back(runtime::text_at(container, {"name"}));
      }
    }
    if (!which.container || std::ranges::count(names, *which.container) > 0) co_return;
    run_.refuse(field + ".container", "is not a container of pod " + keys.front() + "; expected one of " + check::listed(names));
  }

  Task<void> set_up(std::string command) {
    std::string trouble = "no pod matches";
    for (const Duration due = run_.now() + patience(); run_.now() < due; co_await run_.runtime.sleep_for(500ms)) {
      for (const std::string& key : site_->pods(site_->clients)) {
        PodClient client(*site_, key);
        const std::string filled = workload::fill_in(command, {.pod = site_->store_pod(key)});
        runtime::Result<void> done = co_await client.connect();
        if (done) done = co_await client.store().set_up(filled, patience());
        if (done) co_return;
        trouble = "in " + site_->title(key) + ": " + done.error().message;
        if (done.error().code == runtime::ErrorCode::corrupt || run_.now() >= due) give_up("data.setup failed " + trouble);
      }
    }
    give_up("data.setup failed " + trouble);
  }

  Task<std::vector<ReplicaRead>> read_all(std::vector<std::int64_t> wanted) {
    DataReads reads(*site_);
    std::vector<ReplicaRead> all = co_await reads.read_until_complete(reads.replicas(), std::move(wanted), patience());
    for (const ReplicaRead& read : all) {
      if (read.values) continue;
      give_up("the client in " + site_->title(read.reader) + " could not read " + site_->title(read.replica) + ": " +
              read.values.error().message);
    }
    co_return all;
  }

  /// The values that are already in the store, each as many times as any replica has it. A value from an earlier run would hide the loss of
  /// the same value in this run.
  Task<std::vector<std::int64_t>> read_first() {
    std::vector<std::int64_t> present;
    const std::vector<std::int64_t> nothing;
    for (const ReplicaRead& read : co_await read_all(nothing)) {
      const std::vector<std::int64_t> so_far = std::exchange(present, {});
      std::ranges::set_union(so_far, read.values.value(), std::back_inserter(present));
    }
    if (!present.empty() && present.back() > std::int64_t{1} << 62) {
      give_up("the store has the value " + std::to_string(present.back()) + ", which leaves no room");
    }
    co_return present;
  }

  /// Checks that reads find the acknowledged writes. Otherwise a wrong command would look like data loss.
  Task<void> prove_reads() {
    DataReads reads(*site_);
    const std::vector<std::int64_t> wanted = traffic_->acknowledged_values();
    for (const ReplicaRead& read : co_await read_all(wanted)) {
      std::vector<std::int64_t> missing;
      std::ranges::set_difference(wanted, read.values.value(), std::back_inserter(missing));
      if (missing.empty()) continue;
      give_up("the client in " + site_->title(read.reader) + " did not find " + std::to_string(missing.size()) + " of " +
              check::counted(wanted.size(), "acknowledged write") + " in " + site_->title(read.replica) +
              (site_->spec.add ? "; check data.read, and set data.add.acknowledged if the command exits with 0 on errors" : ""));
    }
  }

  void record_beginning(const std::vector<std::int64_t>& present) {
    const DataSpec& spec = site_->spec;
    const auto in_milliseconds = [this](const std::optional<TimeSpan>& span) {
      return std::chrono::ceil<std::chrono::milliseconds>(resolved(span));
    };
    history::DataBegan began{
        .registers = !spec.is_set(), .present = history::to_ranges(present), .lost_max = spec.lost_max, .every = site_->every};
    began.lost_within = in_milliseconds(spec.lost_within);
    began.gap_max = in_milliseconds(spec.gap_max);
    began.duplicates = spec.duplicates.value_or(false);
    run_.recorder.event(run_.now(), history::data_subject, std::move(began));
  }

  /// "" once a write has been acknowledged since `time`, and each client has had an answer.
  /// @param calm  how long ago the last timeout of any client must be
  std::string trouble_since(Duration time, Duration calm) const {
    std::string example;
    for (const auto& [key, writer] : traffic_->writers()) {
      if (!writer.is_running || (!writer.is_connected && run_.faults_began)) continue;
      std::string client = "the client in " + site_->title(key) + (writer.error.empty() ? " has no answer" : ": " + writer.error);
      if (writer.answered < time || (writer.hung && run_.now() < *writer.hung + calm)) return client;
      if (!writer.error.empty()) example = "; " + client;
    }
    return traffic_->last_acknowledged() < time ? "no write is acknowledged" + example : "";
  }

  std::unique_ptr<DataSite> site_;
  std::unique_ptr<DataTraffic> traffic_;
  std::vector<std::int64_t> present_;  ///< before the run; all are below the values that the clients add
  bool is_proven_ = false;
};

}  // namespace

std::unique_ptr<Watcher> make_data_watcher(RunContext& run) {
  return run.plan.scenario.data ? std::make_unique<DataWatcher>(run) : std::make_unique<Watcher>(run);
}

}  // namespace skidpad::scenario
