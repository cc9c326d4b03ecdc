// What the calls of one program meet, that others meet nothing, and that it ends.
#include <gtest/gtest.h>

#include "fakes/kube_apiserver/testing/api_world.hpp"
#include "harness/client/kubernetes/informer.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using namespace std::chrono_literals;
using client::KubernetesClient;
using runtime::Runtime;
using runtime::Task;
using testing::ApiWorld;

constexpr char order_path[] = "/debug/call-trouble/a";
constexpr char not_held[] = R"({"held":[]})", held[] = R"({"held":["10.0.0.2"]})";

/// An administrator, as two programs on one machine.
struct Callers {
  explicit Callers(Runtime& runtime, const runtime::KeyPair& certificate)
      : troubled(runtime, config(certificate), named("controller")), other(runtime, config(certificate), named("other")) {}
  Task<std::string> order(std::string trouble, std::string more = "") {
    const std::string body = R"({"program":"controller","addresses":["10.0.0.2"],"trouble":")" + trouble + "\"" + more + "}";
    auto answer = co_await other.raw("PUT", order_path, body);
    co_return answer ? answer.value() : answer.error().message;
  }
  Task<void> end() { (void)co_await other.raw("DELETE", order_path); }

  KubernetesClient troubled, other;

 private:
  static client::Kubeconfig config(const runtime::KeyPair& certificate) {
    client::Kubeconfig config;
    config.servers = {"https://" + runtime::to_text(ApiWorld::api())};
    config.insecure = true;
    config.certificate_pem = certificate.certificate_pem;
    config.key_pem = certificate.key_pem;
    return config;
  }
  static client::ClientOptions named(std::string program) {
    client::ClientOptions options;
    options.user_agent = std::move(program);
    options.request_timeout = 3s;
    return options;
  }
};

Json map_named(const std::string& name) { return {{"metadata", {{"name", name}, {"namespace", "default"}}}}; }

Task<void> call_with(Runtime& runtime, runtime::KeyPair certificate, std::function<Task<void>(Callers&)> body) {
  Callers callers(runtime, certificate);
  (void)co_await callers.other.create(client::types::config_maps, map_named("a"));
  co_await body(callers);
}

void with_callers(std::function<Task<void>(Callers&)> body) {
  ApiWorld world;
  runtime::CertificateSpec identity;
  identity.common_name = "admin";
  identity.organizations = {"system:masters"};
  identity.client = true;
  const runtime::KeyPair certificate = world.pki->issue(world.client_ca, identity).value();
  EXPECT_TRUE(world.run([&](Runtime& runtime) { return call_with(runtime, certificate, body); }));
}

Task<runtime::Result<Json>> change(KubernetesClient& caller, std::string name) {
  return caller.patch(client::types::config_maps, "default", std::move(name), client::PatchType::merge, {{"data", {{"key", "value"}}}});
}

TEST(CallTrouble, RefusesChangesOfOneProgramUntilItIsOver) {
  with_callers([](Callers& callers) -> Task<void> {
    (void)co_await callers.order("conflict");
    const auto refused = co_await change(callers.troubled, "a");
    EXPECT_EQ(refused ? 200 : refused.error().http_status, 409);
    EXPECT_TRUE((co_await callers.troubled.create(client::types::config_maps, map_named("b"))).has_value());
    EXPECT_TRUE((co_await change(callers.other, "a")).has_value());
    co_await callers.end();
    EXPECT_TRUE((co_await change(callers.troubled, "a")).has_value());
  });
}

// What a library of somebody else's calls itself is up to it.
TEST(CallTrouble, KnowsAProgramByItsAccountToo) {
  with_callers([](Callers& callers) -> Task<void> {
    const std::string accounts = "/api/v1/namespaces/kube-system/serviceaccounts";
    const std::string account = R"({"metadata":{"name":"controller"}})", token = R"({"spec":{}})";
    (void)co_await callers.other.raw("POST", accounts, account);
    const auto issued = co_await callers.other.raw("POST", accounts + "/controller/token", token);
    client::Kubeconfig config = callers.other.config();
    config.certificate_pem = config.key_pem = "";
    config.token = issued ? runtime::text_at(Json::parse(issued.value()), {"status", "token"}) : issued.error().message;
    client::ClientOptions options;
    options.user_agent = "library";
    KubernetesClient library(callers.other.runtime(), std::move(config), std::move(options));
    const auto status_of_list = [](const auto& listed) { return listed ? 200 : listed.error().http_status; };
    EXPECT_EQ(status_of_list(co_await library.list(client::types::config_maps)), 403);  // it has no rights here
    (void)co_await callers.order("throttled");
    EXPECT_EQ(status_of_list(co_await library.list(client::types::config_maps)), 429);
  });
}

TEST(CallTrouble, EndsByItselfWhenNobodyRepeatsTheOrder) {
  with_callers([](Callers& callers) -> Task<void> {
    (void)co_await callers.order("throttled");
    const auto refused = co_await callers.troubled.list(client::types::config_maps);
    EXPECT_EQ(refused ? 200 : refused.error().http_status, 429);
    co_await callers.other.runtime().sleep_for(11s);
    EXPECT_TRUE((co_await callers.troubled.list(client::types::config_maps)).has_value());
  });
}

