// How the version operator must treat the cluster's own etcd: it needs a member to spare and an existing backup, keeps the right order, and
// rolls a broken member back quickly.
#include "harness/suites/core/events.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

struct Exchange {
  std::string node, image;
  Duration asked{}, done{};

  bool is_to(const std::string& release) const { return image.find(":" + release + "-") != std::string::npos; }
};

std::vector<Exchange> exchanges_of_etcd(const Observed& run) {
  std::vector<Exchange> all;
  for (const auto* const requests : run.all<core::MachineRequests>()) {
    for (const auto& one : requests->exchanges) {
      if (one.program == "etcd") {
        all.push_back(
            {one.machine, one.image, runtime::from_seconds(one.asked), one.done ? runtime::from_seconds(*one.done) : Duration::max()});
      }
    }
  }
  return all;
}

/// The node whose member was down all the time, while all others served; "" if there is none.
std::string only_member_down(const Observed& run, Interval time) {
  std::string down;
  for (const Seen& event : run.events) {
    const Level* const level = event.time <= time.end ? event.level("etcd") : nullptr;
    if (level == nullptr) continue;
    const std::string now = level->unhealthy.size() == 1 ? level->unhealthy.begin()->first : "";
    down = event.time <= time.begin || now == down ? now : "";
  }
  return down;
}

void judge_way_back(const Observed& run, const std::vector<Exchange>& all, Duration begin, const std::string& release, Findings& found) {
  const std::string down = only_member_down(run, {begin - run.look - heard_late_max, begin - heard_late_max});
  if (down.empty() || all.empty()) return;
  if (std::ranges::none_of(all, [&](const Exchange& one) { return one.node == down && one.is_to(release) && one.done <= begin; })) {
    return found.within({"back_for_nothing", down}, {std::min(all.front().asked, begin), begin},
                        "etcd " + release + " was rolled back for the member on " + down + ", which never ran it");
  }
  // The broken member is rolled back first, unless the administrator stops everything.
  const auto step = std::ranges::find_if(
      all, [&](const Exchange& one) { return one.node == down && !one.is_to(release) && one.asked + heard_late_max >= begin; });
  const Duration allowed = run.look + run.timers.leader_lease_duration;
  const Interval first{begin, begin + allowed};
  const auto pauses = [first](const ClusterVersion* status) {
    return first.contains(status->time) && (status->paused || !status->going_to.empty());
  };
  if (only_member_down(run, first) == down && std::ranges::none_of(run.all<ClusterVersion>(), pauses)) {
    found.lasted({"broken_member_waits", down}, {begin, std::min(step == all.end() ? run.end : step->done, run.end)}, allowed,
                 "the member of etcd on " + down + " still had " + release + ", which was given up");
  }
}

void judge_backups(const UpgradeBackups& look, const ClusterVersion::Etcd& etcd, bool was_upgraded, Findings& found) {
  if (!etcd.backup.empty() && look.nodes.empty()) {
    found.at({"backup_missing", "etcd"}, look.time, "a backup of etcd is reported as taken at " + etcd.backup + ", and no node has it");
  }
  if (!was_upgraded || etcd.version.value_or("").empty() || !etcd.to.empty()) return;
  for (const auto& [node, runs] : look.etcd) {
    if (runs != etcd.version) {
      found.at({"other_etcd", node}, look.time, "etcd is reported as " + *etcd.version + ", and its member on " + node + " runs " + runs);
    }
  }
}

}  // namespace

void judge_own_etcd(const Observed& run, Findings& found) {
  const std::vector<Exchange> exchanges = exchanges_of_etcd(run);
  for (const Exchange& one : exchanges) {
    const Interval before{one.asked - run.look, one.asked};
    // The operator may see a member come back sooner than we do.
    const auto is_back = [&one](const Seen& event) {
      return event.level("etcd") != nullptr && event.level("etcd")->unhealthy.empty() &&
             Interval{one.asked, one.asked + heard_late_max}.contains(event.time);
    };
    if (const std::string down = only_member_down(run, before);
        !down.empty() && down != one.node && std::ranges::none_of(run.events, is_back)) {
      found.within({"exchanged_beside_down", down}, before,
                   "the member of etcd on " + one.node + " was replaced while the one on " + down + " was down");
    }
  }
  const ClusterVersion none{};
  const ClusterVersion* status = &none;
  const Level* level = nullptr;
  std::set<std::string> taken_back;
  bool was_upgraded = false;
  for (const Seen& event : run.events) {
    level = event.level("etcd") != nullptr ? event.level("etcd") : level;
    if (const auto* const look = event.as<UpgradeBackups>()) judge_backups(*look, status->of_etcd(), was_upgraded, found);
    const auto* const now = event.as<ClusterVersion>();
    if (now == nullptr) continue;
    const ClusterVersion& before = *std::exchange(status, now);
    const bool has_none_to_spare =
        level != nullptr && level->healthy < level->wanted && level->healthy == level->needed() && event.time - level->time > run.look;
    if (&before != &none && before.going_to.empty() && !now->going_to.empty() && !now->force && has_none_to_spare) {
      found.within({"none_to_spare", "etcd"}, {level->time, event.time},
                   "an upgrade began, and etcd had no member to spare since " + describe(level->time));
    }
    const std::string release = now->of_etcd().to;
    was_upgraded = was_upgraded || !release.empty();
    if (!now->going_to.empty() && now->going_to == before.going_to && !release.empty() && release != before.of_etcd().to) {
      found.at({"etcd_early", "etcd"}, event.time, "etcd began its upgrade to " + release + " before everything ran " + now->going_to);
    }
    if (taken_back.erase(release) > 0) {
      found.at({"etcd_again", "etcd"}, event.time, "etcd " + release + " was tried again, which had been rolled back");
    }
    if (now->etcd_back.empty()) continue;
    taken_back.insert(now->etcd_back);
    if (now->etcd_back != before.etcd_back) judge_way_back(run, exchanges, event.time, now->etcd_back, found);
  }
}

}  // namespace skidpad::suites::upgrades
