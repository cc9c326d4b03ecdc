#include "harness/operators/running/activity.hpp"

#include <gmock/gmock.h>

#include "harness/operators/running/idle_clock.hpp"
#include "harness/operators/running/recorded_form.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::operators::activity_test {

using namespace std::chrono_literals;

/// Whether the last ones of 40 updates still count.
bool stays_at_work(const std::string& field, runtime::Duration every, const std::function<Json(int)>& value) {
  const auto state = [&](int number) {
    Json object;
    object[Json::json_pointer(field)] = value(number);
    return std::make_shared<const Json>(object);
  };
  Activity activity;
  for (int number = 1; number <= 40; ++number) {
    activity.advance(number * every);
    activity.note_update(number * every, "things a", state(number - 1), state(number));
  }
  return activity.worked_at() >= 20 * every;
}

TEST(Activity, TimesAndCountersAreNoWorkOutsideOfTheSpec) {
  const std::function<Json(int)> time = [](int number) { return "at 2026-01-01T00:00:" + std::to_string(10 + number) + "Z"; },
                                 count = [](int number) { return number; };
  for (const auto& value : {time, count}) {
    EXPECT_FALSE(stays_at_work("/status/seen", 1s, value));
    EXPECT_FALSE(stays_at_work("/metadata/annotations/seen", 1s, value));
    EXPECT_TRUE(stays_at_work("/spec/seen", 1s, value));
  }
}

TEST(Activity, AValueThatFlipsOrAListThatGrowsIsWork) {
  for (const runtime::Duration every : {100ms, 110ms, 3000ms}) {
    EXPECT_TRUE(stays_at_work("/status/ready", every, [](int number) { return number % 2; }));
    EXPECT_TRUE(stays_at_work("/data/owner", every, [](int number) { return number % 2; }));
    EXPECT_TRUE(stays_at_work("/status/members", every, [](int number) { return std::vector<int>(static_cast<std::size_t>(number)); }));
  }
}

TEST(Activity, AStatusThatIsBackWithinAMomentIsNoWork) {
  const auto failed = std::make_shared<const Json>(Json{{"status", "failed"}}),
             trying = std::make_shared<const Json>(Json{{"status", "trying"}});
  Activity activity;
  activity.note_update(1000ms, "things a", failed, trying);
  activity.note_update(1100ms, "things a", trying, failed);
  EXPECT_TRUE(activity.is_undecided());
  activity.advance(2s);
  EXPECT_FALSE(activity.is_undecided());
  EXPECT_EQ(activity.worked_at(), 0s);
}

TEST(IdleClock, GoesByTheBusiestProcessAndNeverStands) {
  IdleClock clock;
  clock.pass(10s, {1, 2});
  EXPECT_EQ(clock.idle(), 1s);
  clock.pass(3s, {3});
  clock.pass(5s, {1});
  EXPECT_EQ(clock.idle(), 3s);
}

TEST(RecordedForm, HidesTheValuesOfASecretEverywhereAndStillTellsThemApart) {
  Json secret =
      Json::parse(R"({"metadata": {"name": "a", "annotations": {"copy": "cGlu"}}, "data": {"long": "Y2xhc3NpZmllZA==", "short": "cGlu"}})");
  const Json pod = Json::parse(R"({"metadata": {"name": "b"}, "spec": {"args": ["--password=classified"]}})");
  RecordedForm form;
  form.add_secret(secret);
  const Json recorded = form.of_object("secrets", secret);
  EXPECT_THAT(recorded.dump() + form.of_object("pods", pod).dump() + form.of_text("got Y2xhc3NpZmllZA=="),
              ::testing::Not(::testing::ContainsRegex("classified|Y2xh|cGlu")));
  EXPECT_EQ(RecordedForm().of_object("secrets", secret), recorded);
  secret["data"]["short"] = "cGlv";
  EXPECT_NE(form.of_object("secrets", secret), recorded);
}

TEST(RecordedForm, HidesTheCredentialsOfACustomResourceThatNoSecretHolds) {
  Json database = Json::parse(R"({"kind": "Database", "metadata": {"name": "db"},
    "spec": {"admin": {"password": "tiger"}, "url": "pg://me:correct-horse@db", "tlsSecret": "db-tls-5f7c9b6d4", "size": 3}})");
  RecordedForm form;
  form.add_credentials(database);
  const Json recorded = form.of_object("databases.example.com", database);
  EXPECT_THAT(recorded.dump(), ::testing::Not(::testing::ContainsRegex("tiger|horse")));
  EXPECT_EQ(recorded["spec"]["tlsSecret"], "db-tls-5f7c9b6d4");
  EXPECT_THAT(form.of_text("login with correct-horse failed"), ::testing::StartsWith("login with digest:"));
  database["spec"]["admin"]["password"] = "otter";
  EXPECT_NE(form.of_object("databases.example.com", database), recorded);
}

TEST(RecordedForm, LeavesAWordThatOnlySaysWhatASecretIsFor) {
  const auto is_shown = [](const std::string& key, const std::string& value, const char* metadata = "{}") {
    RecordedForm form;
    const Json secret{{"metadata", Json::parse(metadata)}, {"data", {{key, runtime::base64_encode(value)}}}};
    form.add_secret(secret);
    EXPECT_NE(form.of_object("secrets", secret)["data"], secret["data"]);
    return form.of_text(value) == value;
  };
  const char* const labelled = R"({"labels": {"app": "rabbitmq"}})";
  EXPECT_TRUE(is_shown("provider", "rabbitmq"));
  EXPECT_TRUE(is_shown("user", "rabbitmq", labelled));
  EXPECT_TRUE(is_shown("user", "rabbitmq", R"({"ownerReferences": [{"apiVersion": "rabbitmq.com/v1"}]})"));
  EXPECT_FALSE(is_shown("DB_PASSWORD", "rabbitmq", labelled));
  EXPECT_FALSE(is_shown("root", "classified", labelled));
  EXPECT_FALSE(is_shown("root", "classified", R"({"annotations": {"copy": "classified"}})"));
  EXPECT_FALSE(is_shown("host", "root:classified@db"));
}

}  // namespace skidpad::operators::activity_test
