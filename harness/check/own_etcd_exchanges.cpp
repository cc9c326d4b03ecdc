#include "harness/check/own_etcd_exchanges.hpp"

#include <algorithm>
#include <functional>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/machine_requests.hpp"
#include "harness/check/release_events.hpp"

namespace skidpad::check {
namespace {

using history::Effect;
using history::Event;
using history::FaultInterval;
using runtime::integer_at;
using runtime::text_at;

struct Exchange {
  std::string node, image;
  Duration asked{};
  Duration done = Duration::max();

  bool is_to(const std::string& release) const { return image.find(":" + release + "-") != std::string::npos; }
};

std::vector<Exchange> exchanges_of_etcd(const history::RunRecord& record) {
  std::vector<Exchange> all;
  for (const Event& event : record.events) {
    if (event.kind != machine_requests_event) continue;
    for (const Json& one : runtime::list_at(event.fields, {"exchanges"})) {
      if (text_at(one, {"program"}) != "etcd") continue;
      all.push_back({text_at(one, {"machine"}), text_at(one, {"image"}), runtime::from_seconds(one.value("asked", 0.0))});
      if (one.contains("done")) all.back().done = runtime::from_seconds(one.value("done", 0.0));
    }
  }
  return all;
}

bool keeps_member_down(const FaultInterval& fault) {
  const bool keeps_process_down = fault.process == "etcd" && fault.healed && fault.effects.has_any({Effect::process_ended, Effect::process_frozen});
  return fault.targets.size() == 1 && (keeps_process_down || fault.effects.has_any({Effect::power_lost, Effect::machine_gone}));
}

/// Such a member may still answer the operator, but it has no leader. Not every partition separates members: one that does costs etcd a member at once.
bool cuts_member_off(const history::RunRecord& record, const FaultInterval& fault) {
  const auto follows_it = [&fault](const Event& event) {
    const bool is_soon_after = event.time >= fault.injected && event.time <= fault.injected + 2 * heard_late_max;
    return is_soon_after && event.kind == history::event_kind::level && event.subject == "etcd" && integer_at(event.fields, {"healthy"}) < integer_at(event.fields, {"wanted"});
  };
  return fault.targets.size() == 1 && fault.kind == "partition" && std::ranges::any_of(record.events, follows_it);
}

/// The node whose member a fault kept down all the time between the two, while all others served; "" if there is none.
std::string only_member_down(const history::RunRecord& record, Duration from, Duration to, const FaultFilter& keeps_down = keeps_member_down) {
  bool lacks_one = false;
  for (const Event& event : record.events) {
    if (event.time > to) break;
    if (event.kind != history::event_kind::level || event.subject != "etcd") continue;
    const bool is_one_short = integer_at(event.fields, {"healthy"}) + 1 == integer_at(event.fields, {"wanted"});
    lacks_one = is_one_short && (lacks_one || event.time <= from);
  }
  std::set<std::string> nodes;
  for (const FaultInterval& fault : faults_beyond_workers(record)) {
    if (keeps_down(fault) && fault.injected <= from && fault.healed.value_or(Duration::max()) >= to) nodes.insert(fault.targets.front());
  }
  return lacks_one && nodes.size() == 1 ? *nodes.begin() : "";
}

class Exchanges {
 public:
  explicit Exchanges(const history::RunRecord& record) : record_(record), all_(exchanges_of_etcd(record)), look_(time_to_look(record)) {}

  void judge_margins(Duration until) {
    const std::vector<Disturbance> absences = controller_absences(record_);
    const auto keeps_from_voting = [this](const FaultInterval& fault) { return keeps_member_down(fault) || cuts_member_off(record_, fault); };
    for (const Exchange& exchange : all_) {
      // One that was frozen acts on what it saw before.
      if (exchange.asked >= until || overlaps(absences, exchange.asked - look_, exchange.asked)) continue;
      const std::string down = only_member_down(record_, exchange.asked - look_, exchange.asked, keeps_from_voting);
      if (!down.empty() && down != exchange.node) blame(exchange.asked, "the member of etcd on " + exchange.node + " was exchanged while that on " + down + " was down");
    }
  }

  void judge_way_back(Duration begin, const std::string& release) {
    const std::string down = only_member_down(record_, begin - look_ - heard_late_max, begin - heard_late_max);
    if (down.empty() || all_.empty()) return;
    const auto gave_it = [&](const Exchange& exchange) { return exchange.node == down && exchange.is_to(release) && exchange.done <= begin; };
    const auto is_harmless = [&down](const FaultInterval& fault) { return fault.is_on(down) && fault.targets.size() == 1 && (keeps_member_down(fault) || fault.effects.has(Effect::node_deleted)); };
    const std::vector<Disturbance> others = hits_on_control_plane(record_, is_harmless);
    if (std::any_of(all_.begin(), all_.end(), gave_it)) judge_first_step(begin, down, release);
    else if (!overlaps(others, all_.front().asked, begin)) blame(begin, "etcd " + release + " was taken back for the member on " + down + ", which had not been given it");
  }

  std::vector<std::string> evidence;

 private:
  void blame(Duration time, const std::string& what) { evidence.push_back("at " + describe(time) + ": " + what); }

  void judge_first_step(Duration begin, const std::string& broken, const std::string& release) {
    const auto takes_it_back = [&](const Exchange& exchange) { return exchange.node == broken && !exchange.is_to(release) && exchange.asked + heard_late_max >= begin; };
    const auto step = std::find_if(all_.begin(), all_.end(), takes_it_back);
    const Duration done = std::min(step == all_.end() ? Duration::max() : step->done, begin_of_cleanup(record_));
    const auto breaks_it = [&broken](const FaultInterval& fault) { return is_upgrade_wish(fault) || (fault.process == "etcd" && fault.targets == std::vector{broken}); };
    Duration free = begin;
    for (const Disturbance& hindrance : times_of(record_, std::not_fn(breaks_it))) {
      if (hindrance.begin < done) free = std::max(free, hindrance.end + rest_after_errors(hindrance.end - hindrance.begin, record_.header.timers) / 2);
    }
    const Duration due = free + look_ + record_.header.timers.leader_lease_duration;
    if (done > due && !was_paused(begin, due) && only_member_down(record_, free, due) == broken) blame(due, "the member of etcd on " + broken + " still had " + release + ", which was given up at " + describe(begin));
  }

  bool was_paused(Duration from, Duration to) const {
    const auto pauses = [&](const Event& event) { return event.kind == cluster_version_event && event.time >= from && event.time <= to && (runtime::bool_at(event.fields, {"paused"}) || event.fields.contains("going_to")); };
    return std::any_of(record_.events.begin(), record_.events.end(), pauses);
  }

  const history::RunRecord& record_;
  std::vector<Exchange> all_;
  Duration look_;
};

}  // namespace

std::vector<std::string> mistakes_in_etcd_exchanges(const history::RunRecord& record, Duration until) {
  Exchanges exchanges(record);
  exchanges.judge_margins(until);
  std::string taken_back;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event) || event.time >= until) break;
    if (event.kind != cluster_version_event) continue;
    const std::string release = text_at(event.fields, {"etcd_back"});
    if (std::exchange(taken_back, release) != release && !release.empty()) exchanges.judge_way_back(event.time, release);
  }
  return std::move(exchanges.evidence);
}

}  // namespace skidpad::check
