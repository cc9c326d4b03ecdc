#include "harness/check/upgrade_completes.hpp"

#include <map>

#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/release_events.hpp"

namespace skidpad::check {

using history::Event;
using runtime::bool_at;
using runtime::text_at;

ConductResult check_upgrade_completes(const history::RunRecord& record) {
  const Event* last = nullptr;
  std::map<std::string, std::string> etcd_of;  ///< by release
  bool ended = false;
  for (const Event& event : record.events) {
    if ((ended = history::is_cleanup(event))) break;
    if (event.kind == offered_event) etcd_of[event.subject] = text_at(event.fields, {"etcd"});
    if (event.kind != cluster_version_event) continue;
    last = &event;
    const std::string at = "at " + describe(event.time) + ": ";
    if (bool_at(event.fields, {"back"})) return {Verdict::fail, at + "the upgrade was taken back: " + text_at(event.fields, {"failure"})};
    if (bool_at(event.fields, {"halted"})) return {Verdict::fail, at + "the operator left the decision to a person"};
    if (event.fields.contains("etcd_back")) return {Verdict::fail, at + "etcd " + text_at(event.fields, {"etcd_back"}) + " was taken back"};
  }
  if (last == nullptr) return {Verdict::not_applicable, "no ClusterVersion was watched"};
  const std::string runs = text_at(last->fields, {"version"}), desired = text_at(last->fields, {"desired"});
  if (ended && runs != desired) return {Verdict::fail, "in the end " + runs + " runs where " + desired + " is desired"};
  const std::string etcd = text_at(last->fields, {"etcd", "version"});
  if (ended && !etcd.empty() && !etcd_of[runs].empty() && etcd != etcd_of[runs]) return {Verdict::fail, "in the end etcd is " + etcd + ", and " + runs + " brings " + etcd_of[runs]};
  return concluded({}, ended, runs + " runs, and nothing was taken back");
}

ConductResult check_upgrade_taken_back(const history::RunRecord& record) {
  const Event *last = nullptr, *turned = nullptr;
  bool ended = false;
  for (const Event& event : record.events) {
    if ((ended = history::is_cleanup(event))) break;
    if (event.kind != cluster_version_event) continue;
    last = &event;
    if (bool_at(event.fields, {"back"})) turned = &event;
  }
  if (last == nullptr) return {Verdict::not_applicable, "no ClusterVersion was watched"};
  const std::string runs = text_at(last->fields, {"version"});
  if (ended && turned == nullptr) return {Verdict::fail, "no upgrade was taken back"};
  if (ended && turned == last) return {Verdict::fail, "in the end the upgrade was still being taken back"};
  if (ended && runs != text_at(turned->fields, {"version"})) return {Verdict::fail, "in the end " + runs + " runs, and not the release from before"};
  return concluded({}, ended, runs + " runs again");
}

const GuaranteeType guarantee::upgrade_taken_back{.name = "upgrade_taken_back",
                                                  .claim = "The upgrade was given up, and the release from before runs again",
                                                  .meaning = "the upgrade is given up, and the release from before runs in the end",
                                                  .judged = Judged::when_asked,
                                                  .judge = of_record<check_upgrade_taken_back>};

const GuaranteeType guarantee::upgrade_completes{.name = "upgrade_completes",
                                                 .claim = "The upgrade went through, whatever broke meanwhile",
                                                 .meaning = "the desired release runs in the end, and nothing is taken back, whatever breaks meanwhile",
                                                 .judged = Judged::when_asked,
                                                 .judge = of_record<check_upgrade_completes>};

}  // namespace skidpad::check
