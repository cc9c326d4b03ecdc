/// @file orders.hpp
/// An order is how a fault tells skidpad's API server, or a proxy, which effect to apply to the calls of one program. The real server has
/// no such path.
///
/// An administrator sends PUT /debug/call-trouble/ID, and repeats it within `lifetime`. DELETE ends the order. Its fields:
/// - program, addresses: whose calls. A program is recognised by its User-Agent, or by its service account in kube-system.
/// - trouble: the name of an Effect.
/// - calls: ["patch nodes", "create pods/eviction"]; all when absent. `spares_leases` leaves out routine calls.
/// - share, seed: the chance that a call is drawn. With `each_once`, every different call is drawn instead. With `reads_again`, each read
///   is also drawn again after each different write.
/// - skip, times: see Choice. `counted` is the sum of `met` in all responses so far, including those of other servers.
/// - write: which write is held. With `each_once`, each is held until its caller is gone, or its address is in `release`.
///
/// A response has `held` (addresses) and, since the last response, `met` (calls that were drawn) and `hit` (a number for each action).
/// The sender of the order can verify the effect: its own calls with the User-Agent "PROGRAM/ID" are always hit.
#pragma once

#include "harness/calls/interceptor.hpp"

namespace skidpad::calls {

class Orders {
 public:
  static constexpr runtime::Duration lifetime = std::chrono::seconds(10);  ///< the sender of the order may have died

  /// Information that an API server and a proxy obtain in different ways. The last two functions may be null.
  struct Host {
    std::function<Call(const runtime::HttpRequest&)> describe;
    std::function<std::int64_t()> revision;
    std::function<bool(const runtime::HttpRequest&, const std::string& program)> is_of_program;  ///< regardless of its User-Agent
    std::function<bool(const runtime::HttpRequest&, const std::string& address)> is_also_at;  ///< in addition to its source address
    std::function<std::string(const runtime::HttpRequest&)> body_as_text;
  };
  /// The effect that one call got.
  struct Met {
    std::string_view trouble;  ///< the effect's name, set before the call is served; "" for none
    int status = 0;  ///< of a response that the interceptor generated
  };

  Orders(runtime::Runtime& runtime, Host host) : runtime_(runtime), host_(std::move(host)), interceptor_(runtime) {}
  /// Whether a request is to be handled here and not by the server itself.
  bool concerns(const runtime::HttpRequest& request) const;
  /// @param pass_on  handles the requests that get through
  Task<void> handle(const runtime::HttpRequest& request, runtime::HttpResponder& responder, const runtime::HttpHandler& pass_on,
                    Met* met = nullptr);
  /// The name of the effect on this caller's lists; "" if there is none.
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
