#include "harness/check/conduct/election.hpp"
#include "harness/check/tolerances.hpp"

namespace skidpad::check {
namespace {

using namespace std::chrono_literals;
using PodCalls = std::vector<const ControllerCall*>;

std::string lease_key(const ControllerCall& call) { return call.namespace_name + "/" + call.name; }
bool is_ballot(const Election& election, const ControllerCall& call) {
  return call.is_of_lease() && !call.dry_run && election.leases.contains(lease_key(call));
}

/// Leases that the controller writes but nobody ever holds. It creates them for its application.
std::set<std::string> leases_never_held(const CallRecord& controller) {
  std::set<std::string> written, held;
  for (const ControllerCall* const call : controller.calls) {
    if (!call->holder || !call->succeeded()) continue;
    if (!call->holder->empty()) held.insert(lease_key(*call));
    else if (call->is_write()) written.insert(lease_key(*call));
  }
  std::erase_if(written, [&held](const std::string& lease) { return held.contains(lease); });
  return written;
}

/// The Lease that the scenario names. Otherwise the Leases that several pods compete for. Otherwise the first Lease that is renewed, or
/// else the first taken in the controller's namespace. Never the Lease of a node or of a single pod.
std::set<std::string> election_leases(const CallRecord& controller) {
  const std::string& named = controller.began.lease;
  if (named == history::CallsBegan::no_lease) return {};
  if (named.find('/') != std::string::npos) return {named};
  std::map<std::string, std::set<std::string>> pods;
  std::map<std::string, int> writes;
  std::string first_renewed, first_taken;
  const std::set<std::string> never_held = leases_never_held(controller);
  for (const ControllerCall* const call : controller.calls) {
    if (!call->is_of_lease() || call->name.empty()) continue;
    if (call->name == named) return {lease_key(*call)};
    if (never_held.contains(lease_key(*call)) || !call->about_node.empty() || call->namespace_name == "kube-node-lease" ||
        (!call->pod.empty() && call->name.ends_with(call->pod))) {
      continue;
    }
    pods[lease_key(*call)].insert(call->pod);
    if (call->is_write() && call->verb != "delete" && ++writes[lease_key(*call)] == 2 && first_renewed.empty()) {
      first_renewed = lease_key(*call);
    }
    if (first_taken.empty() && call->is_write() && call->holder && call->namespace_name == controller.began.namespace_name) {
      first_taken = lease_key(*call);
    }
  }
  if (!named.empty()) return {controller.began.namespace_name + "/" + named};
  std::set<std::string> leases;
  for (const auto& [lease, count] : writes) {
    if (pods[lease].size() > 1) leases.insert(lease);
  }
  if (leases.empty() && !first_renewed.empty()) leases.insert(first_renewed);
  if (leases.empty() && !first_taken.empty()) leases.insert(first_taken);
  return leases;
}

/// Follows one Lease.
class TermKeeper {
 public:
  void follow(const ControllerCall& call, std::vector<LeaseTerm>& terms) {
    LeaseTerm* const term = open_ ? &terms[*open_] : nullptr;
    if (call.is_write() && call.succeeded() && !call.holder.value_or("").empty()) return hold(call, term, terms);
    const bool shows_another = call.status == 404 ? call.injected.empty() : call.succeeded() && call.holder && *call.holder != holder_;
    if (term == nullptr || !shows_another || call.sent() < term->renewed) return;
    term->time.end = std::min(term->time.end, call.time);
    if (call.is_write() && call.succeeded() && call.pod == term->pod) term->noticed_by = term->time.end + leader_exit_time;
    open_.reset();
  }

 private:
  void hold(const ControllerCall& call, LeaseTerm* term, std::vector<LeaseTerm>& terms) {
    if (term == nullptr || term->pod != call.pod || term->time.end < call.sent()) {
      LeaseTerm next{.pod = call.pod, .lease = lease_key(call), .time = {call.sent(), call.time}};
      if (term != nullptr) {
        if (call.verb != "create" && call.time - claimed_ < std::min<Duration>(term->duration / 2, term->duration - 1s)) {
          next.taken_from = term->pod;
        }
        term->time.end = std::min(term->time.end, call.time);
      }
      open_ = terms.size();
      term = &terms.emplace_back(std::move(next));
    }
    holder_ = *call.holder;
    claimed_ = call.sent();
    term->renewed = call.time;
    term->duration = std::chrono::seconds(call.lease_seconds > 0 ? std::min<std::int64_t>(call.lease_seconds, 1'000'000) : 15);
    term->time.end = call.time + term->duration;
  }

