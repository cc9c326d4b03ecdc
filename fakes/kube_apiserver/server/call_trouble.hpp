/// @file call_trouble.hpp
/// For tests of controllers: the calls of one program meet what calls to any API server may meet, such as a conflict or an answer that never arrives.
/// Everybody else is answered as ever. The real server has no such path.
/// An administrator says so at /debug/call-trouble/ID: PUT {"program": "node-healer", "addresses": [...], "trouble": WORD, "share": CHANCE, "spares_leases": true, "write": N} begins
/// it; with "each_once": true every different call meets it once, and a write is held until its caller is gone; with "reads_again": true as well, reads meet it again after each different write.
/// It must be repeated within lifetime; the answer
/// tells whose write is held: {"held": [ADDRESS, ...]}. "release": [ADDRESS, ...] lets go of those writes. DELETE ends it. A program is known by its User-Agent, or by its account in kube-system.
/// call_choice.hpp has what narrows it to some calls, and what both answers tell of those that were hit.
/// Whoever gave the order meets it, too, and for certain, by calls as "PROGRAM/ID".
/// The proxy in harness/driver/proxy does the same in front of any API server.
/// Promise: no answer is a lie. A client that keeps to the API's contract gets over each of them.
#pragma once

#include "fakes/kube_apiserver/server/request_info.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::fakes::kube_apiserver {

using runtime::Task;

class CallTrouble {
 public:
  static constexpr runtime::Duration lifetime = std::chrono::seconds(10);  ///< whoever ordered it may have died
  static constexpr runtime::Duration lateness = std::chrono::seconds(5);   ///< of events

  /// What an API server and a proxy know in different ways. The last three may be null.
  struct Host {
    std::function<std::int64_t()> revision;
    std::function<bool(const runtime::HttpRequest&, const std::string& program)> is_of_program;  ///< whatever its User-Agent says
    std::function<bool(const runtime::HttpRequest&, const std::string& address)> is_also_at;     ///< beside the address that it comes from
    std::function<bool(const RequestInfo&)> is_also_routine;                                     ///< beside Leases and Events
    std::function<std::string(const runtime::HttpRequest&)> body_as_text;
  };
  /// What one call has met. It is filled in before the call is served.
  struct Met {
    std::string_view trouble;  ///< its word; "" for none
    int status = 0;            ///< of an answer that was made up
  };

  CallTrouble(runtime::Runtime& runtime, Host host) : runtime_(runtime), host_(std::move(host)) {}
  /// Whether a request is to be handled here and not by the server itself.
  bool concerns(const runtime::HttpRequest& request) const;
  /// @param serve  answers what gets through
  Task<void> handle(const runtime::HttpRequest& request, runtime::HttpResponder& responder, const runtime::HttpHandler& serve, Met* met = nullptr);
  /// The word of what this caller's lists meet; "" for nothing.
  std::string_view trouble_of_lists(const runtime::HttpRequest& request) const;
  /// Whether this is a write of a caller that has another one held back.
  bool overtakes_held_write(const runtime::HttpRequest& request, const RequestInfo& info) const;

 private:
  struct Rule;
  class EventGate;
  enum class Kind {
    conflict,         ///< a change of an object is refused, as if somebody else had been quicker
    throttled,        ///< too many requests
    failing,          ///< any call ends with an internal error, and has no effect
    timed_out,        ///< any call ends with a timeout, and has no effect
    answer_lost,      ///< a write is done, and the connection breaks before the answer
    lists_late,       ///< lists are as they were when this began
    pages_expire,     ///< lists come in small pages, and the second is no longer to be had
    events_late,      ///< watches tell everything later
    events_stop,      ///< watches tell nothing; they break when this is over
    hold_after,       ///< one write is done, and its answer waits until this is over
    hold_before       ///< one write waits until this is over, and then is not done
  };
  using RulePointer = std::shared_ptr<Rule>;

  runtime::HttpResponse obey(const runtime::HttpRequest& request);
  bool means(const Rule& rule, const runtime::HttpRequest& request) const;
  /// The first that this call meets.
  RulePointer met_by(const runtime::HttpRequest& request, const RequestInfo& info) const;
  RulePointer watched_by(const runtime::HttpRequest& request) const;
  Task<void> wait_until_over(RulePointer rule) const;
  Task<void> hold(RulePointer rule, std::string address, runtime::Event& caller_gone) const;

  runtime::Runtime& runtime_;
  Host host_;
  std::map<std::string, RulePointer> rules_;
};

}  // namespace skidpad::fakes::kube_apiserver
