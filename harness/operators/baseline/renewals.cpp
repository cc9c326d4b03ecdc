#include "harness/operators/baseline/renewals.hpp"

#include "harness/operators/baseline/ignored_fields.hpp"

namespace skidpad::operators {
namespace {

/// By "OBJECT PATH". Objects whose names have one pattern share an entry.
std::map<std::string, std::multiset<std::string>> renewable_values(const history::Snapshot& snapshot, const Learned& learned) {
  std::map<std::string, std::multiset<std::string>> all;
  for (const history::ObjectState& state : snapshot) {
    if (!state.written) continue;
    const Json object = state.object();
    const std::string pattern = learned.object_pattern(state.resource, state.namespace_name, state.name, runtime::text_at(object, {"metadata", "generateName"}));
    const auto add = [&](const std::string& parent, const Json& members) {
      for (const auto& [key, value] : members.items()) {
        const std::string path = parent + key;
        if (value.is_string() && !is_ignored_field(state.resource + " " + path, learned.ignored)) all[pattern + " " + path].insert(value.template get<std::string>());
      }
    };
    if (state.resource == "secrets") add("data.", runtime::list_at(object, {"data"}));
    add("spec.template.metadata.annotations.", runtime::list_at(object, {"spec", "template", "metadata", "annotations"}));
  }
  return all;
}

}  // namespace

std::vector<std::string> renewed_values(const history::Snapshot& before, const history::Snapshot& after, const Learned& learned) {
  const auto former = renewable_values(before, learned);
  std::vector<std::string> renewed;
  for (const auto& [field, values] : renewable_values(after, learned)) {
    if (former.contains(field) && former.at(field).size() == values.size() && former.at(field) != values) renewed.push_back(field);
  }
  return renewed;
}

void add_lost_renewals(std::vector<Difference>& found, const Learned& learned, std::int64_t step, const history::Snapshot& snapshot, const TrialPast& past) {
  const LearnedStep* const known = learned.step(step);
  // After a hidden step, the controller may have seen no change at all.
  if (known->renewed.empty() || past.last_rest == nullptr || learned.step_after(past.last_rest->step) != known) return;
  const auto former = renewable_values(past.last_rest->objects, learned), current = renewable_values(snapshot, learned);
  for (const std::string& field : known->renewed) {
    if (!former.contains(field) || !current.contains(field) || former.at(field) != current.at(field)) continue;
    const std::size_t space = field.rfind(' ');
    const Difference lost{.object = field.substr(0, space), .field = field.substr(space + 1), .expected = "renewed", .is = "as before the step"};
    const auto is_told = [&lost](const Difference& one) { return one.object == lost.object && one.field == lost.field; };
    if (std::ranges::none_of(found, is_told)) found.push_back(lost);
  }
}

}  // namespace skidpad::operators
