/// @file record_editor.hpp
/// A copy of a record, and the means to change it: typed events, periods of a state, delays, and what any broken cluster does to its
/// clients.
#pragma once

#include <functional>

#include "harness/check/judge.hpp"
#include "harness/history/codec.hpp"
#include "harness/runtime/random.hpp"

namespace skidpad::suites::edits {

using namespace check;
using namespace std::chrono_literals;
using history::MetricSample;
using history::Operation;

/// The record lacks what the edit is about.
struct Unfit : std::runtime_error {
  using std::runtime_error::runtime_error;
};

inline constexpr Interval always{Duration::zero(), Duration::max()};
inline Interval from(Duration time) { return {time, Duration::max()}; }
inline bool is_put(const Operation& operation) { return operation.operation == "put" && operation.outcome == history::Outcome::ok; }
inline bool is_get(const Operation& operation) { return operation.operation == "get" && operation.outcome == history::Outcome::ok; }

class Editor {
 public:
  template <class T>
  using Test = std::function<bool(const T&)>;
  template <class T>
  using Change = std::function<void(T&)>;

  Editor(const JudgedRun& unedited, runtime::Random random) : run(unedited), record(unedited.record), random(random) {}

  const JudgedRun& run;  ///< before the edit
  history::RunRecord record;
  runtime::Random random;
  std::string story;  ///< the random choices, for the message of a failure

  // Random choices. Each throws Unfit if there is nothing to choose from.

  template <class Items>
  auto pick(const Items& items) -> typename Items::value_type {
    if (items.empty()) throw Unfit("nothing to draw from");
    return *std::next(items.begin(), static_cast<std::ptrdiff_t>(random.below(items.size())));
  }
  /// A random interval of this length within `room`.
  Interval within(Interval room, Duration length = {}) {
    if (room.length() < length) throw Unfit("no room for " + describe(length));
    const Duration begin = random.between(room.begin, room.end - length);
    story += "at " + describe(begin) + ", ";
    return {begin, begin + length};
  }
  /// In the steady state, before any fault.
  Interval calm(Duration length = {}) { return within({run.period().begin + 2s, run.faults.front().injected - 6s}, length); }
  /// After the recovery, while the steady state holds.
  Interval recovered(Duration length = {}) {
    return within({run.recovery.steady_again.value_or(run.end) + 1s, *run.phase("steady_state_after") - 1s}, length);
  }
  /// A worker that is there from the steady state to the end, and that no fault hits.
  std::string bystander() {
    std::set<std::string> names = run.workers();
    for (const ObjectSeen* const object : run.all<ObjectSeen>()) {
      if (object->time > run.period().begin && (object->change == "added" || !object->is_healthy())) names.erase(object->name());
    }
    std::erase_if(names, [this](const std::string& name) {
      return std::ranges::any_of(run.faults, [&name](const FaultInterval& fault) { return fault.is_on(name); });
    });
    return pick(names);
  }

  // Events.

  template <class T>
  std::vector<T> all(Test<T> test = nullptr) const {
    std::vector<T> found;
    for (const history::Event& event : record.events) {
      if (event.kind != T::kind) continue;
      if (T one = history::typed<T>(event); !test || test(one)) found.push_back(std::move(one));
    }
    if (found.empty()) throw Unfit("no such event of kind " + std::string(T::kind));
    return found;
  }
  template <class T>
  T any(Test<T> test = nullptr) {
    return pick(all<T>(test));
  }
  template <class T>
  T first(Test<T> test = nullptr) const {
    return all<T>(test).front();
  }
  template <class T>
  T last(Test<T> test = nullptr) const {
    return all<T>(test).back();
  }
  /// What was last recorded of the subject by then.
  template <class T>
  T state(const std::string& subject, Duration time) const {
    return last<T>([&](const T& one) { return one.subject == subject && one.time <= time; });
  }

