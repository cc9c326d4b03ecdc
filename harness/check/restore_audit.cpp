#include "harness/check/restore_audit.hpp"

#include "harness/check/describe.hpp"
#include "harness/history/etcd_events.hpp"

namespace skidpad::check {
namespace {

using history::Operation;

/// Whether the operation went to the restored store. Other stores have their own revisions.
bool is_of(const std::string& store, const Operation& operation) {
  return operation.workload.empty() || operation.workload.starts_with(store);
}

bool is_acknowledged_write(const Operation& operation) {
  return operation.revision && operation.returned && operation.outcome == history::Outcome::ok &&
         (operation.operation == "put" || operation.operation == "delete");
}

void audit_writes(const std::vector<Operation>& operations, const std::string& store, Duration told, RestoreAudit& audit) {
  std::optional<Duration> last_kept, last_lost;
  std::map<std::string, const Operation*> kept, lost;  ///< the newest of each key
  const auto newest = [](std::map<std::string, const Operation*>& of, const Operation& write) {
    const Operation*& known = of[write.key];
    if (known == nullptr || *known->revision < *write.revision) known = &write;
  };
  std::vector<const Operation*> gone;
  for (const Operation& write : operations) {
    if (!is_of(store, write) || !is_acknowledged_write(write) || *write.returned > told || *write.revision > audit.raised_to) continue;
    ++audit.acknowledged;
    const bool is_lost = *write.revision > audit.restored_revision;
    std::optional<Duration>& last = is_lost ? last_lost : last_kept;
    last = std::max(last.value_or(Duration::zero()), *write.returned);
    newest(is_lost ? lost : kept, write);
    if (is_lost) gone.push_back(&write);
  }
  std::sort(gone.begin(), gone.end(), [](const Operation* a, const Operation* b) { return *a->revision < *b->revision; });
  for (const Operation* write : gone) audit.lost.push_back("revision " + std::to_string(*write->revision) + ": " + describe(*write));
  if (last_lost) audit.recovery_point = *last_lost - std::min(*last_lost, last_kept.value_or(Duration::zero()));
  for (const Operation& read : operations) {
    if (read.operation != "get" || !is_of(store, read) || read.outcome != history::Outcome::ok || !read.observed || read.call < told) {
      continue;
    }
    const auto before = kept.find(read.key);
    const bool back = lost.contains(read.key) && before != kept.end() && before->second->value == read.observed;
    const std::string told_of = read.key + " = " + *read.observed;
    if (back && std::find(audit.back_from_the_dead.begin(), audit.back_from_the_dead.end(), told_of) == audit.back_from_the_dead.end()) {
      audit.back_from_the_dead.push_back(told_of);
    }
  }
}

}  // namespace

std::vector<RestoreAudit> audit_restores(const Observed& run) {
  std::vector<RestoreAudit> audits;
  const bool is_of_control_plane = run.last<history::EtcdMembers>() == nullptr;
  std::optional<Duration> silent_since;
  std::optional<Duration> outage;  ///< the length of the last outage that ended
  for (const Seen& event : run.events) {
    const auto* const members = event.as<history::EtcdMembers>();
    const auto* const level = is_of_control_plane ? event.level("etcd") : nullptr;
    if (members != nullptr || level != nullptr) {
      const bool serves = members != nullptr ? members->serves : level->healthy > 0;  // a repaired member is a quorum by itself
      if (!serves && !silent_since) silent_since = event.time;
      if (!serves || !silent_since) continue;
      outage = event.time - *silent_since;
      silent_since.reset();
      if (!audits.empty() && !audits.back().recovery_time) audits.back().recovery_time = outage;
    } else if (const auto* const recovery = event.as<history::EtcdRecovery>()) {
      RestoreAudit audit{.recovery = recovery->id,
                         .from_backup = recovery->from_backup,
                         .restored_revision = recovery->restored_revision,
                         .raised_to = recovery->raised_to};
      // The members are polled more often than the status is written, so they usually served before the status reported it.
      if (!silent_since) audit.recovery_time = outage;
      audit_writes(run.operations, recovery->store.empty() ? "etcd" : recovery->store, event.time, audit);
      audits.push_back(std::move(audit));
    } else if (!audits.empty()) {
      audits.back().watchers_told += event.as<history::EtcdRelist>() != nullptr;
      audits.back().revisions_back += event.as<history::EtcdRevisionBack>() != nullptr;
    }
  }
  return audits;
}

}  // namespace skidpad::check
