// Each mask has a state that it accepts, and one beside it that still differs.
#include <gtest/gtest.h>

#include "harness/check/short_digest.hpp"
#include "harness/operators/running/recorded_form.hpp"
#include "harness/operators/running/secret_parts.hpp"
#include "harness/operators/testing/trial_story.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/random.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::operators::baseline_test {

using namespace trial_samples;

Baseline learned_from(const std::vector<Snapshot>& states) {
  std::vector<history::RunRecord> records;
  for (const Snapshot& state : states) records.push_back(TrialStory{state}.finished());
  return decode_baseline(encode(learn_baseline(records)), "f");
}

std::string compared(const Baseline& baseline, const Snapshot& state) {
  std::string text;
  for (const Difference& one : differences(baseline, 1, state, {.elapsed = 5min})) text += (text.empty() ? "" : "; ") + one.in_words();
  return text;
}

TEST(Baseline, KnowsASymptomOnlyFromTwoRuns) {
  const history::RunRecord calm = TrialStory().finished(), panicking = TrialStory{.log = {"panic: at racy.go:1"}}.finished();
  EXPECT_EQ(encode(learn_baseline(std::vector{calm, calm, panicking})).find("racy.go"), std::string::npos);
  EXPECT_NE(encode(learn_baseline(std::vector{calm, panicking, panicking})).find("racy.go"), std::string::npos);
}