  /// Inserts the event after the others with the same time.
  void add(history::Event event) {
    const auto is_later = [&event](const history::Event& other) { return other.time > event.time || history::is_cleanup(other); };
    record.events.insert(std::ranges::find_if(record.events, is_later), std::move(event));
  }
  template <class T>
  void add(Duration time, const std::string& subject, const T& event) {
    add({0, time, std::string(T::kind), subject, history::EventFields::write(event)});
  }
  template <class T>
  void drop(Test<T> test = nullptr) {
    if (std::erase_if(record.events, [&](const history::Event& event) {
      return event.kind == T::kind && (!test || test(history::typed<T>(event)));
    }) == 0) {
      throw Unfit("no such event to drop");
    }
  }
  template <class T>
  void change(Interval time, Change<T> alter) {
    for (history::Event& event : record.events) {
      if (event.kind != T::kind || !time.contains(event.time)) continue;
      T one = history::typed<T>(event);
      alter(one);
      event.subject = one.subject;
      event.fields = history::EventFields::write(std::move(one));
    }
  }
  template <class T>
  void change(Change<T> alter) {
    change<T>(always, alter);
  }
  template <class T>
  void change_one(const T& event, std::type_identity_t<Change<T>> alter) {
    change<T>({event.time, event.time}, [&](T& one) {
      if (one.subject == event.subject) alter(one);
    });
  }
  /// For events that are recorded when something changes: the subject is altered for that time, and then as it was.
  template <class T>
  void change_during(const std::string& subject, Interval time, Change<T> alter) {
    const T before = state<T>(subject, time.begin), after = state<T>(subject, time.end);
    add(time.begin, subject, before);
    change<T>(time, [&](T& one) {
      if (one.subject == subject) alter(one);
    });
    if (time.end < run.end) add(time.end, subject, after);
  }

  // Time.

  /// Delays everything after `time` by `length`.
  void stall(Duration time, Duration length) {
    const auto delay = [=](Duration& one) { one += one > time ? length : 0s; };
    for (history::Event& event : record.events) delay(event.time);
    for (MetricSample& sample : record.metrics) delay(sample.time);
    for (Operation& operation : record.operations) {
      if (operation.returned && operation.call > time) delay(*operation.returned);
      delay(operation.call);
    }
  }
  /// The record as `skidpad check` would read it. Throws UsageError.
  history::RunRecord as_read() {
    std::string trace;
    std::uint64_t sequence = 0;
    for (history::Event& event : record.events) event.sequence = ++sequence, trace += history::encode(event);
    record.events = history::decode_trace(trace, "trace.jsonl").items;
    return record;
  }

  // Metrics and operations.

  void samples(std::string_view metric, Interval time, const Change<MetricSample>& alter) {
    bool has_changed = false;
    for (MetricSample& sample : record.metrics) {
      const double before = sample.value;
      if (sample.metric == metric && time.contains(sample.time)) alter(sample);
      has_changed = has_changed || sample.value != before;
    }
    if (!has_changed) throw Unfit("no sample of " + std::string(metric) + " changes");
  }
  /// Adds a counter to the instance that `like` was scraped from. It rises by `step` at each scrape within `time`.
  void count(const MetricSample& like, Interval time, const std::string& metric, const std::map<std::string, std::string>& labels,
             double step = 1) {
    std::vector<MetricSample> all;
    double value = 0;
    for (const MetricSample& sample : record.metrics) {
      all.push_back(sample);
      if (sample.target == like.target && sample.metric == like.metric && sample.time >= time.begin) {
        all.push_back({sample.time, sample.target, metric, labels, value += time.contains(sample.time) ? step : 0});
      }
    }
    record.metrics = std::move(all);
  }
  /// A sample within `time` in which a controller instance reports whether it leads.
  MetricSample instance(bool leads, Interval time) {
    std::vector<MetricSample> found;
    std::ranges::copy_if(record.metrics, std::back_inserter(found), [&](const MetricSample& one) {
      return one.metric.ends_with("_is_leader") && (one.value == 1) == leads && time.contains(one.time);
    });
    return pick(found);
  }
  std::vector<Operation*> operations(const Test<Operation>& test) {
    std::vector<Operation*> found;
    for (Operation& operation : record.operations) {
      if (test(operation)) found.push_back(&operation);
    }
    if (found.empty()) throw Unfit("no such operation");
    return found;
  }

