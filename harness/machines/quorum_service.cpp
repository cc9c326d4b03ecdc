#include "harness/machines/quorum_service.hpp"

#include <algorithm>
#include <charconv>

#include "harness/client/etcd/snapshot_check.hpp"
#include "harness/client/machines/json_reader.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::machines {

using runtime::Error;
using runtime::ErrorCode;

namespace {

constexpr std::size_t snapshots_kept = 3;

Result<EtcdSnapshot> snapshot_in(const runtime::HttpRequest& request) {
  std::map<std::string, std::string> query;
  for (const auto& [key, value] : runtime::parse_query(request.query())) query[key] = value;
  const std::string& digits = query["revision"];
  std::int64_t revision = 0;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), revision);
  if (read.ptr != digits.data() + digits.size() || revision <= 0) return invalid_field("revision", "a positive number");
  const auto version = runtime::parse_version(query["version"]);
  if (!version) return invalid_field("version", "etcd's, such as 3.5.21");
  if (const auto verified = client::check_snapshot(request.body); !verified) {
    return Error(ErrorCode::invalid, "body: " + verified.error().message);
  }
  return EtcdSnapshot{request.body, revision, version.value()};
}

}  // namespace

Task<Result<QuorumState>> QuorumService::respond(const runtime::HttpRequest& request) {
  if (request.method != "GET" || request.path() != "/v1/quorum") {
    const runtime::Mutex::Held held = co_await changing_.lock();
    CO_TRY(co_await change(request));
  }
  QuorumState state = state_;
  if (!snapshots_.empty()) {
    state.snapshot_revision = snapshots_.front().revision;
    state.snapshot_age = runtime_.now() - snapshots_.front().stored;
  }
  co_return state;
}

Task<Result<void>> QuorumService::change(const runtime::HttpRequest& request) {
  const auto is = [&request](const std::string& verb) { return request.method == "POST" && request.path() == "/v1/quorum/" + verb; };
  if (is("snapshot")) co_return store_snapshot(request);
  if (is("advance")) co_return co_await advance();
  if (!is("voters") && !is("begin") && !is("finish")) {
    co_return Error(ErrorCode::not_found, request.method + " " + std::string(request.path()) + ": there is nothing here");
  }
  const auto body = runtime::parse_json(request.body);
  if (!body) co_return Error(ErrorCode::invalid, "body: " + body.error().message);
  if (is("finish")) {
    CO_TRY(const RepairOutcome outcome, repair_outcome_from_json(body.value()));
    co_return finish(outcome);
  }
  CO_TRY(QuorumReport report, quorum_report_from_json(body.value()));
  if (is("voters")) co_return note_voters(report);
  co_return co_await begin(std::move(report));
}

Result<void> QuorumService::expect(RepairStage stage, std::int64_t attempt) const {
  if (state_.stage == stage && state_.attempt == attempt) return runtime::success();
  return Error(ErrorCode::conflict, "the state of the repair has changed; read it again");
}

Result<void> QuorumService::note_voters(const QuorumReport& report) {
  TRY(expect(RepairStage::none, report.attempt));
  if (report.revision < state_.revision) return runtime::success();  // another controller's report is newer
  state_.voters = report.voters;
  state_.revision = report.revision;
  return runtime::success();
}

Result<void> QuorumService::store_snapshot(const runtime::HttpRequest& request) {
  TRY(expect(RepairStage::none, state_.attempt));
  TRY(EtcdSnapshot snapshot, snapshot_in(request));
  const std::int64_t revision_min = std::max(state_.raised_to, snapshots_.empty() ? 0 : snapshots_.front().revision);
  if (snapshot.revision < revision_min) return Error(ErrorCode::conflict, "the snapshot is older than the last snapshot or repair");
  if (snapshot.revision > state_.revision) return Error(ErrorCode::conflict, "the snapshot is newer than the reported voters");
  snapshot.stored = runtime_.now();
  snapshots_.push_front(std::move(snapshot));
  if (snapshots_.size() > snapshots_kept) snapshots_.pop_back();
  return runtime::success();
}

Task<Result<void>> QuorumService::begin(QuorumReport report) {
  CO_TRY(expect(RepairStage::none, report.attempt));
  if (report.revision < state_.revision) co_return Error(ErrorCode::conflict, "a newer revision has been reported");
  if (const std::string reason = why_no_repair(report.voters, machines_()); !reason.empty()) {
    co_return Error(ErrorCode::forbidden, "no repair: " + reason);
  }
  std::vector<std::string> left;
  for (const Machine& machine : machines_()) {
    if (std::ranges::count(report.voters, machine.spec.name) > 0) left.push_back(machine.spec.name);
  }
  if (!std::ranges::is_permutation(report.survivors, left)) co_return invalid_field("survivors", "the voters whose machines exist");

  sources_.clear();
  for (const std::string& machine : report.survivors) {
    StaticMember member = member_on(machine);
    CO_TRY(co_await member.check());
    sources_.push_back({machine, nullptr});
  }
  for (const EtcdSnapshot& snapshot : snapshots_) {
    for (const std::string& machine : report.survivors) sources_.push_back({machine, &snapshot});
  }
  CO_TRY(note_voters(report));
  sources_tried_ = 0;
  start_attempt();
  co_return runtime::success();
}

