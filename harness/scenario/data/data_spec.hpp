/// @file data_spec.hpp
/// The key `data` as plain data, with its part of the table in fields.hpp.
#pragma once

#include "harness/language/shell_command.hpp"
#include "harness/scenario/probes/probe_fields.hpp"
#include "harness/language/shell_command.hpp"
#include "harness/scenario/selectors/selection_fields.hpp"

namespace skidpad::scenario {

struct DataPods {
  std::string pods;
  std::optional<std::string> namespace_name{}, container{};
  friend bool operator==(const DataPods&, const DataPods&) = default;
};

struct AddCommand {
  std::string command;
  std::optional<std::string> acknowledged{};
  friend bool operator==(const AddCommand&, const AddCommand&) = default;
};

/// The command alone, or the map.
struct AddCommandRule {};

enum class DataModel {
  set,
  plain_register,
  cas_register
};
std::span<const language::Word<DataModel>> words(DataModel);

struct DataSpec {
  std::optional<std::string> setup{}, read{}, program{};
  std::optional<AddCommand> add{};
  std::optional<DataModel> model{};
  std::vector<std::string> files{};
  std::optional<DataPods> replicas{}, clients{};
  std::optional<language::TimeSpan> every{}, timeout{}, settle{}, lost_within{}, gap_max{};
  std::optional<std::uint32_t> lost_max{};
  std::optional<bool> duplicates{};
  friend bool operator==(const DataSpec&, const DataSpec&) = default;

  bool is_set() const { return model.value_or(DataModel::set) == DataModel::set; }
};

template <class Visitor>
void describe(Visitor& visit, DataPods& it) {
  using namespace language;
  visit.field(Field{"pods", Need::required, "label selector, such as `app=db`; at most 32 pods may match"}, it.pods, selector_text_rule());
  visit.field(Field{"namespace", Need::optional,
                    "of the pods. When absent, all; on an existing cluster, only the run's own and those of `install`"},
              it.namespace_name, object_rules::namespace_name());
  visit.field(Field{"container", Need::optional, "in which commands run; when absent, the one that `kubectl exec` chooses"}, it.container,
              name_rule());
}

template <class Visitor>
void describe(Visitor& visit, AddCommand& it) {
  using namespace language;
  visit.field(Field{"command", Need::required, "the shell command"}, it.command, shell_command_rule());
  visit.field(Field{"acknowledged", Need::optional,
                    "regular expression (RE2) that must match a part of its output, for clients that exit with 0 on errors"},
              it.acknowledged, probe_keys::any_text());
}

template <class Visitor>
void describe(Visitor& visit, DataSpec& it) {
  using namespace language;
  const auto key = [&visit](std::string_view name, std::string_view about, auto& member, const auto& rule) {
    visit.field(Field{name, Need::optional, about}, member, rule);
  };
  key("setup",
      "shell command that runs before the first write, such as one that creates a table; tried in each client until it succeeds once",
      it.setup, shell_command_rule());
  key("add",
      "shell command that adds the integer `{value}` to the store. Exit code 0 means acknowledged; anything else leaves the outcome "
      "unknown",
      it.add, AddCommandRule{});
  key("read", "shell command that prints every value of the replica `{pod}`, whose address is `{ip}`; at most 64 MiB", it.read,
      shell_command_rule());
  key("program", "instead of `add` and `read`: shell command that starts a [long-lived client](../how-to/data.md#keep-connections-open)",
      it.program, shell_command_rule());
  key("model", "what a `program` is asked; `set` when absent", it.model, Plain{});
  key("files", "files of up to 64 MiB, which are copied into a temporary folder of the container; commands then start there", it.files,
      ListRule<TextRule>{.item = probe_keys::one_line(), .items_max = 20, .distinct = true, .single_allowed = true});
  key("replicas", "the pods that must each have every value at the end; when absent, one client reads once", it.replicas, Plain{});
  key("clients", "the pods in which the commands run, one client in each; the replicas when absent. The container needs /bin/sh",
      it.clients, Plain{});
  key("every", "time between two requests of a client; 100ms when absent", it.every, SpanRule{.zero_allowed = true});
  key("timeout",
      "time after which a request has an unknown outcome, and its client is restarted; 5s when absent, and at least 30s for reading a "
      "replica",
      it.timeout, SpanRule{});
  key("settle", "how long replicas that lack values may make no progress before that is final; 10s when absent", it.settle, SpanRule{});
  key("lost_max", "number of acknowledged writes that may be lost", it.lost_max, CountRule{0, 100'000'000});
  key("lost_within", "writes may be lost if they were acknowledged within this time before or after the beginning of a fault",
      it.lost_within, SpanRule{});
  key("duplicates", "true: a value may be stored more than once, as with at-least-once delivery", it.duplicates, Plain{});
  key("gap_max", "longest time without an acknowledged write", it.gap_max, SpanRule{});
}

}  // namespace skidpad::scenario
