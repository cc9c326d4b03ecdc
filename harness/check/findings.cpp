#include "harness/check/findings.hpp"

#include "harness/check/describe.hpp"

namespace skidpad::check {
namespace {

std::string from_to(Interval time) { return "from " + describe(time.begin) + " to " + describe(time.end) + ": "; }

}  // namespace

void Findings::at(Charge charge, Duration time, const std::string& evidence) { within(std::move(charge), {time, time}, evidence); }

void Findings::within(Charge charge, Interval time, const std::string& evidence) {
  stated(std::move(charge), time, "at " + describe(time.end) + ": " + evidence);
}

void Findings::stated(Charge charge, Interval time, std::string evidence) {
  violations.push_back({.charge = std::move(charge), .measure = Measure::moment, .times = {time}, .evidence = std::move(evidence)});
}

void Findings::began(Charge charge, Interval time, const std::string& evidence) {
  violations.push_back({.charge = std::move(charge), .measure = Measure::onset, .times = {time}, .evidence = from_to(time) + evidence});
}

void Findings::lasted(Charge charge, Interval time, Duration allowed, const std::string& evidence) {
  if (time.length() > allowed) {
    violations.push_back({.charge = std::move(charge),
                          .measure = Measure::longest,
                          .times = {time},
                          .allowed = allowed,
                          .evidence = from_to(time) + evidence});
  }
}

void Findings::added_up(Charge charge, std::vector<Interval> parts, Duration allowed, std::string evidence) {
  if (total_of(parts) > allowed) {
    violations.push_back({.charge = std::move(charge),
                          .measure = Measure::total,
                          .times = std::move(parts),
                          .allowed = allowed,
                          .evidence = std::move(evidence)});
  }
}

void Findings::missed(Charge charge, Interval time, std::string evidence) {
  violations.push_back(
      {.charge = std::move(charge), .measure = Measure::moment, .times = {time}, .evidence = std::move(evidence), .by_absence = true});
}

Findings Findings::conclude(Verdict conclusion, std::string why) {
  verdict = conclusion;
  reason = std::move(why);
  return std::move(*this);
}

void LastingConditions::set(const std::string& subject, Duration now, std::string wrong, std::string node) {
  if (const auto known = open_.find(subject); known != open_.end()) {
    if (known->second.wrong == wrong) return;
    findings_.lasted({rule_, subject, known->second.node}, {known->second.since, now}, allowed_, known->second.wrong);
    open_.erase(known);
  }
  if (!wrong.empty()) open_[subject] = {now, std::move(wrong), std::move(node)};
}

void LastingConditions::keep(const std::string& subject, Duration now, std::string wrong, std::string node) {
  const auto known = open_.find(subject);
  if (known != open_.end() && !wrong.empty()) known->second.wrong = std::move(wrong);
  else set(subject, now, std::move(wrong), std::move(node));
}

void LastingConditions::end(Duration now) {
  while (!open_.empty()) set(std::string(open_.begin()->first), now, "");
}

}  // namespace skidpad::check
