#include "harness/workload/metric_comparison.hpp"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <cmath>
#include <memory>
#include <numeric>

namespace skidpad::workload {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;

namespace {

Result<std::string> unquoted_label_value(std::string_view quoted) {
  std::string value;
  for (std::size_t at = 1; at + 1 < quoted.size(); ++at) {
    const bool is_escape = quoted[at] == '\\';
    if (is_escape && std::string_view("\\\"'n").find(quoted[++at]) == std::string_view::npos) {
      return Error(ErrorCode::invalid, "has an unknown escape in " + std::string(quoted) + "; expected two backslashes for one");
    }
    value += is_escape && quoted[at] == 'n' ? '\n' : quoted[at];
  }
  return value;
}

Result<std::function<bool(const std::string&)>> label_test(const std::string& relation, const std::string& value) {
  const bool wanted = relation.front() == '=';
  if (relation.back() != '~') return std::function([wanted, value](const std::string& label) { return (label == value) == wanted; });
  const auto pattern = std::make_shared<RE2>(value, RE2::Quiet);
  if (!pattern->ok()) {
    return Error(ErrorCode::invalid, "has a regular expression that does not compile (" + pattern->error() + "); expected RE2 syntax");
  }
  return std::function([wanted, pattern](const std::string& label) { return RE2::FullMatch(label, *pattern) == wanted; });
}

std::string series_title(const MetricLine& series) {
  std::string labels;
  for (const auto& [name, value] : series.labels) labels += (labels.empty() ? "{" : ",") + name + "=\"" + value + "\"";
  return series.name + labels + (labels.empty() ? "" : "}");
}

}  // namespace

Result<MetricComparison> MetricComparison::parse(std::string_view text) {
  static const RE2 aggregation(R"(\s*(sum|min|max|avg|count)\s*\()"), name(R"(\s*([a-zA-Z_:][\w:]*)\s*)"), open(R"(\{)"), comma(","),
      close(R"(\s*\})"), end(R"(\s*\))");
  static const RE2 matcher(R"(\s*([a-zA-Z_]\w*)\s*(=~|!~|!=|=)\s*("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')\s*)");
  static const RE2 comparison(R"(\s*(==|!=|<=|>=|<|>)\s*([-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)\s*)");
  constexpr std::size_t matchers_max = 32;
  re2::StringPiece rest(text.data(), text.size());
  const auto expected = [&](const std::string& what) {
    return Error(ErrorCode::invalid,
                 "is not understood at character " + std::to_string(text.size() - rest.size() + 1) + "; expected " + what);
  };
  MetricComparison it;
  RE2::Consume(&rest, aggregation, &it.aggregation_);
  if (!RE2::Consume(&rest, name, &it.name_)) return expected("the name of a metric");
  if (!rest.empty() && rest[0] == '(') {
    return expected("at most one of the functions sum, min, max, avg and count; for others, use `kind: promql`");
  }
  if (RE2::Consume(&rest, open)) {
    for (std::string label, relation, quoted;
         it.matchers_.size() < matchers_max && RE2::Consume(&rest, matcher, &label, &relation, &quoted);) {
      TRY(const std::string value, unquoted_label_value(quoted));
      TRY(auto accepts, label_test(relation, value));
      it.matchers_.push_back({label, std::move(accepts)});
      if (!RE2::Consume(&rest, comma)) break;
    }
    if (!RE2::Consume(&rest, close)) return expected("up to " + std::to_string(matchers_max) + " labels such as code=\"500\", and then }");
  }
  if (!it.aggregation_.empty() && !RE2::Consume(&rest, end)) return expected(")");
  if (!RE2::FullMatch(rest, comparison, &it.relation_, &it.limit_)) {
    return expected("one of ==, !=, <, <=, >, >= and a number, as in `errors_total < 1`");
  }
  return it;
}

bool MetricComparison::selects(const MetricLine& series) const {
  const auto is_met = [&series](const LabelMatcher& matcher) {
    const auto label = series.labels.find(matcher.label);
    return matcher.accepts(label == series.labels.end() ? std::string() : label->second);
  };
  return series.name == name_ && std::ranges::all_of(matchers_, is_met);
}

double MetricComparison::aggregate(const std::vector<double>& values) const {
  const double count = static_cast<double>(values.size()), sum = std::accumulate(values.begin(), values.end(), 0.0);
  if (aggregation_ == "count") return count;
  if (aggregation_ == "sum" || std::isnan(sum)) return sum;
  if (aggregation_ == "avg") return sum / count;
  return aggregation_ == "min" ? std::ranges::min(values) : std::ranges::max(values);
}

Result<void> MetricComparison::compare(const std::string& subject, double value) const {
  const bool differs = relation_ == "!=";
  const bool holds = (value < limit_ && (differs || relation_.front() == '<')) ||
                     (value > limit_ && (differs || relation_.front() == '>')) || (value == limit_ && !differs && relation_.back() == '=');
  if (holds) return runtime::success();
  return Error(ErrorCode::unavailable, fmt::format("{} is {}, not {} {}", subject, value, relation_, limit_));
}

Result<void> MetricComparison::check(const MetricsOfPods& metrics) const {
  const std::string wanted = "series " + name_ + (matchers_.empty() ? "" : " with these labels");
  std::vector<double> values;
  for (const auto& [pod, all_series] : metrics) {
    const std::size_t before = values.size();
    for (const MetricLine& series : all_series) {
      if (!selects(series)) continue;
      values.push_back(series.value);
      if (!aggregation_.empty()) continue;
      TRY(compare(series_title(series) + " of pod " + pod, series.value));
    }
    if (aggregation_.empty() && values.size() == before) return Error(ErrorCode::unavailable, "pod " + pod + " has no " + wanted);
  }
  if (values.empty()) return Error(ErrorCode::unavailable, "no pod has a " + wanted);
  if (aggregation_.empty()) return runtime::success();
  return compare(aggregation_ + "(" + name_ + ")", aggregate(values));
}

}  // namespace skidpad::workload