  std::optional<std::size_t> open_;
  std::string holder_;
  Duration claimed_{};
};

/// The first call after the pod's longest silence since the last renewal; the end if it was not silent for long.
PodCalls::const_iterator waking_call(const LeaseTerm& term, const PodCalls& calls) {
  auto woke = calls.end();
  Duration before = term.renewed, longest = term.duration / 3;
  for (auto call = std::ranges::upper_bound(calls, term.renewed, {}, &ControllerCall::sent);
       call != calls.end() && before < term.renewed + term.duration; ++call) {
    const Duration silence = (*call)->sent() - std::exchange(before, (*call)->sent());
    if (silence >= longest) longest = silence, woke = call;
  }
  return woke;
}

/// client-go tries to renew until its renew deadline, which is shorter than the Lease's duration, and then exits. For a frozen process,
/// that deadline may start only when it wakes.
Duration time_of_notice(const Election& election, const LeaseTerm& term, const PodCalls& calls, Duration allowed) {
  const auto woke = waking_call(term, calls);
  if (woke == calls.end()) return term.renewed + allowed;
  const Duration since = (*woke)->sent();
  const auto look = std::find_if(woke, calls.end(), [&election](const ControllerCall* call) { return is_ballot(election, *call); });
  if (look != calls.end() && (*look)->sent() <= since + allowed) return since + allowed;
  const bool has_exited = look != calls.end() || calls.back()->sent() <= since + leader_exit_time;
  return std::max(term.renewed + allowed, has_exited ? since + std::min(allowed, leader_exit_time) : Duration::zero());
}

/// Whether the call changes a webhook's certificate, or an object that holds its CA.
bool may_set_certificate(const CallRecord& controller, const ControllerCall& call) {
  return call.is_work() && call.is_change() && !is_exempt(call, controller.asked.without_lease) && !needs_lease(controller, call);
}

void add_unleased_writes(const CallRecord& controller, const PodCalls& calls, const std::vector<const LeaseTerm*>& terms,
                         Election& election) {
  const auto first_ballot = std::ranges::find_if(calls, [&election](const ControllerCall* call) { return is_ballot(election, *call); });
  if (first_ballot != calls.end()) election.first_ballots[(*first_ballot)->pod] = (*first_ballot)->sent();
  auto next = terms.begin();
  const LeaseTerm* latest = nullptr;
  bool is_in_a_row = false;
  for (const ControllerCall* const call : calls) {
    for (; next != terms.end() && (*next)->time.begin <= call->sent(); ++next) {
      if (latest == nullptr || (*next)->time.end > latest->time.end) latest = *next;
      is_in_a_row = false;
    }
    if (latest != nullptr && latest->time.contains(call->sent())) continue;
    if (may_set_certificate(controller, *call)) election.certificate_writes.push_back(call);
    if (!needs_lease(controller, *call)) continue;
    if (first_ballot != calls.end() && call->sent() <= (*first_ballot)->sent() &&
        (!call->is_change() || election.leader_at(call->sent()).empty())) {
      election.early_writes.try_emplace(call->pod, call);
      continue;
    }
    if (!std::exchange(is_in_a_row, true)) {
      election.unleased.push_back({.first = call, .noticed_by = latest != nullptr ? latest->noticed_by : std::nullopt});
    }
    election.unleased.back().last = call;
    ++election.unleased.back().count;
  }
}

}  // namespace

std::string Election::leader_at(Duration time) const {
  const auto after = std::ranges::upper_bound(terms, time, {}, [](const LeaseTerm& term) { return term.time.begin; });
  return after != terms.begin() && std::prev(after)->time.contains(time) ? std::prev(after)->pod : "";
}

bool needs_lease(const CallRecord& controller, const ControllerCall& call) {
  if (!call.is_work() || is_exempt(call, controller.asked.without_lease)) return false;
  const auto is_named = [&call](std::string_view part) { return call.name.find(part) != std::string::npos; };
  if (call.resource == "secrets" && call.namespace_name == controller.began.namespace_name) {
    return !is_named("webhook") && !is_named("cert") && !call.name.ends_with("-ca");
  }
  const bool holds_ca_bundle =
      call.resource.ends_with("webhookconfigurations") || call.resource == "customresourcedefinitions" || call.resource == "apiservices";
  return !holds_ca_bundle || call.verb.starts_with("delete");
}

Election election_of(const CallRecord& controller) {
  Election election{.leases = election_leases(controller)};
  if (election.leases.empty()) return election;
  std::map<std::string, TermKeeper> keepers;
  std::map<std::string, PodCalls> calls;
  for (const ControllerCall* const call : controller.calls) {
    calls[call->pod].push_back(call);
    if (is_ballot(election, *call)) keepers[lease_key(*call)].follow(*call, election.terms);
  }
  std::map<std::string, std::vector<const LeaseTerm*>> terms;
  for (LeaseTerm& term : election.terms) {
    const Duration allowed =
        controller.asked.steps_down_within_ms ? history::ConductAsked::span(*controller.asked.steps_down_within_ms) : term.duration;
    if (!term.noticed_by) term.noticed_by = time_of_notice(election, term, calls[term.pod], allowed);
    if (allowed == Duration::zero() || *term.noticed_by <= term.time.end) term.noticed_by.reset();
    terms[term.pod].push_back(&term);
  }
  for (const auto& [pod, its_calls] : calls) {
    if (!pod.empty()) add_unleased_writes(controller, its_calls, terms[pod], election);
  }
  return election;
}

}  // namespace skidpad::check
