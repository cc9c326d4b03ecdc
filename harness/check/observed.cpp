#include "harness/check/observed.hpp"

#include <charconv>

#include "harness/history/controller_calls.hpp"

namespace skidpad::check {
namespace {

/// None if the run has no controller of the user's. Each scrape begins with the sample `up`, whose job is the controller's name.
std::optional<std::vector<history::MetricSample>> without_users_metrics(const history::RunRecord& record) {
  std::set<std::string> jobs;
  for (const history::Event& event : record.events) {
    if (event.kind == history::CallsBegan::kind) jobs.insert(event.subject);
  }
  if (jobs.empty()) return std::nullopt;
  std::map<std::string, bool> is_users;  ///< by target
  std::vector<history::MetricSample> kept;
  for (const history::MetricSample& sample : record.metrics) {
    if (sample.metric == "up" && sample.labels.contains("job")) {
      is_users[sample.target] = sample.labels.contains("pod") && jobs.contains(sample.labels.at("job"));
    }
    if (!is_users[sample.target]) kept.push_back(sample);
  }
  return kept;
}

}  // namespace

const Effects premise_effects{
    // What happened to machines and their data.
    Effect::power_lost, Effect::machine_gone, Effect::disk_lost, Effect::node_deleted, Effect::member_damaged, Effect::member_accused,
    Effect::backup_damaged, Effect::backups_troubled, Effect::machines_locked, Effect::machines_sold_out,
    // What an administrator asked for.
    Effect::restore_asked, Effect::etcd_changed, Effect::object_asked, Effect::node_drained, Effect::pool_changed, Effect::worker_added,
    Effect::scheduler_unwanted};

Observed::Observed(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults)
    : filtered_metrics_(without_users_metrics(record)),
      header(record.header),
      timers(header.timers),
      expected(header.expectations),
      operations(record.operations),
      metrics(filtered_metrics_ ? *filtered_metrics_ : record.metrics),
      all_metrics(record.metrics),
      look(time_to_look(timers)) {
  for (const history::FaultInterval& fault : faults) {
    premises_.push_back({fault.id,
                         fault.effects.only(premise_effects),
                         fault.targets,
                         {fault.injected, fault.healed.value_or(Duration::max())},
                         std::ranges::any_of(fault.witnesses, &history::Witness::confirmed)});
    if (fault.effects.has(Effect::time_skipped)) leaps_.push_back({fault.injected, fault.over()});
  }
  events.reserve(record.events.size());
  std::size_t injected = 0;
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) {
      end = event.time;
      has_ended = true;
      return;
    }
    events.emplace_back(event, event.kind == history::event_kind::fault_injected ? &premises_.at(injected++) : nullptr);
  }
  end = history::end_time(record);
}

std::vector<Premise> Observed::premises(Effects any_of) const {
  ASSERT(any_of.only(premise_effects) == any_of);
  std::vector<Premise> found;
  std::ranges::copy_if(premises_, std::back_inserter(found), [any_of](const Premise& premise) { return premise.effects.has_any(any_of); });
  return found;
}

std::optional<Duration> Observed::phase(std::string_view name) const {
  for (const auto* const began : all<history::PhaseBegan>()) {
    if (began->subject == name) return began->time;
  }
  return std::nullopt;
}

std::set<std::string> Observed::workers() const {
  std::set<std::string> names;
  for (const Seen& event : events) {
    if (const ObjectSeen* const worker = event.worker()) names.insert(worker->name());
  }
  return names;
}

std::vector<Duration> Observed::handovers(std::string_view lease) const {
  const std::string subject = "Lease/kube-system/" + std::string(lease);
  std::vector<Duration> times;
  for (const ObjectSeen* const object : all<ObjectSeen>()) {
    if (object->subject == subject) times.push_back(object->time);
  }
  return times;
}

std::vector<Interval> Observed::outages(std::string_view layer) const {
  Periods down;
  for (const Seen& event : events) {
    if (const Level* const level = event.level(layer)) down.set(event.time, !level->serves());
  }
  return down.until(end);
}

std::optional<std::int64_t> Observed::topology(const std::string& key) const {
  const auto found = header.topology.find(key);
  std::int64_t number = 0;
  if (found == header.topology.end() ||
      std::from_chars(found->second.data(), found->second.data() + found->second.size(), number).ec != std::errc()) {
    return std::nullopt;
  }
  return number;
}

bool Observed::has_real_api_server() const {
  const auto binary = header.binaries.find("kube-apiserver");
  return binary != header.binaries.end() && binary->second.owner != "skidpad";
}

}  // namespace skidpad::check
