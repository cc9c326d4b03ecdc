#include "reports/folded_time.hpp"

#include <cmath>

#include "harness/check/observed.hpp"

namespace skidpad::reports {
namespace {

constexpr double fold_width = 60;

}  // namespace

FoldedTime::FoldedTime(const history::RunRecord& record)
    : FoldedTime(check::Observed(record, history::fault_intervals(record.events)).leaps()) {}

FoldedTime::FoldedTime(const std::vector<check::Interval>& skipped) {
  for (const check::Interval& time : skipped) {
    if (const double length = runtime::seconds(time.end - time.begin); length > fold_width) {
      folds_.push_back({runtime::seconds(time.begin), length});
    }
  }
}

double FoldedTime::place_of(double time) const {
  double place = time;
  for (const Fold& fold : folds_) place -= std::clamp((time - fold.begin) / fold.length, 0.0, 1.0) * (fold.length - fold_width);
  return place;
}

std::vector<double> FoldedTime::ticks(double begin, double end, double step) const {
  std::vector<double> found;
  const auto add_until = [&](double until) {
    for (auto count = std::llround(std::ceil(begin / step)); static_cast<double>(count) * step <= until + 1e-9; ++count) {
      const double tick = static_cast<double>(count) * step;
      if (found.empty() || place_of(tick) - place_of(found.back()) > 0.9 * step) found.push_back(tick);
    }
  };
  for (const Fold& fold : folds_) {
    add_until(std::min(fold.begin, end));
    begin = std::max(begin, fold.begin + fold.length);
  }
  add_until(end);
  return found;
}

std::string FoldedTime::as_json() const {
  Json all = Json::array();
  for (const Fold& fold : folds_) all.push_back({fold.begin, fold.length, fold_width});
  return all.dump();
}

}  // namespace skidpad::reports