TEST(CallTrouble, FailsReadsAndWritesWithoutEffect) {
  with_callers([](Callers& callers) -> Task<void> {
    (void)co_await callers.order("failing");
    const auto listed = co_await callers.troubled.list(client::types::config_maps);
    EXPECT_EQ(listed ? 200 : listed.error().http_status, 500);
    const auto created = co_await callers.troubled.create(client::types::config_maps, map_named("b"));
    EXPECT_EQ(created ? 200 : created.error().http_status, 500);
    EXPECT_FALSE((co_await callers.other.get(client::types::config_maps, "default", "b")).has_value());
  });
}

TEST(CallTrouble, LosesTheAnswerAndNotTheWrite) {
  with_callers([](Callers& callers) -> Task<void> {
    (void)co_await callers.order("answer_lost");
    const auto created = co_await callers.troubled.create(client::types::config_maps, map_named("b"));
    EXPECT_EQ(created ? 200 : created.error().http_status, 0);
    EXPECT_TRUE((co_await callers.troubled.get(client::types::config_maps, "default", "b")).has_value());
  });
}

Task<std::size_t> count_of(KubernetesClient& caller) {
  client::ListOptions options;
  options.namespace_name = "default";
  const auto listed = co_await caller.list_all(client::types::config_maps, std::move(options));
  co_return listed ? listed.value().items.size() : 0;
}

TEST(CallTrouble, ShowsListsAsTheyWereAndPagesThatExpire) {
  with_callers([](Callers& callers) -> Task<void> {
    const std::size_t before = co_await count_of(callers.other);
    (void)co_await callers.order("lists_late");
    (void)co_await callers.other.create(client::types::config_maps, map_named("b"));
    EXPECT_EQ(co_await count_of(callers.troubled), before);
    EXPECT_EQ(co_await count_of(callers.other), before + 1);
    co_await callers.end();
    (void)co_await callers.order("pages_expire");
    client::ListOptions page;
    page.limit = 100;
    const auto first = co_await callers.troubled.list(client::types::config_maps, page);
    EXPECT_EQ(first ? first.value().items.size() : 0, 1u);
    EXPECT_EQ(co_await count_of(callers.troubled), before + 1);  // a client that begins anew has all
  });
}

Task<void> keep_events_back(Callers& callers, bool late) {
  client::Informer informer(callers.troubled, client::types::config_maps);
  runtime::TaskGroup watching(co_await runtime::CurrentStop());
  watching.spawn("informer", informer.run());
  co_await informer.synced().wait();
  co_await callers.other.runtime().sleep_for(1s);
  (void)co_await callers.order(late ? "events_late" : "events_stop");
  (void)co_await callers.other.create(client::types::config_maps, map_named("b"));
  co_await callers.other.runtime().sleep_for(4s);
  EXPECT_EQ(informer.store().find("default", "b"), nullptr);
  if (!late) co_await callers.end();
  co_await callers.other.runtime().sleep_for(4s);
  EXPECT_NE(informer.store().find("default", "b"), nullptr) << late;
  co_await watching.stop_and_join();
}

TEST(CallTrouble, KeepsEventsFromAWatchThatThenBegan) {
  for (const bool late : {true, false}) {
    with_callers([late](Callers& callers) { return keep_events_back(callers, late); });
  }
}

Task<void> write_two(KubernetesClient& caller) {
  (void)co_await caller.create(client::types::config_maps, map_named("first"));
  (void)co_await caller.create(client::types::config_maps, map_named("second"));
}

Task<void> hold_second_write(Callers& callers, bool after) {
  const std::string trouble = after ? "hold_after" : "hold_before", second = R"(,"write":2)";
  EXPECT_EQ(co_await callers.order(trouble, second), not_held);
  runtime::TaskGroup writing(co_await runtime::CurrentStop());
  writing.spawn("write", write_two(callers.troubled));
  co_await callers.other.runtime().sleep_for(1s);
  EXPECT_EQ(co_await callers.order(trouble, second), held);
  EXPECT_TRUE((co_await callers.other.get(client::types::config_maps, "default", "first")).has_value());
  EXPECT_EQ((co_await callers.other.get(client::types::config_maps, "default", "second")).has_value(), after);
  co_await callers.end();
  co_await writing.join();
  EXPECT_EQ((co_await callers.other.get(client::types::config_maps, "default", "second")).has_value(), after);
}

TEST(CallTrouble, FailsEachDifferentCallOnce) {
  with_callers([](Callers& callers) -> Task<void> {
    (void)co_await callers.order("failing", R"(,"each_once":true)");
    for (const bool is_repeated : {false, true, true}) {
      EXPECT_EQ((co_await change(callers.troubled, "a")).has_value(), is_repeated);
      if (!is_repeated) {
        EXPECT_TRUE((co_await callers.troubled.list(client::types::config_maps)).has_value()) << "what follows an error at once is spared";
      }
      co_await callers.other.runtime().sleep_for(1s);
      EXPECT_EQ((co_await callers.troubled.get(client::types::config_maps, "default", "a")).has_value(), is_repeated);
      co_await callers.other.runtime().sleep_for(1s);
    }
  });
}

