// A client adds one value a second for a minute, with a fault in the middle. Each case changes one thing about that record.
#include "harness/check/judge.hpp"
#include "harness/suites/data/judges.hpp"

#include <gmock/gmock.h>

#include "harness/check/testing/story.hpp"

namespace skidpad::suites::data::judges_test {
namespace {

using namespace std::chrono_literals;
using history::Operation;
using history::Outcome;
using ::testing::HasSubstr;

struct Store {
  history::DataBegan began{.every = 1s};
  std::map<std::string, std::optional<std::string>> replicas{{"db-0", "1..60"}, {"db-1", "1..60"}};
  std::map<int, Outcome> outcomes{};  ///< by value, which is also the second; otherwise ok
  std::vector<std::pair<Duration, history::DataClientFailed>> failures{};
  std::vector<Operation> others{};
  std::map<std::string, history::SubjectSeen> subjects{};
  std::vector<std::string> register_replicas{};
  std::vector<std::string> set_replicas{"db-0", "db-1"};
  std::string fault_kind = "partition";
  bool through_api = false, is_cut_off = false;

  void fail(int first, int last) {
    for (int value = first; value <= last; ++value) outcomes[value] = Outcome::unknown;
  }

  history::RunRecord record() const {
    history::RunRecord record = check::testing::told([this](history::Recorder& recorder) {
      recorder.event(0s, history::data_subject, began);
      recorder.event(0s, "db-0", history::DataClientBegan{.node = "worker-1", .through_api = through_api});
      recorder.phase(20s, "faults");
      recorder.fault_injected(30s, {.id = "cut", .kind = fault_kind, .effects = {Effect::node_silent}, .targets = {"worker-1"}});
      recorder.fault_healed(35s, "cut");
      for (const auto& [id, seen] : subjects) recorder.event(35s, id, seen);
      for (const auto& [time, failure] : failures) recorder.event(time, "db-0", failure);
      recorder.event(61s, history::data_subject, history::DataEnded{.replicas = began.registers ? register_replicas : set_replicas});
      if (is_cut_off) return;
      recorder.phase(70s, "cleanup");
      recorder.run_ended(70s, "completed", "");
    });
    for (int value = 1; value <= 60; ++value) {
      const Outcome outcome = outcomes.contains(value) ? outcomes.at(value) : Outcome::ok;
      record.operations.push_back({.client = "db-0",
                                   .operation = began.registers ? "data_put" : "data_add",
                                   .key = began.registers ? "k" : "",
                                   .value = std::to_string(value),
                                   .call = value * 1s - 1ms,
                                   .returned = value * 1s,
                                   .outcome = outcome,
                                   .error = outcome == Outcome::ok ? "" : "read-only"});
    }
    for (const auto& [replica, values] : replicas) {
      record.operations.push_back({.operation = "data_read",
                                   .target = replica,
                                   .observed = values,
                                   .call = 62s,
                                   .returned = 63s,
                                   .outcome = values ? Outcome::ok : Outcome::unknown,
                                   .error = values ? "" : "refused"});
    }
    std::ranges::copy(others, std::back_inserter(record.operations));
    return record;
  }
};

struct Case {
  const char* name;
  std::function<void(Store&)> change;
  Verdict verdict;
  const char* reason;
};

void expect_verdicts(const GuaranteeType& type, const std::vector<Case>& cases) {
  for (const Case& one : cases) {
    Store store;
    one.change(store);
    const Guarantee judged = check::testing::judged(type, store.record());
    EXPECT_EQ(name(judged.verdict), name(one.verdict)) << one.name << ": " << judged.reason;
    EXPECT_THAT(judged.reason, HasSubstr(one.reason)) << one.name;
  }
}

void hold(Store& store, const std::string& values) { store.replicas = {{"db-0", values}, {"db-1", values}}; }
void lose_three(Store& store) { hold(store, "1..28 32..60"); }

TEST(DataStore, IsUntestedIfTheFaultsMissItsReplicas) {
  const history::SubjectSeen spared{.ready = 2, .wanted = 2}, hit{.ready = 2, .wanted = 2, .faults = {"cut"}};
  const auto untested = [](const std::map<std::string, history::SubjectSeen>& subjects) {
    return check::judge(Store{.subjects = subjects}.record()).untested;
  };
  const auto says_so = ::testing::ElementsAre(HasSubstr("data store: no fault hit the pods"));
  EXPECT_THAT(untested({{"StatefulSet/shop/db", spared}, {"Deployment/shop/web", hit}}), says_so);
  EXPECT_THAT(untested({{"Pod/shop/db-0", spared}, {"Pod/shop/db-1", spared}, {"Pod/shop/db", hit}}), says_so);
  EXPECT_THAT(untested({{"StatefulSet/shop/db", hit}, {"Deployment/shop/web", spared}}), ::testing::IsEmpty());
  EXPECT_THAT(untested({{"Pod/shop/db-0", spared}, {"Pod/shop/db-1", hit}}), ::testing::IsEmpty());
}

TEST(DataStore, IsUntestedIfTheFaultsHitOnlyAWorkloadWithAShorterName) {
  Store store{.subjects = {{"StatefulSet/shop/db-cache", {.ready = 2, .wanted = 2}},
                           {"StatefulSet/shop/db", {.ready = 2, .wanted = 2, .faults = {"cut"}}}}};
  store.set_replicas = {"db-cache-0"};
  EXPECT_THAT(check::judge(store.record()).untested, ::testing::ElementsAre(HasSubstr("data store: no fault hit the pods")));
}

TEST(DataIntact, AccusesEachWayInWhichASetCanBeWrong) {
  expect_verdicts(
      guarantee::data_intact,
      {
          {"sound", [](Store&) {}, Verdict::pass, "60 writes acknowledged, 0 lost; read from 2 replicas"},
          {"lost", lose_three, Verdict::fail,
           "3 of 60 acknowledged writes are lost: those from 1 s before to 1 s after cut began, by the client in db-0"},
          {"all lost", [](Store& it) { hold(it, ""); }, Verdict::fail, "60 of 60"},
          {"unknown and absent", [](Store& it) { lose_three(it), it.fail(29, 31); }, Verdict::pass, "57 writes"},
          {"unknown and present", [](Store& it) { it.fail(29, 31); }, Verdict::pass, "57 writes"},
          {"refused and present", [](Store& it) { it.outcomes[7] = Outcome::failed; }, Verdict::fail, "1 value (7) that no client added"},
          {"invented", [](Store& it) { hold(it, "1..61"); }, Verdict::fail, "(61) that no client added"},
          {"there before", [](Store& it) { hold(it, "0..60"), it.began.present = "0"; }, Verdict::pass, ""},
          {"there before, and lost", [](Store& it) { it.began.present = "-5..0", it.began.lost_max = 9; }, Verdict::fail,
           "lost 6 values (-5..0) that it had before"},
          {"there before, and on one replica", [](Store& it) { it.replicas["db-0"] = "0..60", it.began.present = "0"; }, Verdict::fail,
           "db-1 lacks 1 value (0)"},
          {"twice before", [](Store& it) { hold(it, "0 0..60"), it.began.present = "0 0"; }, Verdict::pass, ""},
          {"once before", [](Store& it) { hold(it, "0 0..60"), it.began.present = "0"; }, Verdict::fail, "(0) more than once"},
          {"twice", [](Store& it) { hold(it, "1..5 5..60"); }, Verdict::fail, "(5) more than once"},
          {"replica behind", [](Store& it) { it.replicas["db-1"] = "1..58"; }, Verdict::fail, "db-1 lacks 2 values (59..60)"},
          {"unknown on one replica", [](Store& it) { it.replicas["db-1"] = "1..59", it.fail(60, 60); }, Verdict::fail, "db-1 lacks"},
      });
}

TEST(DataIntact, AllowsWhatTheScenarioAllowsAndNoMore) {
  expect_verdicts(
      guarantee::data_intact,
      {
          {"count", [](Store& it) { lose_three(it), it.began.lost_max = 3; }, Verdict::pass, "3 lost as the scenario allows"},
          {"above the count", [](Store& it) { lose_three(it), it.began.lost_max = 2; }, Verdict::fail, "allowed 2"},
          {"count of zero", [](Store& it) { lose_three(it), it.began.lost_max = 0, it.began.lost_within = 1min; }, Verdict::fail,
           "allowed 0"},
          {"window", [](Store& it) { lose_three(it), it.began.lost_within = 1s; }, Verdict::pass, "3 lost"},
          {"outside the window", [](Store& it) { lose_three(it), it.began.lost_within = 999ms; }, Verdict::fail, "2 of them not within"},
          {"count but no window", [](Store& it) { lose_three(it), it.began.lost_max = 9, it.began.lost_within = 1ms; }, Verdict::fail,
           "not within"},
          {"a loss is no difference", [](Store& it) { it.replicas["db-1"] = "1..59", it.began.lost_max = 9; }, Verdict::fail, "db-1 lacks"},
          {"duplicates", [](Store& it) { hold(it, "1..5 5..60"), it.began.duplicates = true; }, Verdict::pass, ""},
      });
}

TEST(DataIntact, IsUnknownWithoutEvidence) {
  expect_verdicts(
      guarantee::data_intact,
      {
          {"one unread", [](Store& it) { it.replicas["db-1"].reset(); }, Verdict::unknown, "db-1 could not be read at the end: refused"},
          {"none read", [](Store& it) { it.replicas.clear(); }, Verdict::unknown, "could not be read"},
          {"unread, and lost on the other", [](Store& it) { lose_three(it), it.replicas["db-1"].reset(); }, Verdict::fail,
           "db-1 could not be read"},
          {"no write near the fault", [](Store& it) { it.fail(20, 45); }, Verdict::unknown, "within 10 s of cut"},
          {"one write near it", [](Store& it) { it.fail(21, 45); }, Verdict::pass, ""},
          {"no write at all", [](Store& it) { it.fail(1, 60); }, Verdict::unknown, "no write was acknowledged"},
          {"client died", [](Store& it) { it.failures = {{36s, {.why = "exited with 1"}}}; }, Verdict::unknown,
           "the client in db-0 failed at 36 s: exited with 1"},
          {"hung after the fault", [](Store& it) { it.failures = {{51s, {.why = "", .hung_for = 5s}}}; }, Verdict::pass, ""},
          {"hung when all was well", [](Store& it) { it.failures = {{52s, {.why = "", .hung_for = 5s}}}; }, Verdict::unknown,
           "the client in db-0 hung"},
          {"client out of reach", [](Store& it) { it.through_api = true; }, Verdict::unknown, "only through the API"},
          {"killed run", [](Store& it) { it.is_cut_off = true; }, Verdict::unknown, "the record ends"},
      });
}

TEST(DataIntact, AsksRegistersToBeLinearizable) {
  const auto reading = [](const std::string& value, Duration time) {
    return [=](Store& it) {
      it.began.registers = true;
      it.replicas.clear();
      it.others = {{.client = "db-1",
                    .operation = "data_get",
                    .key = "k",
                    .observed = value,
                    .call = time,
                    .returned = time,
                    .outcome = Outcome::ok}};
    };
  };
  expect_verdicts(guarantee::data_intact, {
                                              {"sound", reading("60", 62s), Verdict::pass, "linearizable"},
                                              {"stale", reading("59", 62s), Verdict::fail, "not linearizable"},
                                              {"not read at the end", reading("60", 60500ms), Verdict::unknown, "1 key could not be read"},
                                          });
  Store store;
  reading("60", 62s)(store);
  store.others.front().target = "db-0";
  store.register_replicas = {"db-0", "db-1"};
  const Guarantee judged = check::testing::judged(guarantee::data_intact, store.record());
  EXPECT_EQ(name(judged.verdict), name(Verdict::unknown));
  EXPECT_THAT(judged.reason, HasSubstr("1 key could not be read from db-1"));
}

TEST(DataIntact, AllowsNoLossAroundAStep) {
  Store store;
  lose_three(store);
  store.began.lost_within = 5s;
  EXPECT_EQ(name(check::testing::judged(guarantee::data_intact, store.record()).verdict), name(Verdict::pass));
  store.fault_kind = "patch";
  EXPECT_EQ(name(check::testing::judged(guarantee::data_intact, store.record()).verdict), name(Verdict::fail));
}

TEST(DataWritable, MeasuresTheLongestGap) {
  expect_verdicts(
      guarantee::data_writable,
      {
          {"none", [](Store&) {}, Verdict::pass, "never paused"},
          {"at the limit", [](Store& it) { it.fail(31, 39), it.began.gap_max = 10s; }, Verdict::pass, "at most 10 s"},
          {"above it", [](Store& it) { it.fail(31, 40), it.began.gap_max = 10s; }, Verdict::fail,
           "for 11 s from 30 s, allowed 10 s; the client in db-0: read-only"},
          {"for good", [](Store& it) { it.fail(31, 60); }, Verdict::unknown, "to the end"},
          {"for good, with a limit", [](Store& it) { it.fail(31, 60), it.began.gap_max = 10s; }, Verdict::fail, "allowed 10 s"},
          {"the client's doing", [](Store& it) { it.fail(31, 60), it.began.gap_max = 10s, it.failures = {{36s, {.why = "died"}}}; },
           Verdict::unknown, "db-0"},
      });
}

TEST(DataWritable, CountsAGapAgainstTheRecoveryLimit) {
  for (const auto& [limit, verdict] : {std::pair(9s, Verdict::fail), {11s, Verdict::pass}}) {
    Store store;
    store.fail(31, 39);
    history::RunRecord record = store.record();
    record.header.expectations.deadline = limit;
    EXPECT_EQ(check::testing::judged(guarantee::data_writable, record).verdict, verdict);
  }
}

}  // namespace
}  // namespace skidpad::suites::data::judges_test
