// How often backups come and how many stay: each rule with a good history and the smallest bad one.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// One every 20 s, three of them kept; an operator may be 5.5 s off.
class Store {
 public:
  Store() { record.header.timers.healer_poll_interval = 1s; }
  /// Seconds since the look before; what there is, a letter each.
  void look(int seconds, const std::string& objects) {
    Json list = Json::array();
    for (const char object : objects) list.push_back({{"name", std::string(1, object)}, {"whole", true}});
    event(seconds, Backups::kind, "data", {{"answers", true}, {"every_seconds", 20}, {"count_max", 3}, {"objects", list}});
  }
  /// The same again, but for what the operator says: that they are too old, or that so many tries have failed.
  void says(int seconds, bool stale, int failures = 0) { again(seconds, {{"said_stale", stale}, {"failures", failures}}); }
  /// The store is too slow for whoever watches, and the operator counts these.
  void hidden(int seconds, const std::string& newest) { again(seconds, {{"answers", false}, {"objects", Json::array()}, {"claimed", {newest}}}); }
  void unwanted(int seconds, const std::string& objects) {
    look(seconds, objects);
    record.events.back().fields["unwanted"] = true;
  }
  void fault(int seconds) { event(seconds, history::event_kind::fault_injected, "f", {{"fault_kind", "backup_store"}}); }
  void operator_frozen(int seconds) { event(seconds, history::event_kind::fault_injected, "f", {{"fault_kind", "stop_process"}, {"process", "etcd_operator"}}); }
  void clock_jumps(int seconds) { event(seconds, history::event_kind::fault_injected, "f", {{"fault_kind", "process_clock_jump"}, {"process", "etcd_operator"}}); }
  void restore(int seconds, const char* phase) { event(seconds, RestoreStatus::kind, "copy", {{"phase", phase}}); }
  void healed(int seconds) { event(seconds, history::event_kind::fault_healed, "f", Json::object()); }
  void silence(int seconds) { event(seconds, history::EtcdMembers::kind, "data", {{"serves", false}}); }
  void end(int seconds) { event(seconds, history::event_kind::phase, "cleanup", Json::object()); }
  history::RunRecord record;

 private:
  void again(int seconds, const Json& changes) {
    Json fields = record.events.back().kind == Backups::kind ? record.events.back().fields : last_look_;
    fields.update(changes);
    event(seconds, Backups::kind, "data", std::move(fields));
  }
  void event(int seconds, std::string_view kind, std::string_view subject, Json fields) {
    history::Event event;
    event.time = now_ += std::chrono::seconds(seconds);
    event.kind = kind;
    event.subject = subject;
    event.fields = std::move(fields);
    if (event.kind == Backups::kind) last_look_ = event.fields;
    record.events.push_back(std::move(event));
  }
  Json last_look_;
  Duration now_{};
};

