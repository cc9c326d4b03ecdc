#include <algorithm>
#include <map>

#include "harness/check/describe.hpp"
#include "harness/runtime/joined.hpp"
#include "reports/escape.hpp"
#include "reports/html_parts.hpp"
#include "reports/trend.hpp"

namespace skidpad::reports {
namespace {

using trend::Move;
using trend::Number;
using NightSeries = trend::Series;
using trend::SeriesNight;
using trend::Trend;

using Link = std::function<std::string(const std::string& directory)>;

constexpr char trend_style[] = R"css(
.nights svg a{cursor:pointer}.nights .dot{stroke:var(--paper);stroke-width:1}.nights .level{stroke:var(--accent);stroke-width:1.6;fill:none}.nights .move{stroke:var(--ink);stroke-dasharray:2 3}
.nights h3 small{display:block;font-weight:400;color:var(--soft);font-size:12px}.nights .news{margin:4px 0 0;font-size:12.5px}.nights .news b{color:var(--verdict)}
)css";

std::string attribute(const char* name, double value) { return std::string(" ") + name + "=\"" + decimal(value, 1) + "\""; }

/// One series over all nights of the page, so that charts under each other line up.
class NightsChart {
 public:
  NightsChart(const Trend& trend, const NightSeries& series, const Link& link) : trend_(trend), series_(series), link_(link) {
    for (const SeriesNight& night : series.nights) highest_ = std::max(highest_, night.recovery_seconds.value_or(0));
    if (highest_ <= 0) highest_ = 1;
  }

  std::string svg() const {
    std::string body = grid();
    for (const Move& move : series_.moves) body += mark_of(move);
    body += levels();
    for (const SeriesNight& night : series_.nights) body += marks_of(night);
    return "<svg viewBox=\"0 0 340 150\" role=\"img\" aria-label=\"" +
           escape(series_.scenario + ", " + series_.release + ": recovery time and verdict of each night") + "\">" + body + "</svg>";
  }

 private:
  static constexpr double width = 340, left = 70, right = 10, top = 12, bottom = 104, strip = 112, strip_height = 14;

  double step() const { return (width - left - right) / static_cast<double>(trend_.nights.size()); }
  double x(std::size_t night) const { return left + step() * (static_cast<double>(night) + 0.5); }
  double y(double seconds) const { return bottom - seconds / highest_ * (bottom - top); }

  std::string grid() const {
    std::string text;
    for (const double value : {0.0, highest_ / 2, highest_}) {
      text += "<line class=\"grid\"" + attribute("x1", left) + attribute("x2", width - right) + attribute("y1", y(value)) +
              attribute("y2", y(value)) + "/><text class=\"soft small\" text-anchor=\"end\"" + attribute("x", left - 6) +
              attribute("y", y(value) + 4) + ">" + escape(check::describe(runtime::from_seconds(value))) + "</text>";
    }
    text +=
        "<text class=\"faint small\"" + attribute("x", left) + attribute("y", 144) + ">" + escape(trend_.nights.front().name) + "</text>";
    if (trend_.nights.size() > 1) {
      text += "<text class=\"faint small\" text-anchor=\"end\"" + attribute("x", width - right) + attribute("y", 144) + ">" +
              escape(trend_.nights.back().name) + "</text>";
    }
    return text;
  }

  std::string mark_of(const Move& move) const {
    const double at = x(move.night) - step() / 2;
    return "<line class=\"move\"" + attribute("x1", at) + attribute("x2", at) + attribute("y1", top - 8) +
           attribute("y2", strip + strip_height) + "><title>" + escape(trend_.nights[move.night].name + ": " + move_text(move)) +
           "</title></line>";
  }

