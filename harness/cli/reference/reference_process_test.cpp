#include <gtest/gtest.h>

#include <sstream>

#include "harness/bundle/bundle_format.hpp"
#include "harness/cli/command_testing.hpp"
#include "harness/gate/envelope.hpp"
#include "harness/gate/formats.hpp"
#include "harness/history/run_format.hpp"
#include "harness/machines/inventory.hpp"
#include "harness/machines/inventory_format.hpp"
#include "harness/night/night_format.hpp"
#include "reports/formats.hpp"

namespace skidpad::cli::reference {
namespace {

namespace fs = std::filesystem;
using runtime::FormatRow;
using runtime::FormatTable;
using testing::read_text;

TEST(Reference, CommittedPagesAreUpToDate) {
  const testing::Scratch scratch;
  const fs::path committed = SKIDPAD_SOURCE_DIR "/docs/reference", generated = scratch.path("reference");
  const testing::Outcome outcome = testing::run_skidpad(scratch, {"reference", generated});
  ASSERT_EQ(outcome.code, 0) << outcome.error;
  for (const fs::path& page : fs::directory_iterator(generated)) {
    EXPECT_TRUE(read_text(page) == read_text(committed / page.filename()))
        << "docs/reference/" << page.filename().string() << " is out of date: run ./dev docs";
  }
  for (const fs::path& page : fs::directory_iterator(committed)) {
    EXPECT_TRUE(fs::exists(generated / page.filename())) << page << " is not generated";
  }
}

const FormatRow* find_row(const FormatTable& table, const std::string& name) {
  for (const FormatRow& row : table.rows) {
    if ((", " + std::string(row.names) + ",").find(", " + name + ",") != std::string::npos) return &row;
  }
  return nullptr;
}

bool mentions(const FormatRow& row, const std::string& name) { return row.about.find("`" + name + "`") != std::string_view::npos; }

void expect_nested_fields(const FormatRow& row, const Json& json) {
  if (!json.is_structured()) return;
  for (const auto& [name, value] : json.items()) {
    if (mentions(row, name + ".*")) continue;
    EXPECT_TRUE(json.is_array() || mentions(row, name)) << "the row " << row.names << " lacks " << name;
    expect_nested_fields(row, value);
  }
}

void expect_fields(const FormatTable& table, const Json& object) {
  EXPECT_FALSE(object.empty()) << table.title;
  for (const auto& [name, value] : object.items()) {
    if (const FormatRow* row = find_row(table, name)) expect_nested_fields(*row, value);
    else EXPECT_NE(find_row(table, name + ".*"), nullptr) << "the table " << table.title << " lacks " << name;
  }
}

void expect_lines(const FormatTable& table, const fs::path& file) {
  Json all = Json::object();
  std::istringstream lines(read_text(file));
  for (std::string line; std::getline(lines, line);) all.update(Json::parse(line));
  expect_fields(table, all);
}

void expect_files(const FormatTable& table, const fs::path& folder) {
  Json names = Json::object();
  for (const auto& entry : fs::directory_iterator(folder)) {
    const std::string name = entry.path().filename();
    if (!name.starts_with('.')) names[name + (entry.is_directory() ? "/" : "")] = nullptr;
  }
  expect_fields(table, names);
}

// Method: one simulated run goes through a night, a trend, a bundle and the gate.
TEST(Reference, FormatTablesListEverythingInRealFiles) {
  constexpr char script[] = R"(
    tar -xf "$SOURCE/harness/cli/testdata/first-verdicts.tar.xz" same/template
    echo '{scenarios: [node-loss], drivers: [sim]}' | tee matrix.yaml > policy.yaml
    "$SKIDPAD" gate-key ci
    "$SKIDPAD" matrix matrix.yaml --out night --template same/template --sign-with ci.key
    "$SKIDPAD" trend night --json > trend.json
    "$SKIDPAD" gate --template same/template --policy policy.yaml --results night --key ci.key --out verdict.json
    cp -r night/runs/*/ run
    "$SKIDPAD" bundle run --out bundle.tar.gz
    tar -xOf bundle.tar.gz --wildcards '*/bundle.json' > bundle.json)";
  const testing::Scratch scratch;
  const testing::Outcome outcome =
      testing::Command(scratch, {"bash", "-ec", script}, {scratch.path(), {{"SOURCE", SKIDPAD_SOURCE_DIR}, {"SKIDPAD", testing::skidpad}}})
          .wait();
  ASSERT_EQ(outcome.code, 0) << outcome.out << outcome.error;
  const auto json = [&](const char* file) { return Json::parse(read_text(scratch.path(file))); };

  expect_files(history::run_directory_format(), scratch.path("run"));
  expect_fields(history::header_format(), json("run/run.json"));
  expect_fields(history::expectations_format(), json("run/run.json").at("expectations"));
  expect_lines(history::operation_format(), scratch.path("run/history.jsonl"));
  expect_lines(history::sample_format(), scratch.path("run/metrics.jsonl"));
  expect_lines(history::trace_format(), scratch.path("run/trace.jsonl"));
  expect_fields(reports::result_format(), json("run/result.json"));
  expect_files(night::night_folder_format(), scratch.path("night"));
  expect_fields(night::night_header_format(), json("night/night.json"));
  expect_lines(night::night_result_format(), scratch.path("night/results.jsonl"));
  expect_fields(reports::trend_format(), json("trend.json"));
  expect_fields(reports::series_format(), json("trend.json").at("series").at(0));
  expect_fields(bundle::manifest_format(), json("bundle.json"));
  const Json statement = gate::read_statement(read_text(scratch.path("verdict.json"))).value();
  expect_fields(gate::statement_format(), statement);
  expect_fields(gate::statement_details_format(), statement.at("predicate").at("skidpad"));
}

/// Adds to each map every key that the inventory reader accepts there. The reader lists them when it refuses an unknown one.
Json with_accepted_keys(const Json& inventory, Json& part) {
  if (!part.is_structured()) return part;
  Json all = part;
  if (part.is_array()) {
    for (std::size_t i = 0; i < part.size(); ++i) all[i] = with_accepted_keys(inventory, part[i]);
    return all;
  }
  part["unknown"] = 1;
  const std::string message = machines::inventory_from_json(inventory).error().message;
  part.erase("unknown");
  constexpr std::string_view before_keys = "one of the fields";
  EXPECT_NE(message.find(before_keys), std::string::npos) << message;
  std::istringstream keys(message.substr(message.find(before_keys) + before_keys.size()));
  for (std::string key; std::getline(keys >> std::ws, key, ',');) {
    all[key] = part.contains(key) ? with_accepted_keys(inventory, part[key]) : Json();
  }
  return all;
}

TEST(Reference, InventoryTablesListEveryKeyThatTheReaderAccepts) {
  Json inventory = Json::parse(R"({
    "cluster": "lab", "uid": "u", "kubeconfig": "k", "context": "c",
    "etcd": {"ca_file": "a", "certificate_file": "b", "key_file": "c"},
    "distribution": {"api_port": 1},
    "stop_when": {"alerts": {"prometheus": "http://127.0.0.1"}},
    "nodes": [
      {"name": "a", "address": "127.0.0.2", "roles": ["etcd"], "ssh": {"host": "a"}, "redfish": {"url": "https://127.0.0.1", "user": "u", "password_file": "p"}},
      {"name": "b", "address": "127.0.0.3", "roles": ["worker"], "container": {"name": "b"}, "ipmi": {"host": "b", "user": "u", "password_file": "p"}}]})");
  Json accepted = with_accepted_keys(inventory, inventory);
  EXPECT_TRUE(accepted.contains("nodes_max"));
  for (const Json& node : accepted["nodes"]) expect_fields(machines::inventory_node_format(), node);
  expect_fields(machines::distribution_format(), accepted["distribution"]);
  accepted["nodes"] = accepted["distribution"] = nullptr;
  expect_fields(machines::inventory_format(), accepted);
}

}  // namespace
}  // namespace skidpad::cli::reference
