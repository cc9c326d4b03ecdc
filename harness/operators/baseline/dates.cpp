#include "harness/operators/baseline/dates.hpp"

#include <re2/re2.h>

#include <ctime>
#include <iomanip>
#include <numeric>
#include <sstream>

namespace skidpad::operators {
namespace {

constexpr std::int64_t minute = 60, hour = 60 * minute, day = 24 * hour;

/// A date that was written within `leeway` of `now`.
struct WrittenDate {
  std::int64_t at = 0, now = 0, leeway = 0;

  /// The smallest and largest offset that the writer can have added to the current time, if it rounds that time down to whole units.
  std::pair<std::int64_t, std::int64_t> offsets(std::int64_t unit) const {
    return {at - (now + leeway) / unit * unit, at - (now - leeway) / unit * unit};
  }
};

/// Whether the same code can have written both dates. That code may round, as for the next run of a schedule.
bool dates_agree(const WrittenDate& one, const WrittenDate& other) {
  const auto overlap = [&](std::int64_t unit) {
    return one.offsets(unit).first <= other.offsets(unit).second && other.offsets(unit).first <= one.offsets(unit).second;
  };
  if (one.at == other.at || overlap(1)) return true;
  const std::int64_t roundness = std::gcd(std::gcd(one.at, other.at), day);
  for (std::int64_t unit = minute; unit <= roundness; unit += minute) {
    if (roundness % unit == 0 && overlap(unit)) return true;
  }
  return false;
}

/// Whether the date may simply be the time at which it was written.
bool is_of_the_run(const WrittenDate& date) {
  const auto [least, most] = date.offsets(date.at % day == 0 ? day : 1);
  return least <= 0 && 0 <= most;
}

bool has_date_like(const std::vector<PlainDate>& dates, std::int64_t leeway, const WrittenDate& wanted) {
  return std::ranges::any_of(dates, [&](const PlainDate& one) { return dates_agree({one.at, one.now, leeway}, wanted); });
}

std::string distance_in_words(std::int64_t at, std::int64_t now) {
  const std::int64_t distance = std::abs(at - now);
  const auto [unit, name] = distance > 3 * day    ? std::pair(day, " days")
                            : distance > 3 * hour ? std::pair(hour, " hours")
                                                  : std::pair(minute, " minutes");
  return "about " + std::to_string((distance + unit / 2) / unit) + name + (at < now ? " ago" : " ahead");
}

/// runtime::WallTime ends in the year 2262, and dates that mean "never" are later.
std::tm calendar_of(std::time_t seconds) {
  std::tm parts{};
  gmtime_r(&seconds, &parts);
  return parts;
}

std::string date_in_words(std::int64_t at, std::int64_t now) {
  const std::tm parts = calendar_of(at);
  std::ostringstream text;
  text << std::put_time(&parts, "%FT%TZ") << " (" << distance_in_words(at, now) << ")";
  return text.str();
}

/// How far the zone of a time is ahead of UTC.
std::int64_t seconds_of_zone(const std::string& text) {
  static const RE2 zone(R"(:\d\d(?:\.\d+)? ?([-+])(\d\d):?(\d\d))");
  std::string sign;
  std::int64_t hours = 0, minutes = 0;
  return RE2::PartialMatch(text, zone, &sign, &hours, &minutes) ? (sign == "-" ? -1 : 1) * (hours * hour + minutes * minute) : 0;
}

void learn_dates_of_field(const std::vector<PlainState>& states, const std::string& object, const std::string& path, LearnedStep& step) {
  std::vector<LearnedDate> distant;
  for (const PlainState& state : states) {
    for (const PlainDate& one : values_in(state, object, path, &PlainObjects::dates)) {
      const WrittenDate date{one.at, one.now, step.lasted_seconds};
      const auto is_known = [&](const LearnedDate& known) { return dates_agree(date, {known.at, known.now, date.leeway}); };
      if (is_of_the_run(date) || std::ranges::any_of(distant, is_known)) continue;
      if (std::ranges::all_of(states, [&](const PlainState& other) {
        return has_date_like(values_in(other, object, path, &PlainObjects::dates), date.leeway, date);
      })) {
        distant.push_back({.object = object, .field = path, .at = date.at, .now = date.now});
      } else if (one.is_masked) {
        step.dates.push_back({.object = object, .field = path, .varies = true});
        return;
      }
    }
  }
  step.dates.insert(step.dates.end(), distant.begin(), distant.end());
}

/// The result's `object` and `field` are not set.
std::optional<Difference> date_difference(const std::vector<PlainDate>& dates, std::int64_t leeway,
                                          const std::vector<WrittenDate>& expected, std::int64_t usual_leeway) {
  const auto is_unusual = [&](const PlainDate& one) {
    const auto is_like = [&](const WrittenDate& known) { return dates_agree({one.at, one.now, leeway}, known); };
    return !is_of_the_run({one.at, one.now, leeway + 2 * usual_leeway}) && std::ranges::none_of(expected, is_like);
  };
  const auto unusual = std::ranges::find_if(dates, is_unusual);
  const PlainDate& shown = unusual == dates.end() ? dates.front() : *unusual;
  for (const WrittenDate& wanted : expected) {
    if (!has_date_like(dates, leeway, wanted)) {
      return Difference{.expected = date_in_words(wanted.at, wanted.now), .is = date_in_words(shown.at, shown.now)};
    }
  }
  if (std::ranges::none_of(dates, [&](const PlainDate& one) { return one.is_masked && is_unusual(one); })) return std::nullopt;
  return Difference{.expected = "a time of the run", .is = date_in_words(shown.at, shown.now)};
}

}  // namespace

std::optional<std::int64_t> seconds_of_date(const std::string& text, std::int64_t now) {
  static const RE2 numeric(R"(^(\d{4})[-/]?(\d\d)[-/]?(\d\d)(?:[Tt _-]?(\d\d)[-:.]?(\d\d)[-:.]?(\d\d)?)?)");
  std::string plain = text;
  if (re2::StringPiece parts[7]; numeric.Match(text, 0, text.size(), RE2::UNANCHORED, parts, 7)) {
    plain.clear();
    for (const re2::StringPiece part : std::span(parts).subspan(1)) plain += (part.empty() ? "0" : std::string(part)) + " ";
  }
  for (const char* const format : {"%Y %m %d %H %M %S", "%a, %d %b %Y %T", "%a %d %b %Y %T", "%a %b %d %T", "%a, %b %d %T"}) {
    std::tm parts = calendar_of(now);
    if (strptime(plain.c_str(), format, &parts) != nullptr) return timegm(&parts) - seconds_of_zone(text);
  }
  return std::nullopt;
}

void learn_dates(const std::vector<PlainState>& states, LearnedStep& step) {
  std::set<std::pair<std::string, std::string>> fields;
  for (const PlainState& state : states) {
    for (const auto& [object, like] : state) {
      for (const auto& [path, dates] : like.dates) fields.emplace(object, path);
    }
  }
  for (const auto& [object, path] : fields) learn_dates_of_field(states, object, path, step);
}

void add_wrong_dates(std::vector<Difference>& found, const Learned& learned, const LearnedStep& step, const PlainState& state,
                     runtime::Duration elapsed) {
  if (step.lasted_seconds == 0) return;
  std::set<std::pair<std::string, std::string>> skipped;
  std::map<std::pair<std::string, std::string>, std::vector<WrittenDate>> expected;
  for (const Difference& one : found) skipped.emplace(one.object, one.field);
  for (const LearnedDate& known : step.dates) {
    if (known.varies) skipped.emplace(known.object, known.field);
    else expected[{known.object, known.field}].push_back({known.at, known.now, step.lasted_seconds});
  }
  for (const auto& [object, like] : state) {
    if (!like.is_written || skipped.contains({object, ""})) continue;
    const LearnedObjects* const usual = learned.objects(step.step, object);
    for (const auto& [path, dates] : like.dates) {
      if (skipped.contains({object, path}) || (may_be_added(path) && (usual == nullptr || !usual->paths.contains(path)))) continue;
      if (const auto one = date_difference(dates, leeway_of_dates(elapsed), expected[{object, path}], step.lasted_seconds)) {
        found.push_back({object, path, one->expected, one->is});
      }
    }
  }
}

}  // namespace skidpad::operators