  /// The typical recovery between two moves.
  std::string levels() const {
    std::string text;
    const auto draw = [&](std::size_t begin, std::size_t end, double seconds) {
      text += "<line class=\"level\"" + attribute("x1", x(begin) - step() / 2) + attribute("x2", x(end) - step() / 2) +
              attribute("y1", y(seconds)) + attribute("y2", y(seconds)) + "/>";
    };
    std::size_t begin = series_.nights.front().night;
    double level = -1;
    for (const Move& move : series_.moves) {
      if (move.number != Number::recovery) continue;
      draw(begin, move.night, move.before);
      begin = move.night;
      level = move.after;
    }
    if (level >= 0) draw(begin, trend_.nights.size(), level);
    return text;
  }

  std::string marks_of(const SeriesNight& night) const {
    const bool passed = night.passed == night.cells, none = night.passed == 0;
    const std::string colour = passed ? "var(--pass)" : none ? "var(--fail)" : "var(--unknown)";
    std::string hint =
        trend_.nights[night.night].name + ": " + std::to_string(night.passed) + " of " + std::to_string(night.cells) + " passed";
    if (night.recovery_seconds) hint += ", recovery " + check::describe(runtime::from_seconds(*night.recovery_seconds));
    if (night.flakes > 0) hint += ", " + check::counted(night.flakes, "flake");
    if (!night.failed.empty()) hint += ", failed: " + check::listed(night.failed, 3);
    // The height shows the result too: a night that passed is a low bar.
    const double share = static_cast<double>(night.cells - night.passed) / static_cast<double>(night.cells),
                 height = passed ? 4 : 6 + share * (strip_height - 6);
    std::string text = "<rect style=\"fill:" + colour + "\"" + attribute("x", x(night.night) - step() * 0.4) +
                       attribute("y", strip + strip_height - height) + attribute("width", step() * 0.8) + attribute("height", height) +
                       "/>";
    if (night.recovery_seconds) {
      text += "<circle class=\"dot\" style=\"fill:" + colour + "\"" + attribute("cx", x(night.night)) +
              attribute("cy", y(*night.recovery_seconds)) + attribute("r", std::clamp(step() * 0.4, 1.5, 3.5)) + "/>";
    }
    text = "<g><title>" + escape(hint) + "</title>" + text + "</g>";
    const std::string target = night.directory.empty() ? "" : link_(night.directory);
    return target.empty() ? text : "<a href=\"" + escape(target) + "\">" + text + "</a>";
  }

