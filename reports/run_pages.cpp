#include "reports/run_pages.hpp"

#include <algorithm>
#include <span>

#include "harness/check/describe.hpp"
#include "harness/check/judge.hpp"
#include "harness/runtime/http/http.hpp"
#include "reports/escape.hpp"
#include "reports/html_parts.hpp"

namespace skidpad::reports {
namespace {

constexpr std::size_t runs_shown_max = 300, nights_shown_max = 10;

constexpr char pages_style[] = R"css(
nav{display:flex;gap:16px;margin:0 0 14px;font-size:14px}.running{--verdict:var(--accent);--verdict-wash:var(--fill-2)}#lost{position:fixed;bottom:0;left:0;right:0;margin:0;padding:8px 20px;background:var(--fail-wash);color:var(--fail);text-align:center}
.events td{padding:3px 14px 3px 0;font-size:13px}
)css";

/// Fetches the page again and replaces its content, keeping the reader's position. Waits ten times as long as the request took, because the
/// runs need the machine more.
constexpr char follow_script[] = R"js(
(function(){var lost=document.getElementById('lost');
function show(text){var d=new DOMParser().parseFromString(text,'text/html'),n=d.querySelector('main'),o=document.querySelector('main');
if(n&&n.innerHTML!==o.innerHTML){document.title=d.title;o.replaceWith(document.adoptNode(n));}}
function turn(){var begun=Date.now();function rest(){setTimeout(turn,Math.max(2000,10*(Date.now()-begun)));}
if(document.hidden)return rest();
fetch(location.href,{cache:'no-store'}).then(function(r){return r.text()}).then(function(t){lost.hidden=true;show(t);},function(){lost.hidden=false;}).then(rest,rest);}
setTimeout(turn,2000);})();
)js";

std::string page(const std::string& title, const std::string& content) {
  return "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width, "
         "initial-scale=1\">\n<title>" +
         escape(title) + "</title>\n<style>" + page_style() + pages_style +
         "</style>\n</head>\n<body>\n<main>\n<nav><a href=\"/\">Runs</a><a href=\"/trend\">Trend</a><a href=\"/files/\">Files</a><a "
         "href=\"/metrics\">Metrics</a></nav>\n" +
         content + "</main>\n<p id=\"lost\" hidden>skidpad serve does not answer any more; what you see is the last state.</p>\n<script>" +
         follow_script + "</script>\n</body>\n</html>\n";
}

std::string chip(const ListedRun& run) {
  const std::string style = run.is_running ? "running" : run.verdict.empty() ? "not_applicable" : run.verdict;
  const std::string word = run.is_running          ? "▶ " + (run.phase.empty() ? "begins" : run.phase)
                           : run.verdict.empty()   ? "broken off"
                           : run.verdict == "pass" ? "✓ pass"
                           : run.verdict == "fail" ? "✕ fail"
                                                   : run.verdict;
  return "<span class=\"chip " + escape(style) + "\">" + escape(word) + "</span>";
}

std::string time_text(runtime::WallTime time) {
  std::string text = runtime::format_rfc3339(time).substr(0, 16);
  text[10] = ' ';
  return text;
}

std::string row_of(const ListedRun& run) {
  const std::string link = encoded_path(run.path);
  return "<tr><td>" + chip(run) + "</td><td class=\"wide\"><a href=\"/runs/" + link + "/\">" + escape(run.scenario) +
         "</a><div class=\"claim\">" + escape(run.path) + "</div></td><td>" + escape(run.release) + "</td><td>" + escape(run.driver) +
         "</td><td class=\"number seed\">" + std::to_string(run.seed) + "</td><td class=\"number recovery\">" +
         (run.recovery_seconds ? escape(check::describe(runtime::from_seconds(*run.recovery_seconds))) : "") + "</td><td>" +
         time_text(run.begun) + "</td><td><a href=\"/files/" + link + "/\">files</a></td></tr>";
}

/// Formats a time for people; leaves a folder's name as it is.
std::string night_name(const std::string& name) {
  runtime::WallTime time;
  return runtime::parse_rfc3339(name, time) ? time_text(time) : name;
}

std::string nights_table(const std::vector<ListedNight>& nights) {
  std::string rows;
  for (const ListedNight& night : std::span(nights).first(std::min(nights.size(), nights_shown_max))) {
    const std::string target =
        "/files/" + encoded_path(night.path) + (night.path.empty() ? "" : "/") + (night.has_page ? "index.html" : "");
    rows += "<tr><td>" + (night.verdict.empty() ? "" : chip({.verdict = night.verdict}) + " ") + "<a href=\"" + target + "\">" +
            escape(night_name(night.name)) + "</a> " + escape(night.path) +
            (night.missing.empty() ? "" : "<div class=\"claim\">" + escape(check::listed(night.missing, 3)) + "</div>") +
            "</td><td class=\"number\">" + std::to_string(night.runs) + "</td><td class=\"number\">" + std::to_string(night.failed) +
            "</td></tr>";
  }
  return "<section><h2>Nights</h2><table><thead><tr><th>Night (UTC)</th><th class=\"number\">Runs</th><th class=\"number\">Not "
         "passed</th></tr></thead><tbody>" +
         rows + "</tbody></table>" +
         (nights.size() > nights_shown_max ? "<p class=\"lead\">and " + std::to_string(nights.size() - nights_shown_max) +
                                                 " older ones, which are below Files, and in the <a href=\"/trend\">trend</a></p>"
                                           : "") +
         "</section>\n";
}

