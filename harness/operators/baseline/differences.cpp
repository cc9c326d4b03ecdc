// Compares a snapshot with what was learned.
#include "harness/check/describe.hpp"
#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/combinations.hpp"
#include "harness/operators/baseline/dates.hpp"
#include "harness/operators/baseline/hidden_values.hpp"
#include "harness/operators/baseline/orders.hpp"
#include "harness/operators/baseline/phrases.hpp"
#include "harness/operators/baseline/renewals.hpp"
#include "harness/operators/baseline/revision_history.hpp"
#include "harness/runtime/printable.hpp"

namespace skidpad::operators {
namespace {

using SortedValues = std::vector<std::string>;

SortedValues values_beyond(const SortedValues& values, const SortedValues& others) {
  SortedValues beyond;
  std::ranges::set_difference(values, others, std::back_inserter(beyond));
  return beyond;
}

/// Long values are shown from a little before the point where they differ from `others`.
std::string values_in_words(SortedValues values, const SortedValues& others = {}) {
  constexpr std::size_t size_max = 160, lead = 40;
  for (std::string& value : values) {
    const std::size_t shared = others.empty() ? 0 : std::size_t(std::ranges::mismatch(value, others.front()).in1 - value.begin());
    if (value.size() > size_max && shared > lead) value = "..." + value.substr(shared - lead);
    if (value.size() > size_max) value = value.substr(0, size_max) + "...";
    if (value.empty() || (!value.starts_with('<') && value.find(' ') != std::string::npos)) value = '"' + value + '"';
  }
  return values.empty() ? "absent" : runtime::printable(check::listed(values, 3));
}

bool may_vary_to(const LearnedField& field, const std::string& value) {
  if (!field.choices.empty()) return std::ranges::count(with_items_sorted(field.choices), with_items_sorted({value}).front()) > 0;
  const std::string text = without_numbers(value);
  return (field.least == 0 || !text.empty()) && text.starts_with(field.begins) && text.ends_with(field.ends);
}

bool are_same_but_hidden(const SortedValues& values, SortedValues others) {
  if (values.size() != others.size()) return false;
  for (const std::string& value : values) {
    const auto match = std::ranges::find_if(others, [&value](const std::string& other) { return differ_only_in_hiding(value, other); });
    if (match == others.end()) return false;
    others.erase(match);
  }
  return true;
}

/// The result's `object` and `field` are not set.
std::optional<Difference> field_difference(const LearnedField& field, const SortedValues& values, const PlainState& state) {
  const SortedValues lacking = values_beyond(field.values, values), further = values_beyond(values, field.values);
  if (field.most == 0 || !lacking.empty()) {
    // Being more up to date than the undisturbed runs is harmless.
    if (with_items_sorted(lacking) == with_items_sorted(further) || (further == SortedValues{"<current>"} && lacking.size() == 1)) {
      return std::nullopt;
    }
    if (are_same_but_hidden(lacking, further)) return std::nullopt;
    if (further.empty() && !values.empty()) return Difference{.expected = "with it", .is = "without " + values_in_words(lacking)};
    if (lacking.empty() && !field.values.empty()) {
      return Difference{.expected = "without it", .is = "with an extra " + values_in_words(further)};
    }
    return Difference{.expected = values_in_words(lacking, further), .is = values_in_words(further, lacking)};
  }
  const bool are_enough = field.least == field.most ? std::ssize(further) == field.most : field.least == 0 || !further.empty();
  if (!are_enough || !std::ranges::all_of(further, [&field](const std::string& value) { return may_vary_to(field, value); })) {
    const std::string outline =
        field.begins.empty() && field.ends.empty() ? "" : " like " + values_in_words({field.begins + "*" + field.ends});
    return Difference{.expected = field.choices.empty() ? check::counted(std::size_t(field.most), "varying value") + outline
                                                        : "one of " + values_in_words(field.choices),
                      .is = values_in_words(further)};
  }
  if (const SortedValues missed = values_beyond(field.phrases, phrases_of(further)); !missed.empty()) {
    return Difference{.expected = "with " + values_in_words(missed), .is = values_in_words(further)};
  }
  const SortedValues& original = values_in(state, field.same_object, field.same_field);
  if (original.empty() || original == values) return std::nullopt;
  return Difference{.expected = "equal to it", .is = "unlike " + field.same_field + " of " + field.same_object};
}

void compare_fields(const std::string& object, const LearnedObjects& expected, const PlainState& state, std::vector<Difference>& found) {
  // The parts of a value are compared only if both sides have them, and no difference was found for the value as a whole.
  const auto is_needless_part = [&](const std::string& path) {
    if (may_be_added(path) && !expected.paths.contains(path)) return true;
    const std::string whole = whole_of_part(object, path);
    if (whole.empty()) return false;
    const auto is_told = [&](const Difference& one) { return one.object == object && one.field == whole; };
    return !expected.paths.contains(whole + "(value)") || values_in(state, object, whole + "(value)").empty() ||
           std::ranges::any_of(found, is_told);
  };
  const auto compare = [&](const std::string& path, const LearnedField& field) {
    if (is_needless_part(path)) return;
    // Release 0.1.0 did not learn the hash that a Service selects.
    if (field.values == SortedValues{"<any>"} && is_hash_in_selector(object.substr(0, object.find(' ') + 1) + path) &&
        values_in(state, object, path).size() == 1) {
      return;
    }
    if (const auto one = field_difference(field, values_in(state, object, path), state)) {
      found.push_back({object, path, one->expected, one->is, false, expected.follows});
    }
  };
  for (const auto& [path, field] : expected.paths) compare(path, field);
  for (const auto& [path, values] : state.at(object).paths) {
    if (!expected.paths.contains(path)) compare(path, {});
  }
  const auto is_alike = [&] { return found.empty() || found.back().object != object; };
  if (is_alike()) add_swapped_values(found, object, expected, state.at(object));
  if (is_alike()) add_wrong_orders(found, object, expected, state.at(object));
}

std::string presence_in_words(std::int64_t count) {
  if (count == 0) return "absent";
  return count == 1 ? "present" : "present " + check::counted(std::size_t(count), "time");
}

}  // namespace

std::string Difference::in_words() const {
  return runtime::printable(object + (field.empty() ? "" : ": " + field) + " is " + is + ", undisturbed " + expected);
}

std::vector<Difference> differences(const Baseline& baseline, std::int64_t step, const history::Snapshot& snapshot, const TrialPast& past) {
  const Learned& learned = baseline.learned();
  if (learned.step(step) == nullptr) return {};
  PlainState state = plain_state(snapshot, learned);
  for (const auto& [object, index] : learned.step(step)->objects) state[object];
  const LearnedObjects none;
  std::vector<Difference> found;
  for (const auto& [object, like] : state) {
    const LearnedObjects& expected = learned.objects(step, object) != nullptr ? *learned.objects(step, object) : none;
    // Unless a step was hidden, every revision is compared anyway.
    if (object.starts_with(newest_revisions_prefix) && (past.hidden.empty() || expected.most == 0)) continue;
    // Objects that are created on a timer may exist in any number, in the steps in which they exist at all.
    if (learned.periods_ms.contains("created " + object) && expected.most > 0 && (like.count != 1 || expected.most != 1)) continue;
    const std::int64_t nearest = std::max(expected.least, std::min(like.count, expected.most));
    if (like.count != nearest) {
      found.push_back(
          {object, "", presence_in_words(nearest), presence_in_words(like.count), like.count > nearest, like.follows || expected.follows});
    } else if (like.count > 0) {
      compare_fields(object, expected, state, found);
    }
  }
  add_lost_renewals(found, learned, step, state, past);
  if (!past.hidden.empty()) mark_history(found, snapshot, state, learned, step, past.hidden);
  if (past.elapsed) add_wrong_dates(found, learned, *learned.step(step), state, *past.elapsed);
  std::ranges::stable_sort(found, {}, [](const Difference& one) {
    return std::tuple(one.follows, one.is_history, !one.field.empty(), one.field.starts_with("status."),
                      one.field.starts_with("metadata."));
  });
  return found;
}

}  // namespace skidpad::operators
