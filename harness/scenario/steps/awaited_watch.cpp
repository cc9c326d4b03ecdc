#include "harness/scenario/steps/awaited_watch.hpp"

#include "harness/runtime/printable.hpp"
#include "harness/scenario/objects/kinds.hpp"
#include "harness/scenario/steps/step_types.hpp"

namespace skidpad::scenario {
namespace {

std::int64_t occurrences_of(const Json& event) {
  return std::max(runtime::integer_at(event, {"count"}, 1), runtime::integer_at(event, {"series", "count"}));
}

/// One object is enough, unless the scenario gives a number.
ObjectCheck for_any_object(ObjectCheck check) {
  if (!check.kind || check.name || check.count || check.count_min || check.count_max) return check;
  if (!check.ready && !check.condition && !check.cel) check.ready = true;
  check.count_min = 1;
  return check;
}

}  // namespace

AwaitedWatch::AwaitedWatch(RunContext& run) : run_(run), objects_(run) {
  objects_.on_change = [this](std::size_t check) {
    if (const auto found = std::ranges::find(followed_, std::optional(check), &Followed::check); found != followed_.end()) look_at(*found);
  };
}

Task<runtime::Result<void>> AwaitedWatch::follow(Awaited awaited, Duration patience) {
  if (std::ranges::count(followed_, awaited, &Followed::awaited) > 0) co_return runtime::success();
  Followed followed{awaited};
  if (!awaited.event) {
    CO_TRY(followed.check, co_await objects_.add(for_any_object(awaited.object), patience));
    followed.held = !objects_.holding(*followed.check).known || objects_.holding(*followed.check).holds;
  } else if (awaited.object.kind) {
    KindResolver kinds(*run_.admin);
    CO_TRY(const client::ResourceType type, co_await kinds.resolve(*awaited.object.kind, ""));
    followed.kind = type.kind;
  }
  if (awaited.event && !events_) {
    CO_TRY(co_await follow_events());
  }
  followed_.push_back(std::move(followed));
  co_return runtime::success();
}

Task<runtime::Result<void>> AwaitedWatch::follow_events() {
  client::InformerOptions options;
  options.backoff_max = std::chrono::seconds(1);
  events_.emplace(*run_.admin, client::types::events, options);
  client::InformerHandler handler = client::on_any_change([](const client::ObjectPointer&) {});
  handler.added = [this](const client::ObjectPointer& event) { saw_event(*event); };
  handler.updated = [this](const client::ObjectPointer& before, const client::ObjectPointer& now) {
    if (occurrences_of(*now) > occurrences_of(*before)) saw_event(*now);
  };
  events_->add_handler(std::move(handler));
  run_.tasks.spawn("awaited_events", events_->run());
  co_await events_->synced().wait_until(run_.runtime, run_.runtime.now() + std::chrono::minutes(1));
  if (!events_->has_synced()) co_return runtime::Error(runtime::ErrorCode::timeout, "the cluster's Events could not be listed");
  co_return runtime::success();
}

void AwaitedWatch::look_for(std::optional<Awaited> awaited, std::string fault_id) {
  wanted_ = std::move(awaited);
  fault_id_ = std::move(fault_id);
  accepts_present_ = false;
}

void AwaitedWatch::accept_present_state() {
  accepts_present_ = true;
  for (Followed& followed : followed_) {
    if (followed.check) look_at(followed);
  }
}

void AwaitedWatch::look_at(Followed& followed) {
  const auto holding = objects_.holding(*followed.check);
  if (!holding.known) return;
  const bool held = std::exchange(followed.held, holding.holds);
  if (holding.holds && (!held || accepts_present_) && followed.awaited == wanted_) tell(awaited_in_words(followed.awaited));
}

void AwaitedWatch::saw_event(const Json& event) {
  using runtime::text_at;
  if (!wanted_ || wanted_->event != text_at(event, {"reason"})) return;
  const auto followed = std::ranges::find(followed_, *wanted_, &Followed::awaited);
  if (followed == followed_.end()) return;
  const std::string kind = text_at(event, {"involvedObject", "kind"}), name = text_at(event, {"involvedObject", "name"}),
                    home = client::namespace_of(event);
  if ((!followed->kind.empty() && followed->kind != kind) || wanted_->object.name.value_or(name) != name ||
      wanted_->object.namespace_name.value_or(home) != home) {
    return;
  }
  tell(kind + " " + client::make_key(text_at(event, {"involvedObject", "namespace"}), name) + ": " + *wanted_->event);
}

void AwaitedWatch::tell(const std::string& observation) {
  wanted_.reset();
  run_.recorder.event(run_.now(), history::event_kind::note, std::string(awaited_prefix) + fault_id_,
                      {{"text", runtime::printable(observation)}});
}

}  // namespace skidpad::scenario
