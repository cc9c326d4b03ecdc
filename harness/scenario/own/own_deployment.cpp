#include "harness/scenario/own/own_deployment.hpp"

#include <re2/re2.h>

namespace skidpad::scenario {

language::TextRule own_name_rule() {
  static constexpr char pattern[] = "^[a-z](?:[-_a-z0-9]{0,61}[a-z0-9])?$";
  static const RE2 compiled(pattern);
  return {pattern, [](std::string_view text) { return RE2::FullMatch(std::string(text), compiled); },
          "a name of at most 63 lower-case letters, digits, - and _, such as my-operator"};
}

language::TextRule namespaced_name_rule() {
  static constexpr char pattern[] = "^[a-z0-9][-a-z0-9]{0,62}/[a-z0-9][-.a-z0-9]{0,252}$";
  static const RE2 compiled(pattern);
  return {pattern, [](std::string_view text) { return RE2::FullMatch(std::string(text), compiled); },
          "NAMESPACE/NAME, such as my-system/controller-manager"};
}

language::TextRule lease_rule() {
  static constexpr char pattern[] = "^(none|[a-z0-9][-a-z0-9]{0,62}/[a-z0-9][-.a-z0-9]{0,252})$";
  static const RE2 compiled(pattern);
  return {pattern, [](std::string_view text) { return RE2::FullMatch(std::string(text), compiled); },
          "NAMESPACE/NAME, such as my-system/controller-manager, or none"};
}

}  // namespace skidpad::scenario
