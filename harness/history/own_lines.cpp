#include "harness/history/own_lines.hpp"

#include <charconv>
#include <cstring>

#include "harness/runtime/json_text.hpp"

namespace skidpad::history {
namespace {

class OwnLine {
 public:
  explicit OwnLine(std::string_view line) : at_(line.data()), end_(line.data() + line.size()) {}

  /// Always inlined: the length of `wanted` is then a constant, and the comparison needs no function call.
  [[gnu::always_inline]] bool has(std::string_view wanted) {
    if (static_cast<std::size_t>(end_ - at_) < wanted.size() || std::memcmp(at_, wanted.data(), wanted.size()) != 0) return false;
    at_ += wanted.size();
    return true;
  }
  bool is_at_end() const { return at_ == end_; }

  /// Without a sign, as nothing in a record is negative.
  template <class Integer>
  bool integer(Integer& value) {
    const char* const first = at_;
    if (first == end_ || *first < '0' || *first > '9') return false;
    const auto [stop, error] = std::from_chars(first, end_, value);
    if (error != std::errc() || (*first == '0' && stop != first + 1)) return false;
    at_ = stop;
    return true;
  }
  /// As integer(), in a third of the time: a record has thousands.
  bool time(Duration& value) {
    constexpr std::ptrdiff_t digits_max = 18;  // 18 digits always fit, and cover thirty years
    const char* const first = at_;
    const char* digit = first;
    Duration::rep nanoseconds = 0;
    for (; digit != end_ && *digit >= '0' && *digit <= '9' && digit - first < digits_max; ++digit) {
      nanoseconds = nanoseconds * 10 + (*digit - '0');
    }
    const bool goes_on = digit != end_ && *digit >= '0' && *digit <= '9';
    if (digit == first || goes_on || (*first == '0' && digit != first + 1)) return false;
    at_ = digit;
    value = Duration(nanoseconds);
    return true;
  }
  /// Reads a double that has a decimal point. A bare integer has other rules, and is declined.
  bool fraction(double& value) {
    const char* const first = at_;
    if (first == end_ || *first < '0' || *first > '9') return false;
    const auto [stop, error] = std::from_chars(first, end_, value);
    if (error != std::errc() || (*first == '0' && first + 1 != stop && first[1] != '.')) return false;
    const auto* const point = static_cast<const char*>(std::memchr(first, '.', static_cast<std::size_t>(stop - first)));
    if (point == nullptr || point + 1 == stop || point[1] < '0' || point[1] > '9') return false;
    at_ = stop;
    return true;
  }
  /// Plain ASCII without escapes, with its quotes.
  bool text(std::string_view& value) {
    if (!has("\"")) return false;
    const char* const stop = runtime::find_special(at_, end_);
    if (stop == end_ || *stop != '"') return false;
    value = std::string_view(at_, static_cast<std::size_t>(stop - at_));
    at_ = stop + 1;
    return true;
  }
  template <class Text>  // std::string or an optional one
  bool text(Text& value) {
    std::string_view found;
    if (!text(found)) return false;
    value = found;
    return true;
  }
  std::string_view rest() const { return {at_, static_cast<std::size_t>(end_ - at_)}; }

 private:
  const char* at_;
  const char* end_;
};

bool read_outcome(OwnLine& line, Outcome& outcome) {
  for (const Outcome each : {Outcome::ok, Outcome::failed, Outcome::unknown}) {
    if (!line.has(name(each))) continue;
    outcome = each;
    return line.has("\"");
  }
  return false;
}

}  // namespace

bool read_own_line(std::string_view text, Operation& operation) {
  OwnLine line(text);
  if (!line.has("{\"call\":") || !line.time(operation.call)) return false;
  if (line.has(",\"return\":") && !line.time(operation.returned.emplace())) return false;
  if (!line.has(",\"client\":") || !line.text(operation.client)) return false;
  if (!line.has(",\"workload\":") || !line.text(operation.workload)) return false;
  if (!line.has(",\"op\":") || !line.text(operation.operation)) return false;
  if (line.has(",\"target\":") && !line.text(operation.target)) return false;
  if (line.has(",\"key\":") && !line.text(operation.key)) return false;
  if (line.has(",\"value\":") && !line.text(operation.value)) return false;
  if (line.has(",\"compare\":") && !line.text(operation.compare)) return false;
  if (line.has(",\"observed\":") && !line.text(operation.observed)) return false;
  if (line.has(",\"applied\":false")) operation.applied = false;
  if (line.has(",\"revision\":") && !line.integer(operation.revision.emplace())) return false;
  if (!line.has(",\"outcome\":\"") || !read_outcome(line, operation.outcome)) return false;
  if (line.has(",\"error\":") && !line.text(operation.error)) return false;
  if (operation.returned ? *operation.returned < operation.call : operation.outcome == Outcome::ok) return false;
  return line.has("}") && line.is_at_end();
}

bool read_own_line(std::string_view text, Event& event) {
  OwnLine line(text);
  if (!line.has("{\"time\":") || !line.time(event.time)) return false;
  if (!line.has(",\"sequence\":") || !line.integer(event.sequence)) return false;
  if (!line.has(",\"kind\":") || !line.text(event.kind)) return false;
  if (!line.has(",\"subject\":") || !line.text(event.subject)) return false;
  if (!line.has(",\"fields\":{") || !line.rest().ends_with("}}")) return false;
  const std::string_view rest = line.rest();
  return runtime::read_json_text({rest.data() - 1, rest.size()}, event.fields, nullptr, 190) && event.fields.is_object();
}

bool read_own_line(std::string_view text, MetricSample& sample) {
  OwnLine line(text);
  if (!line.has("{\"time\":") || !line.time(sample.time)) return false;
  if (!line.has(",\"target\":") || !line.text(sample.target)) return false;
  if (!line.has(",\"metric\":") || !line.text(sample.metric)) return false;
  if (line.has(",\"labels\":{")) {
    do {
      std::string_view name, value;
      if (!line.text(name) || !line.has(":") || !line.text(value)) return false;
      const std::size_t count = sample.labels.size();
      if (sample.labels.emplace_hint(sample.labels.end(), name, value); sample.labels.size() == count) return false;
    } while (line.has(","));
    if (!line.has("}")) return false;
  }
  return line.has(",\"value\":") && line.fraction(sample.value) && line.has("}") && line.is_at_end();
}

}  // namespace skidpad::history