Result<void> QuorumService::finish(const RepairOutcome& outcome) {
  TRY(expect(RepairStage::isolated, outcome.attempt));
  const bool has_untried_snapshot = !state_.from_snapshot && !snapshots_.empty() && sources_tried_ < sources_.size();
  if (has_untried_snapshot && outcome.restored_revision < snapshots_.front().revision) {
    try_next_source("a snapshot is newer than its data");
    return runtime::success();
  }
  state_.restored_revision = outcome.restored_revision;
  state_.raised_to = outcome.raised_to;
  state_.stage = RepairStage::resuming;
  return runtime::success();
}

Task<Result<void>> QuorumService::advance() {
  if (state_.stage == RepairStage::none) co_return runtime::success();
  const std::vector<Machine> machines = machines_();
  const auto machine = std::ranges::find(machines, state_.machine, [](const Machine& one) { return one.spec.name; });
  if (machine == machines.end()) {
    try_next_source("its machine is gone");
  } else if (machine->state != MachineState::running) {
    co_return Error(ErrorCode::unavailable, "machine " + state_.machine + " is not running");
  } else if (state_.stage == RepairStage::stopping) {
    boot_count_ = machine->boot_count;
    co_return co_await isolate();
  } else if (state_.stage == RepairStage::resuming) {
    co_return co_await resume();
  } else if (machine->boot_count != boot_count_) {
    start_attempt();  // restarts after a power cut say nothing about the source
  } else {
    StaticMember member = member_on(state_.machine);
    CO_TRY(const bool has_failed, co_await member.has_failed());
    if (has_failed) try_next_source("etcd keeps crashing");
  }
  co_return runtime::success();
}

Task<Result<void>> QuorumService::isolate() {
  StaticMember chosen = member_on(state_.machine);
  CO_TRY(co_await chosen.stop_api_server());
  bool all_ended = true;
  for (const Machine& machine : running_control_plane()) {
    StaticMember member = member_on(machine.spec.name);
    CO_TRY(const bool has_ended, co_await member.stop());
    all_ended = all_ended && has_ended;
  }
  if (!all_ended) co_return runtime::success();
  // Without data, etcd would start an empty cluster.
  CO_TRY(const bool has_data, co_await chosen.has_data());
  if (!has_data && !state_.from_snapshot) {
    try_next_source("it has no data");
    co_return runtime::success();
  }
  const auto started = co_await chosen.start_alone(source().snapshot);
  if (started) state_.stage = RepairStage::isolated;
  else start_attempt();  // it may have started nevertheless, and used this attempt's directory
  co_return started;
}

Task<Result<void>> QuorumService::resume() {
  StaticMember chosen = member_on(state_.machine);
  CO_TRY(const bool has_resumed, co_await chosen.resume());
  if (!has_resumed) co_return runtime::success();
  for (const Machine& machine : running_control_plane()) {
    StaticMember member = member_on(machine.spec.name);
    CO_TRY(co_await member.restart_api_server());
  }
  sources_.clear();
  // A later repair must not bring back writes that this repair discarded.
  std::erase_if(snapshots_, [this](const EtcdSnapshot& snapshot) { return snapshot.revision > state_.restored_revision; });
  state_.voters = {state_.machine};
  state_.revision = state_.raised_to;
  state_.stage = RepairStage::none;
  runtime_.log().info("quorum_repaired", to_json(state_));
  co_return runtime::success();
}

void QuorumService::start_attempt() {
  ++state_.attempt;
  state_.stage = RepairStage::stopping;
  state_.machine = source().machine;
  state_.from_snapshot = source().snapshot != nullptr;
  state_.restored_revision = state_.raised_to = 0;
  runtime_.log().info("quorum_repair_attempt", to_json(state_));
}

void QuorumService::try_next_source(const std::string& reason) {
  runtime_.log().warning("quorum_repair_attempt_failed", {{"machine", state_.machine}, {"reason", reason}});
  ++sources_tried_;
  start_attempt();
}

StaticMember QuorumService::member_on(const std::string& machine) const {
  // The revision distinguishes this attempt from those of an earlier provider.
  return {backend_, machine, std::to_string(state_.revision) + "-" + std::to_string(state_.attempt)};
}

std::vector<Machine> QuorumService::running_control_plane() const {
  std::vector<Machine> machines = machines_();
  std::erase_if(machines, [](const Machine& machine) {
    const auto role = machine.spec.labels.find("role");
    const bool is_worker = role != machine.spec.labels.end() && role->second == "worker" && !runs_etcd(machine);
    return is_worker || machine.state != MachineState::running;
  });
  return machines;
}

}  // namespace skidpad::machines
