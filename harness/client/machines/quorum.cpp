#include "harness/client/machines/quorum.hpp"

#include <algorithm>
#include <array>

#include "harness/client/machines/json_reader.hpp"

namespace skidpad::client::machines {
namespace {

constexpr std::array<std::string_view, 4> repair_stage_words{"none", "stopping", "isolated", "resuming"};

/// The upper bound leaves room to add to the counter without overflow.
std::int64_t read_counter(JsonReader& reader, const std::string& key) { return reader.integer(key, 0, 0, INT64_MAX / 2); }

}  // namespace

bool runs_etcd(const Machine& machine) {
  const auto label = machine.spec.labels.find("etcd");
  return label != machine.spec.labels.end() && label->second == "true";
}

std::string why_no_repair(const std::vector<std::string>& voters, const std::vector<Machine>& machines) {
  std::size_t survivors = 0, newcomers = 0;
  for (const Machine& machine : machines) {
    if (std::ranges::count(voters, machine.spec.name) == 0) {
      // It may have become a voter since the list was read.
      if (runs_etcd(machine)) ++newcomers;
      continue;
    }
    if (machine.state != MachineState::running) return "machine " + machine.spec.name + " is not running, and may have the newest data";
    ++survivors;
  }
  if (survivors == 0) return "the provider lists no machine of a voter";
  const std::size_t destroyed = voters.size() - survivors;
  if (survivors + newcomers > destroyed) return "enough machines are left for a quorum";
  return "";
}

Json to_json(const QuorumReport& report) {
  return {{"attempt", report.attempt}, {"voters", report.voters}, {"revision", report.revision}, {"survivors", report.survivors}};
}

Json to_json(const RepairOutcome& outcome) {
  return {{"attempt", outcome.attempt}, {"restored_revision", outcome.restored_revision}, {"raised_to", outcome.raised_to}};
}

Json to_json(const QuorumState& state) {
  return {{"voters", state.voters},
          {"revision", state.revision},
          {"snapshot_revision", state.snapshot_revision},
          {"snapshot_age", runtime::format_go_duration(state.snapshot_age)},
          {"attempt", state.attempt},
          {"stage", repair_stage_words[static_cast<std::size_t>(state.stage)]},
          {"machine", state.machine},
          {"from_snapshot", state.from_snapshot},
          {"restored_revision", state.restored_revision},
          {"raised_to", state.raised_to}};
}

Result<QuorumReport> quorum_report_from_json(const Json& json) {
  JsonReader reader(json, "");
  QuorumReport report{read_counter(reader, "attempt"), reader.text_list("voters", true), read_counter(reader, "revision"),
                      reader.text_list("survivors")};
  if (std::set(report.voters.begin(), report.voters.end()).size() != report.voters.size()) reader.refuse("voters", "each name once");
  TRY(reader.finish());
  return report;
}

Result<RepairOutcome> repair_outcome_from_json(const Json& json) {
  JsonReader reader(json, "");
  const RepairOutcome outcome{read_counter(reader, "attempt"), read_counter(reader, "restored_revision"),
                              read_counter(reader, "raised_to")};
  if (outcome.raised_to <= outcome.restored_revision) reader.refuse("raised_to", "more than restored_revision");
  TRY(reader.finish());
  return outcome;
}

Result<QuorumState> quorum_state_from_json(const Json& json) {
  JsonReader reader(json, "");
  QuorumState state;
  state.voters = reader.text_list("voters");
  state.revision = read_counter(reader, "revision");
  state.snapshot_revision = read_counter(reader, "snapshot_revision");
  if (!runtime::parse_go_duration(reader.text("snapshot_age"), state.snapshot_age)) reader.refuse("snapshot_age", "a duration");
  state.attempt = read_counter(reader, "attempt");
  const auto stage = std::ranges::find(repair_stage_words, reader.text("stage"));
  if (stage == repair_stage_words.end()) reader.refuse("stage", "none, stopping, isolated or resuming");
  else state.stage = static_cast<RepairStage>(stage - repair_stage_words.begin());
  state.machine = reader.text("machine");
  state.from_snapshot = reader.boolean("from_snapshot", false);
  state.restored_revision = read_counter(reader, "restored_revision");
  state.raised_to = read_counter(reader, "raised_to");
  TRY(reader.finish());
  return state;
}

Task<Result<QuorumState>> QuorumClient::store_snapshot(std::string bytes, std::int64_t revision, const std::string& etcd_version) {
  return ask("POST", "/snapshot?revision=" + std::to_string(revision) + "&version=" + runtime::percent_encode(etcd_version),
             std::move(bytes));
}

Task<Result<QuorumState>> QuorumClient::ask(std::string method, std::string path, std::string body) {
  CO_TRY(const Json answer, co_await provider_.send_json(std::move(method), "/v1/quorum" + path, std::move(body)));
  co_return quorum_state_from_json(answer);
}

}  // namespace skidpad::client::machines
