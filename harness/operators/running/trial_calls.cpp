#include "harness/operators/running/trial_calls.hpp"

#include "harness/driver/proxy/bodies.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/own/call_pattern.hpp"

namespace skidpad::operators {

using driver::proxy::PassingCall;
using runtime::Task;
using runtime::text_at;
using namespace std::chrono_literals;

namespace {

constexpr runtime::Duration side_read_timeout = 10s;

bool refuses_call(scenario::DisturbanceKind how) { return how == scenario::DisturbanceKind::fails || how == scenario::DisturbanceKind::conflict; }
bool edits_object(const history::ControllerCall& call) { return call.verb == "update" || call.verb == "patch"; }
bool is_next_call(const DisturbancePoint& point) { return point.calls_seen + 1 >= point.wanted.nth.value_or(1); }
bool counts_at_point(const DisturbancePoint& point, const history::ControllerCall& call) { return point.is_armed && call.succeeded() && (!point.wanted.sets || scenario::sets_field(*point.wanted.sets, call)); }

void reach_point(DisturbancePoint& point, const history::ControllerCall& call) {
  const scenario::DisturbanceKind how = point.wanted.how;
  point.is_armed = false;
  point.call = call;
  point.keeps_failing = how == scenario::DisturbanceKind::fails && point.wanted.duration;
  if (!refuses_call(how) && !scenario::is_of_view(how) && how != scenario::DisturbanceKind::unanswered) point.held_pods = {call.pod};
  point.reached.set();
}

bool may_be_old_lock(const history::ControllerCall& call) { return call.group.empty() && (call.resource == "configmaps" || call.resource == "endpoints"); }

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
  if (call.verb == "delete") call.conditional = !text_at(sent, {"preconditions", "uid"}).empty() || !text_at(sent, {"preconditions", "resourceVersion"}).empty();
  if (call.verb == "create" && call.name.empty()) call.name = metadata("name");
  if (call.verb == "create" && call.name.empty()) call.generate_name = metadata("generateName");
}

void note_trial_answer(history::ControllerCall& call, std::string_view request, const Json& before, int status, std::string_view answer) {
  call.status = status;
  if (may_be_old_lock(call) && call.verb == "get") note_old_lock(call, driver::proxy::object_of_body(answer));
  if (!call.succeeded() || before.is_null()) return;
  call.changed_fields = driver::proxy::fields_changed(before, answer);
  // Somebody else may have written since the object was read.
  if (call.verb == "patch") std::erase_if(call.changed_fields, [request](const std::string& field) { return request.find(field.substr(0, field.find_first_of(".["))) == std::string_view::npos; });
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
  if (managers.empty()) managers.push_back(Json::object());  // an empty list would leave them as they are
  return {{"metadata", {{"resourceVersion", text_at(object, {"metadata", "resourceVersion"})}, {"managedFields", std::move(managers)}}}};
}

Task<void> fail_trial_call(const PassingCall& passing) {
  passing.call.injected = language::to_word(scenario::DisturbanceKind::fails);
  return passing.answer(driver::proxy::api_failure(500, "InternalError", "Internal error occurred: injected by skidpad"));
}

}  // namespace

Json old_lock_in(const Json& object) { return driver::proxy::object_of_body(client::annotation(object, old_lock_annotation)); }

DisturbancePoint& TrialCalls::add(const scenario::Disturbance& wanted) {
  DisturbancePoint& point = points_.emplace_back();
  point.wanted = wanted;
  point.is_armed = wanted.step == 0;
  if (scenario::is_of_view(wanted.how)) point.lag = &view_.add(wanted.resource.value_or(""));
  return point;
}

Task<void> TrialCalls::arm(DisturbancePoint& point) {
  point.is_armed = point.wanted.call.has_value();
  if (point.is_armed) co_return;
  co_await begin_lag(point);
  point.reached.set();
}

Task<void> TrialCalls::begin_lag(DisturbancePoint& point) const {
  point.lag->events = 0;
  point.lag->terminating.clear();
  point.lag->is_on = point.wanted.how != scenario::DisturbanceKind::old_view;
  if (!point.lag->is_on) point.lag->revision = co_await revision();
}

/// Null if it is not there.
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
  if (!call.is_of_lease() && call.resource != "events" && activity.work.insert(scenario::call_text(call)).second) activity.new_work = activity.call;
}

/// False if the caller went away meanwhile.
Task<bool> TrialCalls::wait_while_held(const PassingCall& passing) const {
  const auto holds = [&passing](const DisturbancePoint& point) { return point.held_pods.contains(passing.call.pod); };
  while (std::ranges::any_of(points_, holds)) {
    const bool is_gone = co_await passing.responder.disconnected().wait_for(runtime_, 20ms);
    if (is_gone) co_return false;
  }
  co_return true;
}

