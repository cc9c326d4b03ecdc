#include "reports/upgrade_steps.hpp"

#include <algorithm>
#include <map>

#include "harness/check/describe.hpp"
#include "harness/runtime/joined.hpp"
#include "reports/escape.hpp"
#include "reports/html_parts.hpp"

namespace skidpad::reports {
namespace {

using check::Aftermath;
using check::InterruptedUpgrade;
using runtime::Duration;

constexpr Aftermath aftermaths[] = {Aftermath::went_on,     Aftermath::taken_back, Aftermath::restored,
                                    Aftermath::no_way_back, Aftermath::stuck,      Aftermath::unknown};

/// A pair of releases and the steps between them.
struct Pair {
  std::string title;
  std::vector<std::string> steps;  ///< in the order of the upgrade
  std::map<std::pair<std::string, std::string>, const InterruptedRun*> cells;  ///< by step and interruption
};

std::string_view meaning(Aftermath aftermath) {
  switch (aftermath) {
    case Aftermath::went_on: return "the upgrade continued by itself and finished";
    case Aftermath::taken_back: return "everything runs the previous release again";
    case Aftermath::restored: return "only a snapshot of etcd was left; it was restored, and the cluster ended with one release";
    case Aftermath::no_way_back: return "the older release cannot read what is stored: only a restore of an older snapshot would go back";
    case Aftermath::stuck: return "it neither finished nor rolled back by the deadline: an administrator has to act";
    case Aftermath::unknown: return "the run did not finish, for a reason outside the cluster";
  }
  return "";
}

/// The page's colours for verdicts. Each also has a shape, for readers who cannot see colours.
std::string_view style_of(Aftermath aftermath) {
  switch (aftermath) {
    case Aftermath::went_on:
    case Aftermath::taken_back: return "pass";
    case Aftermath::restored:
    case Aftermath::no_way_back: return "unknown";
    case Aftermath::stuck: return "fail";
    case Aftermath::unknown: return "not_applicable";
  }
  return "";
}

std::string_view shape_of(Aftermath aftermath) {
  switch (aftermath) {
    case Aftermath::went_on: return "▶";
    case Aftermath::taken_back: return "◀";
    case Aftermath::restored: return "↻";
    case Aftermath::no_way_back: return "⊘";
    case Aftermath::stuck: return "✕";
    case Aftermath::unknown: return "?";
  }
  return "";
}

std::string title_of_pair(const InterruptedUpgrade& upgrade) {
  std::string flaw = upgrade.flaw;
  std::replace(flaw.begin(), flaw.end(), '_', ' ');
  return upgrade.from + " to " + upgrade.to + (flaw.empty() ? "" : " (" + flaw + ")");
}

Caption caption_of(const std::vector<Caption>& captions, const std::string& word) {
  const auto found = std::find_if(captions.begin(), captions.end(), [&](const Caption& caption) { return caption.word == word; });
  return found == captions.end() ? Caption{word, word, ""} : *found;
}

/// Rows are ordered by the time from the upgrade request to the step, averaged over all runs that were interrupted there.
std::vector<Pair> pairs_of(const UpgradePicture& picture) {
  std::map<std::string, Pair> pairs;
  std::map<std::pair<std::string, std::string>, std::pair<Duration, int>> begun;
  for (const InterruptedRun& run : picture.runs) {
    const std::string title = title_of_pair(run.upgrade);
    Pair& pair = pairs[title];
    pair.title = title;
    auto& [time, count] = begun[{title, run.upgrade.step}];
    if (count == 0) pair.steps.push_back(run.upgrade.step);
    time += run.upgrade.begun;
    ++count;
    pair.cells[{run.upgrade.step, run.upgrade.interruption}] = &run;
  }
  std::vector<Pair> sorted;
  for (auto& [title, pair] : pairs) {
    const auto average = [&, &title = title](const std::string& step) {
      return begun.at({title, step}).first / begun.at({title, step}).second;
    };
    std::stable_sort(pair.steps.begin(), pair.steps.end(),
                     [&](const std::string& one, const std::string& other) { return average(one) < average(other); });
    sorted.push_back(std::move(pair));
  }
  return sorted;
}

const InterruptedRun* cell_of(const Pair& pair, const std::string& step, const std::string& interruption) {
  const auto found = pair.cells.find({step, interruption});
  return found == pair.cells.end() ? nullptr : found->second;
}

std::vector<const Caption*> columns_of(const UpgradePicture& picture, const Pair& pair) {
  std::vector<const Caption*> columns;
  for (const Caption& caption : picture.interruptions) {
    const bool is_tried =
        std::any_of(pair.cells.begin(), pair.cells.end(), [&](const auto& cell) { return cell.first.second == caption.word; });
    if (is_tried) columns.push_back(&caption);
  }
  return columns;
}

/// "63 resumed, 9 rolled back"
std::string counts_of(const Pair& pair) {
  std::vector<std::string> counts;
  for (const Aftermath aftermath : aftermaths) {
    const auto count = std::count_if(pair.cells.begin(), pair.cells.end(),
                                     [aftermath](const auto& cell) { return cell.second->upgrade.aftermath == aftermath; });
    if (count > 0) counts.push_back(std::to_string(count) + " " + std::string(title(aftermath)));
  }
  return runtime::joined(counts, ", ");
}

/// Why somebody should look at a run; "" if nobody has to.
std::string concern_of(const InterruptedRun& run) {
  const bool needs_person = run.upgrade.aftermath == Aftermath::stuck || run.upgrade.aftermath == Aftermath::no_way_back ||
                            run.upgrade.aftermath == Aftermath::unknown;
  std::string concern =
      needs_person ? std::string(title(run.upgrade.aftermath)) + (run.upgrade.why.empty() ? "" : ": " + run.upgrade.why) : "";
  if (!run.broken.empty()) concern += (concern.empty() ? "" : "; ") + std::string("broken: ") + runtime::joined(run.broken, ", ");
  return concern;
}

std::string cell_html(const InterruptedRun* run) {
  if (run == nullptr) return "<td class=\"none\">–</td>";
  const InterruptedUpgrade& upgrade = run->upgrade;
  const std::string hint = !upgrade.why.empty() ? upgrade.why : std::string(meaning(upgrade.aftermath));
  std::string html = "<td class=\"" + std::string(run->broken.empty() ? style_of(upgrade.aftermath) : "fail") + "\"><a href=\"" +
                     escape(run->folder) + "/report.html\" title=\"" + escape(hint) + "\"><span aria-hidden=\"true\">" +
                     std::string(shape_of(upgrade.aftermath)) + "</span> " + std::string(title(upgrade.aftermath)) + "</a>";
  if (upgrade.took) html += "<small>" + escape(check::describe(*upgrade.took)) + "</small>";
  if (!run->broken.empty()) html += "<small>broken: " + escape(runtime::joined(run->broken, ", ")) + "</small>";
  return html + "</td>";
}

std::string pair_html(const UpgradePicture& picture, const Pair& pair) {
  const std::vector<const Caption*> columns = columns_of(picture, pair);
  std::string html = "<section class=\"long\"><h2>" + escape(pair.title) + "</h2><p class=\"lead\">" + escape(counts_of(pair)) +
                     "</p><div class=\"scroll\"><table class=\"steps\"><thead><tr><th scope=\"col\">Interrupted when ...</th>";
  for (const Caption* column : columns) {
    html += "<th scope=\"col\" title=\"" + escape(column->about) + "\">" + escape(column->title) + "</th>";
  }
  html += "</tr></thead><tbody>";
  for (const std::string& step : pair.steps) {
    const Caption caption = caption_of(picture.steps, step);
    html += "<tr><th scope=\"row\">" + escape(caption.title) + "<small>" + escape(caption.about) + "</small></th>";
    for (const Caption* column : columns) html += cell_html(cell_of(pair, step, column->word));
    html += "</tr>";
  }
  html += "</tbody></table></div>";
  std::string concerns;
  for (const std::string& step : pair.steps) {
    for (const Caption* column : columns) {
      const InterruptedRun* run = cell_of(pair, step, column->word);
      const std::string concern = run == nullptr ? "" : concern_of(*run);
      if (!concern.empty()) {
        concerns += "<li><a href=\"" + escape(run->folder) + "/report.html\">" +
                    escape(caption_of(picture.steps, step).title + ", " + column->title) + "</a>: " + escape(concern) + "</li>";
      }
    }
  }
  return html + (concerns.empty() ? "" : "<h3>Where an administrator has to act</h3><ul class=\"concerns\">" + concerns + "</ul>") +
         "</section>\n";
}

std::string legend_html(const UpgradePicture& picture) {
  std::string html = "<section><h2>How to read it</h2><table><tbody>";
  for (const Aftermath aftermath : aftermaths) {
    html += "<tr><td><span class=\"chip " + std::string(style_of(aftermath)) + "\">" + std::string(shape_of(aftermath)) + " " +
            std::string(title(aftermath)) + "</span></td><td>" + escape(meaning(aftermath)) + "</td></tr>";
  }
  for (const Caption& caption : picture.interruptions) {
    html += "<tr><td><strong>" + escape(caption.title) + "</strong></td><td>" + escape(caption.about) + "</td></tr>";
  }
  return html +
         "</tbody></table><p class=\"lead\" style=\"margin-top:12px\">Times are from the interruption until the cluster ran one release "
         "for good. Each cell is one run and links to its report.</p></section>\n";
}

constexpr char picture_style[] = R"css(
main{max-width:1320px}table.steps{border-collapse:separate;border-spacing:4px;margin:0 -4px}table.steps th{white-space:normal;vertical-align:bottom;border:0;padding:4px 6px}
table.steps tbody th{color:var(--ink);font-size:14px;min-width:190px;vertical-align:middle}table.steps small{display:block;font-weight:400;font-size:12px;color:var(--soft)}
table.steps td{background:var(--verdict-wash);border:0;border-radius:7px;padding:7px 9px;min-width:104px;vertical-align:middle}table.steps td a{color:var(--verdict);font-weight:650;text-decoration:none}
table.steps td a:hover{text-decoration:underline}table.steps td.none{background:var(--wash);color:var(--faint);text-align:center}h3{font-size:14px;margin:16px 0 4px}.concerns{margin:0;padding-left:18px;font-size:13.5px;overflow-wrap:anywhere}
)css";

}  // namespace

