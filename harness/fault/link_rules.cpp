#include "harness/fault/link_rules.hpp"

#include <numeric>

namespace skidpad::fault {

using client::machines::LinkName;
using client::machines::LinkRule;
using runtime::Ratio;

namespace {

/// The chance that at least one of two independent things happens; to a millionth, so that many of them do not overflow.
Ratio either(Ratio a, Ratio b) {
  if (a.numerator == 0 || b.numerator == 0) return a.numerator == 0 ? b : a;
  constexpr std::uint64_t whole = 1'000'000;
  const auto missed = [](Ratio chance) { return (chance.denominator - chance.numerator) * whole / chance.denominator; };
  const std::uint64_t hit = whole - missed(a) * missed(b) / whole, common = std::gcd(hit, whole);
  return Ratio{hit / common, whole / common};
}

bool passes_nothing(const LinkRule& rule) { return rule.cut || rule.loss.numerator == rule.loss.denominator; }

LinkRule added_up(const LinkRule& a, const LinkRule& b) {
  LinkRule both;
  both.cut = a.cut || b.cut;
  both.loss = either(a.loss, b.loss);
  both.duplicate = either(a.duplicate, b.duplicate);
  both.reorder = either(a.reorder, b.reorder);
  both.delay = a.delay + b.delay;
  both.jitter = a.jitter + b.jitter;
  // 0 is no limit.
  const auto [low, high] = std::minmax(a.bytes_per_second_max, b.bytes_per_second_max);
  both.bytes_per_second_max = low == 0 ? high : low;
  return both;
}

}  // namespace

LinkRules::Changes LinkRules::change(std::string_view fault, const std::vector<LinkName>& links, const LinkRule& rule) {
  Changes changes;
  for (const LinkName& link : links) {
    auto& here = rules_[link];
    if (rule.healthy()) here.erase(std::string(fault));
    else here[std::string(fault)] = rule;
    changes.push_back({link, rule_on(link)});
  }
  return changes;
}

LinkRule LinkRules::rule_on(const LinkName& link) const {
  LinkRule sum;
  if (const auto here = rules_.find(link); here != rules_.end()) {
    for (const auto& [name, theirs] : here->second) sum = added_up(sum, theirs);
  }
  return sum;
}

std::string LinkRules::hidden_by(std::string_view fault, const LinkName& link) const {
  const auto here = rules_.find(link);
  if (here == rules_.end() || !here->second.contains(fault)) return "";
  const LinkRule& own = here->second.find(fault)->second;
  for (const auto& [name, theirs] : here->second) {
    if (name != fault && (passes_nothing(theirs) || added_up(theirs, own) == theirs)) return name;
  }
  return "";
}

}  // namespace skidpad::fault