TEST(Baseline, MasksWhatVariesAndNoMore) {
  struct Case {
    const char *about, *runs[3], *same, *different;  ///< members of a status; a run without any is like the first
  };
  constexpr Case cases[] = {
      {"a time that agrees by chance",
       {"'at':'2027-01-01T00:00:05Z'"},
       "'at':'2027-01-01T01:04:05.5+01:00'",
       "'at':'0001-01-01T00:00:00Z'"},
      {"a time of the run", {"'at':'2027-01-01T00:00:05Z'"}, "'at':'2026-12-31T23:58:05Z'", "'at':'2027-03-01T10:00:05Z'"},
      {"a date of expiry",
       {"'at':'2027-04-01T00:00:05Z'", "'at':'2027-04-01T00:00:09Z'"},
       "'at':'2027-04-01T00:04:41Z'",
       "'at':'2027-04-01T01:00:05Z'"},
      {"a date of expiry that is now",
       {"'at':'until 2027/04/01 00:00:05'"},
       "'at':'until 2027/04/01 00:01:05'",
       "'at':'until 2027/01/01 00:00:05'"},
      {"a spelled date of expiry",
       {"'at':'Thu, 01 Apr 2027 00:00:05 GMT'"},
       "'at':'Thu, 01 Apr 2027 00:03:05 GMT'",
       "'at':'Sat, 01 May 2027 00:00:05 GMT'"},
      {"a Unix time of expiry", {"'at':1830000001", "'at':1830000003", "'at':1830000007"}, "'at':1830000100", "'at':1830090000"},
      {"a fixed day", {"'at':'2030-06-10'"}, "'at':'2030-06-10'", "'at':'2030-06-12'"},
      {"a random date", {"'at':'2027-04-01T00:00:05Z'", "'at':'2027-05-01T00:00:09Z'"}, "'at':'2027-06-01T00:00:05Z'", "'at':'never'"},
      {"Unix time", {"'at':1798761605"}, "'at':1798761999", "'at':2147483648"},
      {"a UID that begins like a hash",
       {"'v':'pvc-01234567-bcc3-46b0-822f-90a9bc2c43c6'"},
       "'v':'pvc-967d87c6-bcc3-46b0-822f-90a9bc2c43c6'",
       "'v':'pvc-967d87c6'"},
      {"a value that was in a Secret", {"'v':'digest:a1fec5'"}, "'v':'MWYyZDFlMmU2N2Rm'", "'v':'MWYyZDFlMmU2N2Rn'"},
      {"a value that a later step puts into a Secret",
       {"'v':'at digest:a1fec5***/x'"},
       "'v':'at MWYyZDFlMmU2N2Rm/x'",
       "'v':'at MWYyZDFlMmU2N2Rn/x'"},
      {"the text beside such a value", {"'v':'at digest:a1fec5***/x'"}, "'v':'at digest:a1fec5/x'", "'v':'at MWYyZDFlMmU2N2Rm/y'"},
      {"the spelling of a quantity", {"'cpu':'2','memory':'1024Mi'"}, "'cpu':'2000m','memory':'1Gi'", "'cpu':'2001m','memory':'1Gi'"},
      {"a node", {"'on':'worker-1'"}, "'on':'worker-2'", "'on':'control-plane-1'"},
      {"a resource version", {"'secretResourceVersion':'812'"}, "'secretResourceVersion':'907'", ""},
      {"the number of a revision", {"'revision':'3'"}, "'revision':'4'", "'revision':'unknown'"},
      {"a generation", {"'observedGeneration':2"}, "'observedGeneration':2", "'observedGeneration':1"},
      {"a count of retries", {"'count':1"}, "'count':1,'retryCount':2", "'count':2"},
      {"a limit of retries", {"'maxRetries':1"}, "'maxRetries':1,'retries':2", "'maxRetries':2"},
      {"the order of a list",
       {"'l':[{'name':'a','v':1},{'name':'b','v':2}]"},
       "'l':[{'name':'b','v':2},{'name':'a','v':1}]",
       "'l':[{'name':'b','v':1},{'name':'a','v':2}]"},
      {"the order in a text", {"'l':'a,b,c'", "'l':'a,c,b'"}, "'l':'c,b,a'", "'l':'a,b'"},
      {"a condition that is over",
       {"'a':1"},
       "'a':1,'conditions':[{'type':'Degraded','status':'False'}]",
       "'a':1,'conditions':[{'type':'Synced','status':'False'}]"},
      {"a log of conditions",
       {"'conditions':[{'type':'Ready'}]"},
       "'conditions':[{'type':'Ready'},{'type':'Error'},{'type':'Ready'}]",
       "'conditions':[{'type':'Error'},{'type':'Ready'}]"},
      {"a log of states",
       {"'conditions':[{'type':'ready'}]"},
       "'conditions':[{'type':'Error'},{'type':'ready'}]",
       "'conditions':[{'type':'ready'},{'type':'error'}]"},
      {"an item twice", {"'l':['a','b']"}, "'l':['b','a']", "'l':['a','b','a']"},
      {"a random value", {"'id':'xk2'", "'id':'xp9'", "'id':'xq4'"}, "'id':'bbb'", "'id':''"},
      {"a random word", {"'m':'took 1.2s for ab'", "'m':'took 1.3s for cd'"}, "'m':'took 900ms for ef'", "'m':'failed for ef'"},
      {"a random line", {R"('c':'id=a1\nsize=3')", R"('c':'id=b2\nsize=3')"}, R"('c':'id=c3\nsize=3')", R"('c':'id=c3\nsize=2')"},
      {"the rest of a random line",
       {"'u':'db://app:xk2@db:5432/a?size=3'", "'u':'db://app:p+9@db:5432/a?size=3'"},
       "'u':'db://app:q,4!@db:5432/a?size=3'",
       "'u':'db://app:xq4@db:5432/a?size=2'"},
      {"what is between random parts", {"'m':'a1 has 3 of b2'", "'m':'c3 has 3 of d4'"}, "'m':'e5 has 3 of f6'", "'m':'e5 has 2 of f6'"},
      {"what belongs to one item",
       {"'l':[{'h':'a','p':1},{'h':'b','p':2}]"},
       "'l':[{'h':'b','p':2},{'h':'a','p':1}]",
       "'l':[{'h':'a','p':2},{'h':'b','p':1}]"},
      {"a race between items",
       {"'l':[{'h':'a','p':1},{'h':'b','p':2}]", "'l':[{'h':'a','p':2},{'h':'b','p':1}]"},
       "'l':[{'h':'b','p':1},{'h':'a','p':2}]",
       "'l':[{'h':'a','p':2},{'h':'b','p':2}]"},
      {"JSON in a text",
       {R"('c':'{\'i\':1,\'n\':3}')", R"('c':'{\'i\':2,\'n\':3}')"},
       R"('c':'{\'i\':7,\'n\':3}')",
       R"('c':'{\'i\':1,\'n\':4}')"},
      {"a random key", {"'m-a1':'up'", "'m-b2':'up'", "'m-c3':'up'"}, "'m-d4':'up'", "'m-d4':'down'"},
      {"a race", {"'phase':'Ready'", "'phase':'Starting'"}, "'phase':'Starting'", "'phase':'Failed'"},
      {"equal random values",
       {"'a':'secret-1','b':'secret-1'", "'a':'secret-2','b':'secret-2'", "'a':'secret-3','b':'secret-3'"},
       "'a':'secret-4','b':'secret-4'",
       "'a':'secret-4','b':'secret-5'"},
  };
  const auto state = [](std::string status) {
    std::ranges::replace(status, '\'', '"');
    return Snapshot{object("databases", "db", R"({"metadata": {"generation": 2}, "status": {)" + status + "}}")};
  };
  for (const Case& one : cases) {
    std::vector<Snapshot> runs;
    for (const char* const run : one.runs) runs.push_back(state(run != nullptr ? run : one.runs[0]));
    const Baseline baseline = learned_from(runs);
    EXPECT_EQ(compared(baseline, state(one.same)), "") << one.about;
    EXPECT_NE(compared(baseline, state(one.different)), "") << one.about;
    EXPECT_NE(compared(baseline, state("")), "") << one.about;
  }
}