  const Trend& trend_;
  const NightSeries& series_;
  const Link& link_;
  double highest_ = 0;
};

std::string title_of(const NightSeries& series) { return (series.release.empty() ? "" : series.release + ", ") + series.driver; }

std::string card_of(const Trend& trend, const NightSeries& series, const Link& link) {
  std::string html = "<div class=\"chart\"><h3>" + escape(title_of(series)) + "<small>" +
                     escape(series.topology + (series.profile.empty() ? "" : ", timers " + series.profile)) + "</small></h3>" +
                     NightsChart(trend, series, link).svg();
  for (const Move& move : series.moves) {
    html += "<p class=\"news " + std::string(move.is_worse() ? "fail" : "pass") + "\"><b>" + (move.is_worse() ? "▲ worse" : "▼ better") +
            "</b> since " + escape(trend.nights[move.night].name + ": " + move_text(move)) + "</p>";
  }
  return html + "</div>";
}

/// Newest first.
std::string news_table(const Trend& trend, const Link& link) {
  std::vector<std::pair<std::size_t, std::string>> rows;
  const auto row = [&](const NightSeries& series, std::size_t night, const std::string& style, const std::string& word,
                       const std::string& what) {
    rows.emplace_back(night, "<tr><td>" + escape(trend.nights[night].name) + "</td><td><span class=\"chip " + style + "\">" + word +
                                 "</span></td><td class=\"wide\">" + escape(series.scenario) + "<div class=\"claim\">" +
                                 escape(title_of(series) + (series.topology.empty() ? "" : ", " + series.topology)) +
                                 "</div></td><td class=\"reason\">" + what + "</td></tr>");
  };
  for (const NightSeries& series : trend.series) {
    for (const Move& move : series.moves) {
      const bool is_told_below = move.number == Number::passes && move.is_worse() && move.night == series.failing_since;
      if (!is_told_below) {
        row(series, move.night, move.is_worse() ? "fail" : "pass", move.is_worse() ? "▲ worse" : "▼ better", escape(move_text(move)));
      }
    }
    if (!series.failing_since) continue;
    const SeriesNight& last = series.nights.back();
    std::string what = std::to_string(last.cells - last.passed) + " of " + std::to_string(last.cells) + " failed in the last night" +
                       (last.failed.empty() ? "" : ": " + escape(check::listed(last.failed, 5)));
    const std::string target = last.directory.empty() ? "" : link(last.directory);
    if (!target.empty()) what += " (<a href=\"" + escape(target) + "\">report</a>)";
    row(series, *series.failing_since, "fail", "✕ fails", what);
  }
  for (std::size_t night = 0; night < trend.nights.size(); ++night) {
    const std::vector<std::string>& missing = trend.nights[night].missing;
    if (!missing.empty()) {
      rows.emplace_back(
          night,
          "<tr><td>" + escape(trend.nights[night].name) +
              "</td><td><span class=\"chip unknown\">? incomplete</span></td><td class=\"wide\">that night</td><td class=\"reason\">" +
              escape(check::listed(missing, 5)) + "</td></tr>");
    }
  }
  if (rows.empty()) return "<p class=\"lead\">Nothing moved, and the last night passed.</p>";
  std::stable_sort(rows.begin(), rows.end(), [](const auto& a, const auto& b) { return a.first > b.first; });
  std::string html =
      "<div class=\"scroll\"><table class=\"cards\"><thead><tr><th>Since</th><th></th><th>Scenario</th><th>What</th></tr></thead><tbody>";
  for (const auto& [night, text] : rows) html += text;
  return html + "</tbody></table></div>";
}

}  // namespace

std::string trend_html(const Trend& trend, const Link& link) {
  std::map<std::string, std::vector<const NightSeries*>> by_scenario;
  std::size_t with_news = 0;
  bool fails = false;
  for (const NightSeries& series : trend.series) {
    by_scenario[series.scenario].push_back(&series);
    with_news += series.has_news() ? 1 : 0;
    fails = fails || series.failing_since;
  }
  const bool is_open = with_news > 0 || (!trend.nights.empty() && !trend.nights.back().missing.empty());
  const std::string range = trend.nights.empty()       ? "No nights"
                            : trend.nights.size() == 1 ? "Night of " + trend.nights.front().name
                                                       : "Nights from " + trend.nights.front().name + " to " + trend.nights.back().name;
  std::string html = page_head(range, trend_style, Scripts::none) + "<header class=\"top " +
                     (fails     ? "fail"
                      : is_open ? "unknown"
                                : "pass") +
                     "\"><h1>" + escape(range) + "</h1><p class=\"summary\" style=\"margin-top:8px\">" +
                     check::counted(trend.nights.size(), "night") + ", " + std::to_string(trend.series.size()) + " series of runs; " +
                     std::to_string(with_news) + " moved or " + (with_news == 1 ? "fails" : "fail") + ".</p></header>\n";
  html += "<section class=\"long\"><h2>What changed</h2>" + news_table(trend, link) + "</section>\n";
  for (const auto& [scenario, all] : by_scenario) {
    html += "<section class=\"long nights\"><h2>" + escape(scenario) + "</h2><div class=\"charts\">";
    for (const NightSeries* series : all) html += card_of(trend, *series, link);
    html += "</div></section>\n";
  }
  html +=
      "<section><h2>How to read it</h2><p class=\"lead\">Dots are the median recovery time of a night, bars below them its verdicts: low "
      "and green where everything passed, higher the more failed. A dashed line is a night from which a number moved "
      "for good. On noise alone, at most one series in a hundred shows such a line; a change needs some nights before it can be told from "
      "noise.</p></section>\n";
  return html + "</main>\n</body>\n</html>\n";
}

}  // namespace skidpad::reports
