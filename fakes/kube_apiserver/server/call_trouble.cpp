#include "fakes/kube_apiserver/server/call_trouble.hpp"

#include <algorithm>
#include <set>

#include "fakes/kube_apiserver/server/call_choice.hpp"
#include "fakes/kube_apiserver/server/test_orders.hpp"
#include "harness/runtime/call_dice.hpp"

namespace skidpad::fakes::kube_apiserver {

using runtime::Duration;
using runtime::Error;
using runtime::HttpRequest;
using runtime::HttpResponder;
using runtime::HttpResponse;
using runtime::Result;
using runtime::text_at;

namespace {

constexpr std::string_view trouble_path = "/debug/call-trouble/";

bool is_watch(const HttpRequest& request) { return request.method == "GET" && request.query().find("watch=") != std::string_view::npos; }

/// "kube-scheduler" of "kube-scheduler/v1.32.13 (linux/amd64) ...".
std::string_view program_of(const HttpRequest& request) {
  const std::string_view agent = request.headers.get("User-Agent");
  return agent.substr(0, agent.find_first_of("/ "));
}

bool is_change(const RequestInfo& info) { return info.verb == "update" || info.verb == "patch"; }
bool is_write(const RequestInfo& info) { return is_change(info) || info.verb == "create" || info.verb == "delete" || info.verb == "deletecollection"; }
/// What programs write all the time, whatever they are about.
bool is_routine(const CallTrouble::Host& host, const RequestInfo& info) { return info.resource == "leases" || info.resource == "events" || (host.is_also_routine && host.is_also_routine(info)); }

/// From other calls of its kind. To remove one pod is the same step as to remove the next, and a Secret gets a new key at each try.
std::string what_sets_apart(const CallTrouble::Host& host, const HttpRequest& request, const RequestInfo& info) {
  if (is_change(info) && info.resource == "secrets") return info.name;
  if (is_change(info)) return host.body_as_text ? host.body_as_text(request) : request.body;
  std::string selectors;
  for (const auto& [key, value] : runtime::parse_query(request.query())) {
    if (key.ends_with("Selector")) selectors += value;
  }
  return selectors;
}

HttpResponse refusal(CallTrouble::Met* met, ApiError error) {
  if (met != nullptr) met->status = error.code;
  HttpResponse response;
  response.status = error.code;
  response.headers.add("Content-Type", "application/json");
  if (error.retry_after_seconds > 0) response.headers.add("Retry-After", std::to_string(error.retry_after_seconds));
  response.body = error.status().dump();
  return response;
}

ApiError too_many_requests() {
  ApiError error(429, "TooManyRequests", "Too many requests, please try again later.");
  error.retry_after_seconds = 1;
  return error;
}

/// Hands everything on; what differs is overridden.
class Passing : public HttpResponder {
 public:
  explicit Passing(HttpResponder& to) : to_(to) {}
  Task<Result<void>> send(HttpResponse response) override { return to_.send(std::move(response)); }
  Task<Result<void>> start_stream(int status, runtime::HttpHeaders headers) override { return to_.start_stream(status, std::move(headers)); }
  Task<Result<void>> write_chunk(std::string bytes) override { return to_.write_chunk(std::move(bytes)); }
  Task<Result<void>> end_stream() override { return to_.end_stream(); }
  runtime::Event& disconnected() override { return to_.disconnected(); }
  std::unique_ptr<runtime::Connection> take_connection(std::string& already_read) override { return to_.take_connection(already_read); }

 protected:
  HttpResponder& to_;
};

class Keeping final : public Passing {
 public:
  using Passing::Passing;
  Task<Result<void>> send(HttpResponse response) override {
    kept = std::move(response);
    co_return runtime::success();
  }
  std::optional<HttpResponse> kept;
};

}  // namespace

struct CallTrouble::Rule {
  explicit Rule(const Host& host) : host(host) {}

  const Host& host;
  Kind kind = Kind::conflict;
  std::string_view word;
  std::string program;
  std::vector<std::string> addresses;
  std::string ordered_from, trial;  ///< where the order came from, and the User-Agent to try it with
  double share = 1;
  bool spares_leases = false;
  bool is_each_once = false;
  bool hits_reads_again = false;
  std::string missed_read;     ///< the read that was hit last; until it is repeated, its caller goes on without the answer
  runtime::CallDice dice;
  runtime::CallDice steps, reads;  ///< writes that have gone through, and reads since the last different one
  CallChoice choice;
  std::int64_t begun_at = 0;
  std::int64_t writes_left = 0;  ///< until the one that is held
  std::multiset<std::string> held;  ///< addresses of callers whose write is
  std::multiset<std::string> about_to_be_held;  ///< while their write is being served
  std::map<std::string, int> releases;  ///< how often those of an address were let go
  runtime::Instant until{}, spared_until{};
  runtime::Event over;

