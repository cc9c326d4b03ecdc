/// @file object_check.hpp
/// What a scenario says about objects of any kind: which ones it means, and what must be true of them.
#pragma once

#include "harness/language/rules.hpp"
#include "harness/language/values.hpp"

namespace skidpad::scenario {

struct ObjectCheck {
  std::optional<std::string> kind;  ///< none only with a file
  std::optional<std::string> api_version;
  std::optional<std::string> namespace_name;  ///< none: all
  std::optional<std::string> name;
  std::optional<std::string> selector;
  std::optional<bool> ready;
  std::optional<std::string> condition;  ///< "Available" or "Degraded=False"
  std::optional<std::string> cel;
  std::optional<std::uint32_t> count, count_min, count_max;
  std::optional<std::string> assert_file, errors_file;
  std::optional<bool> may_match_nothing;
  friend bool operator==(const ObjectCheck&, const ObjectCheck&) = default;
};

/// It must hold at the end of the run.
struct ObjectExpectation {
  ObjectCheck check;
  std::optional<language::TimeSpan> within;  ///< it must also hold from this long after the first fault
  std::optional<bool> always;
  friend bool operator==(const ObjectExpectation&, const ObjectExpectation&) = default;
};

namespace object_rules {
language::TextRule kind(), api_version(), namespace_name(), name(), selector(), condition(), cel(), file(), probe_or_subject();
}

template <class Visitor>
void describe(Visitor& visit, ObjectCheck& it) {
  using namespace language;
  visit.field(Field{"kind", Need::optional,
                    "as kubectl takes it: StatefulSet, statefulsets, sts or StatefulSet.apps; required without `assert` or `errors`. A "
                    "kind that the cluster does not serve is an error"},
              it.kind, object_rules::kind());
  visit.field(Field{"api_version", Need::optional, "such as apps/v1; the preferred version when absent"}, it.api_version,
              object_rules::api_version());
  visit.field(Field{"namespace", Need::optional,
                    "all namespaces when absent. With a file: the namespace of its objects that name none, and `$namespace`"},
              it.namespace_name, object_rules::namespace_name());
  visit.field(Field{"name", Need::optional, "name of the object; all objects of the kind when absent"}, it.name, object_rules::name());
  visit.field(Field{"selector", Need::optional, "label selector, such as app=db"}, it.selector, object_rules::selector());
  visit.field(Field{"ready", Need::optional,
                    "whether the objects are ready by the rules of kstatus; true by default if there is no `condition`, `cel` or count"},
              it.ready, Plain{});
  visit.field(
      Field{"condition", Need::optional, "a condition of the current generation, as `kubectl wait` takes it: Available or Degraded=False"},
      it.condition, object_rules::condition());
  visit.field(Field{"cel", Need::optional,
                    "CEL expression on `self` that must be true; an error, such as a missing field, means that the check does not hold"},
              it.cel, object_rules::cel());
  visit.field(Field{"count", Need::optional,
                    "exact number of objects that meet `ready`, `condition` and `cel`, or that exist if there is none of these. Without "
                    "any count, there must be an object, and all must meet them"},
              it.count, CountRule{0, 1'000'000});
  visit.field(Field{"count_min", Need::optional, "at least this many, counted as for `count`"}, it.count_min, CountRule{1, 1'000'000});
  visit.field(Field{"count_max", Need::optional, "at most this many, counted as for `count`"}, it.count_max, CountRule{0, 1'000'000});
  visit.field(Field{"may_match_nothing", Need::optional,
                    "true: it may hold although its `name`, `selector` or `condition` never matched an object, as a check that something "
                    "never appears does. Otherwise that makes the run unknown"},
              it.may_match_nothing, Plain{});
  visit.field(Field{"assert", Need::optional,
                    "KUTTL or Chainsaw assert file, or a Chainsaw Test of `assert` and `error` steps, relative to the scenario; only "
                    "`namespace` goes with it"},
              it.assert_file, object_rules::file());
  visit.field(Field{"errors", Need::optional, "KUTTL errors file or Chainsaw error file: no object may match any of its documents"},
              it.errors_file, object_rules::file());
}

template <class Visitor>
void describe(Visitor& visit, ObjectExpectation& it) {
  using namespace language;
  describe(visit, it.check);
  visit.field(Field{"within", Need::optional, "time after the first fault from which on it must hold; only at the end when absent"},
              it.within, SpanRule{.floor_allowed = true});
  visit.field(Field{"always", Need::optional, "true: it must hold without interruption from the first fault to the end"}, it.always,
              Plain{});
}

}  // namespace skidpad::scenario