TrialCalls::Points TrialCalls::points_at(const history::ControllerCall& call) {
  Points found;
  for (DisturbancePoint& point : points_) {
    if ((point.is_armed || point.keeps_failing) && !call.dry_run && scenario::matches_call(point.wanted.call.value(), call)) found.push_back(&point);
  }
  return found;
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
  if (points_at(passing.call).empty()) co_return co_await carry_out(passing, Points());
  const auto turn = co_await at_point_.lock();
  const bool is_still_there = co_await wait_while_held(passing);
  if (is_still_there && !passing.responder.disconnected().is_set()) co_await carry_out(passing, points_at(passing.call));
}

/// Tries the call without effect. Null if no point wants it refused.
Task<DisturbancePoint*> TrialCalls::refusing_point(const PassingCall& passing, const Points& points, const Json& before) const {
  history::ControllerCall tried = passing.call;
  const auto is_due = [&tried](const DisturbancePoint* point) { return is_next_call(*point) && (point->wanted.how == scenario::DisturbanceKind::fails || (point->wanted.how == scenario::DisturbanceKind::conflict && edits_object(tried) && tried.conditional)); };
  if (std::ranges::none_of(points, is_due)) co_return nullptr;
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
  const auto due = std::ranges::find_if(points, [&](const DisturbancePoint* point) { return is_due(point) && counts_at_point(*point, tried); });
  if (due == points.end()) co_return nullptr;
  for (DisturbancePoint* const point : points) {
    if (refuses_call(point->wanted.how) && counts_at_point(*point, tried)) ++point->calls_seen;
  }
  co_return *due;
}

/// Gives the object another resource version by adding a field manager, and removing it again. Controllers would copy a label or an annotation to other objects.
Task<void> TrialCalls::touch(const PassingCall& passing) const {
  std::string path(passing.request.path());
  if (!passing.call.subresource.empty()) path.resize(path.rfind('/'));
  for (const bool adds : {true, false}) {
    const Json object = co_await read(path);
    if (object.is_null()) co_return;
    (void)co_await runtime::with_timeout(runtime_, side_read_timeout, admin_->raw("PATCH", path, patch_of_managers(object, adds).dump(), "application/merge-patch+json"));
  }
}

Task<void> TrialCalls::carry_out(const PassingCall& passing, Points points) {
  history::ControllerCall& call = passing.call;
  if (std::ranges::any_of(points, &DisturbancePoint::keeps_failing)) co_return co_await fail_trial_call(passing);
  Json before;
  if (edits_object(call) && call.is_work()) before = co_await read(std::string(passing.request.path()));
  DisturbancePoint* const refusing = co_await refusing_point(passing, points, before);
  if (refusing != nullptr && refusing->wanted.how == scenario::DisturbanceKind::fails) {
    reach_point(*refusing, call);
    co_return co_await fail_trial_call(passing);
  }
  if (refusing != nullptr) co_await touch(passing);
  // Before it is known whether this is the call, because its event may overtake its answer.
  for (DisturbancePoint* const point : points) {
    if (point->lag != nullptr && is_next_call(*point)) co_await begin_lag(*point);
  }
  bool times_out = false;
  const driver::proxy::Answered answered = [&](int status, std::string_view body) {
    note_trial_answer(call, passing.request.body, before, status, body);
    for (DisturbancePoint* const point : points) {
      const bool is_due = is_next_call(*point), counts = counts_at_point(*point, call);
      if (counts) ++point->calls_seen;
      const bool is_hit = refuses_call(point->wanted.how) ? point == refusing && status == 409 : counts && is_due;
      if (!is_hit) continue;
      times_out = times_out || point->wanted.how == scenario::DisturbanceKind::unanswered;
      call.injected = language::to_word(point->wanted.how);
      reach_point(*point, call);
    }
    passing.report(status, body);
  };
  auto response = co_await passing.ask(passing.request, answered);
  for (const DisturbancePoint* const point : points) {
    if (point->lag != nullptr && !point->reached.is_set()) view_.end(*point->lag, driver::proxy::LaggingView::Withheld::delivered);
  }
  if (times_out) response = driver::proxy::api_failure(504, "Timeout", "Timeout: request did not complete within requested timeout - injected by skidpad");
  const bool is_there = co_await wait_while_held(passing);
  if (response && is_there) co_await passing.answer(std::move(*response));
}

}  // namespace skidpad::operators