std::string_view title(Aftermath aftermath) {
  switch (aftermath) {
    case Aftermath::went_on: return "resumed";
    case Aftermath::taken_back: return "rolled back";
    case Aftermath::restored: return "restored";
    case Aftermath::no_way_back: return "no way back";
    case Aftermath::stuck: return "stuck";
    case Aftermath::unknown: return "not known";
  }
  return "";
}

std::string upgrade_steps_html(const UpgradePicture& picture) {
  const std::string heading = "Upgrades, interrupted at each step";
  std::string html = page_head(heading, picture_style, Scripts::none) + "<header class=\"top not_applicable\"><h1>" + heading +
                     "</h1><p class=\"summary\" style=\"margin-top:8px\">What becomes of a cluster if something comes between an upgrade "
                     "of Kubernetes and its end.</p></header>\n";
  for (const Pair& pair : pairs_of(picture)) html += pair_html(picture, pair);
  html += legend_html(picture);
  if (!picture.repeat_command.empty()) {
    html += "<section><h2>Repeat it</h2><div class=\"repeat\"><pre>" + escape(picture.repeat_command) + "</pre></div></section>\n";
  }
  return html + "</main>\n</body>\n</html>\n";
}

std::string upgrade_steps_markdown(const UpgradePicture& picture) {
  std::string text = "# Upgrades, interrupted at each step\n";
  for (const Pair& pair : pairs_of(picture)) {
    const std::vector<const Caption*> columns = columns_of(picture, pair);
    text += "\n## " + printable(pair.title) + "\n\n" + counts_of(pair) + "\n\n| interrupted when ... |";
    for (const Caption* column : columns) text += " " + column->title + " |";
    text += "\n|---|";
    for (std::size_t i = 0; i < columns.size(); ++i) text += "---|";
    text += "\n";
    for (const std::string& step : pair.steps) {
      text += "| " + caption_of(picture.steps, step).title + " |";
      for (const Caption* column : columns) {
        const InterruptedRun* run = cell_of(pair, step, column->word);
        text += " " +
                (run == nullptr
                     ? std::string("–")
                     : std::string(title(run->upgrade.aftermath)) + (run->upgrade.took ? ", " + check::describe(*run->upgrade.took) : "") +
                           (run->broken.empty() ? "" : ", **broken**")) +
                " |";
      }
      text += "\n";
    }
  }
  return text;
}

std::string upgrade_steps_summary(const UpgradePicture& picture) {
  std::string text;
  for (const Pair& pair : pairs_of(picture)) {
    text += printable(pair.title) + ", interrupted at " + check::counted(pair.steps.size(), "step") + ": " + counts_of(pair) + "\n";
    for (const std::string& step : pair.steps) {
      for (const Caption* column : columns_of(picture, pair)) {
        const InterruptedRun* run = cell_of(pair, step, column->word);
        const std::string concern = run == nullptr ? "" : concern_of(*run);
        if (!concern.empty()) {
          text += "  " + caption_of(picture.steps, step).title + ", " + column->title + ": " + printable(concern) + "\n";
        }
      }
    }
  }
  return text;
}

}  // namespace skidpad::reports
