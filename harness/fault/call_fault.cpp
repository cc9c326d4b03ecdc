/// @file call_fault.cpp
/// Disturbs a controller's API calls: a response is lost or late, or the call is refused.
/// Promise: only the calls of one program on the targets are hit, and no response is false: a client that follows the API's contract can
/// recover from each.
/// Witness: a call that the harness makes as that program.
/// Limits: it needs skidpad's proxy, or skidpad's own kube-apiserver, which identifies a program by its User-Agent.
#include "harness/fault/chosen_calls.hpp"
#include "harness/fault/each_once.hpp"
#include "harness/fault/troubled_servers.hpp"
#include "harness/runtime/sync.hpp"

namespace skidpad::fault {
namespace {

using client::KubernetesClient;
using namespace std::chrono_literals;

// Each function describes what a caller sees of one kind of fault; "" if it sees nothing.

/// @param other  the client that reads the newest revision. If null, the caller reads it from the cache, which only skidpad's own server
/// keeps current.
Task<std::string> see_old_list(KubernetesClient& caller, KubernetesClient* other) {
  KubernetesClient& untroubled = other != nullptr ? *other : caller;
  constexpr int looks_max = 20;
  std::string first;
  for (int look = 0; look < looks_max; ++look) {  // leaders renew their Leases meanwhile
    if (look > 0) co_await caller.runtime().sleep_for(500ms);
    auto listed = co_await caller.list(client::types::namespaces);
    client::ListOptions any;
    if (other == nullptr) any.resource_version = "0";
    auto newest = co_await untroubled.list(client::types::namespaces, std::move(any));
    if (listed && newest && std::stoll(listed.value().resource_version) < std::stoll(newest.value().resource_version)) {
      co_return "a list is of revision " + listed.value().resource_version + " when the newest is " + newest.value().resource_version;
    }
  }
  co_return "";
}

Task<std::string> see_expired_page(KubernetesClient& caller) {
  client::ListOptions page;
  page.limit = 100;
  auto first = co_await caller.list(client::types::namespaces, page);
  if (!first || first.value().continue_token.empty()) co_return "";
  page.continue_token = first.value().continue_token;
  auto second = co_await caller.list(client::types::namespaces, std::move(page));
  co_return second ? "" : second.error().message;
}

Task<Result<void>> await_first_event(KubernetesClient& caller) {
  auto watch = co_await caller.watch(client::types::namespaces);
  if (!watch) co_return watch.error();
  auto event = co_await watch.value().next();
  if (!event) co_return event.error();
  co_return runtime::success();
}

Task<std::string> see_late_event(KubernetesClient& caller) {
  auto came = co_await runtime::with_timeout<void>(caller.runtime(), 1s, await_first_event(caller), "the first event of a watch");
  co_return came ? "" : came.error().message;
}

bool hits_all_alike(const std::string& how) { return how.starts_with("lists_") || how.starts_with("pages_") || how.starts_with("events_"); }

/// See harness/calls/orders.hpp.
Json for_servers(const Order& order) {
  const language::Settings& settings = order.settings;
  const Ratio chance = settings.share("chance").value_or(Ratio{1, 1});
  const double share = double(chance.numerator) / double(chance.denominator);
  return with_chosen_calls({{"trouble", settings.text("how")},
                            {"share", share},
                            {"spares_leases", settings.flag("spare_leases")},
                            {"seed", order.seed},
                            {"each_once", settings.flag("each_once")},
                            {"reads_again", settings.flag("reads_again")}},
                           settings);
}

class CallFault final : public ServersFault {
 public:
  explicit CallFault(const Order& order)
      : ServersFault(TroubledServers(order, for_servers(order))),
        trouble_(order.settings.text("how")),
        program_(order.program),
        beside_proxy_(order.scene.proxied != nullptr ? &order.scene.admin : nullptr) {}

  Task<void> uphold() override { return servers().keep_telling(); }
  std::optional<CallCounts> calls_hit() const override { return hits_all_alike(trouble_) ? std::nullopt : ServersFault::calls_hit(); }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "a call as " + program_;
    confirmation.independent = true;
    for (const auto& caller : servers().callers()) {
      confirmation.evidence = co_await seen_by(*caller);
      confirmation.confirmed = !confirmation.evidence.empty();
      if (confirmation.confirmed) break;
    }
    if (!confirmation.confirmed) confirmation.evidence = "is answered as ever";
    co_return confirmation;
  }

