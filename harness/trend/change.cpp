#include "harness/trend/change.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

#include "harness/runtime/random.hpp"

namespace skidpad::trend {
namespace {

constexpr int shuffles = 1999;
constexpr std::size_t detour_nights_max = 45;  ///< a longer detour shows as two steps
constexpr double outlier = 5;                  ///< distances from the median are capped at this multiple of the usual distance
constexpr double rounding = 1e-9;              ///< tolerance for equal sums that were added in another order

/// One night: how far it is from the typical value of all nights, and its weight. The deviation is measured in two ways: distances show a
/// large change soon, and ranks show a small one under noise with many outliers.
struct Point {
  double excess = 0;
  double rank = 0;
  double weight = 1;
};
using Points = std::vector<Point>;

/// A stretch of nights that differs from the rest.
struct Stretch {
  std::size_t begin = 0;
  std::size_t end = 0;
  double clarity = 0;  ///< the squared standardised difference, which makes stretches of any length comparable
};

/// Prefix sums up to each night, computed once for all stretches.
class Sums {
 public:
  explicit Sums(const Points& points) : sums_(points.size() + 1) {
    for (std::size_t i = 0; i < points.size(); ++i) {
      sums_[i + 1] = {sums_[i].excess + points[i].excess, sums_[i].rank + points[i].rank, sums_[i].weight + points[i].weight};
    }
  }

  double clarity(std::size_t begin, std::size_t end) const {
    const double inside = sums_[end].weight - sums_[begin].weight;
    const double by_distance = sums_[end].excess - sums_[begin].excess, by_rank = sums_[end].rank - sums_[begin].rank;
    return std::max(by_distance * by_distance, by_rank * by_rank) / (inside * (sums_.back().weight - inside));
  }