  // What breaks in any cluster.

  /// @param layer  etcd, which loses its quorum, or api, which loses every server
  void outage(const std::string& layer, Interval time) {
    change_during<Level>(layer, time, [](Level& level) { level.healthy = level.needed() - 1; });
  }
  void not_ready(const std::string& node, Interval time) {
    change_during<ObjectSeen>("Node/" + node, time,
                              [](ObjectSeen& it) { it.change = "modified", it.healthy = false, it.ready = "Unknown"; });
  }
  void delete_node(const std::string& node, Duration time) {
    ObjectSeen gone = state<ObjectSeen>("Node/" + node, time);
    gone.change = "deleted", gone.healthy = false;
    std::erase_if(record.events, [&](const history::Event& event) {
      return event.kind == ObjectSeen::kind && event.subject == gone.subject && event.time > time;
    });
    add(time, gone.subject, gone);
  }
  /// @param target  a prefix of the probes' targets: "Service/", or "" for all
  void fail_probes(Interval time, const std::string& target = "") {
    for (Operation* const probe : operations(
             [&](const Operation& it) { return it.operation == "probe" && it.target.starts_with(target) && time.contains(it.call); })) {
      probe->outcome = history::Outcome::failed, probe->error = "connection refused";
    }
  }
  /// Reads and writes within `time` are refused. Later reads and watchers see nothing of those writes.
  void refuse_requests(Interval time, bool reads_too) {
    std::map<std::pair<std::string, std::optional<std::string>>, std::optional<std::string>> instead;  ///< by key and refused value
    std::map<std::string, std::optional<std::string>> kept;
    for (Operation* const it :
         operations([&](const Operation& one) { return one.operation == "put" || (reads_too && one.operation == "get"); })) {
      if (!time.contains(it->call) && is_put(*it)) kept[it->key] = it->value;
      if (!time.contains(it->call)) continue;
      if (it->operation == "put") instead[{it->key, it->value}] = kept[it->key];
      it->outcome = history::Outcome::failed, it->error = "etcdserver: request timed out", it->revision.reset();
    }
    if (instead.empty()) throw Unfit("nobody wrote then");
    std::erase_if(record.operations,
                  [&](const Operation& it) { return it.operation == "watch_event" && instead.contains({it.key, it.observed}); });
    for (Operation& read : record.operations) {
      if (const auto found = instead.find({read.key, read.observed}); found != instead.end() && is_get(read)) read.observed = found->second;
    }
  }
  /// The store forgets an acknowledged write that one of these reads saw afterwards. Every client that saw it sees an earlier write
  /// instead.
  void drop_write(const Test<Operation>& reads) {
    std::vector<Operation*> gets = operations([&](const Operation& it) { return is_get(it) && it.observed && reads(it); });
    const std::vector<Operation*> puts = operations(is_put);
    random.shuffle(gets);
    for (const Operation* const read : gets) {
      const auto write = std::ranges::find_if(
          puts, [read](const Operation* it) { return it->key == read->key && it->value == read->observed && it->returned < read->call; });
      if (write == puts.end()) continue;
      const auto older = std::find_if(puts.rbegin(), puts.rend(),
                                      [write](const Operation* it) { return it->key == (*write)->key && it->returned < (*write)->call; });
      if (older == puts.rend()) continue;
      story += describe(**write) + " is dropped, ";
      for (Operation& other : record.operations) {
        if (is_get(other) && other.key == (*write)->key && other.observed == (*write)->value) other.observed = (*older)->value;
      }
      return;
    }
    throw Unfit("no write to drop");
  }
  /// Matches the reads of the audit, after all traffic.
  Test<Operation> is_final_read() {
    const Duration written = operations(is_put).back()->returned.value();
    return [written](const Operation& it) { return is_get(it) && it.call > written; };
  }
};

}  // namespace skidpad::suites::edits
