#include "harness/check/own_etcd_care.hpp"

#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/release_events.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using runtime::integer_at;
using runtime::text_at;

class OwnEtcdCare {
 public:
  explicit OwnEtcdCare(const history::RunRecord& record) : record_(record) {}

  void follow(const Event& event) {
    if (event.kind == history::event_kind::level && event.subject == "etcd") level_ = &event;
    if (event.kind == upgrade_backups_event && status_ != nullptr) judge_end(event);
    if (event.kind != cluster_version_event) return;
    const Event* const before = std::exchange(status_, &event);
    if (before != nullptr && !before->fields.contains("going_to") && event.fields.contains("going_to")) judge_margin(event);
    const std::string release = text_at(event.fields, {"etcd", "to"});
    was_upgraded_ = was_upgraded_ || !release.empty();
    const std::string going_to = text_at(event.fields, {"going_to"});
    const bool is_amid_upgrade = before != nullptr && !going_to.empty() && going_to == text_at(before->fields, {"going_to"});
    if (is_amid_upgrade && !release.empty() && release != text_at(before->fields, {"etcd", "to"})) blame(event, "etcd set out for " + release + " before everything ran " + going_to);
    if (taken_back_.erase(release) > 0) blame(event, "etcd " + release + " was tried again, which had been taken back");
    if (event.fields.contains("etcd_back")) taken_back_.insert(text_at(event.fields, {"etcd_back"}));
  }

  std::vector<std::string> evidence;

 private:
  void blame(const Event& event, const std::string& what) { evidence.push_back("at " + describe(event.time) + ": " + what); }

  /// The operator goes by the members' pods. Only the end of a process shows there at once, and only while nothing else is hit.
  void judge_margin(const Event& begin) {
    if (level_ == nullptr || runtime::bool_at(begin.fields, {"force"}) || begin.time - level_->time <= time_to_look(record_)) return;
    const std::int64_t healthy = integer_at(level_->fields, {"healthy"}), wanted = integer_at(level_->fields, {"wanted"});
    if (healthy == wanted || healthy != wanted / 2 + 1) return;
    const auto ends_member = [](const history::FaultInterval& fault) { return fault.process == "etcd" && fault.effects.has(history::Effect::process_ended); };
    if (!overlaps(times_of(record_, ends_member), begin.time, begin.time) || overlaps(hits_on_control_plane(record_, ends_member), level_->time - time_to_look(record_), begin.time)) return;
    blame(begin, "an upgrade began, and etcd had no member to spare since " + describe(level_->time));
  }

  void judge_end(const Event& look) {
    const Json& etcd = runtime::find(status_->fields, {"etcd"});
    const std::string noted = text_at(etcd, {"backup"}), release = text_at(etcd, {"version"});
    if (!noted.empty() && runtime::list_at(look.fields, {"nodes"}).empty()) blame(look, "a backup of etcd is noted as taken at " + noted + ", and no node has it");
    if (!was_upgraded_ || release.empty() || !text_at(etcd, {"to"}).empty()) return;
    for (const auto& [node, runs] : runtime::list_at(look.fields, {"etcd"}).items()) {
      if (runs.is_string() && runs != release) blame(look, "etcd is said to be " + release + ", and its member on " + node + " runs " + runs.get<std::string>());
    }
  }

  const history::RunRecord& record_;
  const Event *status_ = nullptr, *level_ = nullptr;
  std::set<std::string> taken_back_;
  bool was_upgraded_ = false;
};

}  // namespace

std::vector<std::string> mistakes_with_own_etcd(const history::RunRecord& record, Duration until) {
  OwnEtcdCare care(record);
  for (const Event& event : record.events) {
    if (history::is_cleanup(event) || event.time >= until) break;
    care.follow(event);
  }
  return std::move(care.evidence);
}

}  // namespace skidpad::check
