#include <algorithm>
#include <map>
#include <set>

#include "harness/check/describe.hpp"
#include "reports/escape.hpp"
#include "reports/html_parts.hpp"
#include "reports/night_parts.hpp"

namespace skidpad::reports {
namespace {

using check::Verdict;

constexpr std::size_t slowest_max = 12, missing_max = 100;

/// Each verdict has its own shape, so that the page can be read without colour.
std::string_view night_shape(Verdict verdict) {
  switch (verdict) {
    case Verdict::pass: return "✓";
    case Verdict::fail: return "✕";
    case Verdict::unknown: return "?";
    case Verdict::not_applicable: return "–";
  }
  return "";
}

std::string night_word(Verdict verdict) {
  return verdict == Verdict::not_applicable ? "not applicable" : std::string(check::name(verdict));
}

std::string night_chip(Verdict verdict, const std::string& more = "") {
  return "<span class=\"chip " + std::string(check::name(verdict)) + "\"><span aria-hidden=\"true\">" + std::string(night_shape(verdict)) +
         "</span> " + escape(night_word(verdict)) + more + "</span>";
}

std::string night_section(const std::string& id, const std::string& title, const std::string& lead, const std::string& body) {
  return "<section class=\"long\" id=\"" + id + "\"><h2>" + escape(title) + "</h2>" +
         (lead.empty() ? "" : "<p class=\"lead\">" + escape(lead) + "</p>") + body + "</section>\n";
}

/// Encodes a path for a link: folder names may contain characters that are separators in a URL.
std::string link_to(const std::string& directory) {
  constexpr char digits[] = "0123456789ABCDEF";
  std::string address;
  for (const unsigned char byte : directory) {
    const bool plain = (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z') || (byte >= '0' && byte <= '9') ||
                       std::string_view("-_./").find(static_cast<char>(byte)) != std::string_view::npos;
    if (plain) address += static_cast<char>(byte);
    else address += {'%', digits[byte >> 4], digits[byte & 15]};
  }
  return "./" + address + "/report.html";
}

std::string run_link(const NightRun& run, const std::string& text) {
  return run.directory.empty() ? escape(text) : "<a href=\"" + link_to(run.directory) + "\">" + escape(text) + "</a>";
}

std::string night_figure(const std::string& term, std::size_t value, const std::string& note = "") {
  return "<div><dt>" + escape(term) + "</dt><dd>" + std::to_string(value) + (note.empty() ? "" : "<small>" + escape(note) + "</small>") +
         "</dd></div>";
}

std::string night_list(const std::vector<std::string>& lines) {
  std::string items;
  for (const std::string& line : lines) items += "<li>" + escape(line) + "</li>";
  return items.empty() ? "" : "<ul>" + items + "</ul>";
}

std::string night_top(const NightPicture& picture) {
  const NightCounts counts = count(picture);
  const Verdict verdict = verdict_of(picture);
  double wall = 0;
  for (const NightCell& cell : picture.cells) {
    for (const NightRun& run : cell.runs) wall += run.wall_seconds.value_or(0);
  }
  std::string html = "<header class=\"top " + std::string(check::name(verdict)) + "\"><div class=\"verdict-row\"><span class=\"verdict\">" +
                     std::string(night_shape(verdict)) + " " + escape(night_word(verdict)) + "</span><h1>" + escape(picture.name) +
                     "</h1></div>";
  html += "<p class=\"hypothesis\">Begun " + escape(picture.started_at) + " with skidpad " + escape(picture.skidpad_version) +
          (picture.shard.empty() ? "" : ", part " + escape(picture.shard) + " of the night") + "</p>" +
          (picture.grade.empty()
               ? ""
               : "<p class=\"hypothesis\"><strong>" + escape(picture.cluster) + "</strong>: " + escape(picture.grade) + "</p>") +
          "<dl class=\"figures\">";
  html += night_figure("Runs", counts.runs, counts.runs > 0 ? seconds_text(wall) + " in all" : "") + night_figure("Fail", counts.fail) +
          night_figure("Unknown", counts.unknown) + night_figure("Pass", counts.pass);
  if (counts.not_applicable > 0) html += night_figure("Not applicable", counts.not_applicable);
  html += night_figure("Flakes", counts.flakes, counts.retries > 0 ? check::counted(counts.retries, "further attempt") : "");
  if (counts.spared > 0) html += night_figure("Spared", counts.spared, "another seed had decided");
  if (counts.missing > 0) html += night_figure("Not run", counts.missing, "listed below");
  return html + "</dl>" + night_list(picture.notes) + "</header>\n";
}

std::string missing_html(const NightPicture& picture) {
  const std::vector<std::string> lines = what_is_missing(picture, missing_max);
  return lines.empty() ? "" : night_section("missing", "What is missing", "The night cannot pass without it.", night_list(lines));
}

std::string changes_html(const NightPicture& picture) {
  if (!picture.before) return "";
  const std::string title = "New since " + *picture.before;
  if (picture.changes.empty()) {
    return night_section("new", title, "Since then, " + no_changes_text(picture) + ".", night_list(beside_the_verdicts(picture)));
  }
  std::string rows;
  for (const NightChange& change : picture.changes) {
    const NightCell& cell = picture.cells[change.cell];
    const NightRun* run = telling_run(cell);
    if (run == nullptr && !cell.runs.empty()) run = &cell.runs.front();
    rows += "<tr><td>" + night_chip(cell.verdict) + "<span class=\"claim\"> " + escape(title_of(change.kind)) +
            "</span></td><td class=\"wide\">" + (run == nullptr ? escape(cell.scenario) : run_link(*run, cell.scenario)) +
            "<div class=\"claim\">" + escape(title_of(cell.setting)) + "</div></td><td class=\"reason\">" +
            escape(text_of(picture, change)) + "</td></tr>";
  }
  return night_section("new", title, "",
                       night_list(beside_the_verdicts(picture)) +
                           "<div class=\"scroll\"><table class=\"cards\"><thead><tr><th>What</th><th>Scenario</th><th>Before and "
                           "now</th></tr></thead><tbody>" +
                           rows + "</tbody></table></div>");
}

std::string failures_html(const NightPicture& picture) {
  std::string rows;
  for (const NightCell* failed : cells_not_passed(picture)) {
    const NightCell& cell = *failed;
    const NightRun* run = telling_run(cell);
    rows +=
        "<tr><td>" + night_chip(cell.verdict) + "</td><td class=\"wide\">" + run_link(*run, cell.scenario) + "<div class=\"claim\">" +
        escape(title_of(cell.setting)) + "</div></td><td class=\"reason\">" + escape(why_not(cell)) + "<div class=\"claim\">" +
        escape(seeds_that(cell, cell.verdict)) + "</div>" +
        (run->repeat_command.empty() ? ""
                                     : "<details><summary>Repeat it</summary><code>" + escape(run->repeat_command) + "</code></details>") +
        "</td></tr>";
  }
  if (rows.empty()) return "";
  return night_section(
      "failures", "What did not pass", "",
      "<div class=\"scroll\"><table class=\"cards\"><thead><tr><th>Verdict</th><th>Scenario</th><th>Why</th></tr></thead><tbody>" + rows +
          "</tbody></table></div>");
}

/// Rows of a table, those that failed first.
class RowsByVerdict {
 public:
  std::string& like(Verdict verdict) { return rows_[urgency_of(verdict)]; }
  std::string all() const { return rows_[2] + rows_[1] + rows_[0]; }

 private:
  std::string rows_[3];
};

/// The settings as columns, with a row of headings for each part in which they differ.
struct Columns {
  std::vector<NightSetting> settings;
  std::vector<std::string NightSetting::*> parts;
};

Columns columns_of(const NightPicture& picture) {
  std::set<NightSetting> settings;
  for (const NightCell& cell : picture.cells) settings.insert(cell.setting);
  Columns columns{{settings.begin(), settings.end()}, {}};
  for (const auto part : {&NightSetting::release, &NightSetting::topology, &NightSetting::driver, &NightSetting::profile}) {
    const bool differs = std::any_of(settings.begin(), settings.end(),
                                     [&](const NightSetting& setting) { return setting.*part != (*settings.begin()).*part; });
    if (differs) columns.parts.push_back(part);
  }
  if (columns.parts.empty()) columns.parts.push_back(&NightSetting::release);
  return columns;
}

std::string field_html(const NightCell* cell) {
  if (cell == nullptr) return "<td class=\"none\"></td>";
  if (!cell->is_known()) return "<td class=\"none\" title=\"not run\">…</td>";
  std::size_t same = 0, flakes = 0;
  for (const NightRun& run : cell->runs) {
    same += run.verdict == cell->verdict;
    flakes += run.is_flake;
  }
  std::string hint = title_of(cell->setting) + "\n" +
                     (cell->verdict == Verdict::pass ? check::counted(cell->runs.size(), "seed") + " passed" : why_not(*cell));
  if (flakes > 0) hint += "\n" + check::counted(flakes, "flake");
  std::string html = "<td class=\"" + std::string(check::name(cell->verdict)) + "\"><a href=\"#runs\" data-find=\"" +
                     escape(cell->scenario + " " + title_of(cell->setting)) + "\" title=\"" + escape(hint) + "\">" +
                     std::string(night_shape(cell->verdict)) + "<span class=\"sr\"> " + escape(night_word(cell->verdict)) + "</span>";
  const std::size_t seeds = cell->runs.size() + cell->not_run.size();
  if (seeds > 1 && cell->verdict != Verdict::not_applicable) {
    html += " <small>" + std::to_string(same) + "/" + std::to_string(seeds) + "</small>";
  }
  if (flakes > 0) html += " <small class=\"flake\">≈<span class=\"sr\"> flake</span></small>";
  return html + "</a></td>";
}

std::string matrix_html(const NightPicture& picture) {
  const Columns columns = columns_of(picture);
  std::map<std::string, std::map<NightSetting, const NightCell*>> rows;
  for (const NightCell& cell : picture.cells) rows[cell.scenario][cell.setting] = &cell;
  std::string head;
  for (const auto part : columns.parts) {
    head += "<tr><th></th>";
    for (std::size_t i = 0; i < columns.settings.size();) {
      std::size_t end = i + 1;
      const bool is_last = part == columns.parts.back();
      const auto equal_so_far = [&](const NightSetting& one, const NightSetting& other) {
        return std::all_of(columns.parts.begin(), std::find(columns.parts.begin(), columns.parts.end(), part) + 1,
                           [&](const auto each) { return one.*each == other.*each; });
      };
      while (!is_last && end < columns.settings.size() && equal_so_far(columns.settings[i], columns.settings[end])) ++end;
      const std::string text = columns.settings[i].*part;
      head += "<th scope=\"col\"" + (end - i > 1 ? " colspan=\"" + std::to_string(end - i) + "\"" : std::string()) + ">" +
              escape(text.empty() ? "its own" : text) + "</th>";
      i = end;
    }
    head += "</tr>";
  }
  RowsByVerdict sorted;
  for (const auto& [scenario, fields] : rows) {
    Verdict worst = Verdict::not_applicable;
    for (const auto& [setting, cell] : fields) worst = check::combine(worst, cell->verdict);
    std::string& body = sorted.like(worst);
    body += "<tr data-verdict=\"" + std::string(check::name(worst)) + "\"><th scope=\"row\">" + escape(scenario) + "</th>";
    for (const NightSetting& setting : columns.settings) {
      const auto found = fields.find(setting);
      body += field_html(found == fields.end() ? nullptr : found->second);
    }
    body += "</tr>";
  }
  return night_section(
      "matrix", "Matrix of verdicts",
      "A number says how many seeds showed the verdict; ≈ marks flakes. A click lists the runs behind a field.",
      "<div class=\"scroll\"><table class=\"matrix\"><thead>" + head + "</thead><tbody>" + sorted.all() + "</tbody></table></div>");
}

std::string slowest_html(const NightPicture& picture) {
  std::string rows;
  for (const auto& [cell, run] : slowest_recoveries(picture, slowest_max)) {
    const double limit = run->recovery_limit_seconds.value_or(0);
    const int share = limit > 0 ? static_cast<int>(std::min(100.0, *run->recovery_seconds / limit * 100)) : 0;
    rows += "<tr><td class=\"wide\">" + run_link(*run, cell->scenario) + "<div class=\"claim\">" +
            escape(title_of(cell->setting) + ", seed " + std::to_string(run->seed)) + "</div></td><td class=\"number recovery\">" +
            escape(seconds_text(*run->recovery_seconds)) + "</td><td class=\"number limit\">" +
            (limit > 0 ? escape(seconds_text(limit)) : "") + "</td><td class=\"share\">" +
            (limit > 0 ? "<meter min=\"0\" max=\"100\" high=\"90\" optimum=\"0\" value=\"" + std::to_string(share) + "\"></meter> " +
                             std::to_string(share) + "%"
                       : "") +
            "</td></tr>";
  }
  if (rows.empty()) return "";
  return night_section("slowest", "Slowest recoveries", "Those nearest to their limit, one of each scenario.",
                       "<div class=\"scroll\"><table class=\"cards\"><thead><tr><th>Scenario</th><th class=\"number\">Recovered in</th><th "
                       "class=\"number\">Limit</th><th>Part of it</th></tr></thead><tbody>" +
                           rows + "</tbody></table></div>");
}

std::string flakes_html(const NightPicture& picture) {
  std::string rows;
  for (const auto& [cell, run] : flakes_of(picture)) {
    rows += "<tr><td class=\"wide\">" + run_link(*run, cell->scenario) + "<div class=\"claim\">" +
            escape(title_of(cell->setting) + ", seed " + std::to_string(run->seed)) + "</div></td><td class=\"number attempts\">" +
            std::to_string(run->attempts) + "</td><td class=\"reason\">" + escape(run->other_reason) + "</td></tr>";
  }
  if (rows.empty()) return "";
  return night_section("flakes", "Flakes", "They passed only after a retry.",
                       "<div class=\"scroll\"><table class=\"cards\"><thead><tr><th>Scenario</th><th "
                       "class=\"number\">Attempts</th><th>What was wrong before</th></tr></thead><tbody>" +
                           rows + "</tbody></table></div>");
}

std::string runs_html(const NightPicture& picture) {
  RowsByVerdict rows;
  for (const NightCell& cell : picture.cells) {
    const std::string setting = escape(title_of(cell.setting)), scenario = escape(cell.scenario);
    for (const NightRun& run : cell.runs) {
      rows.like(run.verdict) += "<tr data-verdict=\"" + std::string(check::name(run.verdict)) + "\"><td>" +
                                night_chip(run.verdict, run.is_flake ? " ≈" : "") + "</td><td class=\"wide\">" +
                                run_link(run, cell.scenario) + "</td><td>" + setting + "</td><td class=\"number seed\">" +
                                std::to_string(run.seed) + "</td><td class=\"number recovery\">" +
                                (run.recovery_seconds ? escape(seconds_text(*run.recovery_seconds)) : "") + "</td><td class=\"reason\">" +
                                escape(run.reason) + "</td></tr>\n";
    }
  }
  const std::string controls =
      R"html(<div class="controls" hidden><label>Find <input id="find" type="search" placeholder="node-loss v1.32" autocomplete="off"></label>
<label><input type="checkbox" value="fail" checked> fail</label><label><input type="checkbox" value="unknown" checked> unknown</label><label><input type="checkbox" value="pass" checked> pass</label><label><input type="checkbox" value="not_applicable" checked> not applicable</label><output id="shown"></output></div>)html";
  return night_section(
      "runs", "All runs", "",
      controls +
          "<div class=\"scroll\"><table class=\"runs cards\"><thead><tr><th>Verdict</th><th>Scenario</th><th>Setting</th><th "
          "class=\"number\">Seed</th><th class=\"number\">Recovered in</th><th>Why</th></tr></thead><tbody id=\"all\">" +
          rows.all() + "</tbody></table></div>");
}

constexpr char night_style[] = R"css(
main{max-width:1320px}table.matrix{width:auto;border-collapse:separate;border-spacing:3px}table.matrix th{border:0;padding:2px 8px;text-align:center}table.matrix tbody th{text-align:left;color:var(--ink);font-size:13.5px;font-weight:500;position:sticky;left:0;background:var(--paper)}
table.matrix td{padding:0;border:0;border-radius:6px;background:var(--verdict-wash);text-align:center;min-width:58px}table.matrix td.none{background:var(--wash);color:var(--faint)}
table.matrix td a{display:block;padding:4px 8px;color:var(--verdict);font-weight:700;text-decoration:none;white-space:nowrap}table.matrix td a:hover{text-decoration:underline}table.matrix small{font-weight:500;font-size:11.5px}.flake{color:var(--unknown)}
table.runs td{font-size:13px}@media (min-width:641px){table.runs td{padding:4px 12px 4px 0}table.runs td:nth-child(3){white-space:nowrap}}td.share{white-space:nowrap}meter{width:110px;height:12px;vertical-align:middle}.controls{display:flex;flex-wrap:wrap;gap:6px 16px;align-items:center;margin:8px 0 12px;font-size:13.5px}.controls[hidden]{display:none}
.controls input[type=search]{font:inherit;padding:4px 8px;border:1px solid var(--line);border-radius:7px;background:var(--paper);color:var(--ink);min-width:260px}output{color:var(--soft)}details code{display:block;white-space:pre-wrap;overflow-wrap:anywhere;margin-top:4px}
)css";

constexpr char night_script[] = R"js(
(function(){
  var find=document.getElementById('find'),shown=document.getElementById('shown'),controls=document.querySelector('.controls');
  var boxes=Array.from(controls.querySelectorAll('input[type=checkbox]')),texts=null,rows=Array.from(document.getElementById('all').rows),names=rows.map(function(r){return r.cells[1].textContent.trim().toLowerCase();});
  function show(){
    texts=texts||rows.map(function(r){return [1,2,3,5].map(function(i){return r.cells[i].textContent;}).join(' ').toLowerCase();});
    var words=find.value.toLowerCase().split(/[\s,]+/).filter(Boolean),on={},count=0;
    boxes.forEach(function(b){on[b.value]=b.checked;});
    rows.forEach(function(r,i){var fits=on[r.dataset.verdict]&&words.every(function(w){return names.indexOf(w)>=0?names[i]===w:texts[i].indexOf(w)>=0;});r.hidden=!fits;count+=fits;});
    shown.textContent=count+' of '+rows.length;
  }
  controls.hidden=false;shown.textContent=rows.length+' of '+rows.length;
  find.addEventListener('input',show);boxes.forEach(function(b){b.addEventListener('change',show);});
  document.addEventListener('click',function(e){var a=e.target.closest('a[data-find]');if(!a)return;find.value=a.dataset.find;boxes.forEach(function(b){b.checked=true;});show();});
  document.documentElement.dataset.ready=Math.round(performance.now());
})();
)js";

}  // namespace

std::string night_html(const NightPicture& picture) {
  std::string html =
      page_head(night_word(verdict_of(picture)) + ": " + picture.name + ", " + picture.started_at, night_style, Scripts::in_page);
  html += night_top(picture) + failures_html(picture) + missing_html(picture) + changes_html(picture) + matrix_html(picture) +
          flakes_html(picture) + slowest_html(picture) + runs_html(picture);
  return html + "</main>\n<script>" + night_script + "</script>\n</body>\n</html>\n";
}

}  // namespace skidpad::reports
