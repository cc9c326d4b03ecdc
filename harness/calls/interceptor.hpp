/// @file interceptor.hpp
/// Decides by rules what becomes of each call. The simulator, skidpad's API server and the proxy each host one.
/// Promise: a call that no rule hits takes the course that it would take without.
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
  static constexpr runtime::Duration lateness = std::chrono::seconds(5);  ///< of events

  explicit Interceptor(runtime::Runtime& runtime) : runtime_(runtime) {}

  void add(RulePointer rule);
  /// What it holds goes on.
  void remove(const RulePointer& rule);

  /// Counts the call. Null if no rule hits it.
  RulePointer choose(const Call& call);
  /// Gives an HTTP request the effect of a rule, which may be null.
  /// @param pass_on  answers what gets through
  /// @param made_up  is told the status of an answer that the interceptor gives itself
  Task<void> serve(const Call& call, RulePointer rule, runtime::HttpResponder& responder, const runtime::HttpHandler& pass_on,
                   int& made_up);
  /// The first rule in force with one of these effects that fits; null if there is none.
  RulePointer lasting(std::initializer_list<Effect> effects, const std::function<bool(const Rule&)>& fits) const;
  /// Whether a rule holds back a call from that address, or is about to.
  bool holds(const std::string& address) const;

  /// The rules that count successes and name this call. The host then tells them of its outcome.
  Rules awaiting(const Call& call) const;
  /// The first of them that has hit a call, and goes on hitting; null if there is none.
  RulePointer repeating(const Rules& rules) const;
  /// For a call that was tried without effect, and would succeed. Null if none refuses it; otherwise it is counted by all that refuse
  /// calls.
  /// @param can_conflict  it names a resource version
  static RulePointer refusing(const Rules& rules, const Call& tried, bool can_conflict);
  /// Whether refusing() could find a rule, so that trying the call is worth it.
  static bool may_refuse(const Rules& rules, bool can_conflict);
  /// Counts a call that was served and has succeeded. @return  the rules that hit it, which are none that refuse calls
  static Rules succeeded(const Rules& rules, const Call& served);
  /// Gives a call the effect of such a rule, which then counts no more. @return  the answer that the caller gets in place of the server's,
  /// if any. A conflict has none: the host brings about a real one.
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
