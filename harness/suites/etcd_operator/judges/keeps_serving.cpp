// The operator's cluster does not stop serving by itself. etcd_whole_in_time judges how long it takes to recover.
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

Findings judge_serving(const Observed& run) {
  Findings found;
  for (const Interval silence : silences_of(run)) {
    const bool had_served = silence.begin > run.all<EtcdMembers>().front()->time;
    if (had_served && total_of(without(silence, run.leaps())) > outage_noticed_after) {
      found.began({"silent", "etcd"}, silence, "no member served");
    }
  }
  return held_by_members(run, found, "no outage of more than " + describe(outage_noticed_after));
}

}  // namespace

const GuaranteeType guarantee::etcd_keeps_serving{.name = "etcd_keeps_serving",
                                                  .claim = "The etcd operator's cluster had no unexplained outage",
                                                  .when = "the etcd operator runs",
                                                  .details = "Every period of more than 5 s in which no member serves is a violation.",
                                                  .judge = judge_serving};

}  // namespace skidpad::suites::etcd_operator