TEST(Baseline, CountsObjectsWithGeneratedNamesAndFollowsReferencesToThem) {
  const auto state = [](const std::string& name, const std::string& leader) {
    return Snapshot{object("pods", name), object("pods", "db-proxy", R"({"leader": ")" + leader + "\"}")};
  };
  const Baseline baseline = learned_from({state("db-a1b2c", "db-a1b2c"), state("db-x9y8z", "db-x9y8z")});
  EXPECT_EQ(baseline.pattern_of("pods", "shop/db-qqqqq"), "shop/db-*");
  EXPECT_EQ(baseline.pattern_of("pods", "shop/db-proxy"), "shop/db-proxy");
  EXPECT_EQ(compared(baseline, state("db-qqqqq", "db-gone1")), "pods shop/db-proxy: leader is db-gone1, undisturbed db-*");
  Snapshot trial = state("db-qqqqq", "db-qqqqq");
  EXPECT_EQ(compared(baseline, trial), "");
  trial.push_back(object("pods", "db-rrrrr"));
  EXPECT_EQ(compared(baseline, trial), "pods shop/db-* is present 2 times, undisturbed present");
}

TEST(Baseline, SeesValuesThatAreSwappedBetweenGeneratedNames) {
  const auto state = [](const std::string& suffix, int first, int second) {
    const auto shard = [&suffix](const std::string& name, int size) {
      return object(
          "configmaps", "db-" + name + suffix,
          Json{{"metadata", {{"generateName", "db-"}}}, {"data", {{"shard", name}, {"size", size}, {"id", name + suffix}}}}.dump());
    };
    return Snapshot{shard("a", first), shard("b", second)};
  };
  const Baseline baseline = learned_from({state("1x2y", 1, 2), state("3z4w", 1, 2)});
  EXPECT_EQ(compared(baseline, state("5v6u", 1, 2)), "");
  const std::string swapped = compared(baseline, state("5v6u", 2, 1));
  EXPECT_TRUE(swapped.starts_with("configmaps shop/db-*: (values) is one with data.shard=")) << swapped;
}

TEST(Baseline, ComparesAnOrderInWhichAllRunsAgree) {
  const std::pair<const char*, const char*> specs[] = {
      {R"({"args": ["--from", "a", "--to", "b"]})", R"({"args": ["--from", "b", "--to", "a"]})"},
      {R"({"initContainers": [{"name": "a"}, {"name": "b"}]})", R"({"initContainers": [{"name": "b"}, {"name": "a"}]})"},
      {R"({"acl": "allow\ndeny"})", R"({"acl": "deny\nallow"})"},
      {R"({"servers": "a,b"})", R"({"servers": "b,a"})"}};
  const auto state = [](const std::string& spec) { return Snapshot{object("databases", "db", R"({"spec": )" + spec + "}")}; };
  for (const auto& [usual, other] : specs) {
    EXPECT_EQ(compared(TrialStory{state(usual)}.learned(), state(usual)), "");
    EXPECT_NE(compared(TrialStory{state(usual)}.learned(), state(other)).find("(order) is"), std::string::npos) << usual;
    EXPECT_EQ(compared(learned_from({state(usual), state(usual), state(other)}), state(other)), "") << usual;
    EXPECT_EQ(compared(TrialStory{.objects = state(usual), .ignored = {"databases spec.*(order)"}}.learned(), state(other)), "") << usual;
  }
  EXPECT_EQ(compared(TrialStory{state(R"({"env": [{"name": "a"}, {"name": "b"}]})")}.learned(),
                     state(R"({"env": [{"name": "b"}, {"name": "a"}]})")),
            "");
}

