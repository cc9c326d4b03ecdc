// Applies the effects of rules to HTTP requests.
#include "harness/calls/interceptor.hpp"
#include "harness/calls/responders.hpp"

namespace skidpad::calls {
namespace {

using runtime::HttpRequest;

HttpRequest at_revision(HttpRequest list, std::int64_t revision) {
  list.target += std::string(list.query().empty() ? "?" : "&") + "resourceVersionMatch=Exact&resourceVersion=" + std::to_string(revision);
  return list;
}

HttpRequest with_smallest_pages(HttpRequest list) {
  const std::size_t begin = list.target.find("limit=") + std::string_view("limit=").size();
  list.target.replace(begin, std::min(list.target.find('&', begin), list.target.size()) - begin, "1");
  return list;
}

std::optional<runtime::HttpResponse> answer_in_place_of(const Call& call, Effect effect) {
  if (refuses(effect)) return refusal_of(effect, call);
  if (effect != Effect::pages_expire || call.request->query().find("continue=") == std::string_view::npos) return std::nullopt;
  return failure(410, "Expired", "The provided continue parameter is too old to display a consistent list result.");
}

}  // namespace

/// Events on their way to one watch.
class Interceptor::EventGate final : public ForwardingResponder {
 public:
  EventGate(const Interceptor& interceptor, const Call& call, runtime::HttpResponder& caller)
      : ForwardingResponder(caller), interceptor_(interceptor), call_(call) {}
  Sent write_chunk(std::string bytes) override {
    RulePointer rule =
        interceptor_.lasting({Effect::events_late, Effect::events_stop}, [this](const Rule& one) { return one.is_about(call_); });
    return rule == nullptr ? caller_.write_chunk(std::move(bytes)) : hold_back(std::move(bytes), std::move(rule));
  }

 private:
  Sent hold_back(std::string bytes, RulePointer rule) {
    if (rule->effect == Effect::events_stop) {
      co_await interceptor_.wait_until_over(rule);
      co_return runtime::Error(runtime::ErrorCode::connection_lost, "this watch was silenced");
    }
    (void)co_await rule->over.wait_for(interceptor_.runtime_, lateness);
    co_return co_await caller_.write_chunk(std::move(bytes));
  }

  const Interceptor& interceptor_;
  const Call& call_;
};

Task<void> Interceptor::wait_until_over(RulePointer rule) const {
  while (!rule->over.is_set() && is_in_force(*rule)) (void)co_await rule->over.wait_until(runtime_, rule->until);
}

Task<void> Interceptor::hold(RulePointer rule, std::string address, runtime::Event& caller_gone) const {
  rule->held.insert(address);
  if (!rule->choice.is_each_once()) co_return co_await wait_until_over(rule);
  const int releases = rule->releases[address];
  while (rule->releases[address] == releases && !caller_gone.is_set() && !rule->over.is_set() && is_in_force(*rule)) {
    (void)co_await caller_gone.wait_for(runtime_, std::chrono::milliseconds(100));
  }
  if (rule->releases[address] == releases) rule->held.erase(rule->held.find(address));
}

Task<void> Interceptor::serve(const Call& call, RulePointer rule, runtime::HttpResponder& responder, const runtime::HttpHandler& pass_on,
                              int& made_up) {
  const HttpRequest& request = *call.request;
  const Effect effect = rule == nullptr ? Effect::none : rule->effect;
  ASSERT(effect != Effect::timed_out_after);  // choose() takes no rule that counts successes
  std::optional<runtime::HttpResponse> answer = answer_in_place_of(call, effect);
  KeepingResponder unheard(responder);
  if (answer) {
    made_up = answer->status;
  } else if (effect == Effect::lists_late || effect == Effect::pages_expire) {
    const HttpRequest instead = effect == Effect::lists_late ? at_revision(request, rule->revision) : with_smallest_pages(request);
    co_await pass_on(instead, responder);
  } else if (effect == Effect::answer_lost) {
    co_await pass_on(request, unheard);
  } else if (effect == Effect::hold_after) {
    rule->about_to_be_held.insert(call.address);
    co_await pass_on(request, unheard);
    rule->about_to_be_held.erase(rule->about_to_be_held.find(call.address));
    co_await hold(rule, call.address, responder.disconnected());
    answer = std::move(unheard.kept);
  } else if (effect == Effect::hold_before) {
    co_await hold(rule, call.address, responder.disconnected());
  } else {
    EventGate gate(*this, call, responder);
    co_await pass_on(request, gate);
  }
  if (answer) (void)co_await responder.send(std::move(*answer));
}

}  // namespace skidpad::calls
