#include "reports/subject_table.hpp"

#include "reports/escape.hpp"

namespace skidpad::reports {
namespace {

using SubjectCells = std::array<std::string, 5>;

SubjectCells subject_cells(const check::SubjectResult& row) {
  std::string recovered = row.is_healthy ? "-" : "no";
  if (row.recovery_time) recovered = "after " + check::describe(*row.recovery_time);
  const std::string lowest = std::to_string(row.lowest) + " of " + std::to_string(row.wanted);
  const std::string down = row.down.empty() ? "-" : check::describe(check::total_of(row.down));
  return {printable(check::subject_title(row.id)), lowest, down, recovered, row.evidence};
}

}  // namespace

std::string subject_table_text(const check::Judgement& judgement, std::size_t rows_max) {
  const auto& subjects = judgement.subjects;
  if (subjects.empty()) return "";
  std::vector<SubjectCells> rows{{"SUBJECT", "LOWEST", "DOWN", "RECOVERED", "EVIDENCE"}};
  for (const check::SubjectResult& one : subjects) {
    if (rows.size() < rows_max || &one == &subjects.back()) rows.push_back(subject_cells(one));
  }
  for (std::size_t column = 0; column + 1 < rows.front().size(); ++column) {
    std::size_t width = 0;
    for (const SubjectCells& row : rows) width = std::max(width, row[column].size());
    for (SubjectCells& row : rows) row[column].resize(width + 3, ' ');
  }
  std::string text;
  for (const SubjectCells& row : rows) {
    for (const std::string& cell : row) text += cell;
    text += "\n";
  }
  const std::size_t more = subjects.size() + 1 - rows.size();
  return more == 0 ? text : text + "and " + std::to_string(more) + " more; --verbose lists all\n";
}

std::string subject_table_html(const check::Judgement& judgement) {
  std::string html = "<div class=\"scroll\"><table><thead><tr>";
  for (const std::string head : {"Subject", "Lowest", "Down", "Recovered", "Evidence"}) html += "<th scope=\"col\">" + head + "</th>";
  html += "</tr></thead><tbody>";
  for (const check::SubjectResult& row : judgement.subjects) {
    std::string mark = row.has_failed ? " <span class=\"chip fail\">Fail</span>" : "";
    html += "<tr>";
    for (const std::string& cell : subject_cells(row)) html += "<td>" + escape(cell) + std::exchange(mark, "") + "</td>";
    html += "</tr>";
  }
  return html + "</tbody></table></div>";
}

std::vector<Excerpt> restart_excerpts(const check::Judgement& judgement, const Presentation& presentation) {
  constexpr std::ptrdiff_t lines_max = 5;
  std::vector<Excerpt> excerpts;
  for (const check::SubjectResult& row : judgement.subjects) {
    for (const check::Restarts& restarts : row.restarts) {
      excerpts.push_back({check::subject_title(row.id) + ": " + restarts.text, {}});
      const auto log = std::ranges::find(presentation.controller_logs, "controller-logs/" + restarts.log, &ProgramLog::file);
      if (log == presentation.controller_logs.end()) continue;
      excerpts.back().title += "; its log is " + (presentation.directory.empty() ? "" : presentation.directory + "/") + log->file;
      excerpts.back().lines.assign(log->lines.end() - std::min(lines_max, std::ssize(log->lines)), log->lines.end());
    }
  }
  return excerpts;
}

}  // namespace skidpad::reports
