/// @file selection_fields.hpp
/// The keys of a target that is written as a map.
#pragma once

#include "harness/scenario/steps/step.hpp"

namespace skidpad::scenario {

/// Printable and possibly empty; find_contradiction() parses it.
language::TextRule selector_text_rule();

template <class Visitor>
void describe(Visitor& visit, language::Selection& it) {
  using namespace language;
  const ListRule<TextRule> names{line_rule("a name"), 0, 1000, true};
  visit.field(
      Field{
          "pods", Need::optional,
          "label selector, such as `app=db`, or `\"\"` for all. It matches pods that have a node and are neither finished nor terminating"},
      it.pods, selector_text_rule());
  visit.field(Field{"nodes", Need::optional, "label selector of nodes; together with `pods`, the nodes that those must be on"}, it.nodes,
              selector_text_rule());
  visit.field(
      Field{"namespace", Need::optional,
            "of the pods. When absent, all; on a cluster that skidpad did not create, only the run's own and those that `install` creates"},
      it.namespace_name, object_rules::namespace_name());
  visit.field(Field{"count", Need::optional,
                    "so many of the matches, chosen by the seed within `blast_radius.roles`; all when absent. Fewer matches are an error"},
              it.count, CountRule{1, 100'000});
  visit.field(Field{"share", Need::optional, "in place of `count`: this share of the matches, rounded up"}, it.share, ShareRule{});
  visit.field(Field{"up_to", Need::optional, "true: the seed also chooses the number, from 1 up to `count` or `share`"}, it.up_to, Plain{});
  visit.field(Field{"containers", Need::optional, "the containers that `kill_process` and `stop_process` affect; all when absent"},
              it.containers, names);
  visit.field(Field{"namespaces", Need::optional, "further namespaces of the pods"}, it.namespaces,
              ListRule<TextRule>{object_rules::namespace_name(), 0, 1000, true});
  visit.field(Field{"names", Need::optional, "only these pods, each as NAME or NAMESPACE/NAME"}, it.names, names);
  visit.field(Field{"node_names", Need::optional, "only these nodes, or pods on them"}, it.node_names, names);
  visit.field(Field{"fields", Need::optional, "field selector of the pods, such as `status.phase=Running`"}, it.fields,
              selector_text_rule());
  visit.field(Field{"annotations", Need::optional, "selector on the annotations of the pods"}, it.annotations, selector_text_rule());
}

}  // namespace skidpad::scenario