 private:
  Points sums_;
};

Stretch clearest_step(const Points& points) {
  const Sums sums(points);
  Stretch best;
  for (std::size_t i = 1; i < points.size(); ++i) {
    const double clarity = sums.clarity(i, points.size());
    if (clarity > best.clarity * (1 + rounding)) best = {i, points.size(), clarity};
  }
  return best;
}

Stretch clearest_detour(const Points& points) {
  const Sums sums(points);
  Stretch best;
  for (std::size_t begin = 1; begin + 1 < points.size(); ++begin) {
    for (std::size_t end = begin + 1; end < std::min(points.size(), begin + detour_nights_max + 1); ++end) {
      const double clarity = sums.clarity(begin, end);
      if (clarity > best.clarity * (1 + rounding)) best = {begin, end, clarity};
    }
  }
  return best;
}

/// How often shuffled nights show a stretch that is as clear; none if more often than allowed. Most noise is recognised after a few dozen
/// shuffles.
std::optional<double> chance_of(const Stretch& seen, Points points, double allowed, Stretch (*clearest)(const Points&)) {
  const int as_clear_max = static_cast<int>(allowed * (shuffles + 1)) - 1;
  if (as_clear_max < 0 || seen.clarity <= rounding) return std::nullopt;
  runtime::Random random(20'040'901);
  int as_clear = 0;
  for (int i = 0; i < shuffles; ++i) {
    random.shuffle(points);
    if (clearest(points).clarity < seen.clarity * (1 - rounding)) continue;
    if (++as_clear > as_clear_max) return std::nullopt;
  }
  return (as_clear + 1.0) / (shuffles + 1.0);
}

struct Edge {
  std::size_t at = 0;
  double chance = 0;
};

/// Converts the values of one stretch of nights to points. Done anew for each stretch, since each has its own typical value.
template <class Value>
using MakePoints = Points (*)(const std::vector<Value>& values);

template <class Value>
std::vector<Value> part_of(const std::vector<Value>& values, std::size_t begin, std::size_t end) {
  return {values.begin() + static_cast<std::ptrdiff_t>(begin), values.begin() + static_cast<std::ptrdiff_t>(end)};
}

template <class Value>
void find_edges(const std::vector<Value>& values, std::size_t begin, std::size_t end, MakePoints<Value> make_points, FalseCalls allowed,
                std::vector<Edge>& edges) {
  if (end - begin < 4) return;
  const Points points = make_points(part_of(values, begin, end));
  std::vector<Edge> found;
  const Stretch step = clearest_step(points);
  if (const auto chance = chance_of(step, points, allowed.step, clearest_step)) {
    found = {{begin + step.begin, *chance}};
  } else if (allowed.there_and_back > 0) {
    const Stretch detour = clearest_detour(points);
    const auto both = chance_of(detour, points, allowed.there_and_back, clearest_detour);
    if (both) found = {{begin + detour.begin, *both}, {begin + detour.end, *both}};
  }
  std::size_t from = begin;
  for (const Edge& edge : found) {
    find_edges(values, from, edge.at, make_points, allowed, edges);
    edges.push_back(edge);
    from = edge.at;
  }
  if (!found.empty()) find_edges(values, from, end, make_points, allowed, edges);
}

/// In a series with several changes, the first pass can miss the exact night of each. So each is located again between its neighbours.
template <class Value>
void sharpen(const std::vector<Value>& values, MakePoints<Value> make_points, std::vector<Edge>& edges) {
  for (std::size_t i = 0; i < edges.size(); ++i) {
    const std::size_t begin = i == 0 ? 0 : edges[i - 1].at, end = i + 1 == edges.size() ? values.size() : edges[i + 1].at;
    const Stretch step = clearest_step(make_points(part_of(values, begin, end)));
    if (step.clarity > 0) edges[i].at = begin + step.begin;
  }
}

template <class Value>
std::vector<Change> changes_of(const std::vector<Value>& values, FalseCalls allowed, MakePoints<Value> make_points,
                               double (*typical)(std::vector<Value>)) {
  std::vector<Edge> edges;
  find_edges(values, 0, values.size(), make_points, allowed, edges);
  sharpen(values, make_points, edges);
  std::vector<Change> changes;
  for (std::size_t i = 0; i < edges.size(); ++i) {
    const std::size_t begin = i == 0 ? 0 : edges[i - 1].at, end = i + 1 == edges.size() ? values.size() : edges[i + 1].at;
    const double before = typical(part_of(values, begin, edges[i].at)), after = typical(part_of(values, edges[i].at, end));
    if (before != after) changes.push_back({edges[i].at, before, after, edges[i].chance});
  }
  return changes;
}

/// Scales to sum 0 and variance 1, which makes distances and ranks comparable.
void standardise(Points& points, double Point::* part) {
  double sum = 0, squares = 0;
  for (const Point& point : points) sum += point.*part;
  for (Point& point : points) point.*part -= sum / static_cast<double>(points.size());
  for (const Point& point : points) squares += point.*part * point.*part;
  const double unit = std::sqrt(squares / static_cast<double>(points.size()));
  for (Point& point : points) point.*part = unit > rounding ? point.*part / unit : 0;
}

/// Distances from the median, in units of the usual distance, so that no outlier outweighs all else. Equal values share their ranks.
Points points_of_values(const std::vector<double>& values) {
  const double middle = median_of(values);
  std::vector<double> distances;
  for (const double value : values) distances.push_back(std::fabs(value - middle));
  double usual = median_of(distances);
  if (usual == 0) {  // more than half are equal, as on the simulator
    std::erase(distances, 0.0);
    usual = median_of(distances);
  }
  Points points(values.size());
  std::vector<double> sorted = values;
  std::sort(sorted.begin(), sorted.end());
  for (std::size_t i = 0; i < values.size() && usual > 0; ++i) {
    points[i].excess = std::clamp((values[i] - middle) / usual, -outlier, outlier);
    const auto [first, last] = std::equal_range(sorted.begin(), sorted.end(), values[i]);
    points[i].rank = static_cast<double>((first - sorted.begin()) + (last - sorted.begin()));
  }
  standardise(points, &Point::excess);
  standardise(points, &Point::rank);
  return points;
}

double share_of(std::vector<Share> shares) {
  double count = 0, of = 0;
  for (const Share& share : shares) count += share.count, of += share.of;
  return of > 0 ? count / of : 0;
}

/// A night with more runs has more weight.
Points points_of_shares(const std::vector<Share>& shares) {
  const double expected = share_of(shares);
  Points points;
  for (const Share& share : shares) points.push_back({share.count - expected * share.of, 0, share.of});
  return points;
}

}  // namespace

double median_of(std::vector<double> values) {
  if (values.empty()) return 0;
  const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
  std::nth_element(values.begin(), middle, values.end());
  if (values.size() % 2 == 1) return *middle;
  return (*std::max_element(values.begin(), middle) + *middle) / 2;
}

std::vector<Change> find_changes(const std::vector<double>& values, FalseCalls false_calls) {
  return changes_of<double>(values, false_calls, points_of_values, median_of);
}
std::vector<Change> find_changes(const std::vector<Share>& shares, FalseCalls false_calls) {
  return changes_of<Share>(shares, false_calls, points_of_shares, share_of);
}

}  // namespace skidpad::trend