 private:
  Task<std::string> seen_by(KubernetesClient& caller) const {
    if (trouble_ == "lists_late") return see_old_list(caller, beside_proxy_);
    if (trouble_ == "pages_expire") return see_expired_page(caller);
    if (trouble_ == "events_late" || trouble_ == "events_stop") return see_late_event(caller);
    return see_refused_change(caller);
  }

  std::string trouble_, program_;
  KubernetesClient* beside_proxy_;
};

constexpr std::array call_troubles{
    language::Word<std::string_view>{"conflict", "conflict", "updates and evictions fail with 409 Conflict"},
    language::Word<std::string_view>{"throttled", "throttled", "calls fail with 429 and Retry-After, which client libraries retry"},
    language::Word<std::string_view>{"failing", "failing", "calls fail with 500 and have no effect"},
    language::Word<std::string_view>{"timed_out", "timed_out", "calls fail with 504 and have no effect, which the caller cannot know"},
    language::Word<std::string_view>{"answer_lost", "answer_lost", "writes take effect, and the connection breaks before the response"},
    language::Word<std::string_view>{"lists_late", "lists_late", "lists return the state from when the fault began"},
    language::Word<std::string_view>{"pages_expire", "pages_expire",
                                     "lists come in small pages, and the token for the second page has expired"},
    language::Word<std::string_view>{"events_late", "events_late", "watches deliver events five seconds late"},
    language::Word<std::string_view>{"events_stop", "events_stop", "watches deliver no events, and break when the fault ends"},
};

std::optional<Objection> object_to_calls(const Circumstances& it) {
  const std::string how = it.settings.text("how");
  const std::string picking(it.settings.flag("each_once") ? "each_once" : first_choice_of_calls(it.settings));
  if (hits_all_alike(how) && !picking.empty()) {
    return Objection{picking,
                     how + " affects all calls alike; expected `how` to be conflict, throttled, failing, timed_out or answer_lost"};
  }
  if (auto objection = has_chance_and_each_once(it)) return objection;
  if (it.settings.flag("reads_again") && !it.settings.flag("each_once")) {
    return Objection{"reads_again", "only applies together with `each_once`; expected each_once: true"};
  }
  if (it.settings.flag("reads_again") && (how == "conflict" || how == "answer_lost")) {
    return Objection{"reads_again", how + " affects no reads; expected `how` to be throttled, failing or timed_out"};
  }
  return needs_a_caller(it);
}

}  // namespace

namespace types {

FaultType disturb_calls() {
  return {
      .word = "disturb_calls",
      .about =
          "errors or delays are injected into a process's calls to the API; needs a controller of yours, or skidpad's own kube-apiserver",
      .details =
          "All values of `how` except `lists_late` are within the API's contract; real API servers return stale lists only for "
          "`resourceVersion=0`. Behind skidpad's proxy, `lists_late` and `pages_expire` also hit those, and streaming lists are refused so "
          "that informers fall back to lists. The run reports which calls it failed.",
      .witness = "a test call as that process",
      .takes_process = true,
      .during_creation = true,
      .lasts = Lasts::always_for_a_time,
      .keys = with_keys_to_choose_calls(
          {Key{"how", Need::required, "what happens to the calls", language::one_of(call_troubles)},
           Key{"chance", Need::optional,
               "probability that a call fails. The seed and the fault's name or position decide which calls do, separately for each verb "
               "and resource",
               language::ShareRule{}, Ratio{1, 1}},
           Key{"spare_leases", Need::optional,
               "true: calls for Leases and Events succeed, so that the leader keeps its Lease and has to handle the errors",
               language::FlagRule{}},
           each_once_key(),
           Key{"reads_again", Need::optional,
               "true: with `each_once`, each read fails once more after each distinct write. No other call fails until that read is "
               "retried, for up to 30 s",
               language::FlagRule{}}}),
      .needs_our = "kube-apiserver",
      .needs_our_because = only_ours_troubles_calls,
      .effects = {history::Effect::calls_failing},
      .object = object_to_calls,
      .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<CallFault>(order); }};
}

}  // namespace types

}  // namespace skidpad::fault
