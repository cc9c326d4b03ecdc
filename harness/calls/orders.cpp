#include "harness/calls/orders.hpp"

#include "harness/calls/test_orders.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::calls {
namespace {

using runtime::HttpRequest;
using runtime::integer_at;

constexpr std::string_view order_path = "/debug/call-trouble/";

bool has_in_query(const Call& call, std::string_view text) { return call.request->query().find(text) != std::string_view::npos; }

/// An effect that can be ordered.
struct Trouble {
  std::string_view word;
  Effect effect;
  bool (*aims_at)(const Call&);
  bool is_chosen = true;  ///< the order selects only some of the calls that it aims at
};

bool is_any_call(const Call&) { return true; }
bool is_work_call(const Call& call) { return call.is_work(); }

constexpr Trouble troubles[] = {
    {"conflict", Effect::conflict, [](const Call& call) { return call.edits() || call.subresource == "eviction"; }},
    {"throttled", Effect::throttled, is_any_call},
    {"failing", Effect::failing, is_any_call},
    {"timed_out", Effect::timed_out, is_any_call},
    {"answer_lost", Effect::answer_lost, [](const Call& call) { return call.is_write(); }},
    {"lists_late", Effect::lists_late,
     [](const Call& call) { return call.verb == "list" && !has_in_query(call, "continue=") && !has_in_query(call, "resourceVersion="); },
     false},
    {"pages_expire", Effect::pages_expire, [](const Call& call) { return call.verb == "list" && has_in_query(call, "limit="); }, false},
    {"events_late", Effect::events_late, nullptr, false},
    {"events_stop", Effect::events_stop, nullptr, false},
    {"hold_after", Effect::hold_after, is_work_call},
    {"hold_before", Effect::hold_before, is_work_call},
};

const Trouble* trouble_named(std::string_view word) {
  const Trouble* const found = std::ranges::find(troubles, word, &Trouble::word);
  return found == std::end(troubles) ? nullptr : found;
}

/// Extracts "kube-scheduler" from "kube-scheduler/v1.32.13 (linux/amd64) ...".
std::string_view program_of(const HttpRequest& request) {
  const std::string_view agent = request.headers.get("User-Agent");
  return agent.substr(0, agent.find_first_of("/ "));
}

std::vector<std::string> texts_in(const Json& told, const char* key) {
  std::vector<std::string> texts;
  for (const Json& item : runtime::list_at(told, {key})) {
    if (item.is_string()) texts.push_back(item.get<std::string>());
  }
  return texts;
}

}  // namespace

struct Orders::Order {
  const Trouble* trouble = nullptr;
  std::string program;
  std::vector<std::string> addresses;
  std::string ordered_from, witness_agent;
  bool is_tallied = false;
  Rule rule;

  bool is_witness(const HttpRequest& request) const {
    return request.remote.address == ordered_from && request.headers.get("User-Agent") == witness_agent;
  }
};

bool Orders::means(const Order& order, const HttpRequest& request) const {
  const auto is_there = [&](const std::string& address) {
    return address == request.remote.address || (host_.is_also_at && host_.is_also_at(request, address));
  };
  return (order.is_witness(request) || std::ranges::any_of(order.addresses, is_there)) &&
         (program_of(request) == order.program || host_.is_of_program(request, order.program));
}

/// The content that distinguishes calls. Deleting one pod counts as the same step as deleting the next. A Secret's body is ignored, because
/// it has a new key on each attempt.
std::string Orders::content_of(const Call& call) const {
  if (call.edits() && call.resource == "secrets") return call.name;
  if (call.edits()) return host_.body_as_text ? host_.body_as_text(*call.request) : call.request->body;
  std::string selectors;
  for (const auto& [key, value] : runtime::parse_query(call.request->query())) {
    if (key.ends_with("Selector")) selectors += value;
  }
  return selectors;
}

bool Orders::concerns(const HttpRequest& request) const {
  if (is_test_order(request, order_path) || (request.method == "GET" && request.query().find("watch=") != std::string_view::npos)) {
    return true;
  }
  return std::ranges::any_of(orders_, [&](const auto& order) { return means(*order.second, request); });
}

std::string_view Orders::trouble_of_lists(const HttpRequest& request) const {
  const auto is_of_caller = [&](const Rule& rule) { return means(*orders_.at(rule.id), request); };
  const Interceptor::RulePointer rule = interceptor_.lasting({Effect::lists_late, Effect::pages_expire}, is_of_caller);
  return rule == nullptr ? "" : orders_.at(rule->id)->trouble->word;
}

bool Orders::overtakes_held_write(const HttpRequest& request) const {
  return interceptor_.holds(request.remote.address) && host_.describe(request).is_work();
}

