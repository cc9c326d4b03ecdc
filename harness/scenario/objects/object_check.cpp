#include "harness/scenario/objects/object_check.hpp"

#include "harness/client/cel/text_patterns.hpp"

namespace skidpad::scenario::object_rules {
namespace {

template <const char* pattern>
language::TextRule by_pattern(std::string_view expected) {
  return {pattern, [](std::string_view text) { return client::cel::is_full_match(std::string(text), pattern); }, expected};
}

constexpr char kind_pattern[] = "^[A-Za-z][A-Za-z0-9.-]{0,316}$";
constexpr char api_version_pattern[] = "^([a-z0-9][a-z0-9.-]*/)?[a-z][a-z0-9-]*$";
constexpr char namespace_pattern[] = "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$";
constexpr char name_pattern[] = "^[A-Za-z0-9][A-Za-z0-9_.:@-]{0,252}$";
constexpr char condition_pattern[] = "^[A-Za-z0-9][A-Za-z0-9_./-]*(=([Tt]rue|[Ff]alse|[Uu]nknown))?$";
constexpr char limited_pattern[] = "^([a-z]([-a-z0-9]{0,61}[a-z0-9])?|[A-Z][A-Za-z0-9]*(/[a-z0-9][a-z0-9.-]*){1,2})$";
constexpr char line_pattern[] = "^.+$";
constexpr char text_pattern[] = "^[\\s\\S]+$";

}  // namespace

language::TextRule kind() { return by_pattern<kind_pattern>("a kind such as StatefulSet, sts or StatefulSet.apps"); }
language::TextRule api_version() { return by_pattern<api_version_pattern>("an API version such as v1 or apps/v1"); }
language::TextRule namespace_name() { return by_pattern<namespace_pattern>("the name of a namespace"); }
language::TextRule name() { return by_pattern<name_pattern>("the name of an object, without its namespace"); }
language::TextRule selector() { return by_pattern<line_pattern>("a label selector such as \"app=db\""); }
language::TextRule condition() { return by_pattern<condition_pattern>("a condition such as Available or Degraded=False"); }
language::TextRule cel() { return by_pattern<text_pattern>("a CEL expression such as \"self.status.phase == 'Running'\""); }
language::TextRule probe_or_subject() { return by_pattern<limited_pattern>("the name of a probe, or a subject such as StatefulSet/db"); }
language::TextRule file() { return by_pattern<line_pattern>("the path of a file"); }

}  // namespace skidpad::scenario::object_rules
