/// @file orders.hpp
/// How a fault tells skidpad's API server, or a proxy, what the calls of one program are to meet. The real server has no such path.
///
/// An administrator sends PUT /debug/call-trouble/ID, and repeats it within `lifetime`. DELETE ends it.
///   program, addresses   whose calls. A program is known by its User-Agent, or by its account in kube-system
///   trouble              the name of an Effect
///   calls                ["patch nodes", "create pods/eviction"]; all when absent. `spares_leases` leaves out routine calls
///   share, seed          a chance. With `each_once`, every different call instead, and with `reads_again` also each read after each
///   different write skip, times          see Choice. `counted` is the sum of `met` in all answers so far, those of other servers too write
///   which write is held. With `each_once`, each is held until its caller is gone, or its address is in `release`
/// The answers have `held` (addresses), and since the last answer `met` (calls that were drawn) and `hit` (a number for each action).
/// Whoever gave the order meets it too, and for certain, by calls as "PROGRAM/ID".
#pragma once

#include "harness/calls/interceptor.hpp"

namespace skidpad::calls {

class Orders {
 public:
  static constexpr runtime::Duration lifetime = std::chrono::seconds(10);  ///< whoever gave it may have died

  /// What an API server and a proxy know in different ways. The last two may be null.
  struct Host {
    std::function<Call(const runtime::HttpRequest&)> describe;
    std::function<std::int64_t()> revision;
    std::function<bool(const runtime::HttpRequest&, const std::string& program)> is_of_program;  ///< whatever its User-Agent says
    std::function<bool(const runtime::HttpRequest&, const std::string& address)> is_also_at;  ///< beside the address that it comes from
    std::function<std::string(const runtime::HttpRequest&)> body_as_text;
  };
  /// What one call has met.
  struct Met {
    std::string_view trouble;  ///< its word, from before the call is served; "" for none
    int status = 0;  ///< of an answer that was made up
  };

  Orders(runtime::Runtime& runtime, Host host) : runtime_(runtime), host_(std::move(host)), interceptor_(runtime) {}
  /// Whether a request is to be handled here and not by the server itself.
  bool concerns(const runtime::HttpRequest& request) const;
  /// @param pass_on  answers what gets through
  Task<void> handle(const runtime::HttpRequest& request, runtime::HttpResponder& responder, const runtime::HttpHandler& pass_on,
                    Met* met = nullptr);
  /// The word of what this caller's lists meet; "" for nothing.
  std::string_view trouble_of_lists(const runtime::HttpRequest& request) const;
  /// Whether this is a write of a caller that has another one held back.
  bool overtakes_held_write(const runtime::HttpRequest& request) const;

 private:
  struct Order;

  runtime::HttpResponse obey(const runtime::HttpRequest& request);
  std::shared_ptr<Order> read_order(const std::string& id, const runtime::HttpRequest& request, const Json& told) const;
  bool means(const Order& order, const runtime::HttpRequest& request) const;
  std::string content_of(const Call& call) const;

  runtime::Runtime& runtime_;
  Host host_;
  Interceptor interceptor_;
  std::map<std::string, std::shared_ptr<Order>> orders_;
};

}  // namespace skidpad::calls
