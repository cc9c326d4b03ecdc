/// @file rule_tally.hpp
/// Whether a rule holds, kept up to date with one test for each change of an object.
/// Promise: a rule that finds no object holds only if it has nothing but an upper limit; an error in a test never helps it to hold.
#pragma once

#include "harness/scenario/objects/object_rule.hpp"

namespace skidpad::scenario {

/// An object that keeps a rule from holding.
struct Culprit {
  client::ResourceType type;
  client::ObjectPointer object;  ///< only its kind and name if it is missing
  std::string summary;           ///< "StatefulSet shop/db (1 of 2 ready)"
};

struct Holding {
  bool known = true;  ///< false: the objects cannot be read, and it does not hold
  bool holds = true;
  bool matches_nothing = false;  ///< why it does not hold
  std::string observed;
  std::vector<Culprit> culprits;  ///< the first few
};

class RuleTally {
 public:
  RuleTally(ObjectRule rule, client::ResourceType type);

  /// @param object  an object that the rule selects; null when it is gone
  void set(const std::string& key, const client::ObjectPointer& object);
  /// Tests each object again, for a test that depends on more than the object.
  void test_again();
  Holding holding() const;
  /// Why the rule has had nothing to check so far; "" if it has had something, or does not need to.
  std::string why_unbound() const { return rule_.why_empty && !unbound_.empty() ? title() + " " + unbound_ : ""; }
  /// The first object that passes; null if there is none.
  client::ObjectPointer first() const { return met_.empty() ? nullptr : met_.begin()->second.object; }
  const client::ResourceType& type() const { return type_; }
  const ObjectRule& rule() const { return rule_; }
  /// "Pod with app=db in shop", "StatefulSet shop/db".
  std::string title() const;

 private:
  struct Tested {
    client::ObjectPointer object;
    std::string why;
  };
  using Group = std::map<std::string, Tested>;
  Holding blame(const std::string& headline, std::initializer_list<const Group*> groups) const;
  Holding not_found() const;

  ObjectRule rule_;
  client::ResourceType type_;
  std::string unbound_ = "never matched an object";
  Group met_, unmet_, errors_;
  Group leaving_;  ///< being deleted, if the rule has no test: they count only for the upper limit
};

}  // namespace skidpad::scenario