TEST(BackupsOnTime, TellsGoodFromBad) {
  const struct {
    const char* name;
    Verdict verdict;
    void (*tell)(Store& store);
  } cases[] = {
      {"none at all", Verdict::fail, [](Store& store) { store.look(1, ""); store.end(150); }},
      {"none yet", Verdict::not_applicable, [](Store& store) { store.look(1, ""); store.end(100); }},
      {"none watched", Verdict::not_applicable, [](Store&) {}},
      {"as asked", Verdict::pass, [](Store& s) { s.look(1, "a"); s.look(7, "ab"); s.look(20, "abc"); s.look(20, "abcd"); s.look(1, "bcd"); s.end(15); }},
      {"half as often", Verdict::fail, [](Store& s) { s.look(1, "a"); s.look(40, "ab"); s.end(1); }},
      {"no more", Verdict::fail, [](Store& s) { s.look(1, "a"); s.look(20, "ab"); s.end(40); }},
      {"none while the store is away", Verdict::pass, [](Store& s) { s.look(1, "a"); s.fault(10); s.says(30, true); s.healed(30); s.look(15, "ab"); s.end(1); }},
      {"none while nobody serves", Verdict::pass, [](Store& s) { s.look(1, "a"); s.silence(10); s.says(30, true); s.end(30); }},
      {"ten times as often", Verdict::fail, [](Store& s) { s.look(1, "a"); s.look(2, "ab"); s.look(2, "abc"); s.end(1); }},
      {"one more after a fault", Verdict::pass, [](Store& s) { s.look(1, "a"); s.look(20, "ab"); s.fault(1); s.healed(1); s.look(1, "abc"); s.look(17, "abcd"); s.end(1); }},
      {"never pruned", Verdict::fail, [](Store& s) { s.look(1, "a"); s.look(20, "ab"); s.look(20, "abc"); s.look(20, "abcd"); s.look(20, "abcde"); s.end(1); }},
      {"not pruned during a fault", Verdict::pass, [](Store& s) { s.look(1, "abc"); s.fault(10); s.look(10, "abcd"); s.healed(5); s.look(5, "abcd"); s.look(10, "abcde"); s.look(1, "cde"); s.end(1); }},
      {"nor after it", Verdict::fail, [](Store& s) { s.look(1, "abc"); s.fault(10); s.look(10, "abcd"); s.healed(5); s.look(15, "abcde"); s.look(20, "abcdef"); s.end(1); }},
      {"one left by a failed try, seen after the fault", Verdict::pass, [](Store& s) { s.look(1, "abc"); s.fault(10); s.healed(15); s.look(1, "abcd"); s.look(14, "abcde"); s.look(1, "cde"); s.end(1); }},
      {"one kept for a restore", Verdict::pass, [](Store& s) { s.look(1, "abc"); s.restore(1, "Restoring"); s.look(19, "abcd"); s.look(20, "abcde"); s.end(1); }},
      {"one kept for a restore that is over", Verdict::fail, [](Store& s) { s.look(1, "abc"); s.restore(1, "Finished"); s.look(19, "abcd"); s.look(20, "abcde"); s.end(1); }},
      {"one kept after the misdated one has gone", Verdict::fail, [](Store& s) { s.clock_jumps(1); s.look(1, "a"); s.healed(1); s.look(9, "a"); s.look(10, "bcde"); s.look(20, "bcdef"); s.end(1); }},
      {"too old, and not said", Verdict::fail, [](Store& s) { s.look(1, "a"); s.fault(10); s.healed(120); s.look(15, "ab"); s.end(1); }},
      {"too old, and nobody there to say it", Verdict::pass, [](Store& s) { s.look(1, "a"); s.operator_frozen(10); s.healed(120); s.look(15, "ab"); s.end(1); }},
      {"new ones in a store that is slow", Verdict::pass, [](Store& s) { s.look(1, "a"); s.fault(10); s.hidden(40, "b"); s.hidden(40, "c"); s.hidden(40, "d"); s.healed(1); s.look(15, "bcd"); s.end(1); }},
      {"none in a store that is slow", Verdict::fail, [](Store& s) { s.look(1, "a"); s.fault(10); s.hidden(40, "b"); s.hidden(40, "b"); s.hidden(80, "b"); s.healed(1); s.look(15, "bcd"); s.end(1); }},
      {"said to be too old, and new", Verdict::fail, [](Store& s) { s.look(1, "a"); s.record.events.back().fields["every_seconds"] = 100; s.says(1, true); s.end(90); }},
      {"a missed one not made good", Verdict::fail, [](Store& s) { s.look(1, "a"); s.says(1, false); s.record.events.back().fields["every_seconds"] = 600; s.fault(590); s.healed(20); s.end(90); }},
      {"tried again after a rest", Verdict::pass, [](Store& s) { s.look(1, "a"); s.says(1, false, 1); s.says(5, false, 2); s.says(5, false, 3); s.end(1); }},
      {"tried again and again", Verdict::fail, [](Store& s) { s.look(1, "a"); s.says(1, false, 1); s.says(1, false, 3); s.says(1, false, 5); s.end(1); }},
      {"none after its owner wants none", Verdict::pass, [](Store& s) { s.look(1, "a"); s.unwanted(5, "a"); s.end(100); }},
      {"one after its owner wants none", Verdict::fail, [](Store& s) { s.look(1, "a"); s.unwanted(5, "a"); s.unwanted(19, "ab"); s.end(1); }},
      {"pruned too far", Verdict::fail, [](Store& s) { s.look(1, "a"); s.look(20, "ab"); s.look(20, "abc"); s.look(1, "bc"); s.end(1); }},
  };
  for (const auto& each : cases) {
    Store store;
    each.tell(store);
    const Guarantee result = testing::judged(guarantee::backups_on_time, store.record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

TEST(BackupsOnTime, CountsOneThatOverwritesAMisdatedOne) {
  for (const auto& [claimed, verdict] : {std::pair(Json{"b", "a"}, Verdict::pass), std::pair(Json{"a"}, Verdict::fail), std::pair(Json{"a", "b"}, Verdict::fail)}) {
    Store store;
    store.look(1, "ab");
    store.record.events.back().fields["claimed"] = {"a", "b"};
    store.look(20, "ab");
    store.record.events.back().fields["claimed"] = claimed;
    store.end(20);
    EXPECT_EQ(testing::judged(guarantee::backups_on_time, store.record).verdict, verdict) << claimed;
  }
}

TEST(BackupsOnTime, BlamesNoOperatorForALookThatHung) {
  for (const auto& [since_last_look_ms, verdict] : {std::pair(40'000, Verdict::pass), std::pair(200, Verdict::fail)}) {
    Store store;
    store.look(1, "a");
    store.fault(10);
    store.says(120, true);
    store.record.events.back().fields["since_last_look_ms"] = since_last_look_ms;
    store.healed(1);
    store.look(1, "ab");
    store.end(1);
    EXPECT_EQ(testing::judged(guarantee::backups_on_time, store.record).verdict, verdict);
  }
}

TEST(BackupsOnTime, AreNoLongerCalledTooOldWhenTheyComeAgain) {
  for (const auto& [said_for, verdict] : {std::pair(2, Verdict::pass), std::pair(7, Verdict::fail)}) {
    Store store;
    for (int backup = 0; backup < 8; ++backup) {
      store.look(20, std::string("abcdefghij").substr(static_cast<std::size_t>(backup), 3));
      store.record.events.back().fields["said_stale"] = backup < said_for;
    }
    store.end(1);
    EXPECT_EQ(testing::judged(guarantee::backups_on_time, store.record).verdict, verdict) << said_for;
  }
}

}  // namespace
}  // namespace skidpad::suites::etcd_operator
