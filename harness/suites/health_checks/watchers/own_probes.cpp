#include "harness/suites/health_checks/watchers/own_probes.hpp"

namespace skidpad::suites::health_checks {
namespace {

using namespace std::chrono_literals;

struct Asked {
  std::string result;
  bool may_want_tls = false;
  std::string only{};
};

Asked failure_of(const runtime::Error& error) {
  if (error.code == runtime::ErrorCode::timeout) return {"timeout"};
  return {"refused", error.code != runtime::ErrorCode::refused};
}

runtime::Task<Asked> ask_once(PodPort& port, const ProbeOrder& order) {
  if (order.request_line.empty()) {
    const auto knocked = co_await port.knock(order.timeout);
    co_return Asked{knocked ? "ok" : failure_of(knocked.error()).result};
  }
  const std::size_t space = order.request_line.find(' ');
  runtime::HttpRequest request{.method = order.request_line.substr(0, space),
                               .target = order.request_line.substr(space + 1),
                               .headers = {{"User-Agent", "skidpad-observer"}}};
  const auto answer = co_await port.request(std::move(request), order.timeout);
  if (!answer) co_return failure_of(answer.error());
  if (answer.value().status >= 400) co_return Asked{"error", answer.value().status == 400};
  const std::string only(answer.value().headers.get("Skidpad-Serves-Only"));
  co_return Asked{.result = "ok", .only = only == "own_host" || only == "other_hosts" ? only : ""};
}

}  // namespace

void OwnProbes::keep(const std::map<std::string, ProbeOrder>& orders) {
  for (const auto& [subject, probe] : probes_) {
    probe->is_wanted = orders.contains(subject) && orders.at(subject) == probe->order;
    if (!probe->is_wanted) note(*probe, "", "", run_.now());
  }
  std::erase_if(probes_, [](const auto& each) { return !each.second->is_wanted; });
  for (const auto& [subject, order] : orders) {
    if (!probes_.contains(subject)) {
      run_.tasks.spawn("health probe",
                       repeat(probes_[subject] = std::make_shared<Probe>(Probe{.subject = subject, .order = order, .sent = run_.now()})));
    }
  }
}

std::string OwnProbes::result_of(const std::string& subject) const { return probes_.contains(subject) ? probes_.at(subject)->result : ""; }

runtime::Task<void> OwnProbes::repeat(std::shared_ptr<Probe> probe) {
  const ProbeOrder& order = probe->order;
  PodPort as_ordered(run_.driver, *run_.admin, order.place), with_tls(run_.driver, *run_.admin, {order.place.pod, order.place.at, true});
  PodPort* port = &as_ordered;
  bool has_answered = false;
  while (probe->is_wanted) {
    const Duration sent = run_.now();
    Asked asked = co_await ask_once(*port, order);
    if (asked.may_want_tls && !has_answered) {
      const Asked again = co_await ask_once(with_tls, order);
      if (again.result == "ok") port = &with_tls, asked = again;
    }
    has_answered = has_answered || asked.result == "ok";
    const bool is_doubtful =
        (order.may_be_hidden && !has_answered) || port->is_way_broken() || (port->is_forwarded() && !run_.view->is_api_sound());
    if (asked.result == "refused" && run_.now() - sent > order.timeout / 2) asked.result = "timeout";
    if (probe->is_wanted) note(*probe, asked.result != "ok" && is_doubtful ? "" : asked.result, asked.only, sent);
    const Duration pause = std::max<Duration>({order.every, port->is_forwarded() ? 250ms : 50ms, std::ssize(probes_) * 5ms});
    co_await run_.runtime.sleep_for(pause);
  }
}

void OwnProbes::note(Probe& probe, std::string result, std::string only, Duration sent) {
  const Duration now = run_.now();
  if (result != probe.result || only != probe.only) {
    run_.recorder.event(now, probe.subject, ProbeAnswer{.result = result, .only = only, .took = now - sent, .since = now - probe.sent});
  }
  probe.result = std::move(result);
  probe.only = std::move(only);
  probe.sent = sent;
}

}  // namespace skidpad::suites::health_checks
