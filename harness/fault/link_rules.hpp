/// @file link_rules.hpp
/// The rules of all faults that are on links at the same time. A packet meets one after the other: delays add up, each chance is drawn by itself,
/// and the lowest rate holds.
/// Promise: taking one fault's rules away leaves those of the others in force.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/client/machines/link_rule.hpp"

namespace skidpad::fault {

class LinkRules {
 public:
  using Changes = std::vector<client::machines::LinkChange>;
  /// What the links become once `fault` puts this rule on them; a healthy rule takes its rule away.
  Changes change(std::string_view fault, const std::vector<client::machines::LinkName>& links, const client::machines::LinkRule& rule);
  /// The sum of all rules on it.
  client::machines::LinkRule rule_on(const client::machines::LinkName& link) const;
  /// Another fault that makes packets on this link fare the same with and without this one: by a cut, a certain loss or a lower rate. "" if there is none.
  std::string hidden_by(std::string_view fault, const client::machines::LinkName& link) const;

 private:
  std::map<client::machines::LinkName, std::map<std::string, client::machines::LinkRule, std::less<>>> rules_;  ///< by link and fault
};

}  // namespace skidpad::fault
