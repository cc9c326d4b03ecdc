#include "harness/scenario/probes/probe_fields.hpp"

#include <re2/re2.h>

namespace skidpad::scenario::probe_keys {
namespace {

template <const char* Pattern>
bool fits(std::string_view text) {
  static const RE2 compiled(Pattern);
  return RE2::FullMatch(re2::StringPiece(text.data(), text.size()), compiled);
}

template <const char* Pattern>
TextRule rule_of(std::string_view expected) {
  return {Pattern, fits<Pattern>, expected};
}

}  // namespace

TextRule any_text() {
  return {.pattern = "^", .matches = [](std::string_view) { return true; }, .expected = "text", .verbatim = true};
}

TextRule one_line() {
  static constexpr char pattern[] = R"(^[^\x00-\x1f]+$)";
  return rule_of<pattern>("one line of text");
}

TextRule url_path() {
  static constexpr char pattern[] = R"(^/[-A-Za-z0-9._~/%?=&:,;+@!$'()*\[\]]*$)";
  return rule_of<pattern>("a path of a URL, such as /healthz");
}

TextRule host_name() {
  static constexpr char pattern[] = "^[A-Za-z0-9_][-A-Za-z0-9_.]{0,253}$";
  return rule_of<pattern>("a name of letters, digits, hyphens and dots");
}

TextRule port() {
  static constexpr char pattern[] = "^[a-z0-9][-a-z0-9]{0,62}$";
  TextRule rule = rule_of<pattern>("a number from 1 to 65535, or the name of a port");
  rule.verbatim = true;
  return rule;
}

TextRule method() {
  static constexpr char pattern[] = "^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)$";
  return rule_of<pattern>("one of GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS");
}

TextRule header_name() {
  static constexpr char pattern[] = "^[A-Za-z][-A-Za-z0-9_.]*$";
  return rule_of<pattern>("the name of a header, such as Accept");
}

TextRule variable_name() {
  static constexpr char pattern[] = "^[A-Za-z_][A-Za-z0-9_]*$";
  return rule_of<pattern>("the name of an environment variable, such as API_TOKEN");
}

}  // namespace skidpad::scenario::probe_keys