  bool is_trial(const HttpRequest& request) const { return request.remote.address == ordered_from && request.headers.get("User-Agent") == trial; }
  bool is_from_there(const HttpRequest& request) const {
    const auto is_there = [&](const std::string& address) { return address == request.remote.address || (host.is_also_at && host.is_also_at(request, address)); };
    return is_trial(request) || std::ranges::any_of(addresses, is_there);
  }
  bool draws(const HttpRequest& request, const RequestInfo& info, runtime::Instant now) {
    if (is_trial(request)) return true;
    const std::string call = info.verb + " " + info.resource + "/" + info.subresource;
    const std::string named = info.subresource.empty() ? call.substr(0, call.size() - 1) : call;
    const bool is_chosen = choice.is_about(named) || choice.is_about(std::string(named).insert(call.find('/'), "." + info.group));
    if (!is_each_once) return is_chosen && dice.hits(call, share) && choice.takes(named);
    const std::string content = what_sets_apart(host, request, info);
    const std::string read = hits_reads_again && !is_write(info) ? call + info.name + content : "";
    if (!read.empty() && read == missed_read) spared_until = now;
    runtime::CallDice& known = read.empty() ? dice : reads;
    // Who passes over an error goes on at once. Another error would make him try all of it again, and hide that.
    const bool is_due = is_chosen && now >= spared_until && known.hits_once(call, content, kind == Kind::hold_after || kind == Kind::answer_lost);
    if (is_due && choice.takes(named)) {
      missed_read = read;
      spared_until = now + (read.empty() ? Duration(std::chrono::milliseconds(50)) : std::chrono::seconds(30));
      return true;
    }
    if (is_due) known.spare_last(call);
    if (hits_reads_again && is_write(info) && steps.hits_once(call, content, true)) reads = runtime::CallDice();
    return false;
  }
  /// Whether it is this write.
  bool counts_down_to(const HttpRequest& request, const RequestInfo& info, runtime::Instant now) {
    if (is_each_once) return is_write(info) && !is_routine(host, info) && draws(request, info, now);
    if (is_trial(request) || !is_write(info) || is_routine(host, info) || writes_left == 0) return false;
    return --writes_left == 0;
  }
};

/// Events on their way to one watch.
class CallTrouble::EventGate final : public Passing {
 public:
  EventGate(CallTrouble& trouble, const HttpRequest& request, HttpResponder& to) : Passing(to), trouble_(trouble), request_(request) {}
  Task<Result<void>> write_chunk(std::string bytes) override {
    RulePointer rule = trouble_.watched_by(request_);
    return rule == nullptr ? to_.write_chunk(std::move(bytes)) : hold_back(std::move(bytes), std::move(rule));
  }

 private:
  Task<Result<void>> hold_back(std::string bytes, RulePointer rule) {
    if (rule->kind == Kind::events_stop) {
      co_await trouble_.wait_until_over(rule);
      co_return Error(runtime::ErrorCode::connection_lost, "this watch was silenced");
    }
    (void)co_await rule->over.wait_for(trouble_.runtime_, lateness);
    co_return co_await to_.write_chunk(std::move(bytes));
  }

