#include "harness/fault/call_fault.hpp"

#include "harness/cluster/addon.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/fault/process_fault.hpp"
#include "harness/fault/processes.hpp"
#include "harness/runtime/sync.hpp"

namespace skidpad::fault {
namespace {

using client::KubernetesClient;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Instant;
using runtime::Runtime;
using namespace std::chrono_literals;

/// How API servers know a program.
std::string caller_name(const std::string& program) {
  const cluster::Addon* const addon = cluster::find_addon(program);
  return addon == nullptr || addon->tells_as.empty() ? program : std::string(addon->tells_as);
}

/// The API servers, told one by one what the calls of a program meet. One that is down has no calls to trouble.
class TroubledServers {
 public:
  TroubledServers(Scene scene, std::string id, std::string program, const std::vector<TargetMachine>& targets, Json order) : runtime_(scene.driver.runtime()), path_("/debug/call-trouble/" + id), order_(std::move(order)) {
    order_["program"] = caller_name(program);
    order_["addresses"] = Json::array();
    for (const TargetMachine& target : targets) order_["addresses"].push_back(target.address);
    client::ClientOptions as_program;
    as_program.user_agent = caller_name(program) + "/" + id;
    as_program.request_timeout = as_program.connect_timeout = 2s;
    for (const std::string& server : scene.admin.config().servers) {
      client::Kubeconfig config = scene.admin.config();
      config.servers = {server};
      callers_.push_back(std::make_unique<KubernetesClient>(runtime_, std::move(config), as_program));
    }
  }

  /// Begins it, and keeps it up: servers forget it after some seconds, and when they start anew. True where one holds a write back.
  Task<Result<bool>> tell() {
    std::optional<Error> refused;
    bool told = false, held = false;
    for (const auto& caller : callers_) {
      auto answer = co_await caller->raw("PUT", path_, order_.dump());
      if (!answer) {
        refused = answer.error();
        continue;
      }
      told = true;
      const auto status = runtime::parse_json(answer.value());
      held = held || (status && runtime::bool_at(status.value(), {"held"}));
    }
    last_told_ = runtime_.now();
    if (!told && refused) co_return *refused;
    co_return held;
  }
  Task<void> keep_telling() {
    constexpr runtime::Duration often_enough = 1s;
    if (runtime_.now() - last_told_ >= often_enough) (void)co_await tell();
  }
  Task<void> call_off() {
    for (const auto& caller : callers_) (void)co_await caller->raw("DELETE", path_);
  }
  const std::vector<std::unique_ptr<KubernetesClient>>& callers() const { return callers_; }

