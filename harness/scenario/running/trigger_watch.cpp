#include "harness/scenario/running/trigger_watch.hpp"

namespace skidpad::scenario {

TriggerWatch::TriggerWatch(history::Recorder& recorder) : recorder_(recorder) { recorder_.add_listener(*this); }
TriggerWatch::~TriggerWatch() { recorder_.remove_listener(*this); }

void TriggerWatch::look_for(const Trigger* trigger, Reconsider reconsider) {
  trigger_ = trigger;
  reconsider_ = std::move(reconsider);
  seen_.reset();
  newest_.reset();
  came_.reset();
}

void TriggerWatch::recorded(const history::Event& event) {
  const bool is_object = event.kind == history::event_kind::object;
  const auto last = is_object ? last_.find(event.subject) : last_.end();
  const history::Event* const before = last == last_.end() ? nullptr : &last->second;
  if (reconsider_ && !seen_) trigger_ = reconsider_(event, before);
  if (trigger_ != nullptr && trigger_->is_in(event, before)) {
    if (!seen_) seen_ = event;
    newest_ = event;
    came_.set();
  }
  if (is_object) last_.insert_or_assign(event.subject, event);
}

runtime::Task<std::optional<history::Event>> TriggerWatch::wait_until(runtime::Clock& clock, runtime::Instant due) {
  co_await came_.wait_until(clock, due);
  co_return seen_;
}

}  // namespace skidpad::scenario
