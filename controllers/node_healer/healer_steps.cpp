// The steps of one replacement; each may be repeated after a crash, by any leader.
#include "controllers/common/drain.hpp"
#include "controllers/node_healer/healer.hpp"
#include "harness/client/message_codes.hpp"

namespace skidpad::controllers::node_healer {

using client::machines::MachineSpec;
using client::machines::MachineState;
using runtime::Error;
using runtime::ErrorCode;

namespace {

constexpr char replaces_label[] = "skidpad.dev/replaces";
constexpr char started_reason[] = "RemediationStarted";
constexpr char came_back[] = "it became Ready again before anything was done";
constexpr int failing_patiences_max = 24;
constexpr Duration drain_poll = std::chrono::seconds(1);

}  // namespace

Task<Result<void>> Healer::begin(Trouble trouble) {
  auto may = check_authority("replacing " + trouble.worker);
  if (!may) co_return may;
  Remediation remediation;
  remediation.node = trouble.worker;
  remediation.uid = trouble.uid;
  remediation.replacement = next_name(trouble.worker, *state_);
  remediation.reason = trouble.reason;
  remediation.started = runtime_.wall_now();
  held_until_ = runtime_.now();  // a step of the wall clock must not use up the time for a drain
  const Slot& slot = state_->slots[slot_of(trouble.worker)];
  const client::ObjectPointer node = nodes_.store().find(trouble.worker);
  if (node) remediation.labels = labels_to_hand_on(*node);
  if (remediation.labels.empty()) remediation.labels = slot.labels;
  // A Node that was deleted, and made again by its kubelet, has none of the labels that were given to it.
  if (const auto last = last_labels_.find(trouble.worker); last != last_labels_.end()) remediation.labels.insert(last->second.begin(), last->second.end());
  if (remediation.labels.empty()) remediation.labels["node-role.kubernetes.io/worker"] = "";  // all that is known of it
  state_->open = std::move(remediation);
  auto saved = co_await save();
  if (!saved) co_return saved;
  is_just_decided_ = true;
  co_return co_await advance();
}

void Healer::count_as_begun() {
  Remediation& remediation = *state_->open;
  Slot& slot = state_->slots[slot_of(remediation.node)];
  slot.labels.clear();
  slot.failures = failures_now(settings_.policy, slot, remediation.started);
  slot.generation = generation_of(remediation.replacement);
  slot.finished_at.reset();
  slot.gave_up = false;
  remediation.announced = true;
}

Task<Result<void>> Healer::advance() {
  Remediation& remediation = *state_->open;  // ours alone: only this task changes the state
  if (!remediation.announced) {
    auto outdated = co_await is_decision_outdated();
    if (!outdated) co_return outdated.error();
    if (outdated.value()) co_return co_await withdraw();
  }
  const ObservedNode* old_node = tracker_.find(remediation.node);
  if (old_node != nullptr && (old_node->paused || old_node->skip)) held_until_ = runtime_.now();
  if (old_node != nullptr && !remediation.fenced && (old_node->paused || old_node->skip)) co_return runtime::success();
  if (!remediation.announced) {
    auto told = co_await tell(started_reason, "Replacing it by " + remediation.replacement + ": " + remediation.reason, "started");
    if (!told) co_return told;
    count_as_begun();
  } else if (!remediation.created && !remediation.fenced) {
    auto well = co_await became_well_by_itself();
    if (!well) co_return well.error();
    if (well.value()) co_return co_await fail(came_back);
  }
  // One step that fails does not hold the others up: capacity comes back even if the old machine cannot be deleted yet.
  std::optional<Error> failure;
  if (!remediation.created) {
    auto made = co_await make_machine();
    if (!made) failure = made.error();
    if (!state_) co_return made;
  }
  bool emptied = true;
  if (!remediation.fenced) {
    auto drained = co_await drain();
    if (!drained && !failure) failure = drained.error();
    emptied = drained && drained.value();
  }
  if (!remediation.fenced && emptied) {
    auto fenced = co_await fence();
    if (!fenced && !failure) failure = fenced.error();
  }
  if (remediation.fenced && !remediation.node_deleted) {
    auto deleted = co_await delete_node();
    if (!deleted && !failure) failure = deleted.error();
  }
  if (*state_ != saved_) {
    auto saved = co_await save();
    if (!saved) co_return saved;
  }
  if (failure) co_return *failure;
  if (!remediation.fenced) {
    look_again_in_ = drain_poll;
    co_return runtime::success();
  }

  const ObservedNode* replacement = tracker_.find(remediation.replacement);
  if (replacement != nullptr && replacement->ready) {
    auto labelled = co_await hand_on_labels(replacement->name, remediation.labels);
    if (!labelled) co_return labelled;
    co_return co_await finish();
  }
  auto hopeless = co_await replacement_trouble();
  if (!hopeless) co_return hopeless.error();
  if (!hopeless.value().empty()) co_return co_await fail(hopeless.value());
  co_return runtime::success();
}

Task<Result<bool>> Healer::became_well_by_itself() {
  const Remediation& remediation = *state_->open;
  const ObservedNode* node = tracker_.find(remediation.node);
  if (node == nullptr || node->remediate) co_return false;
  // A silence that began after the decision is another one, and has its own time.
  const bool was_back = !remediation.announced && runtime_.now() - node->not_ready_since + std::chrono::seconds(1) < runtime_.wall_now() - remediation.started;
  if (!node->ready && !was_back) co_return false;
  // The leader before us may have died between making the machine and writing that down.
  CO_TRY(const bool is_made, co_await is_machine_made());
  co_return !is_made;
}

/// One that somebody else has made under the replacement's name does not count.
Task<Result<bool>> Healer::is_machine_made() {
  auto there = co_await provider_.get(state_->open->replacement);
  if (!there && there.error().code == ErrorCode::not_found) co_return false;
  if (!there) co_return there.error();
  const auto& labels = there.value().spec.labels;
  const auto replaces = labels.find(replaces_label);
  co_return replaces != labels.end() && replaces->second == state_->open->node;
}

Task<Result<bool>> Healer::is_decision_outdated() {
  // Who was frozen over it, tries again, or has taken over, knows the nodes only as they were.
  if (std::exchange(is_just_decided_, false) && std::chrono::abs(runtime_.wall_now() - state_->open->started) <= settings_.poll_interval) co_return false;
  auto looked = co_await look_at_nodes();
  if (!looked) co_return looked.error();
  const std::vector<Worker> workers = observe().workers;
  if (unhealthy_count(workers) > settings_.policy.max_unhealthy.allowed(workers.size())) {
    // What has begun goes on. Its Event may have expired, so the provider is asked as well.
    auto told = co_await journal_.was_told(entry_of(started_reason));
    if (!told) co_return told.error();
    CO_TRY(const bool is_made, co_await is_machine_made());
    if (!told.value() && !is_made) co_return true;
  }
  co_return co_await became_well_by_itself();
}

Task<Result<void>> Healer::withdraw() {
  auto told = co_await journal_.was_told(entry_of(started_reason));
  if (!told) co_return told.error();
  if (told.value()) {
    count_as_begun();
    co_return co_await fail(came_back);
  }
  state_->slots[slot_of(state_->open->node)].labels = state_->open->labels;  // a Node that was made again has none of them
  state_->open.reset();
  dirty_.set();
  co_return co_await save();
}

Task<Result<void>> Healer::make_machine() {
  Remediation& remediation = *state_->open;
  auto may = check_authority("creating machine " + remediation.replacement);
  if (!may) co_return may;
  MachineSpec spec = worker_template_;
  spec.name = remediation.replacement;
  spec.labels[replaces_label] = remediation.node;
  auto made = co_await provider_.create(std::move(spec));
  if (!made && made.error().code == ErrorCode::conflict) {
    // Made by an earlier try of ours, or somebody else has taken the name.
    CO_TRY(const bool is_ours, co_await is_machine_made());
    if (!is_ours) {
      remediation.replacement = next_name(remediation.node, *state_);
      state_->slots[slot_of(remediation.node)].generation = generation_of(remediation.replacement);
      auto saved = co_await save();
      if (!saved) co_return saved;
      Error taken(ErrorCode::conflict, "that machine's name is taken by another; the replacement of " + state_->open->node + " gets the next one");
      co_return taken;
    }
  } else if (!made) {
    co_return made.error();
  }
  if (!remediation.created_at) ordered_.emplace(remediation.replacement, runtime_.now());
  if (!remediation.created_at) remediation.created_at = runtime_.wall_now();
  CO_TRY(co_await tell("MachineCreated", client::message_code::about_machine(remediation.replacement).text + "was created to replace it", ""));
  remediation.created = true;  // only now, or nobody would tell it again
  co_return runtime::success();
}

Task<Result<void>> Healer::fence() {
  Remediation& remediation = *state_->open;
  auto may = check_authority("deleting machine " + remediation.node);
  if (!may) co_return may;
  auto removed = co_await provider_.remove(remediation.node);
  if (!removed && removed.error().code != ErrorCode::not_found) co_return removed;
  remediation.fenced = true;
  co_return runtime::success();
}

Task<Result<void>> Healer::cordon() {
  Json unschedulable = {{"spec", {{"unschedulable", true}}}};
  const auto cordoned = co_await client_.patch(client::types::nodes, "", state_->open->node, client::PatchType::merge, std::move(unschedulable));
  if (!cordoned && cordoned.error().code != ErrorCode::not_found) co_return cordoned.error();
  co_return runtime::success();
}

Task<Result<bool>> Healer::drain() {
  const Remediation& remediation = *state_->open;
  const ObservedNode* node = tracker_.find(remediation.node);
  // The pods of a silent node cannot end in good order. A budget that never gives way must not keep the next worker waiting for ever.
  const Duration patience = settings_.policy.unhealthy_after;
  const bool has_waited = runtime_.wall_now() - remediation.started >= patience && runtime_.now() - held_until_ >= patience;
  // Our own errors are not the budget's fault; but some never end.
  const bool has_asked = runtime_.now() - failed_until_ >= patience || (runtime_.now() - held_until_ >= failing_patiences_max * patience && runtime_.wall_now() - remediation.started >= failing_patiences_max * patience);
  const bool in_vain = node == nullptr || !node->ready || (has_waited && has_asked);
  if (in_vain && node != nullptr && node->ready) {
    // Best effort: the errors that used up the time may still last.
    (void)co_await tell(drain_timed_out, "Not drained within " + runtime::format_go_duration(patience) + "; its machine is deleted with any pods that are left", "", true);
  }
  if (in_vain) co_return true;
  // Until its replacement is ordered its owner may change his mind, and then nobody would open it again.
  if (!remediation.created) co_return false;
  auto may = check_authority("draining " + remediation.node);
  if (!may) co_return may.error();
  auto cordoned = co_await cordon();
  if (!cordoned) co_return cordoned.error();
  CO_TRY(const PodList pods, co_await pods_to_drain(client_, remediation.node));
  CO_TRY(co_await evict_pods(client_, pods));
  co_return pods.empty();
}

Task<Result<void>> Healer::release_pods() {
  auto cordoned = co_await cordon();
  if (!cordoned) co_return cordoned;
  co_return co_await delete_pods_of(client_, state_->open->node);
}

Task<Result<void>> Healer::delete_node() {
  Remediation& remediation = *state_->open;
  ASSERT(remediation.fenced);
  auto released = co_await release_pods();
  if (!released) co_return released;
  // Whatever Node has this name now, its machine is gone; the name is never used again.
  auto deleted = co_await client_.remove(client::types::nodes, "", remediation.node);
  if (!deleted && deleted.error().code != ErrorCode::not_found) co_return deleted.error();
  remediation.node_deleted = true;
  co_return runtime::success();
}

Task<Result<void>> Healer::label_late_ones() {
  std::vector<std::string> late;
  for (const auto& [name, node] : nodes_.store().objects()) {
    const auto slot = state_->slots.find(slot_of(name));
    if (slot != state_->slots.end() && !slot->second.labels.empty() && slot->second.generation == generation_of(name)) late.push_back(name);
  }
  for (const std::string& name : late) {
    Slot& slot = state_->slots[slot_of(name)];
    auto labelled = co_await hand_on_labels(name, slot.labels);
    if (!labelled) co_return labelled;
    slot.labels.clear();
  }
  co_return runtime::success();
}

Task<Result<void>> Healer::hand_on_labels(std::string replacement, std::map<std::string, std::string> labels) {
  client::ObjectPointer node = nodes_.store().find(replacement);
  if (node == nullptr) {
    // A list may have told of it before the watch has.
    auto read = co_await client_.get_shared(client::types::nodes, "", replacement);
    if (!read && read.error().code == ErrorCode::not_found) co_return runtime::success();
    if (!read) co_return read.error();
    node = std::move(read.value());
  }
  const Json& there = client::labels_of(*node);
  Json patch = Json::object();
  for (const auto& [key, value] : labels) {
    if (!there.contains(key)) patch["metadata"]["labels"][key] = value;
  }
  if (patch.empty()) co_return runtime::success();
  auto patched = co_await client_.patch(client::types::nodes, "", replacement, client::PatchType::merge, std::move(patch));
  if (!patched && patched.error().code != ErrorCode::invalid) co_return patched.error();
  co_return runtime::success();
}

Task<Result<std::string>> Healer::replacement_trouble() {
  const Remediation& remediation = *state_->open;
  const Instant now = runtime_.now();
  if (!waiting_since_ || waiting_since_->first != remediation.replacement) {
    Duration waited{};
    if (remediation.created_at && *remediation.created_at < runtime_.wall_now()) waited = runtime_.wall_now() - *remediation.created_at;
    if (ordered_ && ordered_->first == remediation.replacement) waited = now - ordered_->second;  // the wall clock may have jumped since
    waiting_since_.emplace(remediation.replacement, now - waited);
  }
  const Duration waited = now - waiting_since_->second;
  if (waited >= settings_.policy.never_joined_after) {
    co_return remediation.replacement + " " + client::message_code::never_joined().text + " " + runtime::format_go_duration(settings_.policy.never_joined_after);
  }
  look_again_in_ = settings_.policy.never_joined_after - waited;
  auto machine = co_await provider_.get(remediation.replacement);
  if (!machine && machine.error().code == ErrorCode::not_found) co_return "machine " + remediation.replacement + " was deleted";
  if (!machine) co_return machine.error();
  if (machine.value().state == MachineState::off && !machine.value().last_error.empty()) {
    co_return "machine " + remediation.replacement + " is off: " + machine.value().last_error;
  }
  co_return std::string();
}

Task<Result<void>> Healer::finish() {
  const Remediation done = *state_->open;
  auto told = co_await tell("RemediationFinished", done.replacement + " has joined and is Ready in its place", "finished");
  if (!told) co_return told;
  Slot& slot = state_->slots[slot_of(done.node)];
  slot.finished_at = runtime_.wall_now();
  slot.failed_at.reset();
  state_->workers.erase(done.node);
  state_->workers[done.replacement] = true;
  state_->open.reset();
  machines_known_ = false;
  waiting_since_.reset();
  dirty_.set();  // the next may have been waiting
  co_return co_await save();
}

Task<Result<void>> Healer::fail(std::string why) {
  const Remediation failed = *state_->open;
  auto told = co_await tell("RemediationFailed", "Replacing it by " + failed.replacement + " failed: " + why, "failed", true);
  if (!told) co_return told;
  Slot& slot = state_->slots[slot_of(failed.node)];
  if (failed.created) ++slot.failures;
  slot.failed_at = runtime_.wall_now();
  if (failed.fenced) state_->workers.erase(failed.node);
  // The slot wants a worker still: what was made for it is now the one to be replaced.
  if (failed.created) {
    state_->workers[failed.replacement] = true;
    slot.labels = failed.labels;
  }
  state_->open.reset();
  machines_known_ = false;
  waiting_since_.reset();
  dirty_.set();
  co_return co_await save();
}

Entry Healer::entry_of(std::string reason) const {
  Entry entry;
  entry.node = state_->open->node;
  entry.uid = state_->open->uid;
  entry.occasion = state_->open->replacement;
  entry.reason = std::move(reason);
  return entry;
}

Task<Result<void>> Healer::tell(std::string reason, std::string message, std::string counted_as, bool warning) {
  Entry entry = entry_of(std::move(reason));
  entry.message = std::move(message);
  entry.counted_as = std::move(counted_as);
  entry.warning = warning;
  co_return co_await journal_.tell(std::move(entry));
}

}  // namespace skidpad::controllers::node_healer