 private:
  Runtime& runtime_;
  std::string path_;
  Json order_;
  std::vector<std::unique_ptr<KubernetesClient>> callers_;
  Instant last_told_{};
};

// What a caller sees of each trouble; "" for nothing.

Task<std::string> see_refused_change(KubernetesClient& caller) {
  client::WriteOptions nothing;
  nothing.dry_run = true;
  auto changed = co_await caller.patch(client::types::namespaces, "", "default", client::PatchType::merge, Json::object(), "", std::move(nothing));
  co_return changed ? "" : changed.error().message;
}

Task<std::string> see_old_list(KubernetesClient& caller) {
  constexpr int looks_max = 20;
  std::string first;
  for (int look = 0; look < looks_max; ++look) {  // leaders renew their Leases meanwhile
    if (look > 0) co_await caller.runtime().sleep_for(500ms);
    auto listed = co_await caller.list(client::types::namespaces);
    client::ListOptions any;
    any.resource_version = "0";
    auto newest = co_await caller.list(client::types::namespaces, std::move(any));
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

class CallFault final : public Fault {
 public:
  CallFault(Scene scene, CallFaultOptions options, const std::vector<TargetMachine>& targets)
      : trouble_(options.trouble), program_(options.program), servers_(scene, options.id, options.program, targets, {{"trouble", options.trouble}, {"share", options.share}, {"spares_leases", options.spares_leases}, {"seed", options.seed}}) {}

  Task<Result<void>> inject() override {
    auto told = co_await servers_.tell();
    if (!told) co_return told.error();
    co_return runtime::success();
  }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    co_await servers_.call_off();  // a server that does not hear it forgets by itself
    co_return runtime::success();
  }
  bool wears_off() const override { return true; }
  Task<void> uphold() override { return servers_.keep_telling(); }

  Task<Sighting> witness() override {
    Sighting sighting;
    sighting.witness = "a call as " + program_;
    sighting.independent = true;
    for (const auto& caller : servers_.callers()) {
      sighting.evidence = co_await seen_by(*caller);
      sighting.confirmed = !sighting.evidence.empty();
      if (sighting.confirmed) break;
    }
    if (!sighting.confirmed) sighting.evidence = "is answered as ever";
    co_return sighting;
  }

 private:
  Task<std::string> seen_by(KubernetesClient& caller) const {
    if (trouble_ == "lists_late") return see_old_list(caller);
    if (trouble_ == "pages_expire") return see_expired_page(caller);
    if (trouble_ == "events_late" || trouble_ == "events_stop") return see_late_event(caller);
    return see_refused_change(caller);
  }

  std::string trouble_, program_;
  TroubledServers servers_;
};

/// At a write, which an API server holds back until the signal has arrived.
class WriteFault final : public Fault {
 public:
  WriteFault(Scene scene, WriteFaultOptions options, std::vector<TargetMachine> targets)
      : runtime_(scene.driver.runtime()),
        program_(options.program),
        patience_(options.patience),
        strikes_anyway_(options.strikes_anyway),
        servers_(scene, options.id, options.program, targets, {{"trouble", options.write_is_done ? "hold_after" : "hold_before"}, {"write", options.write}}),
        signal_(make_process_fault(scene, {options.program, options.signal}, std::move(targets))) {}

  Task<Result<void>> inject() override {
    const Instant due = runtime_.now() + patience_;
    while (!is_hit_ && runtime_.now() < due) {
      auto held = co_await servers_.tell();
      is_hit_ = held && held.value();
      if (!is_hit_) co_await runtime_.sleep_for(100ms);
    }
    is_hit_ = is_hit_ || strikes_anyway_;
    Result<void> sent = runtime::success();
    if (is_hit_) sent = co_await signal_->inject();
    co_await servers_.call_off();
    co_return sent;
  }
  bool can_heal() const override { return signal_->can_heal(); }
  Task<Result<void>> heal() override { return signal_->heal(); }

  Task<Sighting> witness() override {
    if (is_hit_) co_return co_await signal_->witness();
    Sighting sighting;
    sighting.witness = "API servers";
    sighting.evidence = program_ + " wrote nothing";
    sighting.independent = true;
    co_return sighting;
  }

 private:
  Runtime& runtime_;
  std::string program_;
  runtime::Duration patience_;
  bool strikes_anyway_;
  TroubledServers servers_;
  std::unique_ptr<Fault> signal_;
  bool is_hit_ = false;
};

constexpr std::array call_troubles{
    language::Word<std::string_view>{"conflict", "conflict", "changes of objects and evictions are refused, as if somebody else had been quicker"},
    language::Word<std::string_view>{"throttled", "throttled", "there are too many requests, and it is to come back later"},
    language::Word<std::string_view>{"failing", "failing", "reads and writes end with an internal error, which no client library hides"},
    language::Word<std::string_view>{"answer_lost", "answer_lost", "writes take effect, but their answers do not arrive"},
    language::Word<std::string_view>{"lists_late", "lists_late", "lists are as they were when the fault began"},
    language::Word<std::string_view>{"pages_expire", "pages_expire", "lists come in small pages, and the second is no longer to be had"},
    language::Word<std::string_view>{"events_late", "events_late", "watches tell everything five seconds later"},
    language::Word<std::string_view>{"events_stop", "events_stop", "watches tell nothing, and break when it is over"},
};

constexpr std::string_view not_done = "lost", done = "done";
constexpr std::string_view strike = "strike", leave = "leave";
constexpr int patience_in_graces = 4;  ///< a silent node is noticed after one
constexpr std::string_view only_ours = "the real kube-apiserver cannot be told to trouble anybody's calls";

std::optional<Objection> needs_a_caller(const Circumstances& it) {
  if (it.process != "etcd" && it.process != "workload" && it.process != "kube_apiserver") return std::nullopt;
  return Objection{"process", std::string(it.process) + " does not call the API; expected a controller, kube_scheduler, kube_controller_manager or kubelet"};
}

std::vector<Key> keys_of_a_write() {
  return {Key{"write", Need::optional, "which of its next writes to wait for, not counting Leases and Events", language::CountRule{1, 1000}, std::uint32_t{1}},
          Key{"write_is", Need::optional, "whether that write has taken effect", language::ChoiceRule{{done, not_done}}, std::string(done)},
          Key{"if_unwritten", Need::optional, "what happens when the program has written nothing for so long that the write will not come", language::ChoiceRule{{leave, strike}}, std::string(leave)}};
}

WriteFaultOptions write_options(const Order& order, int signal) {
  const runtime::Duration patience = patience_in_graces * order.spec.timers.node_monitor_grace_period;
  return {order.id, order.program, signal, order.settings.count("write").value_or(1), order.settings.text("write_is") != not_done, patience, order.settings.text("if_unwritten") == strike};
}

}  // namespace

std::unique_ptr<Fault> make_call_fault(Scene scene, CallFaultOptions options, std::vector<TargetMachine> targets) {
  return std::make_unique<CallFault>(scene, std::move(options), targets);
}

std::unique_ptr<Fault> make_write_fault(Scene scene, WriteFaultOptions options, std::vector<TargetMachine> targets) {
  return std::make_unique<WriteFault>(scene, std::move(options), std::move(targets));
}

namespace types {

FaultType disturb_calls() {
  return {.word = "disturb_calls",
          .about = "a program's calls to the API meet problems that can occur at any time; needs skidpad's own kube-apiserver",
          .takes_process = true,
          .lasts = Lasts::always_for_a_time,
          .keys = {Key{"how", Need::required, "what happens to them", language::one_of(call_troubles)},
                   Key{"chance", Need::optional, "of a conflict, a refusal, an error or a lost answer", language::ShareRule{}, Ratio{1, 1}},
                   Key{"spare_leases", Need::optional, "true: calls about Leases and Events go through, so that a leader stays and has to cope", language::FlagRule{}}},
          .needs_our = "kube-apiserver",
          .needs_our_because = only_ours,
          .object = needs_a_caller,
          .make = [](Order order) {
            const Ratio chance = order.settings.share("chance").value_or(Ratio{1, 1});
            CallFaultOptions options{order.id, order.program, order.settings.text("how"), double(chance.numerator) / double(chance.denominator), order.settings.flag("spare_leases"), order.seed};
            return make_call_fault(order.scene, std::move(options), std::move(order.targets));
          }};
}

FaultType kill_at_write() {
  return {.word = "kill_at_write",
          .about = "waits for a write of a process to the API, and kills the process before its next one; needs skidpad's own kube-apiserver",
          .takes_process = true,
          .keys = keys_of_a_write(),
          .needs = driver::Capability::signal_processes,
          .needs_our = "kube-apiserver",
          .needs_our_because = only_ours,
          .effects = {history::Effect::process_ended},
          .object = needs_a_caller,
          .make = [](Order order) { return make_write_fault(order.scene, write_options(order, 9), std::move(order.targets)); }};
}

FaultType stop_at_write() {
  return {.word = "stop_at_write",
          .about = "waits for a write of a process to the API, freezes the process before its next one, and later continues it; needs skidpad's own kube-apiserver",
          .takes_process = true,
          .lasts = Lasts::always_for_a_time,
          .keys = keys_of_a_write(),
          .needs = driver::Capability::signal_processes,
          .needs_our = "kube-apiserver",
          .needs_our_because = only_ours,
          .effects = {history::Effect::process_frozen},
          .object = needs_a_caller,
          .make = [](Order order) { return make_write_fault(order.scene, write_options(order, 19), std::move(order.targets)); }};
}

}  // namespace types

}  // namespace skidpad::fault
