/// @file step.hpp
/// What a scenario says about objects among its faults: the steps apply, patch and delete, and what `when` waits for.
#pragma once

#include "harness/scenario/document.hpp"
#include "harness/scenario/objects/object_check.hpp"

namespace skidpad::scenario {

/// A map or a list whose keys are not the language's.
struct InlineJson {
  std::string text;  ///< valid JSON on one line
  friend bool operator==(const InlineJson&, const InlineJson&) = default;
};
/// From a map, a list, or a text that holds one. Throws Refusal.
InlineJson read_inline_json(const Value& value, const std::string& path);

struct StepObjects {
  std::string kind;
  std::optional<std::string> api_version, namespace_name, name, selector;
  friend bool operator==(const StepObjects&, const StepObjects&) = default;
};

struct Step {
  std::optional<std::string> file;
  std::optional<InlineJson> manifest;  ///< apply
  std::optional<StepObjects> objects;  ///< patch, delete
  std::optional<InlineJson> patch;
  std::optional<std::string> chart{};  ///< helm_upgrade, as are the next two
  std::vector<std::string> values{};
  std::optional<InlineJson> set{};
  friend bool operator==(const Step&, const Step&) = default;
};

/// `when` as a map.
struct Awaited {
  std::optional<std::string> event;  ///< the Event's reason; `object` then says what the Event is about
  ObjectCheck object;
  friend bool operator==(const Awaited&, const Awaited&) = default;

  /// What stands for it in Fault::when and in the record.
  std::string word() const { return event ? "event" : "object"; }
};

/// The two members that the key `when` fills.
struct WhenKey {
  std::optional<std::string>& word;
  std::optional<Awaited>& map;
};

/// The Chaos Mesh file that a fault was translated from. The fault contains everything that the file says, so this is ignored when faults
/// are compared.
struct TranslatedFrom {
  std::string file;
  friend bool operator==(const TranslatedFrom&, const TranslatedFrom&) { return true; }
};

/// One printable line of up to 4096 bytes.
language::TextRule line_rule(std::string_view expected);

template <class Visitor>
void describe(Visitor& visit, StepObjects& it) {
  using namespace language;
  visit.field(Field{"kind", Need::required, "as kubectl takes it"}, it.kind, object_rules::kind());
  visit.field(Field{"api_version", Need::optional, "the preferred version when absent"}, it.api_version, object_rules::api_version());
  visit.field(Field{"namespace", Need::optional, "when absent, the namespaces in which a selector target looks"}, it.namespace_name,
              object_rules::namespace_name());
  visit.field(Field{"name", Need::optional, "name of the object; required without `selector`"}, it.name, object_rules::name());
  visit.field(Field{"selector", Need::optional, "label selector, such as app=db"}, it.selector, object_rules::selector());
}

template <class Visitor>
void describe_step(Visitor& visit, std::string_view kind, Step& it) {
  using namespace language;
  if (kind == "helm_upgrade") {
    visit.field(Field{"chart", Need::optional, "folder or .tgz to upgrade to; the entry's `chart` when absent"}, it.chart,
                object_rules::file());
    visit.field(Field{"values", Need::optional, "files of values, which win over the entry's files"}, it.values,
                ListRule<TextRule>{object_rules::file(), 0, 50, false});
    visit.field(Field{"set", Need::optional, "values that win over all others, such as `{image.tag: v2}`"}, it.set, Plain{});
  }
  if (kind.starts_with("helm_")) return;
  if (kind == "apply") {
    visit.field(
        Field{"object", Need::optional, "one manifest, in place of `file`. It is stored with the scenario, so keep Secrets in a file"},
        it.manifest, Plain{});
  } else {
    visit.field(Field{"object", kind == "patch" ? Need::required : Need::optional,
                      "`kind`, with `name` or a label `selector`, and optionally `namespace` and `api_version`"},
                it.objects, Plain{});
  }
  if (kind == "patch") {
    visit.field(Field{"patch", Need::required, "as for `kubectl patch -p`: a map, a list of operations, or a text that holds either"},
                it.patch, Plain{});
  } else {
    visit.field(Field{"file", Need::optional, "file or folder of manifests, relative to the scenario"}, it.file, object_rules::file());
  }
}

template <class Visitor>
void describe(Visitor& visit, Awaited& it) {
  using namespace language;
  visit.field(Field{"event", Need::optional,
                    "reason of an Event that occurs after the previous fault; only `kind`, `namespace` and `name` go with it, and say what "
                    "it is about"},
              it.event, line_rule("the reason of an Event, such as Killing"));
  describe(visit, it.object);
}

}  // namespace skidpad::scenario