TEST(Baseline, ComparesSettingsThatOnlyLookChosenByTheCluster) {
  const std::tuple<const char*, Json, Json> cases[] = {
      {"tenant", "123e4567-e89b-42d3-a456-426614174001", "123e4567-e89b-42d3-a456-426614174002"},
      {"nodePort", 30001, 30002},
      {"host", "worker-1", "worker-2"}};
  for (const auto& [key, usual, other] : cases) {
    const auto state = [key = key](const Json& asked, const Json& made) {
      return Snapshot{object("databases.example.com", "db", Json{{"spec", {{"asked", asked}}}}.dump()),
                      object("services", "db", Json{{"spec", {{key, made}}}}.dump())};
    };
    EXPECT_EQ(compared(TrialStory{state(usual, usual)}.learned(), state(usual, usual)), "") << key;
    EXPECT_NE(compared(TrialStory{state(usual, usual)}.learned(), state(usual, other)), "") << key;
    EXPECT_EQ(compared(TrialStory{state("any", usual)}.learned(), state("any", other)), "") << key;
  }
}

TEST(Baseline, ComparesADateWithTheTimeOfItsOwnRun) {
  const auto state = [](const std::string& created, const std::string& date) {
    history::ObjectState one = object("databases", "db");
    one.text = Json{{"metadata", {{"creationTimestamp", "2027-" + created + "Z"}}}, {"at", "2027-" + date + "Z"}}.dump();
    return Snapshot{one};
  };
  const auto difference = [&state](const std::string& usual, const std::string& later) {
    return compared(TrialStory{state("01-01T10:02:11", usual)}.learned(), state("01-03T15:41:07", later));
  };
  EXPECT_EQ(difference("01-31T10:02:13", "02-02T15:41:29"), "") << "30 days later";
  EXPECT_EQ(difference("01-31T10:02:13", "01-31T10:02:13"), "") << "a fixed date";
  EXPECT_EQ(difference("01-01T11:00:00", "01-03T16:00:00"), "") << "the next full hour";
  EXPECT_EQ(difference("01-01T10:15:00", "01-03T15:45:00"), "") << "the next quarter";
  EXPECT_NE(difference("01-01T11:00:00", "01-03T18:00:00"), "");
  EXPECT_EQ(difference("01-31T10:02:13", "04-03T15:41:29"),
            "databases shop/db: at is 2027-04-03T15:41:29Z (about 90 days ahead), undisturbed 2027-01-31T10:02:13Z (about 30 days ahead)");
}

TEST(Baseline, TellsOfPodsThatKeepCrashing) {
  const auto notes = [](const std::string& restarts) {
    return TrialStory{{object("pods", "db", R"({"status": {"initContainerStatuses": [{"restartCount": )" + restarts + "}]}}")}}
        .learned()
        .undecided();
  };
  EXPECT_TRUE(notes("1").empty());
  EXPECT_TRUE(notes("3").at(0).ends_with("shop/db"));
}

TEST(Baseline, SeesAReferenceToAPredecessor) {
  const auto state = [](char own, char named) {
    const std::string uid = "00000000-0000-0000-0000-00000000000", address = "10.96.0.";
    return Snapshot{
        object("services", "db", R"({"metadata": {"uid": ")" + uid + own + R"("}, "spec": {"clusterIP": ")" + address + own + "\"}}"),
        object("configmaps", "db", R"({"data": ")" + uid + named + " " + address + named + "\"}")};
  };
  const Baseline baseline = TrialStory{state('1', '1')}.learned();
  EXPECT_EQ(compared(baseline, state('2', '2')), "");
  EXPECT_EQ(
      compared(baseline, state('2', '1')),
      "configmaps shop/db: data is <another uid> <another address>, undisturbed <uid of services shop/db> <address of services shop/db>");
}

