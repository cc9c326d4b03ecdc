#include "harness/language/rules.hpp"

#include <algorithm>

namespace skidpad::language {
namespace {

bool lower_case(char c) { return c >= 'a' && c <= 'z'; }
bool upper_case(char c) { return c >= 'A' && c <= 'Z'; }
bool decimal(char c) { return c >= '0' && c <= '9'; }

}  // namespace

TextRule name_rule() {
  return {"^[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?$", [](std::string_view text) {
    return !text.empty() && text.size() <= 63 && lower_case(text.front()) && text.back() != '-' &&
           std::all_of(text.begin(), text.end(), [](char c) { return lower_case(c) || decimal(c) || c == '-'; });
  }, "a name of lower-case letters, digits and hyphens that begins with a letter, such as node-loss"};
}

TextRule fault_name_rule() {
  return {"^[a-z][a-z0-9_]{0,39}$", [](std::string_view text) {
    return !text.empty() && text.size() <= 40 && lower_case(text.front()) &&
           std::all_of(text.begin(), text.end(), [](char c) { return lower_case(c) || decimal(c) || c == '_'; });
  }, "a name of lower-case letters, digits and underscores that begins with a letter, such as first_loss"};
}

TextRule path_rule() {
  return {"^/[-A-Za-z0-9._~/%?=&]{0,199}$", [](std::string_view text) {
    return text.size() <= 200 && text.starts_with('/') && std::all_of(text.begin(), text.end(), [](char c) {
      return lower_case(c) || upper_case(c) || decimal(c) || std::string_view("-._~/%?=&").find(c) != std::string_view::npos;
    });
  }, "a path of a URL, such as /healthz"};
}

TextRule etcd_version_rule() {
  return {"^([0-9]{1,2}\\.[0-9]{1,2}\\.[0-9]{1,3}|next|missing|first)$", [](std::string_view text) {
    if (text == etcd_version_next || text == etcd_version_missing || text == etcd_version_first) return true;
    std::size_t part = 0;
    for (const std::size_t digits_max : {2, 2, 3}) {
      std::size_t digits = 0;
      while (digits < text.size() && decimal(text[digits])) ++digits;
      if (digits == 0 || digits > digits_max) return false;
      text.remove_prefix(digits);
      if (++part < 3 && !text.starts_with('.')) return false;
      if (part < 3) text.remove_prefix(1);
    }
    return text.empty();
  }, "a version of etcd, such as 3.4.23, or next or first"};
}

TextRule object_rule() {
  return {"^[A-Z][A-Za-z0-9]{0,62}$", [](std::string_view text) {
    return !text.empty() && text.size() <= 63 && upper_case(text.front()) &&
           std::all_of(text.begin(), text.end(), [](char c) { return lower_case(c) || upper_case(c) || decimal(c); });
  }, "a kind of Kubernetes object, such as Node"};
}

}  // namespace skidpad::language
