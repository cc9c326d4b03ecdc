// The beginning that all stored pages share.
#include "reports/escape.hpp"
#include "reports/html_parts.hpp"

namespace skidpad::reports {

std::string page_head(const std::string& title, std::string_view more_style, Scripts scripts) {
  std::string html =
      "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width, "
      "initial-scale=1\">\n";
  html += R"(<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; )";
  if (scripts == Scripts::in_page) html += "script-src 'unsafe-inline'; ";
  html += "base-uri 'none'; form-action 'none'\">\n<title>" + escape(title) + "</title>\n";
  return html + "<style>" + page_style() + std::string(more_style) + "</style>\n</head>\n<body>\n<main>\n";
}

}  // namespace skidpad::reports