TEST(Baseline, ComparesTheHashThatAServiceSelects) {
  const auto state = [](const std::string& hash) {
    return Snapshot{object("services", "db", Json{{"spec", {{"selector", {{"controller-revision-hash", hash}}}}}}.dump())};
  };
  const Baseline baseline = TrialStory{state("db-5d4f8c7b9")}.learned();
  EXPECT_EQ(compared(baseline, state("db-5d4f8c7b9")), "");
  EXPECT_NE(compared(baseline, state("db-6d4f8c7b9")), "");
  EXPECT_EQ(compared(TrialStory{state("<any>")}.learned(), state("db-6d4f8c7b9")), "") << "as release 0.1.0 learned it";
}

/// Secrets with one key each, by name, as they are recorded.
Snapshot recorded_secrets(const std::map<std::string, std::string>& values, bool with_parts = true) {
  const auto secret = [](const std::string& value) { return Json{{"data", {{"k", runtime::base64_encode(value)}}}}; };
  SecretParts parts;
  for (const auto& [name, value] : values) parts.add(secret(value));
  Snapshot all;
  for (const auto& [name, value] : values) {
    Json recorded = {{"data", {{"k", check::short_digest_of(runtime::base64_encode(value))}}}};
    if (with_parts) recorded[history::secret_parts_key] = parts.of(secret(value));
    all.push_back(object("secrets", name, recorded.dump()));
  }
  return all;
}

TEST(Baseline, ComparesWhatIsNotRandomInASecret) {
  const auto state = [](const std::string& password, const std::string& in_url, const std::string& copy, const std::string& size = "2",
                        bool with_parts = true) {
    Snapshot all = recorded_secrets({{"login", password},
                                     {"url", "postgres://app:" + in_url + "@db"},
                                     {"conf", "size=" + size + "\nid=" + password.substr(1)},
                                     {"fixed", size}},
                                    with_parts);
    all.push_back(object("configmaps", "copy", Json{{"data", {{"k", check::short_digest_of(copy)}}}}.dump()));
    return all;
  };
  const auto sound = [&state](const std::string& password, bool with_parts = true) {
    return state(password, password, password, "2", with_parts);
  };
  const Baseline baseline = learned_from({sound("password-a"), sound("password-b"), sound("password-c")});
  EXPECT_EQ(compared(baseline, sound("password-d")), "");
  EXPECT_TRUE(
      compared(baseline, state("password-d", "password-e", "password-d")).starts_with("secrets shop/url: data.k(contains)[] is absent"));
  EXPECT_TRUE(compared(baseline, state("password-d", "password-d", "password-e"))
                  .starts_with("secrets shop/login: data.k(value) is unlike data.k of configmaps shop/copy"));
  std::vector<std::string> stale;
  for (const Difference& one : differences(baseline, 1, state("password-d", "password-d", "password-d", "1"))) {
    stale.push_back(one.object + " " + one.field);
  }
  EXPECT_EQ(stale, (std::vector<std::string>{"secrets shop/conf data.k(lines)[]", "secrets shop/fixed data.k"}));
  for (const auto& [before, after] : {std::pair("db://app:", "@"), std::pair("Password=", ";host=")}) {
    const auto address = [before = before, after = after](const std::string& password, const std::string& host) {
      return recorded_secrets({{"url", (before + password).append(after).append(host)}});
    };
    const Baseline of_address = learned_from({address("a1", "db-0"), address("b2", "db-0")});
    EXPECT_EQ(compared(of_address, address("c3", "db-0")), "");
    EXPECT_TRUE(compared(of_address, address("c3", "db-1")).starts_with("secrets shop/url: data.k(rest)[] is")) << before;
  }
  EXPECT_EQ(compared(baseline, sound("password-d", false)), "") << "a trial of release 0.1.0";
  EXPECT_EQ(compared(learned_from({sound("password-a", false), sound("password-b", false)}), sound("password-d")), "")
      << "a baseline of release 0.1.0";
}

