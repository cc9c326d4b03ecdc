#include "harness/driver/proxy/lagging_view.hpp"

#include "harness/calls/responders.hpp"
#include "harness/driver/proxy/bodies.hpp"

namespace skidpad::driver::proxy {
namespace {

constexpr std::size_t withheld_bytes_max = 64 << 20;

bool lag_covers(const Lag& lag, const history::ControllerCall& call) {
  if (lag.resource.empty()) return !call.is_of_lease();
  return lag.resource == (call.group.empty() ? call.resource : call.resource + "." + call.group);
}

}  // namespace

/// Passes on whole events only, so that it can stall or expire between any two.
class LaggingView::Watch final : public calls::ForwardingResponder {
 public:
  Watch(LaggingView& view, const PassingCall& passing) : ForwardingResponder(passing.responder), view_(view), passing_(passing) {
    view_.watches_.push_back(this);
  }
  ~Watch() override { std::erase(view_.watches_, this); }

  bool is_stalled() const {
    return std::ranges::any_of(view_.lags_, [this](const Lag& lag) { return lag.is_on && lag_covers(lag, passing_.call); });
  }

  void go_on(Lag& lag, Withheld events) {
    if (events == Withheld::lost && lag_covers(lag, passing_.call) && !unsent_.empty() && !disconnected().is_set()) {
      unsent_ = expiry_frame(format_.value());
      is_complete_ = true;
      ++lag.expired;
    }
    changed_.notify_all();
  }

  Task<void> run() {
    runtime::TaskGroup reading(co_await runtime::CurrentStop());
    reading.spawn("watch", read());
    while (!is_broken_ && !(is_complete_ && unsent_.empty())) {
      if (unsent_.empty() || is_stalled()) {
        co_await changed_.wait();
        continue;
      }
      std::string bytes = std::exchange(unsent_, {});
      const auto written = co_await caller_.write_chunk(std::move(bytes));
      if (!written) co_return;
      changed_.notify_all();
    }
    if (!is_broken_) (void)co_await caller_.end_stream();
  }

  Task<Result<void>> start_stream(int status, runtime::HttpHeaders headers) override {
    if (headers.get("Content-Type").starts_with("application/json")) format_ = WatchFormat::json;
    if (headers.get("Content-Type").starts_with("application/vnd.kubernetes.protobuf")) format_ = WatchFormat::protobuf;
    return caller_.start_stream(status, std::move(headers));
  }

  Task<Result<void>> write_chunk(std::string bytes) override {
    if (!format_) co_return co_await caller_.write_chunk(std::move(bytes));
    while (unsent_.size() > withheld_bytes_max) co_await changed_.wait();
    if (is_complete_) co_return runtime::success();
    incomplete_ += bytes;
    std::string_view rest = incomplete_;
    while (const std::size_t size = frame_size(*format_, rest)) {
      note(rest.substr(0, size));
      unsent_ += rest.substr(0, size);
      rest.remove_prefix(size);
    }
    incomplete_.erase(0, incomplete_.size() - rest.size());
    changed_.notify_all();
    co_return runtime::success();
  }

  Task<Result<void>> end_stream() override {
    is_complete_ = true;
    co_return runtime::success();
  }

 private:
  Task<void> read() {
    runtime::HttpRequest request = passing_.request;
    request.headers.set("Accept-Encoding", "identity");
    co_await passing_.relay(request, *this, passing_.report);
    is_broken_ = !is_complete_;
    changed_.notify_all();
  }

  void note(std::string_view bytes) const {
    for (Lag& lag : view_.lags_) {
      if (!lag.is_on) continue;
      const WatchFrame frame = read_frame(format_.value(), bytes);
      if (frame.uid.empty()) return;  // a bookmark or an error
      if (frame.type == "DELETED") lag.terminating.erase(frame.uid);
      else if (frame.is_terminating) lag.terminating.insert(frame.uid);
      if (!lag_covers(lag, passing_.call)) continue;
      ++lag.events;
      lag.last_event = view_.runtime_.now();
    }
  }

  LaggingView& view_;
  const PassingCall& passing_;
  std::optional<WatchFormat> format_;
  std::string incomplete_, unsent_;
  bool is_complete_ = false, is_broken_ = false;
  runtime::Event changed_;
};

void LaggingView::end(Lag& lag, Withheld events) {
  lag.is_on = false;
  for (Watch* const watch : watches_) watch->go_on(lag, events);
}

Task<void> LaggingView::watch(const PassingCall& passing) {
  if (lags_.empty()) co_return co_await passing.pass_on();
  Watch watch(*this, passing);
  // A streaming list is always current. Clients fall back to a list and a watch.
  if (watch.is_stalled() && passing.parameter("sendInitialEvents") == "true") {
    passing.call.injected = "no_streaming_list";
    co_return co_await passing.answer(no_streaming_lists());
  }
  for (Lag& lag : lags_) {
    if (!lag_covers(lag, passing.call)) continue;
    if (lag.is_on) ++lag.reads;
    if (lag.expired > 0) --lag.expired;
  }
  co_await watch.run();
}

Task<bool> LaggingView::list(const PassingCall& passing) {
  const auto lag = std::ranges::find_if(
      lags_, [&passing](const Lag& each) { return each.is_on && !each.revision.empty() && lag_covers(each, passing.call); });
  if (lag == lags_.end()) co_return false;
  ++lag->reads;
  if (passing.parameter("resourceVersion") != "0" || !passing.parameter("continue").empty()) co_return false;
  const runtime::HttpRequest old =
      passing.with_parameters({{"resourceVersion", lag->revision}, {"resourceVersionMatch", "Exact"}, {"limit", ""}});
  auto response = co_await passing.ask(old);
  if (!response) co_return true;
  if (response->status != 200) {
    const bool fails_anyway = response->status == 403 || response->status == 404;
    if (!fails_anyway) {
      lag->failure = "the API server answered " + std::to_string(response->status) + " to a list of " + passing.call.resource +
                     " at revision " + lag->revision;
    }
    co_return false;
  }
  ++lag->old_lists;
  passing.call.injected = "old_view";
  co_await passing.answer(std::move(*response));
  co_return true;
}

}  // namespace skidpad::driver::proxy
