#include "harness/runtime/base64.hpp"
#include "harness/runtime/random.hpp"
#include "harness/scenario/install/install_sources.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"
#include "harness/scenario/secrets/secret_mask.hpp"
#include "harness/scenario/secrets/secret_values.hpp"

namespace skidpad::scenario::secrets_test {

TEST(SecretValues, AreCredentialsAndNotWhatSurroundsThem) {
  const std::vector<std::pair<std::string, std::set<std::string>>> cases = {
      {R"({"kind": "Secret", "data": {"password": "aHVudGVyMgo=", "port": "NTQzMg=="}})", {"hunter2"}},
      {R"({"kind": "Secret", "stringData": {"license": "AB12-CD34", "user": "admin", "AUTH_ENABLED": "true", "provider": "rabbitmq"}})",
       {"AB12-CD34"}},
      {R"({"kind": "Secret", "stringData": {"app.ini": "[db]\npassword = s3cret\n"}})", {"s3cret", "password = s3cret"}},
      {R"({"kind": "Secret", "stringData": {"tls.pem": "-----BEGIN CERTIFICATE-----\nAAAAAAAAAAAAAAAAAAAA\n-----END )"
       R"(CERTIFICATE-----\n-----BEGIN PRIVATE KEY-----\nBBBBBBBBBBBBBBBBBBBB\n-----END PRIVATE KEY-----\n"}})",
       {"BBBBBBBBBBBBBBBBBBBB"}},
      {R"({"kind": "Secret", "stringData": {"codes": "ab12cd34e\nfg56hi78j\n"}})", {"ab12cd34e", "fg56hi78j"}},
      {R"({"kind": "Pod", "spec": {"args": ["--db-password", "r00tpw", "--ask-password", "--verbose", "--mode", "primary"]}})", {"r00tpw"}},
      {R"({"kind": "Db", "spec": {"password": {"value": "nested"}, "adminPassword": 918273, "passwords": ["first"]}})",
       {"nested", "918273", "first"}},
      {R"({"kind": "Db", "spec": {"password": {"secretKeyRef": {"name": "db-auth"}}, "maxToken": 4096, "secrets": ["db-auth"]}})", {}},
      {R"({"kind": "ClusterSecret", "data": {"token": "YWJjZDEyMzQ="}})", {"abcd1234"}},
      {R"({"kind": "Cache", "spec": {"rootPassword": "tiger", "apiToken": "Zx81kQ", "existingSecret": "cache-auth", )"
       R"("topologyKey": "zone"}})",
       {"tiger", "Zx81kQ"}},
      {R"({"kind": "Pod", "spec": {"env": [{"name": "DB_PASSWORD", "value": "open sesame"}, {"name": "MODE", "value": "primary"}]}})",
       {"open sesame"}},
      {R"x({"kind": "Pod", "spec": {"args": ["--db=mysql://root:r00tpw@db", "--api-key=k-9f8e7d", "--password=$(PASSWORD)", )x"
       R"x("--token=/var/run/token"]}})x",
       {"r00tpw", "k-9f8e7d"}},
      {R"({"kind": "Pod", "spec": {"args": ["-c", "run -v --password r00tpw --no-password shop --db-pass ${PASS}"]}})", {"r00tpw"}},
      {R"({"kind": "Db", "spec": {"params": [{"key": "password", "value": "tiger"}], "dsn": "u:r00tpw@tcp(db:3306)/x"}})",
       {"tiger", "r00tpw"}},
      {R"({"kind": "Db", "spec": {"headers": {"Authorization": "Bearer ab12cd34ef"}, "title": "Basic Authentication"}})", {"ab12cd34ef"}},
      {R"({"kind": "Db", "spec": {"args": ["-H", "Authorization: Bearer opensesame"]}})", {"opensesame"}},
      {R"({"kind": "Db", "spec": {"passphrase": "open sesame"}})", {"open sesame"}},
      {R"({"kind": "Db", "spec": {"privateKey": "ab12cd34e\nfg56hi78j"}})", {"ab12cd34e\nfg56hi78j", "ab12cd34e", "fg56hi78j"}},
  };
  for (const auto& [object, wanted] : cases) {
    EXPECT_EQ(secret_values_in(Json::parse(object)), wanted) << object;
    EXPECT_EQ(may_hold_secret(Json::array({Json::parse(object)})), !wanted.empty()) << object;
  }
}

TEST(SecretValues, InAConfigurationFileKeepARunFromCopyingIt) {
  EXPECT_TRUE(may_hold_secret(Json::parse(R"([{"kind": "ConfigMap", "data": {"config.yaml": "port: 80\npassword: s3cret\n"}}])")));
  EXPECT_TRUE(may_hold_secret(Json::parse(R"([{"kind": "Db", "spec": {"password": {"value": "nested"}}}])")));
  EXPECT_FALSE(may_hold_secret(Json::parse(R"([{"kind": "ConfigMap", "data": {"config.yaml": "port: 80\ntlsSecret: web-tls-5f7c9\n"}}])")));
}