TEST(Baseline, ComparesWhatASecretDerivesFromAnother) {
  for (const bool is_header : {true, false}) {
    const auto state = [is_header](const std::string& password, const std::string& source) {
      return recorded_secrets(
          {{"login", password},
           {"auth", is_header ? "Basic " + runtime::base64_encode("admin:" + source) : runtime::to_hex(runtime::sha256(source))}});
    };
    const Baseline baseline = learned_from({state("password-a", "password-a"), state("password-b", "password-b")});
    EXPECT_EQ(compared(baseline, state("password-c", "password-c")), "");
    EXPECT_TRUE(compared(baseline, state("password-c", "password-d")).starts_with("secrets shop/auth: data.k(derives)[] is absent"))
        << is_header;
  }
}

TEST(Baseline, KnowsTheUsualHashesOfAPassword) {
  for (const char* const hash :
       {"5f4dcc3b5aa765d61d8327deb882cf99", "admin:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=", "XohImNooBHFR0OVvjcYpJ3NgPQ1qq73WKhHvch0VQtg="}) {
    const Baseline baseline = learned_from({recorded_secrets({{"login", "password"}, {"auth", std::string(hash) + " a1"}}),
                                            recorded_secrets({{"login", "password"}, {"auth", std::string(hash) + " b2"}})});
    EXPECT_EQ(compared(baseline, recorded_secrets({{"login", "password"}, {"auth", std::string(hash) + " c3"}})), "");
    EXPECT_TRUE(compared(baseline, recorded_secrets({{"login", "password"}, {"auth", "0123456789abcdef c3"}}))
                    .starts_with("secrets shop/auth: data.k(derives)[] is absent"))
        << hash;
  }
}