std::string runs_table(const std::string& title, const std::string& rows) {
  return "<section class=\"long\"><h2>" + title +
         "</h2><div class=\"scroll\"><table class=\"cards\"><thead><tr><th>Verdict</th><th>Scenario</th><th>Release</th><th>Driver</th><th "
         "class=\"number\">Seed</th><th class=\"number\">Recovery</th><th>Begun (UTC)</th><th></th></tr></thead><tbody>" +
         rows + "</tbody></table></div>";
}

bool has_not_passed(const ListedRun& run) { return !run.is_running && run.verdict != "pass" && run.verdict != "not_applicable"; }

/// Lists only the first runs, up to a limit; "" if there are none.
std::string runs_section(const std::string& title, const std::vector<const ListedRun*>& runs) {
  if (runs.empty()) return "";
  std::string rows;
  for (const ListedRun* run : std::span(runs).first(std::min(runs.size(), runs_shown_max))) rows += row_of(*run);
  return runs_table(title, rows) +
         (runs.size() > runs_shown_max
              ? "<p class=\"lead\">and " + std::to_string(runs.size() - runs_shown_max) + " more, which are below Files</p>"
              : "") +
         "</section>\n";
}

/// What people want to know of an event: its message, or else its plain fields.
std::string told(const Json& fields) {
  if (const std::string message = runtime::text_at(fields, {"message"}); !message.empty()) {
    return runtime::text_at(fields, {"reason"}) + ": " + message;
  }
  std::string text;
  for (const auto& [name, value] : fields.items()) {
    if (value.is_structured() || value.is_null()) continue;
    text += (text.empty() ? "" : ", ") + name + " " + (value.is_string() ? value.get<std::string>() : value.dump());
  }
  return text;
}

}  // namespace

std::string encoded_path(std::string_view path) {
  std::string encoded;
  while (true) {
    const std::size_t slash = std::min(path.find('/'), path.size());
    encoded += runtime::percent_encode(path.substr(0, slash));
    if (slash == path.size()) return encoded;
    encoded += '/';
    path.remove_prefix(slash + 1);
  }
}

std::string run_list_html(const RunList& list) {
  std::size_t running = 0;
  for (const ListedRun& run : list.runs) running += run.is_running ? 1 : 0;
  std::string html = "<header class=\"top " + std::string(running > 0 ? "running" : "not_applicable") + "\"><h1>" + escape(list.folder) +
                     "</h1><p class=\"summary\" style=\"margin-top:8px\">" + check::counted(list.runs.size(), "run") +
                     (running > 0 ? ", " + std::to_string(running) + " of them now" : "") + ".</p></header>\n";
  std::vector<const ListedRun*> not_passed, now, others;
  for (const ListedRun& run : list.runs) {
    if (has_not_passed(run)) not_passed.push_back(&run);
    else (run.is_running ? now : others).push_back(&run);
  }
  std::stable_partition(not_passed.begin(), not_passed.end(), [](const ListedRun* run) { return run->verdict == "fail"; });
  html += runs_section("What did not pass", not_passed) + runs_section("Now", now);
  if (!list.nights.empty()) html += nights_table(list.nights);
  if (list.runs.empty()) {
    html +=
        "<section><p class=\"lead\">No runs yet. <code>skidpad run</code> leaves them in <code>run/</code>, unless told otherwise by "
        "<code>--out</code>.</p></section>\n";
  }
  return page("skidpad: " + list.folder, html + runs_section(not_passed.empty() && now.empty() ? "Runs" : "Other runs", others));
}

std::string live_run_html(const history::RunRecord& record, const std::string& path) {
  const history::Header& header = record.header;
  std::string phase = "begins", events;
  for (const history::Event& event : record.events) {
    if (event.kind == history::event_kind::phase) phase = event.subject;
  }
  constexpr std::size_t events_shown_max = 25;
  std::size_t shown = 0;
  for (auto event = record.events.rbegin(); event != record.events.rend() && shown < events_shown_max; ++event, ++shown) {
    events += "<tr><td class=\"number\">" + escape(check::describe(event->time)) + "</td><td>" + escape(event->kind) + "</td><td>" +
              escape(event->subject) + "</td><td class=\"reason\">" + escape(told(event->fields).substr(0, 300)) + "</td></tr>";
  }
  const std::string title = header.scenario + " on " + header.driver + ", seed " + std::to_string(header.seed);
  std::string html = "<header class=\"top running\"><div class=\"verdict-row\"><span class=\"verdict\">▶ " + escape(phase) + "</span><h1>" +
                     escape(title) + "</h1></div><p class=\"hypothesis\">" + escape(header.hypothesis) + "</p></header>\n";
  if (!record.events.empty()) {
    html += "<section><h2>So far</h2><div class=\"scroll\">" + timeline_svg(record, check::judge(record)) + "</div></section>\n";
  }
  html += "<section class=\"long\"><h2>Newest events</h2><table class=\"events\"><tbody>" + events +
          "</tbody></table><p class=\"lead\"><a href=\"/files/" + encoded_path(path) +
          "/\">All files</a>. The report takes this page's place when the run has ended.</p></section>\n";
  return page("▶ " + title, html);
}

std::string file_list_html(const std::string& path, const std::vector<ListedFile>& files) {
  std::string rows;
  for (const ListedFile& file : files) {
    const bool is_folder = file.name.ends_with('/');
    rows += "<tr><td><a href=\"" + escape(encoded_path(file.name)) + "\">" + escape(file.name) + "</a></td><td class=\"number\">" +
            (is_folder ? "" : std::to_string((file.size + 1023) / 1024) + " KiB") + "</td></tr>";
  }
  return page("/" + path, "<section class=\"long\"><h2>/" + escape(path) + "</h2><table><tbody>" +
                              (path.empty() ? "" : "<tr><td><a href=\"../\">../</a></td><td></td></tr>") + rows +
                              "</tbody></table></section>\n");
}

}  // namespace skidpad::reports
