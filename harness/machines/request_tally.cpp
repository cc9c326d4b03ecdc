#include "harness/machines/request_tally.hpp"

#include <algorithm>

namespace skidpad::machines {

void RequestTally::note(const std::string& machine, const std::string& verb, bool done, runtime::Instant now) {
  Asked& asked = asked_[{machine, verb}];
  ++asked.tries;
  if (done) {
    asked.failing = false;
    return;
  }
  ++asked.failures;
  if (!asked.failing) asked.current.begin = now;
  asked.failing = true;
  asked.current.end = now;
  if (asked.failures == 1 || asked.current.end - asked.current.begin > asked.longest.end - asked.longest.begin) {
    asked.longest = asked.current;
  }
}

void RequestTally::acted(const std::string& machine, const std::string& what, runtime::Instant now) {
  const bool is_retry = !actions_.empty() && actions_.back().machine == machine && actions_.back().what == what &&
                        now - actions_.back().asked < std::chrono::seconds(1);
  if (!is_retry && actions_.size() < actions_max) actions_.push_back({machine, what, now});
}

Json RequestTally::actions(runtime::Instant now) const {
  if (actions_.size() == actions_max) return {};
  Json list = Json::array();
  for (const Action& action : actions_) {
    list.push_back({{"machine", action.machine}, {"what", action.what}, {"ago_ms", (now - action.asked) / std::chrono::milliseconds(1)}});
  }
  return list;
}

Json RequestTally::told(runtime::Instant now) const {
  Json list = Json::array();
  for (const auto& [of, asked] : asked_) {
    Json request = {{"machine", of.first}, {"verb", of.second}, {"tries", asked.tries}, {"failures", asked.failures}};
    if (asked.failures > 0) {
      request["failing_since"] = runtime::seconds(now - asked.longest.begin);
      request["failing_until"] = runtime::seconds(now - asked.longest.end);
    }
    list.push_back(std::move(request));
  }
  return list;
}

RequestTally::Exchange RequestTally::exchange_in(const std::string& machine, const std::string& body) {
  const auto parsed = runtime::parse_json(body);
  const Json wanted = parsed ? parsed.value() : Json();
  return {.machine = machine,
          .program = runtime::text_at(wanted, {"unit"}) + runtime::text_at(wanted, {"static_pod"}),
          .image = runtime::text_at(wanted, {"image"})};
}

RequestTally::Exchange* RequestTally::repeated_by(const Exchange& exchange) {
  const auto last = std::find_if(exchanges_.rbegin(), exchanges_.rend(), [&](const Exchange& other) {
    return other.machine == exchange.machine && other.program == exchange.program;
  });
  return last != exchanges_.rend() && last->image == exchange.image ? &*last : nullptr;
}

void RequestTally::exchange_asked(const std::string& machine, const std::string& body, runtime::Instant now) {
  Exchange exchange = exchange_in(machine, body);
  exchange.asked = now;
  if (repeated_by(exchange) == nullptr) exchanges_.push_back(std::move(exchange));
}

void RequestTally::exchange_done(const std::string& machine, const std::string& body, runtime::Instant now) {
  Exchange* const exchange = repeated_by(exchange_in(machine, body));
  if (exchange != nullptr && !exchange->done) exchange->done = now;
}

Json RequestTally::exchanges(runtime::Instant now) const {
  Json list = Json::array();
  for (const Exchange& exchange : exchanges_) {
    list.push_back({{"machine", exchange.machine},
                    {"program", exchange.program},
                    {"image", exchange.image},
                    {"asked_ago", runtime::seconds(now - exchange.asked)}});
    if (exchange.done) list.back()["done_ago"] = runtime::seconds(now - *exchange.done);
  }
  return list;
}

}  // namespace skidpad::machines