TEST(Baseline, ComparesAUnixTimeInASecretIfItsNameTells) {
  const auto state = [](const std::string& token, std::int64_t day, std::int64_t second) {
    constexpr std::int64_t new_year = 1'798'761'600;
    return recorded_secrets(
        {{"token", "token=" + token + " expires_at=" + std::to_string(new_year + day * 86'400 + second) + " pin=1234567890"}});
  };
  const Baseline baseline = learned_from({state("a1", 90, 5), state("b2", 90, 9)});
  EXPECT_EQ(compared(baseline, state("c3", 90, 101)), "");
  EXPECT_TRUE(compared(baseline, state("c3", 0, 101)).starts_with("secrets shop/token: data.k(times)[] is 2027-01-01T00:01:41Z"));
  EXPECT_EQ(state("a1", 90, 5).front().text.find("2009-"), std::string::npos) << "the PIN is not recorded";
}

TEST(Baseline, ComparesADateOfExpiryInASecret) {
  const auto state = [](const std::string& token, const std::string& until, bool has_parts = true) {
    return recorded_secrets({{"token", "token=" + token + " expires=" + until}}, has_parts);
  };
  const Baseline baseline = learned_from({state("a1", "2027-04-01T00:00:05Z"), state("b2", "2027-04-01T00:00:09Z")});
  EXPECT_EQ(compared(baseline, state("c3", "2027-04-01T00:01:41Z")), "");
  EXPECT_TRUE(
      compared(baseline, state("c3", "2027-01-01T00:01:41Z")).starts_with("secrets shop/token: data.k(times)[] is 2027-01-01T00:01:41Z"));
  const Baseline of_the_run = learned_from({state("a1", "2027-01-01T00:00:05Z"), state("b2", "2027-01-01T00:00:09Z")});
  EXPECT_EQ(compared(of_the_run, state("c3", "2027-01-01T00:00:41Z")), "");
  EXPECT_TRUE(
      compared(of_the_run, state("c3", "2027-04-01T00:01:41Z")).starts_with("secrets shop/token: data.k(times)[] is 2027-04-01T00:01:41Z"));
  EXPECT_EQ(compared(learned_from({state("a1", "2027-04-01T00:00:05Z", false), state("b2", "2027-04-01T00:00:09Z", false)}),
                     state("c3", "2027-04-01T00:01:41Z")),
            "")
      << "a baseline of release 0.1.0";
}

TEST(Baseline, MissesWorkThatLeavesNoTrace) {
  const auto state = [](const std::string& sum, const std::string& first_uid, const std::string& second_uid) {
    const auto pod = [](const std::string& uid) {
      return object("pods", "web-" + uid, Json{{"metadata", {{"generateName", "web-"}, {"uid", uid}}}}.dump());
    };
    return Snapshot{object("deployments.apps", "web", Json{{"spec", {{"env", {{{"name", "SUM"}, {"value", sum}}}}}}}.dump()),
                    pod(first_uid), pod(second_uid)};
  };
  const auto run = [&state](const std::string& mark) {
    TrialStory story{state("2" + mark, "ccccc", "ddddd")};
    story.add(9s, "run", history::Rested{.step = 0, .reached = true, .objects = state("1" + mark, "aaaaa", "bbbbb")});
    story.add(12s, "db", life(ObjectLife::created, "jobs.batch", "job"));
    return story.finished();
  };
  const Baseline baseline = decode_baseline(encode(learn_baseline(std::vector{run("a"), run("b")})), "f");
  const history::Rested before{.step = 0, .objects = state("1c", "aaaaa", "bbbbb")};
  const auto lost = [&](const Snapshot& after, std::set<std::string> created) {
    std::string text;
    for (const Difference& one : differences(baseline, 1, after, {.last_rest = &before, .created = std::move(created)})) {
      text += one.in_words();
    }
    return text;
  };
  const std::string job = "jobs.batch shop/db";
  EXPECT_EQ(lost(state("2c", "ccccc", "ddddd"), {job}), "");
  EXPECT_EQ(lost(state("2c", "ccccc", "ddddd"), {}), job + " is never created, undisturbed created and removed again");
  EXPECT_EQ(lost(state("1c", "ccccc", "ddddd"), {job}),
            "deployments.apps shop/web: spec.env[SUM].value is as before the step, undisturbed renewed");
  EXPECT_EQ(lost(state("2c", "ccccc", "bbbbb"), {job}),
            "pods shop/web-*: metadata.uid(each) is as before the step, undisturbed that of a replacement");
}

TEST(Baseline, MissesAChangeOfWhatTheClusterUsuallyChooses) {
  struct Case {
    const char *pointer, *before, *after;
    bool is_missed = true;
  };
  constexpr Case cases[] = {{"/spec/nodePort", "30001", "30002"},
                            {"/spec/last restart", "2027-01-01T00:00:10Z", "2027-01-01T00:00:20Z"},
                            {"/spec/nodeSelector/host", "worker-1", "worker-2"},
                            {"/status/appliedGeneration", "1", "2"},
                            {"/spec/nodeName", "worker-1", "worker-2", false},
                            {"/status/resourceVersion", "1", "2", false},
                            {"/metadata/annotations/deployment.kubernetes.io~1revision", "1", "2", false},
                            {"/metadata/annotations/example.com~1generation", "1", "2"},
                            {"/spec/template/spec/nodeName", "worker-1", "worker-2"}};
  for (const Case& one : cases) {
    const auto state = [&one](const char* value) {
      return Snapshot{object("databases", "db", Json{{one.pointer, value}}.unflatten().dump())};
    };
    const history::Rested before{.step = 0, .reached = true, .objects = state(one.before)};
    TrialStory story{state(one.after)};
    story.add(9s, "run", before);
    EXPECT_TRUE(differences(story.learned(), 1, state(one.after), {.last_rest = &before}).empty()) << one.pointer;
    EXPECT_EQ(differences(story.learned(), 1, state(one.before), {.last_rest = &before}).size(), one.is_missed ? 1U : 0U) << one.pointer;
  }
}

TEST(Baseline, ComparesAStatusThatRepeatsANodeOfTheSpecification) {
  const auto state = [](const char* wanted, const char* current) {
    return Snapshot{object("sites.example.com", "db", Json{{"spec", {{"node", wanted}}}, {"status", {{"node", current}}}}.dump())};
  };
  const Baseline baseline = learned_from({state("worker-2", "worker-2"), state("worker-2", "worker-2")});
  EXPECT_EQ(compared(baseline, state("worker-2", "worker-2")), "");
  EXPECT_TRUE(compared(baseline, state("worker-2", "worker-1")).starts_with("sites.example.com shop/db: status.node(given) is absent"));
  EXPECT_EQ(compared(learned_from({state("any", "worker-2"), state("any", "worker-2")}), state("any", "worker-1")), "");
}

TEST(Baseline, ComparesTheExtendedResourcesOfANode) {
  const auto state = [](const char* memory, const char* devices) {
    return Snapshot{object("nodes", "worker-1",
                           RecordedForm()
                               .of_object("nodes", {{"metadata", Json::object()},
                                                    {"status", {{"capacity", {{"memory", memory}, {"example.com/gpu", devices}}}}}})
                               .dump())};
  };
  const Baseline baseline = learned_from({state("1Gi", "2"), state("1Gi", "2")});
  EXPECT_EQ(compared(baseline, state("2Gi", "2")), "");
  EXPECT_EQ(compared(baseline, state("1Gi", "1")), "nodes shop/worker-*: status.capacity.example.com/gpu is 1, undisturbed 2");
}

TEST(Baseline, MissesAValueThatEveryUndisturbedRunRenews) {
  const auto state = [](const std::string& password, const std::string& second) {
    Snapshot all = recorded_secrets({{"login", password}});
    const Json annotations = {{"restartedAt", "2027-01-01T00:00:" + second + "Z"}};
    all.push_back(object("deployments.apps", "web", Json{{"spec", {{"template", {{"metadata", {{"annotations", annotations}}}}}}}}.dump()));
    return all;
  };
  const auto run = [&state](const std::string& first, const std::string& second) {
    TrialStory story{state(second, "20")};
    story.add(9s, "run", history::Rested{.step = 0, .reached = true, .objects = state(first, "10")});
    return story.finished();
  };
  const Baseline always = decode_baseline(encode(learn_baseline(std::vector{run("a1", "a2"), run("b1", "b2")})), "f");
  const Baseline sometimes = learn_baseline(std::vector{run("a1", "a2"), run("b1", "b1")});
  const history::Rested before{.step = 0, .objects = state("c1", "11")}, before_hidden{.step = -1, .objects = before.objects};
  const auto lost = [](const Baseline& baseline, const history::Rested& rest, const Snapshot& after) {
    std::string fields;
    for (const Difference& one : differences(baseline, 1, after, {.last_rest = &rest})) fields += one.field + " ";
    return fields;
  };
  EXPECT_EQ(lost(always, before, state("c2", "21")), "");
  EXPECT_EQ(lost(always, before, state("c1", "21")), "data.k ");
  EXPECT_EQ(lost(always, before, state("c2", "11")), "spec.template.metadata.annotations.restartedAt ");
  EXPECT_EQ(lost(sometimes, before, state("c1", "21")), "");
  EXPECT_EQ(lost(always, before_hidden, state("c1", "11")), "");
}

TEST(Baseline, AcceptsEachRunThatItWasLearnedFrom) {
  constexpr const char* values[] = {"1",
                                    "22",
                                    "null",
                                    R"("")",
                                    R"("a b")",
                                    R"("a,b")",
                                    R"("b,a")",
                                    R"("a\nb")",
                                    R"("db-a1b2")",
                                    R"("x=1 y")",
                                    R"(["a","a"])",
                                    R"(["a",""])",
                                    R"({"k1":1})",
                                    R"({"k2":"long enough"})",
                                    R"([{"name":"n"}])",
                                    R"("2027-06-01")",
                                    R"("2999-99-99 at 2028-01-01T00:00:07Z")",
                                    "1830000001",
                                    R"([{"a":1,"b":2},{"a":2,"b":1}])",
                                    R"([{"a":1,"b":1},{"a":2,"b":2}])"};
  constexpr const char* names[] = {"db", "db-0", "db-a1b2", "db-c3d4", "worker-1"};
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    runtime::Random random(seed);
    std::vector<Snapshot> runs(2 + seed % 3);
    for (Snapshot& run : runs) {
      for (const char* const name : names) {
        if (random.below(4) > 0) {
          run.push_back(object("pods", name, std::string(R"({"spec": )") + values[random.below(std::size(values))] + "}"));
        }
      }
    }
    const Baseline baseline = learned_from(runs);
    for (const Snapshot& run : runs) EXPECT_EQ(compared(baseline, run), "") << "seed " << seed;
  }
}

TEST(Baseline, RefusesOneRunAndDamagedFiles) {
  EXPECT_THROW(learned_from({Snapshot()}), UsageError);
  for (const char* const text :
       {"", "[]", R"({"format":2})",
        R"({"format":1,"runs":2,"states":[],"steps":[{"step":1,"reached":true,"objects":{"pods a":0},"turnover":{}}]})"}) {
    EXPECT_THROW(decode_baseline(text, "f"), UsageError) << text;
  }
}

}  // namespace skidpad::operators::baseline_test
