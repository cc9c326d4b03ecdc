#include "harness/operators/running/trial_calls.hpp"

#include "harness/driver/proxy/bodies.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/operators/running/recorded_call.hpp"

namespace skidpad::operators {

using driver::proxy::PassingCall;
using runtime::Task;
using runtime::text_at;
using namespace std::chrono_literals;

namespace {

constexpr runtime::Duration side_read_timeout = 10s;

bool edits_object(const history::ControllerCall& call) { return call.verb == "update" || call.verb == "patch"; }

bool may_be_old_lock(const history::ControllerCall& call) {
  return call.group.empty() && (call.resource == "configmaps" || call.resource == "endpoints");
}

void note_old_lock(history::ControllerCall& call, const Json& object) {
  const Json lock = old_lock_in(object);
  if (!lock.is_object()) return;
  call.holder = runtime::printable(text_at(lock, {"holderIdentity"}).substr(0, 400));
  call.lease_seconds = runtime::integer_at(lock, {"leaseDurationSeconds"});
}

void note_trial_request(const PassingCall& passing) {
  history::ControllerCall& call = passing.call;
  call.cached = !passing.parameter("resourceVersion").empty();
  if (!call.is_write()) return;
  const Json sent = driver::proxy::object_of_body(passing.request.body);
  const auto metadata = [&sent](const char* key) { return runtime::printable(text_at(sent, {"metadata", key}).substr(0, 400)); };
  if (may_be_old_lock(call)) note_old_lock(call, sent);
  call.conditional = edits_object(call) && !metadata("resourceVersion").empty();
  if (call.verb == "delete") {
    call.conditional = !text_at(sent, {"preconditions", "uid"}).empty() || !text_at(sent, {"preconditions", "resourceVersion"}).empty();
  }
  if (call.verb == "create" && call.name.empty()) call.name = metadata("name");
  if (call.verb == "create" && call.name.empty()) call.generate_name = metadata("generateName");
}

void note_trial_answer(history::ControllerCall& call, std::string_view request, const Json& before, int status, std::string_view answer) {
  call.status = status;
  if (may_be_old_lock(call) && call.verb == "get") note_old_lock(call, driver::proxy::object_of_body(answer));
  if (!call.succeeded() || before.is_null()) return;
  call.changed_fields = driver::proxy::fields_changed(before, answer);
  // Somebody else may have written since the object was read.
  if (call.verb == "patch") {
    std::erase_if(call.changed_fields, [request](const std::string& field) {
      return request.find(field.substr(0, field.find_first_of(".["))) == std::string_view::npos;
    });
  }
}

Json patch_of_managers(const Json& object, bool with_ours) {
  constexpr char name[] = "skidpad-conflict";
  Json ours = {{"manager", name}, {"operation", "Update"}, {"apiVersion", text_at(object, {"apiVersion"})}, {"fieldsType", "FieldsV1"}};
  ours["fieldsV1"]["f:metadata"]["f:annotations"]["f:skidpad.dev/conflict"] = Json::object();
  Json managers = Json::array();
  for (const Json& manager : runtime::list_at(object, {"metadata", "managedFields"})) {
    if (text_at(manager, {"manager"}) != name) managers.push_back(manager);
  }
  if (with_ours) managers.push_back(std::move(ours));
  if (managers.empty()) managers.push_back(Json::object());  // an empty list would leave the managers unchanged
  return {{"metadata", {{"resourceVersion", text_at(object, {"metadata", "resourceVersion"})}, {"managedFields", std::move(managers)}}}};
}

}  // namespace

Json old_lock_in(const Json& object) { return driver::proxy::object_of_body(client::annotation(object, old_lock_annotation)); }

DisturbancePoint& TrialCalls::add(const scenario::Disturbance& wanted, calls::Effect effect) {
  DisturbancePoint& point = points_.emplace_back();
  point.wanted = wanted;
  point.rule = std::make_shared<calls::Rule>();
  calls::Rule& rule = *point.rule;
  rule.effect = effect;
  if (wanted.call) rule.patterns = {calls::Pattern::of_object(*wanted.call)};
  rule.sets = wanted.sets.value_or("");
  rule.choice = calls::Choice({.skip = wanted.nth.value_or(1) - 1});
  rule.counted = calls::Counted::successes;
  rule.repeats_once_hit = effect == calls::Effect::failing && wanted.duration.has_value();
  rule.is_armed = wanted.step == 0;
  interceptor_.add(point.rule);
  return point;
}

Task<void> TrialCalls::arm(DisturbancePoint& point) {
  point.rule->is_armed = point.wanted.call.has_value();
  if (point.rule->is_armed) co_return;
  if (point.lag != nullptr) co_await begin_lag(point);
  point.reached.set();
}

DisturbancePoint& TrialCalls::point_of(const calls::Interceptor::RulePointer& rule) {
  return *std::ranges::find(points_, rule, &DisturbancePoint::rule);
}

/// @return  see Interceptor::hit()
std::optional<runtime::HttpResponse> TrialCalls::reach(const calls::Interceptor::RulePointer& rule, history::ControllerCall& call) {
  DisturbancePoint& point = point_of(rule);
  call.injected = point.wanted.how->word;
  auto answer = calls::Interceptor::hit(*rule, as_call(call));
  if (!point.reached.is_set()) point.call = call;
  point.reached.set();
  return answer;
}

Task<void> TrialCalls::begin_lag(DisturbancePoint& point) const {
  point.lag->events = 0;
  point.lag->terminating.clear();
  point.lag->is_on = !point.looks_back;
  if (point.looks_back) point.lag->revision = co_await revision();
}

/// Null if the object does not exist.
Task<Json> TrialCalls::read(std::string path) const {
  const auto body = co_await runtime::with_timeout(runtime_, side_read_timeout, admin_->raw("GET", std::move(path)));
  co_return body ? driver::proxy::object_of_body(body.value()) : Json();
}

Task<std::string> TrialCalls::revision() const {
  const Json list = co_await read("/api/v1/namespaces?limit=1");
  co_return text_at(list, {"metadata", "resourceVersion"});
}

void TrialCalls::note_activity(const history::ControllerCall& call) {
  activity.call = runtime_.now();
  if (call.verb == "watch") activity.watch = activity.call;
  if (call.is_work()) activity.write = activity.call;
  if (!call.is_of_lease() && call.resource != "events" && activity.work.insert(call_text(call)).second) activity.new_work = activity.call;
}

/// False if the caller went away meanwhile.
Task<bool> TrialCalls::wait_while_held(const PassingCall& passing) const {
  while (interceptor_.holds(passing.call.pod) ||
         (passing.call.is_work() && std::ranges::any_of(points_, &DisturbancePoint::holds_writes))) {
    const bool is_gone = co_await passing.responder.disconnected().wait_for(runtime_, 20ms);
    if (is_gone) co_return false;
  }
  co_return true;
}

TrialCalls::Rules TrialCalls::rules_for(const history::ControllerCall& call) const {
  return call.dry_run ? Rules() : interceptor_.awaiting(as_call(call));
}

Task<void> TrialCalls::serve(const PassingCall& passing) {
  note_trial_request(passing);
  const bool is_there = co_await wait_while_held(passing);
  if (!is_there) co_return;
  note_activity(passing.call);
  if (passing.call.verb == "watch") co_return co_await view_.watch(passing);
  if (passing.is_stream) co_return co_await passing.pass_on();
  if (passing.call.verb == "list") {
    const bool is_answered = co_await view_.list(passing);
    if (is_answered) co_return;
  }
  if (rules_for(passing.call).empty()) co_return co_await carry_out(passing, Rules());
  const auto turn = co_await at_point_.lock();
  const bool is_still_there = co_await wait_while_held(passing);
  if (is_still_there && !passing.responder.disconnected().is_set()) co_await carry_out(passing, rules_for(passing.call));
}

/// Tries the call without effect. Null if no rule refuses it.
Task<calls::Interceptor::RulePointer> TrialCalls::refusing_rule(const PassingCall& passing, const Rules& rules, const Json& before) const {
  history::ControllerCall tried = passing.call;
  const bool can_conflict = edits_object(tried) && tried.conditional;
  if (!calls::Interceptor::may_refuse(rules, can_conflict)) co_return nullptr;
  tried.status = 200;
  if (tried.verb == "delete") {  // options in its body would override `dryRun`
    const Json object = co_await read(std::string(passing.request.path()));
    if (object.is_null()) co_return nullptr;
  } else if (!tried.is_write() || edits_object(tried) || (tried.verb == "create" && tried.subresource.empty())) {
    const runtime::HttpRequest harmless = passing.with_parameters({{"dryRun", tried.is_write() ? "All" : ""}});
    const auto response = co_await passing.ask(harmless);
    if (!response) co_return nullptr;
    note_trial_answer(tried, harmless.body, before, response->status, response->body);
  }
  co_return tried.succeeded() ? calls::Interceptor::refusing(rules, as_call(tried), can_conflict) : nullptr;
}

/// Gives the object a new resource version by adding a field manager and removing it again. It uses no label or annotation, because
/// controllers would copy those to other objects.
Task<void> TrialCalls::touch(const PassingCall& passing) const {
  std::string path(passing.request.path());
  if (!passing.call.subresource.empty()) path.resize(path.rfind('/'));
  for (const bool adds : {true, false}) {
    const Json object = co_await read(path);
    if (object.is_null()) co_return;
    (void)co_await runtime::with_timeout(
        runtime_, side_read_timeout, admin_->raw("PATCH", path, patch_of_managers(object, adds).dump(), "application/merge-patch+json"));
  }
}

Task<void> TrialCalls::carry_out(const PassingCall& passing, Rules rules) {
  history::ControllerCall& call = passing.call;
  calls::Interceptor::RulePointer refusing = interceptor_.repeating(rules);
  Json before;
  if (refusing == nullptr) {
    if (edits_object(call) && call.is_work()) before = co_await read(std::string(passing.request.path()));
    refusing = co_await refusing_rule(passing, rules, before);
  }
  if (refusing != nullptr && refusing->effect != calls::Effect::conflict) {
    point_of(refusing).user_agent = passing.request.headers.get("User-Agent");
    ++point_of(refusing).refusals;
    co_return co_await passing.answer(reach(refusing, call).value());
  }
  if (refusing != nullptr) co_await touch(passing);
  // The lag begins before it is known whether this is the chosen call, because the call's watch event may arrive before its response.
  for (const auto& rule : rules) {
    if (point_of(rule).lag != nullptr && rule->choice.takes_next()) co_await begin_lag(point_of(rule));
  }
  std::optional<runtime::HttpResponse> made_up;
  const driver::proxy::Answered answered = [&](int status, std::string_view body) {
    note_trial_answer(call, passing.request.body, before, status, body);
    if (refusing != nullptr && status == 409) reach(refusing, call);
    for (const auto& rule : call.succeeded() ? calls::Interceptor::succeeded(rules, as_call(call)) : Rules()) {
      if (auto answer = reach(rule, call)) made_up = std::move(answer);
    }
    passing.report(status, body);
  };
  auto response = co_await passing.ask(passing.request, answered);
  for (const auto& rule : rules) {
    const DisturbancePoint& point = point_of(rule);
    if (point.lag != nullptr && !point.reached.is_set()) view_.end(*point.lag, driver::proxy::LaggingView::Withheld::delivered);
  }
  if (made_up) response = std::move(made_up);
  const bool is_there = co_await wait_while_held(passing);
  if (response && is_there) co_await passing.answer(std::move(*response));
}

}  // namespace skidpad::operators