/// @param expected  g and o: reads of two objects; w: a write; capitals fail
Task<void> expect_reads_again(Callers& callers, std::string choice, std::string expected) {
  (void)co_await callers.order("failing", R"(,"each_once":true,"reads_again":true)" + choice);
  std::string seen;
  for (const char letter : expected) {
    const auto call = static_cast<char>(std::tolower(letter));
    auto calling = call == 'w' ? change(callers.troubled, "a")
                               : callers.troubled.get(client::types::config_maps, "default", call == 'g' ? "a" : "other");
    const auto answer = co_await std::move(calling);
    seen += !answer && answer.error().http_status == 500 ? static_cast<char>(std::toupper(call)) : call;
    co_await callers.other.runtime().sleep_for(500ms);
  }
  EXPECT_EQ(seen, expected);
}

TEST(CallTrouble, FailsEachReadAgainAfterADifferentWrite) {
  with_callers([](Callers& callers) { return expect_reads_again(callers, "", "GgWwGgwg"); });
  with_callers([](Callers& callers) { return expect_reads_again(callers, R"(,"calls":["get configmaps"])", "GgwGgwg"); });
}

TEST(CallTrouble, HitsNothingUntilAFailedReadIsRepeated) {
  with_callers([](Callers& callers) { return expect_reads_again(callers, "", "GowGgWw"); });
}

TEST(CallTrouble, HitsOnlyTheChosenCallsAndTellsOfThemOnce) {
  with_callers([](Callers& callers) -> Task<void> {
    const std::string choice = R"(,"calls":["patch configmaps"],"skip":2,"times":2)";
    (void)co_await callers.order("failing", choice + R"(,"counted":1)");  // by another server
    for (const bool is_hit : {false, true, true, false}) {
      EXPECT_TRUE((co_await callers.troubled.get(client::types::config_maps, "default", "a")).has_value());
      EXPECT_NE((co_await change(callers.troubled, "a")).has_value(), is_hit);
    }
    const std::string told = R"({"held":[],"hit":{"patch configmaps":2},"met":4})";
    EXPECT_EQ(co_await callers.order("failing", choice + R"(,"counted":1)"), told);
    EXPECT_EQ(co_await callers.order("failing", choice + R"(,"counted":5)"), not_held);
    EXPECT_TRUE((co_await change(callers.troubled, "a")).has_value());
  });
}

TEST(CallTrouble, HoldsEachDifferentWriteUntilItsCallerIsGone) {
  with_callers([](Callers& callers) -> Task<void> {
    const std::string each_once = R"(,"each_once":true)";
    EXPECT_EQ(co_await callers.order("hold_before", each_once), not_held);
    runtime::TaskGroup writing(co_await runtime::CurrentStop());
    writing.spawn("write", write_two(callers.troubled));
    co_await callers.other.runtime().sleep_for(1s);
    const std::string told = R"({"held":["10.0.0.2"],"hit":{"create configmaps":1},"met":1})";
    EXPECT_EQ(co_await callers.order("hold_before", each_once), told);
    co_await writing.join();  // it gives the first one up
    co_await callers.other.runtime().sleep_for(1s);
    EXPECT_EQ(co_await callers.order("hold_before", each_once), not_held);
    EXPECT_FALSE((co_await callers.other.get(client::types::config_maps, "default", "first")).has_value());
    EXPECT_TRUE((co_await callers.other.get(client::types::config_maps, "default", "second")).has_value());
  });
}

TEST(CallTrouble, HoldsOneWriteBeforeOrAfterItIsDone) {
  for (const bool after : {true, false}) {
    with_callers([after](Callers& callers) { return hold_second_write(callers, after); });
  }
}

TEST(CallTrouble, AWriteThatTimesOutHasNoEffectAndItsCallerCannotKnow) {
  with_callers([](Callers& callers) -> Task<void> {
    (void)co_await callers.order("timed_out");
    const auto created = co_await callers.troubled.create(client::types::config_maps, map_named("b"));
    EXPECT_TRUE(!created && runtime::effect_unknown(created.error().code));
    EXPECT_FALSE((co_await callers.other.get(client::types::config_maps, "default", "b")).has_value());
  });
}

TEST(CallTrouble, ASecretWithANewKeyAtEachTryIsOneWrite) {
  with_callers([](Callers& callers) -> Task<void> {
    (void)co_await callers.other.create(client::types::secrets, map_named("keys"));
    (void)co_await callers.order("answer_lost", R"(,"each_once":true)");
    for (const bool is_repeated : {false, true}) {
      Json key;
      key["stringData"]["key"] = is_repeated ? "another" : "one";
      EXPECT_EQ((co_await callers.troubled.patch(client::types::secrets, "default", "keys", client::PatchType::merge, key)).has_value(),
                is_repeated);
      co_await callers.other.runtime().sleep_for(1s);
    }
  });
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
