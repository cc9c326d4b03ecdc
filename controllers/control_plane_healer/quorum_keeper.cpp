#include "controllers/control_plane_healer/quorum_keeper.hpp"

#include <algorithm>

#include "controllers/common/etcd_membership.hpp"
#include "controllers/common/node_event.hpp"
#include "controllers/common/reconcile.hpp"
#include "controllers/control_plane_healer/quorum_member.hpp"

namespace skidpad::controllers::control_plane_healer {

using client::machines::Machine;
using client::machines::RepairStage;
using runtime::Result;
using runtime::Task;

namespace {

constexpr std::uint16_t voter_client_port = 2379;
constexpr runtime::Duration repair_poll_interval = std::chrono::seconds(1);
constexpr runtime::Duration voter_answer_timeout = std::chrono::seconds(3);
constexpr std::uint64_t snapshot_bytes_max = 64 << 20;  // the provider's limit for a request

/// A member that is not named after its machine must not count as destroyed.
std::string machine_of_voter(const client::Member& member, const std::vector<Machine>& machines) {
  for (const Machine& machine : machines) {
    if (machine.spec.name == member.name) return member.name;
  }
  for (const Machine& machine : machines) {
    const auto is_there = [&machine](const std::string& url) { return url.find("//" + machine.spec.address + ":") != std::string::npos; };
    if (std::ranges::any_of(member.peer_urls, is_there)) return machine.spec.name;
  }
  return member.name.empty() ? client::to_text(member.id) : member.name;
}

}  // namespace

void QuorumSettings::add_to(runtime::Flags& flags) {
  flags.add("repair-quorum", repair,
            "restart etcd from a survivor or a snapshot when the machines of its quorum are destroyed; this can lose writes");
  flags.add("snapshot-every", snapshot_every, "with --repair-quorum: time between snapshots of etcd; 0s takes none");
  flags.add("snapshot-directory", snapshot_directory, "holds a snapshot on its way to the machine provider");
  flags.add("revision-margin", revision_margin,
            "a repair raises etcd's revision by this much; must exceed the writes of one poll interval");
}

Result<void> QuorumSettings::check() const {
  if (snapshot_every < runtime::Duration::zero()) {
    return runtime::Error(runtime::ErrorCode::invalid, "--snapshot-every: expected 0s or more");
  }
  if (revision_margin < 1 || revision_margin > 10'000'000) {
    return runtime::Error(runtime::ErrorCode::invalid, "--revision-margin: expected 1 to 10000000");
  }
  return runtime::success();
}

QuorumKeeper::QuorumKeeper(client::ControllerHost& host, client::machines::MachineProviderClientOptions provider,
                           runtime::TlsClientOptions etcd_tls, QuorumSettings settings)
    : host_(host),
      runtime_(host.client().runtime()),
      provider_(runtime_, std::move(provider)),
      quorum_(provider_),
      etcd_tls_(std::move(etcd_tls)),
      settings_(std::move(settings)) {}

Task<void> QuorumKeeper::run() {
  if (!settings_.repair) co_return;
  for (std::string last_reason;;) {
    const auto done = co_await runtime::with_timeout(runtime_, reconcile_deadline, reconcile());
    const std::string reason = done ? "" : done.error().message;
    if (std::exchange(last_reason, reason) != reason && !done) runtime_.log().warning("quorum_keeper_waits", {{"reason", reason}});
    const runtime::Duration pause = is_repairing_ ? std::min(settings_.poll_interval, repair_poll_interval) : settings_.poll_interval;
    co_await runtime_.sleep_for(pause);
  }
}

QuorumKeeper::Done QuorumKeeper::reconcile() {
  CO_TRY(const QuorumState state, co_await quorum_.state());
  is_repairing_ = state.stage != RepairStage::none;
  if (is_repairing_) co_return co_await continue_repair();

  CO_TRY(const Machines machines, co_await provider_.list());
  VoterAnswers answers;
  runtime::TaskGroup asking(co_await runtime::CurrentStop());
  for (const Machine& machine : machines) {
    if (runs_etcd(machine) && !machine.spec.address.empty()) asking.spawn(machine.spec.name, ask_voter(machine, machines, answers));
  }
  co_await asking.join();
  for (const Machine& machine : machines) {
    const auto answer = answers.find(machine.spec.name);
    if (answer == answers.end() || answer->second.status.leader != answer->second.status.header.member_id) continue;
    lost_since_.reset();
    co_return co_await prepare_for_loss(state, machine.spec.address, answer->second);
  }
  co_return co_await begin_repair(state, machines, answers);
}

Task<void> QuorumKeeper::ask_voter(const Machine& machine, const Machines& machines, VoterAnswers& answers) {
  client::EtcdClientOptions options = member_options(machine.spec.address, voter_client_port);
  options.request_timeout = voter_answer_timeout;
  client::EtcdClient etcd(runtime_, options);
  const auto status = co_await etcd.status(options.endpoints.front());
  if (!status || status.value().is_learner) co_return;  // a learner never notices that its leader is gone
  const auto list = co_await etcd.member_list();
  if (!list) co_return;
  VoterAnswer& answer = answers[machine.spec.name];
  answer.status = status.value();
  for (const client::Member& member : list.value().members) {
    if (!member.is_learner) answer.voters.push_back(machine_of_voter(member, machines));
  }
}

QuorumKeeper::Done QuorumKeeper::prepare_for_loss(QuorumState state, std::string leader_address, VoterAnswer leader) {
  const client::machines::QuorumReport report{state.attempt, leader.voters, leader.status.header.revision, {}};
  CO_TRY(state, co_await quorum_.report(report));
  if (!host_.may_act()()) co_return runtime::success();
  const auto announced = co_await runtime::with_timeout(runtime_, voter_answer_timeout, announce(state));
  const bool is_due =
      state.snapshot_revision == 0 || state.snapshot_revision < state.raised_to || state.snapshot_age >= settings_.snapshot_every;
  if (!is_due || settings_.snapshot_every == runtime::Duration::zero()) co_return announced;
  CO_TRY(co_await take_snapshot(leader_address, leader.status));
  co_return announced;
}

QuorumKeeper::Done QuorumKeeper::take_snapshot(std::string address, client::EtcdStatus status) {
  if (std::cmp_greater_equal(status.db_size_bytes, snapshot_bytes_max)) {
    co_return runtime::Error(runtime::ErrorCode::unsupported, "no snapshot: etcd's database exceeds 64 MiB");
  }
  const std::string path = settings_.snapshot_directory + "/etcd-snapshot.db";
  client::EtcdClient etcd(runtime_, member_options(address, voter_client_port));
  const auto saved = co_await etcd.save_snapshot(etcd.options().endpoints.front(), path);
  if (!saved) co_return runtime::wrap(saved.error(), "taking a snapshot");
  auto bytes = runtime_.disk().read(path, snapshot_bytes_max);
  (void)runtime_.disk().remove(path);
  if (!bytes) co_return bytes.error();
  const auto stored = co_await quorum_.store_snapshot(std::move(bytes.value()), status.header.revision, status.version);
  if (!stored) co_return stored.error();
  co_return runtime::success();
}

QuorumKeeper::Done QuorumKeeper::announce(QuorumState state) {
  if (state.attempt == announced_attempt_) co_return runtime::success();
  const std::string source = state.from_snapshot ? "a snapshot" : "the member on this node";
  const NodeEvent event{.node = state.machine,
                        .uid = "",
                        .occasion = std::to_string(state.raised_to),
                        .reason = "QuorumRepaired",
                        .message = "etcd lost its quorum and was restarted from " + source + "; any writes after revision " +
                                   std::to_string(state.restored_revision) + " are lost",
                        .warning = true};
  CO_TRY(co_await report_once(host_.client(), "control-plane-healer", event));
  announced_attempt_ = state.attempt;
  co_return runtime::success();
}

QuorumKeeper::Done QuorumKeeper::begin_repair(QuorumState state, Machines machines, VoterAnswers answers) {
  const auto plan = plan_quorum_repair(state, machines, answers);
  if (!plan) {
    lost_since_.reset();
    co_return plan.error();
  }
  if (settings_.paused) co_return runtime::Error(runtime::ErrorCode::forbidden, "the quorum is lost, but the healer is paused");
  if (!lost_since_) lost_since_ = runtime_.now();
  const std::vector<std::string>& survivors = plan.value().survivors;
  const bool is_ranked =
      survivors.size() == 1 || std::ranges::all_of(survivors, [&answers](const std::string& machine) { return answers.contains(machine); });
  if (!is_ranked && runtime_.now() - *lost_since_ < settings_.unhealthy_after) {
    co_return runtime::Error(runtime::ErrorCode::unavailable, "a survivor does not answer, and may have the newest data");
  }
  CO_TRY(state, co_await quorum_.begin(plan.value()));
  runtime_.log().warning("quorum_repair_started", to_json(plan.value()));
  is_repairing_ = true;
  co_return co_await continue_repair();
}

QuorumKeeper::Done QuorumKeeper::continue_repair() {
  CO_TRY(const QuorumState state, co_await quorum_.advance());
  if (state.stage != RepairStage::isolated) co_return runtime::success();
  CO_TRY(const Machine machine, co_await provider_.get(state.machine));
  client::EtcdClient etcd(runtime_, member_options(machine.spec.address, client::machines::repair_client_port));
  CO_TRY(const client::Revision restored, co_await mark_restored_revision(etcd, std::to_string(state.revision)));
  CO_TRY(co_await remove_other_etcd_members(etcd));
  // Clients may have seen revisions that neither the survivor nor any replica did.
  const client::machines::RepairOutcome outcome{state.attempt, restored, std::max(restored, state.revision) + settings_.revision_margin};
  CO_TRY(co_await raise_revision_to(etcd, outcome.raised_to));
  if (const auto finished = co_await quorum_.finish(outcome); !finished) co_return finished.error();
  co_return runtime::success();
}

client::EtcdClientOptions QuorumKeeper::member_options(const std::string& address, std::uint16_t port) const {
  client::EtcdClientOptions options;
  options.endpoints.push_back({address, port});
  options.tls = etcd_tls_;
  return options;
}

}  // namespace skidpad::controllers::control_plane_healer
