#include "harness/bundle/bundle_format.hpp"
#include "harness/check/history_file_format.hpp"
#include "harness/check/suite_reference.hpp"
#include "harness/cli/reference/key_tables.hpp"
#include "harness/cli/reference/pages.hpp"
#include "harness/gate/formats.hpp"
#include "harness/gate/policy.hpp"
#include "harness/history/run_format.hpp"
#include "harness/machines/inventory_format.hpp"
#include "harness/night/matrix.hpp"
#include "harness/night/night_format.hpp"
#include "harness/operators/trials/ledger_format.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/document.hpp"
#include "reports/formats.hpp"
#include "reports/trend.hpp"

namespace skidpad::cli::reference {
namespace {

/// "a, b" as "`a`, `b`".
std::string each_as_code(std::string_view names) {
  const std::size_t comma = names.find(", ");
  return code(names.substr(0, comma)) + (comma == std::string_view::npos ? "" : ", " + each_as_code(names.substr(comma + 2)));
}

/// The first table opens a section, and the others are its subsections.
void add_formats(Markdown& page, std::initializer_list<runtime::FormatTable> tables) {
  for (const runtime::FormatTable& table : tables) {
    page.heading(&table == tables.begin() ? 2 : 3, table.title);
    page.paragraph(table.about);
    page.table({table.column, "Description"});
    for (const runtime::FormatRow& row : table.rows) page.row({each_as_code(row.names), row.about});
  }
}

/// "`members` (`name`, `node`), `serves`"
std::string field_list(const Json& outline) {
  std::vector<std::string> fields;
  for (const auto& [name, nested] : outline.items()) {
    fields.push_back(code(name) + (nested.is_null() ? "" : " (" + field_list(nested) + ")"));
  }
  return runtime::joined(fields, ", ");
}

void add_events_of_suites(Markdown& page, bool of_controllers) {
  for (const check::SuiteReference& suite : check::suite_references()) {
    if (suite.is_of_controller != of_controllers) continue;
    page.heading(3, capitalised(suite.name) + " events");
    page.table({"Kind", "Subject", "Fields", "Description"});
    for (const check::EventFormat& event : suite.events) page.row({code(event.kind), event.subject, field_list(event.fields), event.about});
  }
}

void add_events(Markdown& page) {
  page.heading(2, "Events");
  page.paragraph(
      "The kinds of events in trace.jsonl. A field that is false, zero or empty may be absent. The subject `after` means after the "
      "recovery. The [events of the bundled controllers](#events-of-the-bundled-controllers) are at the end of this page.");
  add_events_of_suites(page, false);
}

void add_matrix(Markdown& page) {
  page.heading(2, "Matrix");
  page.paragraph(
      "`skidpad matrix` runs each combination. A single value stands for a list of one, except for `seeds`. A key for a driver that is not "
      "in `drivers` is an error.");
  const std::vector<KeyReference> keys = night::matrix_keys();
  add_keys(page, keys);
  add_records(page, keys);
}

void add_metrics(Markdown& page) {
  page.heading(3, "Metrics");
  page.paragraph(
      "From `skidpad trend --openmetrics` and from `/metrics` of `skidpad serve`, which adds `skidpad_runs`, the number of run directories "
      "by `state`.");
  page.table({"Gauge", "Description"});
  for (const reports::MetricFamily& family : reports::trend_metric_families) page.row({code(family.name), family.help});
}

void add_limits(Markdown& page) {
  page.heading(2, "Limits");
  page.paragraph(
      "Larger input is refused with exit code 64. The tables of keys give the limits of single values. Catalogs have [limits of their "
      "own](../controllers/catalog.md#limits).");
  page.table({"Input", "At most"});
  const auto limit = [&](std::string_view input, std::uint64_t amount, const char* unit) {
    page.row({input, std::to_string(amount) + " " + unit});
  };
  const scenario::DocumentLimits document;
  limit("size of a scenario, matrix or policy", document.bytes_max >> 10, "KiB");
  limit("nesting in those files", document.depth_max, "levels");
  limit("contents of those files", document.values_max, "values");
  limit("a matrix", night::cells_max, "runs");
  limit("a night", night::shards_max, "shards");
  limit("a policy", gate::run_count_max, "runs");
  limit("a template version", gate::template_file_count_max, "files");
  limit("an inventory", machines::nodes_read_max, "nodes");
  limit("a line of a recorded file", history::line_bytes_max >> 20, "MiB");
  limit("nesting in the history of another system", check::edn_depth_max, "levels");
  limit("an unpacked bundle", bundle::unpacked_bytes_max >> 20, "MiB");
}

}  // namespace

Markdown formats_page() {
  Markdown page;
  page.heading(1, "Formats");
  page.paragraph(
      "The files that skidpad reads and writes, other than [scenarios](scenario-language.md). `name.*` marks a field with nested keys that "
      "its row does not list.");
  add_formats(page, {history::run_directory_format(), history::header_format(), history::expectations_format(), history::operation_format(),
                     history::sample_format(), history::trace_format(), reports::result_format()});
  add_events(page);
  add_formats(page, {check::history_file_format()});
  add_matrix(page);
  add_formats(page, {night::night_folder_format(), night::night_header_format(), night::night_result_format()});
  add_formats(page, {operators::ledger_format_table(), operators::known_findings_format()});
  add_formats(page, {reports::trend_format(), reports::series_format()});
  add_metrics(page);
  add_formats(page, {bundle::manifest_format()});
  add_formats(page, {gate::policy_format(), gate::exception_format()});
  add_formats(page, {gate::statement_format(), gate::statement_details_format(), gate::refusal_format()});
  add_formats(page, {machines::inventory_format(), machines::inventory_node_format(), machines::distribution_format()});
  add_limits(page);
  page.heading(2, "Events of the bundled controllers");
  add_events_of_suites(page, true);
  return page;
}

}  // namespace skidpad::cli::reference