TEST(SecretMask, HidesEveryFormAndOverlappingSecrets) {
  SecretMask mask;
  for (const char* secret : {"pass word/1", "word/1 and more"}) mask.add(secret);
  EXPECT_EQ(mask.hide("a pass word/1 and more b"), "a ******************** b");
  EXPECT_EQ(mask.hide("?p=pass%20word%2F1&"), "?p=***************&");
  EXPECT_EQ(mask.hide("/pass%20word/1?p=pass+word%2F1"), "/*************?p=*************");
  for (const char* user : {"a:", "ab:", "abc:"}) {
    EXPECT_THAT(mask.hide(runtime::base64_encode(user + std::string("pass word/1"))), ::testing::HasSubstr("************"));
  }
  EXPECT_EQ(mask.hide("pass word"), "pass word");
}

TEST(SecretMask, HidesASecretThatAMessageHasShortened) {
  SecretMask mask;
  mask.add("0123456789.abcdef");
  EXPECT_EQ(mask.hide("is 0123456789.ab..., expected"), "is *************..., expected");
  EXPECT_EQ(mask.hide("is 0123456789...."), "is **********....");
  EXPECT_EQ(mask.hide("is 0123456789x..."), "is 0123456789x...");
}

TEST(SecretMask, LeavesTheNamesAndWordsThatJudgesRead) {
  SecretMask mask;
  for (const char* secret : {"ready", "shop-database", "0123456789ab"}) mask.add(secret);
  const std::string line =
      R"({"subject":"Pod/shop-database-0","ready":"ready","message":"ready","holder":"0123456789ab","text":"not ready"})";
  EXPECT_EQ(mask.hide_in_event(line, {"shop-database"}),
            R"({"subject":"Pod/shop-database-0","ready":"ready","message":"*****","holder":"************","text":"not *****"})");
}

TEST(SecretMask, HidesWhatAFailedProbeAnsweredButNoRecordedValue) {
  ScenarioFolder run;
  run.write("history.jsonl", R"({"value":"0123456789ab","error":"answered 500: 0123456789ab 012345678..."})");
  SecretMask mask;
  mask.add("0123456789ab");
  mask.hide_in_run(run.path(""));
  std::string line;
  std::getline(std::ifstream(run.path("history.jsonl")), line);
  EXPECT_EQ(line, R"({"value":"0123456789ab","error":"answered 500: ************ *********..."})");
}

TEST(SecretMask, LeavesTheObjectsOfATrialAsJson) {
  SecretMask mask;
  mask.add("8080");
  const std::string line = Json{{"kind", "rested"}, {"text", R"({"port":8080,"note":"a b"})"}}.dump();
  EXPECT_EQ(mask.hide_in_event(line, {}), line);
}

TEST(SecretMask, KeepsDifferentSecretsInTheObjectsOfATrialDifferent) {
  const auto line_with = [](const std::string& password) {
    return Json{{"kind", "rested"}, {"text", Json{{"url", password}}.dump()}}.dump();
  };
  for (const std::string start : {"hunter2-abc", "hunter2-abcd", "hunter2-and-a-long-tail-"}) {
    SecretMask mask;
    for (const std::string& secret : {start + "1", start + "2", start.substr(1) + "1-overlap"}) mask.add(secret);
    std::set<std::string> hidden;
    for (const std::string& password : {start + "1", start + "2", start + "1-overlap", start + "1"}) {
      const std::string line = mask.hide_in_event(line_with(password), {});
      EXPECT_EQ(line.size(), line_with(password).size());
      EXPECT_EQ(line.find("unter2"), std::string::npos) << line;
      EXPECT_EQ(line.find("overlap"), std::string::npos) << line;
      hidden.insert(line);
    }
    EXPECT_EQ(hidden.size(), 3U) << start;
  }
}

/// Goal: no secret can spoil a line of the trace. Method: secrets and messages from the letters that JSON's escapes are made of.
TEST(SecretMask, KeepsEveryEventValidJson) {
  runtime::Random random(1);
  const auto draw = [&random](std::size_t size) {
    constexpr std::string_view letters = "\"\\\n\x01nu0:,1";
    std::string text;
    while (text.size() < size) text += letters[random.below(letters.size())];
    return text;
  };
  for (int round = 0; round < 2000; ++round) {
    const std::string secret = draw(1 + random.below(4));
    SecretMask mask;
    mask.add(secret);
    const std::string line = mask.hide_in_event(Json{{"message", draw(5) + secret + draw(5)}, {"time", 1}}.dump(), {});
    const auto event = runtime::parse_json(line);
    ASSERT_TRUE(event) << line;
    EXPECT_EQ(runtime::text_at(event.value(), {"message"}).find(secret), std::string::npos) << line;
    EXPECT_EQ(runtime::integer_at(event.value(), {"time"}), 1);
  }
}

}  // namespace skidpad::scenario::secrets_test
