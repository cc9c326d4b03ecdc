/// @file install_entry.hpp
/// One entry of a scenario's `install`, and its keys.
#pragma once

#include "harness/language/rules.hpp"
#include "harness/language/values.hpp"
#include "harness/scenario/objects/object_check.hpp"
#include "harness/scenario/steps/step.hpp"

namespace skidpad::scenario {

struct HelmChart {
  std::string chart;
  std::optional<std::string> repository, version, release, namespace_name, published;
  std::optional<bool> is_rendered;
  std::vector<std::string> values;
  std::optional<InlineJson> set;
  std::vector<std::string> api_versions;
  friend bool operator==(const HelmChart&, const HelmChart&) = default;

  bool is_remote() const {
    return !chart.starts_with('.') && !chart.starts_with('/') && (repository || version || chart.find("://") != std::string::npos);
  }
};

/// Has exactly one of `file`, `kustomize`, `helm`, `object` and `objects`.
struct InstallEntry {
  std::optional<std::string> file, kustomize;
  std::optional<HelmChart> helm;
  std::optional<InlineJson> object, objects;
  std::optional<std::string> namespace_name;
  std::vector<std::string> skip;
  bool is_awaited = true;
  std::optional<language::TimeSpan> within;
  bool is_steady = true;
  std::optional<bool> certificates;
  friend bool operator==(const InstallEntry&, const InstallEntry&) = default;

  /// The namespace for objects that name none. If it is absent, the workload's namespace is used.
  std::optional<std::string> home() const {
    return helm ? helm->namespace_name.value_or(namespace_name.value_or("default")) : namespace_name;
  }
};

language::TextRule file_path_rule();
language::TextRule helm_word_rule();
language::TextRule skipped_object_rule();

template <class Visitor>
void describe(Visitor& visit, HelmChart& it) {
  using namespace language;
  visit.field(Field{"chart", Need::required, "folder or .tgz of the chart. With `repo` or `version`, or as an oci:// URL, helm fetches it"},
              it.chart, file_path_rule());
  visit.field(Field{"repo", Need::optional, "URL of the chart's repository"}, it.repository, helm_word_rule());
  visit.field(Field{"version", Need::optional, "version of the chart to fetch"}, it.version, helm_word_rule());
  visit.field(Field{"published", Need::optional,
                    "folder with the published versions of the chart. The newest one before `chart` is installed instead, and "
                    "`helm_upgrade` goes to `chart`"},
              it.published, file_path_rule());
  visit.field(Field{"render", Need::optional,
                    "true: skidpad applies the output of `helm template` itself, as on `sim`. When absent, it does so with `skip`, `trial` "
                    "or `controllers.own`, unless a step needs the release"},
              it.is_rendered, Plain{});
  visit.field(Field{"release", Need::optional, "name of the release; the chart's name when absent"}, it.release, object_rules::name());
  visit.field(Field{"namespace", Need::optional,
                    "namespace of the release, which is created if it is missing; the entry's, or `default`, when absent"},
              it.namespace_name, object_rules::namespace_name());
  visit.field(Field{"values", Need::optional, "files of values; later ones win"}, it.values,
              ListRule<TextRule>{file_path_rule(), 0, 50, false});
  visit.field(Field{"set", Need::optional,
                    "values that win over the files, such as `{image.tag: v2, resources: {limits: {cpu: 1}}}`; needs helm 3.10"},
              it.set, Plain{});
  visit.field(Field{"api_versions", Need::optional,
                    "what the chart sees in `.Capabilities.APIVersions` beside the built-in kinds and those of earlier entries, since it "
                    "is rendered without a cluster"},
              it.api_versions, ListRule<TextRule>{helm_word_rule(), 0, 100, true});
}

template <class Visitor>
void describe(Visitor& visit, InstallEntry& it) {
  using namespace language;
  visit.field(Field{"file", Need::optional,
                    "YAML or JSON file of at most 64 MiB, or a folder with such files in it or below it. Paths begin at the scenario's "
                    "folder. A path alone is short for this key"},
              it.file, file_path_rule());
  visit.field(
      Field{"kustomize", Need::optional, "folder of a kustomization, built by your `kustomize` or else your `kubectl`, within 2 minutes"},
      it.kustomize, file_path_rule());
  visit.field(Field{"helm", Need::optional,
                    "chart, installed by your `helm`. On `sim`, or if it has to be fetched, it is rendered with its CRDs by `helm "
                    "template` within 2 minutes. Then pre-install and post-install hooks run one by one, by weight and name, and follow "
                    "their delete policy; other hooks and tests are left out"},
              it.helm, Plain{});
  visit.field(Field{"object", Need::optional,
                    "one object, written out, to a depth of 64 levels. The scenario is recorded, so keep Secrets in files"},
              it.object, Plain{});
  visit.field(Field{"objects", Need::optional, "a list of objects, written out"}, it.objects, Plain{});
  visit.field(Field{"namespace", Need::optional,
                    "for objects that name none; it is created if it is missing. When absent: `default`, or the run's own namespace on "
                    "`kind` and `remote`"},
              it.namespace_name, object_rules::namespace_name());
  visit.field(Field{"skip", Need::optional, "objects to leave out, as Kind or Kind/name, such as ServiceMonitor"}, it.skip,
              ListRule<TextRule>{skipped_object_rule(), 0, 1000, true});
  visit.field(Field{"wait", Need::optional,
                    "whether its objects must be ready before the run goes on; CustomResourceDefinitions and hooks are always awaited"},
              it.is_awaited, Plain{});
  visit.field(Field{"within", Need::optional,
                    "time limit for applying and awaiting it; `steady_state.within` when absent. An image that cannot be pulled ends the "
                    "wait sooner"},
              it.within, SpanRule{});
  visit.field(
      Field{"steady", Need::optional, "whether the steady state needs its objects ready, except for hooks. A Job only must not fail"},
      it.is_steady, Plain{});
  visit.field(Field{"certificates", Need::optional,
                    "whether skidpad issues the certificates that its webhooks, Certificates and annotated Services need; when absent it "
                    "does, unless cert-manager, OpenShift or the operator itself will"},
              it.certificates, Plain{});
}

}  // namespace skidpad::scenario