  CallTrouble& trouble_;
  const HttpRequest& request_;
};

bool CallTrouble::means(const Rule& rule, const HttpRequest& request) const {
  return rule.is_from_there(request) && (program_of(request) == rule.program || host_.is_of_program(request, rule.program));
}

std::string_view CallTrouble::trouble_of_lists(const HttpRequest& request) const {
  for (const auto& [id, rule] : rules_) {
    if ((rule->kind == Kind::lists_late || rule->kind == Kind::pages_expire) && rule->until > runtime_.now() && means(*rule, request)) return rule->word;
  }
  return "";
}

bool CallTrouble::overtakes_held_write(const HttpRequest& request, const RequestInfo& info) const {
  const auto holds = [&](const auto& rule) { return rule.second->until > runtime_.now() && (rule.second->held.contains(request.remote.address) || rule.second->about_to_be_held.contains(request.remote.address)); };
  return std::ranges::any_of(rules_, holds) && is_write(info) && !is_routine(host_, info);
}

bool CallTrouble::concerns(const HttpRequest& request) const {
  if (is_test_order(request, trouble_path) || is_watch(request)) return true;
  return std::any_of(rules_.begin(), rules_.end(), [&](const auto& rule) { return means(*rule.second, request); });
}

CallTrouble::RulePointer CallTrouble::watched_by(const HttpRequest& request) const {
  for (const auto& [id, rule] : rules_) {
    const bool is_of_events = rule->kind == Kind::events_late || rule->kind == Kind::events_stop;
    if (is_of_events && rule->until > runtime_.now() && means(*rule, request)) return rule;
  }
  return nullptr;
}

CallTrouble::RulePointer CallTrouble::met_by(const HttpRequest& request, const RequestInfo& info) const {
  if (!info.is_resource) return nullptr;
  const auto meets = [&](Rule& rule) {
    if (rule.spares_leases && is_routine(host_, info)) return false;
    switch (rule.kind) {
      case Kind::conflict: return (is_change(info) || info.subresource == "eviction") && rule.draws(request, info, runtime_.now());
      case Kind::failing:
      case Kind::timed_out:
      case Kind::throttled: return rule.draws(request, info, runtime_.now());
      case Kind::answer_lost: return is_write(info) && rule.draws(request, info, runtime_.now());
      case Kind::lists_late: return info.verb == "list" && request.query().find("continue=") == std::string_view::npos && request.query().find("resourceVersion=") == std::string_view::npos;
      case Kind::pages_expire: return info.verb == "list" && request.query().find("limit=") != std::string_view::npos;
      case Kind::events_late:
      case Kind::events_stop: return false;
      case Kind::hold_after:
      case Kind::hold_before: return rule.counts_down_to(request, info, runtime_.now());
    }
    return false;
  };
  for (const auto& [id, rule] : rules_) {
    if (rule->until > runtime_.now() && means(*rule, request) && meets(*rule)) return rule;
  }
  return nullptr;
}

Task<void> CallTrouble::wait_until_over(RulePointer rule) const {
  while (!rule->over.is_set() && rule->until > runtime_.now()) (void)co_await rule->over.wait_until(runtime_, rule->until);
}

Task<void> CallTrouble::hold(RulePointer rule, std::string address, runtime::Event& caller_gone) const {
  rule->held.insert(address);
  if (!rule->is_each_once) co_return co_await wait_until_over(rule);
  const int releases = rule->releases[address];
  while (rule->releases[address] == releases && !caller_gone.is_set() && !rule->over.is_set() && rule->until > runtime_.now()) (void)co_await caller_gone.wait_for(runtime_, std::chrono::milliseconds(100));
  if (rule->releases[address] == releases) rule->held.erase(rule->held.find(address));
}

Task<void> CallTrouble::handle(const HttpRequest& request, HttpResponder& responder, const runtime::HttpHandler& serve, Met* met) {
  if (is_test_order(request, trouble_path)) {
    (void)co_await responder.send(obey(request));
    co_return;
  }
  const RequestInfo info = parse_request_info(request.method, std::string(request.path()), runtime::parse_query(request.query()));
  const RulePointer rule = met_by(request, info);
  if (rule == nullptr) {
    EventGate gate(*this, request, responder);
    co_await serve(request, gate);
    co_return;
  }
  if (met != nullptr) met->trouble = rule->word;
  HttpRequest instead = request;
  Keeping unheard(responder);
  switch (rule->kind) {
    case Kind::conflict: {
      const std::string what = "Operation cannot be fulfilled on " + info.resource + (info.group.empty() ? "" : "." + info.group) + " " + in_quotes(info.name) + ": ";
      (void)co_await responder.send(refusal(met, ApiError(409, "Conflict", what + object_modified)));
      co_return;
    }
    case Kind::throttled: (void)co_await responder.send(refusal(met, too_many_requests())); co_return;
    case Kind::failing: (void)co_await responder.send(refusal(met, ApiError(500, "InternalError", "etcdserver: leader changed"))); co_return;
    case Kind::timed_out: (void)co_await responder.send(refusal(met, ApiError(504, "Timeout", "Timeout: request did not complete within requested timeout - context deadline exceeded"))); co_return;
    case Kind::answer_lost: co_await serve(request, unheard); co_return;
    case Kind::lists_late:
      instead.target += std::string(request.query().empty() ? "?" : "&") + "resourceVersionMatch=Exact&resourceVersion=" + std::to_string(rule->begun_at);
      co_await serve(instead, responder);
      co_return;
    case Kind::pages_expire: {
      if (request.query().find("continue=") != std::string_view::npos) {
        (void)co_await responder.send(refusal(met, expired("The provided continue parameter is too old to display a consistent list result.")));
        co_return;
      }
      const std::size_t begin = instead.target.find("limit=") + std::string_view("limit=").size();
      instead.target.replace(begin, std::min(instead.target.find('&', begin), instead.target.size()) - begin, "1");
      co_await serve(instead, responder);
      co_return;
    }
    case Kind::hold_after:
      rule->about_to_be_held.insert(request.remote.address);
      co_await serve(request, unheard);
      rule->about_to_be_held.erase(rule->about_to_be_held.find(request.remote.address));
      co_await hold(rule, request.remote.address, responder.disconnected());
      if (unheard.kept) (void)co_await responder.send(std::move(*unheard.kept));
      co_return;
    case Kind::hold_before: co_await hold(rule, request.remote.address, responder.disconnected()); co_return;
    case Kind::events_late:
    case Kind::events_stop: ASSERT(false);
  }
}

HttpResponse CallTrouble::obey(const HttpRequest& request) {
  constexpr std::pair<std::string_view, Kind> words[] = {
      {"conflict", Kind::conflict},
      {"throttled", Kind::throttled},
      {"failing", Kind::failing},
      {"timed_out", Kind::timed_out},
      {"answer_lost", Kind::answer_lost},
      {"lists_late", Kind::lists_late},
      {"pages_expire", Kind::pages_expire},
      {"events_late", Kind::events_late},
      {"events_stop", Kind::events_stop},
      {"hold_after", Kind::hold_after},
      {"hold_before", Kind::hold_before},
  };
  const std::string id(request.path().substr(trouble_path.size()));
  HttpResponse response;
  const auto known = rules_.find(id);
  Json answer = Json::object();
  if (request.method == "DELETE") {
    if (known != rules_.end()) {
      known->second->choice.answer(0, answer);
      known->second->over.set();
      rules_.erase(known);
    }
    response.headers.add("Content-Type", "application/json");
    response.body = answer.dump();
    return response;
  }
  const auto told = runtime::parse_json(request.body);
  const auto word = std::find_if(std::begin(words), std::end(words), [&](const auto& each) { return told && each.first == text_at(told.value(), {"trouble"}); });
  if (request.method != "PUT" || word == std::end(words)) {
    response.status = 400;
    return response;
  }
  if (known == rules_.end()) {
    auto rule = std::make_shared<Rule>(host_);
    rule->word = word->first;
    rule->kind = word->second;
    rule->program = text_at(told.value(), {"program"});
    for (const Json& address : runtime::list_at(told.value(), {"addresses"})) {
      if (address.is_string()) rule->addresses.push_back(address.get<std::string>());
    }
    rule->ordered_from = request.remote.address;
    rule->trial = rule->program + "/" + id;
    rule->share = told.value().value("share", 1.0);
    rule->spares_leases = runtime::bool_at(told.value(), {"spares_leases"});
    rule->is_each_once = runtime::bool_at(told.value(), {"each_once"});
    rule->hits_reads_again = runtime::bool_at(told.value(), {"reads_again"});
    rule->dice = runtime::CallDice(static_cast<std::uint32_t>(runtime::integer_at(told.value(), {"seed"})));
    rule->choice = CallChoice(told.value());
    rule->begun_at = host_.revision();
    rule->writes_left = runtime::integer_at(told.value(), {"write"});
    rules_[id] = std::move(rule);
  }
  Rule& rule = *rules_[id];
  rule.until = runtime_.now() + lifetime;
  for (const Json& address : runtime::list_at(told.value(), {"release"})) {
    if (address.is_string() && rule.held.erase(address.get<std::string>()) > 0) ++rule.releases[address.get<std::string>()];
  }
  response.headers.add("Content-Type", "application/json");
  answer["held"] = rule.held;
  rule.choice.answer(runtime::integer_at(told.value(), {"counted"}), answer);
  response.body = answer.dump();
  return response;
}

}  // namespace skidpad::fakes::kube_apiserver