Task<void> Orders::handle(const HttpRequest& request, runtime::HttpResponder& responder, const runtime::HttpHandler& pass_on, Met* met) {
  if (is_test_order(request, order_path)) {
    (void)co_await responder.send(obey(request));
    co_return;
  }
  Met unasked;
  Met& outcome = met != nullptr ? *met : unasked;
  const Call call = host_.describe(request);
  const Interceptor::RulePointer rule = call.resource.empty() ? nullptr : interceptor_.choose(call);
  if (rule != nullptr) outcome.trouble = orders_.at(rule->id)->trouble->word;
  co_await interceptor_.serve(call, rule, responder, pass_on, outcome.status);
}

/// Null if the order names no known effect.
std::shared_ptr<Orders::Order> Orders::read_order(const std::string& id, const HttpRequest& request, const Json& told) const {
  const Trouble* const trouble = trouble_named(runtime::text_at(told, {"trouble"}));
  if (trouble == nullptr) return nullptr;
  const auto order = std::make_shared<Order>();
  order->trouble = trouble;
  order->program = runtime::text_at(told, {"program"});
  order->addresses = texts_in(told, "addresses");
  order->ordered_from = request.remote.address;
  order->witness_agent = order->program + "/" + id;

  Rule& rule = order->rule;
  rule.id = id;
  rule.effect = trouble->effect;
  rule.revision = host_.revision();
  const bool is_each_once = runtime::bool_at(told, {"each_once"});
  const bool holds_one_write = (rule.effect == Effect::hold_after || rule.effect == Effect::hold_before) && !is_each_once;
  rule.concerns = [this, &order = *order, holds_one_write, spares_routine = runtime::bool_at(told, {"spares_leases"})](const Call& call) {
    const bool is_aimed_at = order.trouble->aims_at == nullptr || (!(spares_routine && call.is_routine) && order.trouble->aims_at(call));
    return is_aimed_at && means(order, *call.request) && !(holds_one_write && order.is_witness(*call.request));
  };
  rule.is_witness = [&order = *order](const Call& call) { return order.is_witness(*call.request); };
  if (holds_one_write) rule.choice = Choice({.skip = integer_at(told, {"write"}) - 1, .times = 1});
  order->is_tallied = trouble->is_chosen && !holds_one_write;
  if (!order->is_tallied) return order;

  Choice::Options options{.share = told.value("share", 1.0),
                          .seed = static_cast<std::uint32_t>(integer_at(told, {"seed"})),
                          .skip = integer_at(told, {"skip"}),
                          .times = integer_at(told, {"times"})};
  const bool takes_effect = rule.effect == Effect::hold_after || rule.effect == Effect::answer_lost;
  if (is_each_once) {
    options.each_once = Choice::EachOnce{std::bind_front(&Orders::content_of, this), takes_effect, runtime::bool_at(told, {"reads_again"})};
  }
  rule.choice = Choice(std::move(options));
  std::ranges::transform(texts_in(told, "calls"), std::back_inserter(rule.patterns), Pattern::of_action);
  return order;
}

runtime::HttpResponse Orders::obey(const HttpRequest& request) {
  const std::string id(request.path().substr(order_path.size()));
  const bool ends = request.method == "DELETE", is_new = !orders_.contains(id);
  const auto parsed = runtime::parse_json(request.body);
  const Json told = parsed && !ends ? parsed.value() : Json::object();
  std::shared_ptr<Order> order = is_new ? nullptr : orders_.at(id);
  if (is_new && request.method == "PUT") order = read_order(id, request, told);
  if (!ends && (request.method != "PUT" || order == nullptr)) return {.status = 400};
  Json answer = Json::object();
  if (order == nullptr) return {200, {{"Content-Type", "application/json"}}, answer.dump()};

  const Interceptor::RulePointer rule(order, &order->rule);
  if (ends) {
    interceptor_.remove(rule);
    orders_.erase(id);
  } else {
    if (is_new) interceptor_.add(rule);
    orders_[id] = order;
    rule->until = runtime_.now() + lifetime;
    for (const std::string& address : texts_in(told, "release")) {
      if (rule->held.erase(address) > 0) ++rule->releases[address];
    }
    answer["held"] = rule->held;
  }
  const Choice::Tally tally = order->is_tallied ? rule->choice.settle(integer_at(told, {"counted"})) : Choice::Tally();
  if (tally.drawn > 0) answer["met"] = tally.drawn;
  if (!tally.hit.empty()) answer["hit"] = tally.hit;
  return {200, {{"Content-Type", "application/json"}}, answer.dump()};
}

}  // namespace skidpad::calls
