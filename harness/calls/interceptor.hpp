/// @file interceptor.hpp
/// Applies rules to decide what happens to each call. The simulator, skidpad's API server and the proxy each host an interceptor.
/// Promise: a call that no rule hits proceeds as it would without the interceptor.
#pragma once

#include <memory>

#include "harness/calls/rule.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::calls {

using runtime::Task;

class Interceptor {
 public:
  using RulePointer = std::shared_ptr<Rule>;
  using Rules = std::vector<RulePointer>;
  static constexpr runtime::Duration lateness = std::chrono::seconds(5);  ///< the delay of watch events

  explicit Interceptor(runtime::Runtime& runtime) : runtime_(runtime) {}

  void add(RulePointer rule);
  /// Calls that the rule holds are released.
  void remove(const RulePointer& rule);

  /// Counts the call. Null if no rule hits it.
  RulePointer choose(const Call& call);
  /// Applies a rule's effect to an HTTP request. The rule may be null.
  /// @param pass_on  handles the requests that get through
  /// @param made_up  receives the status of a response that the interceptor generates itself
  Task<void> serve(const Call& call, RulePointer rule, runtime::HttpResponder& responder, const runtime::HttpHandler& pass_on,
                   int& made_up);
  /// The first active rule that has one of these effects and satisfies `fits`; null if there is none.
  RulePointer lasting(std::initializer_list<Effect> effects, const std::function<bool(const Rule&)>& fits) const;
  /// Whether a rule holds back a call from that address, or is about to.
  bool holds(const std::string& address) const;

  /// The rules that count successes and match this call. The host then reports the call's outcome to them.
  Rules awaiting(const Call& call) const;
  /// The first of these rules that has hit a call and keeps hitting; null if there is none.
  RulePointer repeating(const Rules& rules) const;
  /// The rule that refuses a call which was tried without effect and would succeed; null if there is none. If there is one, all rules that
  /// refuse calls count this call.
  /// @param can_conflict  the call names a resource version
  static RulePointer refusing(const Rules& rules, const Call& tried, bool can_conflict);
  /// Whether refusing() could find a rule, so that trying the call is worth it.
  static bool may_refuse(const Rules& rules, bool can_conflict);
  /// Counts a call that was served and has succeeded.
  /// @return  the rules that hit it, except those that refuse calls
  static Rules succeeded(const Rules& rules, const Call& served);
  /// Applies the effect of a rule that counts successes. The rule then stops counting.
  /// @return  the response that replaces the server's, if any. There is none for a conflict, because the host causes a real one.
  static std::optional<runtime::HttpResponse> hit(Rule& rule, const Call& call);

 private:
  class EventGate;

  bool is_in_force(const Rule& rule) const { return rule.until > runtime_.now(); }
  Task<void> wait_until_over(RulePointer rule) const;
  Task<void> hold(RulePointer rule, std::string address, runtime::Event& caller_gone) const;

  runtime::Runtime& runtime_;
  Rules rules_;
};

}  // namespace skidpad::calls
