#include "controllers/checkpointer/checkpointer.hpp"

#include "harness/runtime/json_text.hpp"

namespace skidpad::controllers::checkpointer {

using client::EventType;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Instant;
using runtime::Task;

namespace {

const Json* parent_in(const std::map<std::string, client::ObjectPointer>& pods, const std::string& key) {
  const auto found = pods.find(key);
  return found == pods.end() ? nullptr : found->second.get();
}

/// What of a parent decides its copy; status and bookkeeping change all the time.
std::string source_of(const Json& parent) {
  return runtime::json_text(runtime::find(parent, {"spec"})) + runtime::json_text(client::labels_of(parent));
}

}  // namespace

Checkpointer::Checkpointer(runtime::Runtime& runtime, client::KubernetesClient& client, client::EventRecorder& events,
                           client::Metrics& metrics, const Settings& settings)
    : runtime_(runtime),
      client_(client),
      events_(events),
      metrics_(metrics),
      settings_(settings),
      observer_(runtime, client, settings),
      store_(runtime.disk(), settings.directories) {
  metrics_.describe(metric::transitions, "Changes of a checkpoint's state.");
  metrics_.describe(metric::checkpoints, "Checkpoints on this node by state.");
  metrics_.describe(metric::failures, "Steps that failed and are tried again at the next look.");
  metrics_.describe(metric::api_available, "1 while an API server answers.");
}

Task<void> Checkpointer::run() {
  Instant next = runtime_.now();
  for (;;) {
    co_await tick();
    next = std::max(next + settings_.poll_interval, runtime_.now());
    co_await runtime_.sleep_until(next);
  }
}

std::string Checkpointer::protected_pods() const {
  const auto own = entries_.find(settings_.own_key());
  if (own == entries_.end() || own->second.state != State::self) return "";
  std::string lines;
  for (const auto& [key, entry] : entries_) {
    if (entry.state != State::none) lines += key + "\n";
  }
  return lines;
}

bool Checkpointer::take_over() {
  const auto stored = read_checkpoints();
  if (stored) observer_.remember(stored.value());
  return stored.has_value();
}

/// A disk error may pass, and must not hold up the copies that are needed meanwhile.
void Checkpointer::read_newest_answer() {
  const auto newest = store_.newest_answer();
  if (!newest && newest.error().code != ErrorCode::not_found) runtime_.log().warning("checkpoint_file_ignored", {{"problem", newest.error().message}});
  if (newest || newest.error().code != ErrorCode::io) observer_.remember(newest ? newest.value() : NewestAnswer());
}

/// Tells of each problem once.
Result<std::map<std::string, Stored>> Checkpointer::read_checkpoints() {
  std::vector<std::string> problems;
  auto stored = store_.read(problems);
  for (const std::string& problem : problems) {
    if (std::find(problems_.begin(), problems_.end(), problem) == problems_.end()) runtime_.log().warning("checkpoint_file_ignored", {{"problem", problem}});
  }
  problems_ = std::move(problems);
  if (!stored) failed("", nullptr, "read", stored.error());
  return stored;
}

/// Written when the parents change: until then every later answer of the same world has them all, and believing it does no harm.
void Checkpointer::keep_newest_answer(const Look& look) {
  std::set<std::string> parents;
  for (const auto& [key, pod] : look.api_parents) parents.insert(key);
  const NewestAnswer& newest = observer_.newest();
  const bool set_back = newest.version < version_held_;  // by a restore
  if (!look.fresh || (parents == parents_held_ && !set_back)) return;
  if (auto kept = store_.keep_newest_answer(newest); !kept) return failed("", nullptr, "keep", kept.error());
  parents_held_ = std::move(parents);
  version_held_ = newest.version;
}

Task<Listeners> Checkpointer::listeners_at(runtime::Endpoint at) {
  if (const auto known = listeners_.find(at); known != listeners_.end()) co_return known->second;
  const Listeners listeners = co_await ask_listeners(runtime_, at, settings_.runtime_request_timeout);
  co_return listeners_[at] = listeners;
}

std::set<std::string> Checkpointer::new_servers(const Look& look) const {
  std::set<std::string> found;
  if (!look.api_parents.contains(settings_.own_key())) return found;  // this look may remove all checkpoints
  for (const auto& [key, pod] : look.api_parents) {
    if (pod != nullptr && look.running.pods.contains(key) && entries_.at(key).state == State::none && shared_port(*pod)) found.insert(key);
  }
  return found;
}

Task<std::set<std::string>> Checkpointer::beginners(const Look& look, const std::map<std::string, Stored>& stored) {
  std::set<std::string> found;
  for (const auto& [key, checkpoint] : stored) {
    if (!checkpoint.active || !look.running.pods.contains(key) || !look.running.copies.contains(key)) continue;
    const auto port = shared_port(checkpoint.manifest);
    if (!port) continue;
    const Json* parent = parent_in(look.api_parents, key);
    if (parent == nullptr) parent = parent_in(look.local_parents, key);
    runtime::Endpoint at{parent == nullptr ? settings_.node_address : address_of_parent(*parent, settings_.node_address), *port};
    const Listeners listeners = co_await listeners_at(std::move(at));
    if (listeners != Listeners::all_serve) found.insert(key);
  }
  co_return found;
}

Task<std::set<std::string>> Checkpointer::stand_ins(const Look& look, const std::map<std::string, Stored>& stored) {
  std::set<std::string> found;
  for (const auto& [key, checkpoint] : stored) {
    const auto port = look.api_parents.contains(key) ? std::nullopt : shared_port(checkpoint.manifest);
    if (!port) continue;
    // After a power cut only a copy brings an API server back.
    const auto succeeds_without_copy = [&](const auto& parent) { return parent.second != nullptr && shared_port(*parent.second) == port && look.running.pods.contains(parent.first) && !stored.contains(parent.first); };
    if (entries_.at(key).has_served && std::ranges::any_of(look.api_parents, succeeds_without_copy)) found.insert(key);
    if (!checkpoint.active) continue;
    bool is_succeeded = false;
    for (const auto& [successor, pod] : look.api_parents) {
      if (pod == nullptr || shared_port(*pod) != port) continue;
      is_succeeded = true;
      bool serves = look.running.pods.contains(successor);
      if (serves) {
        runtime::Endpoint at{address_of_parent(*pod, settings_.node_address), *port};
        const Listeners listeners = co_await listeners_at(std::move(at));
        serves = listeners == Listeners::all_serve;
      }
      // The copy of one that never served relieves nobody, and on their common port it would keep its successor from being Ready.
      if (!serves && entries_.at(key).has_served) found.insert(key);
    }
    if (is_succeeded) continue;
    // Without the last API server no controller could ever make the next.
    const bool is_relieved = co_await observer_.is_served_elsewhere(checkpoint.namespace_name, *port);
    if (!is_relieved) found.insert(key);
  }
  co_return found;
}

Task<void> Checkpointer::note_who_serves(const Look& look, const std::map<std::string, Stored>& stored) {
  for (auto& [key, entry] : entries_) {
    const Json* parent = parent_in(look.api_parents, key);
    const auto port = parent != nullptr && look.running.pods.contains(key) ? shared_port(*parent) : std::nullopt;
    if (!port || (entry.has_served && stored.contains(key))) continue;
    runtime::Endpoint at{address_of_parent(*parent, settings_.node_address), *port};
    const Listeners listeners = co_await listeners_at(std::move(at));
    if (listeners != Listeners::one_is_silent) entry.has_served = listeners == Listeners::all_serve;
  }
}

State Checkpointer::decide(const std::string& key, Entry& entry, const Look& look, bool only_begins) {
  Inputs inputs;
  inputs.api_available = look.api_available;
  inputs.api_parent = look.api_parents.contains(key);
  inputs.running = look.running.pods.contains(key) && !only_begins;
  inputs.local_parent = look.local_parents.contains(key);
  const bool absent = inputs.api_available && !inputs.api_parent;
  if (!absent && inputs.api_available) entry.absent_since.reset();
  if (absent && !entry.absent_since) entry.absent_since = runtime_.now();
  Knowledge knowledge;
  knowledge.fresh = look.fresh;
  knowledge.grace_over = entry.absent_since && runtime_.now() - *entry.absent_since >= settings_.checkpoint_grace_period;
  State next = next_state(entry.state, inputs, knowledge);
  // The checkpointer's own copy is always in the kubelet's directory: nobody else would start it after a power cut.
  if (key == settings_.own_key() && entry.state == State::none && next == State::inactive) next = State::self;
  // One late answer is no outage: a busy API server would put the end of every grace off for ever.
  const bool late_once = looks_unanswered_ == 1;
  if (!is_grace(next) && next != State::remove && next != State::self && !late_once) entry.absent_since.reset();
  return next;
}

/// Another pod of the same DaemonSet on this node looks after the other copies when this one is gone.
bool Checkpointer::has_successor(const Look& look) const {
  const std::string own = settings_.own_key();
  const std::string_view of_daemon_set = std::string_view(own).substr(0, own.rfind('-') + 1);
  return std::any_of(look.api_parents.begin(), look.api_parents.end(), [&](const auto& parent) { return parent.first != own && parent.first.starts_with(of_daemon_set); });
}

Task<void> Checkpointer::tick() {
  taken_over_ = taken_over_ || take_over();
  if (!taken_over_) co_return;
  if (!observer_.knows_newest()) read_newest_answer();
  const Look look = co_await observer_.look();
  looks_unanswered_ = look.api_available ? 0 : looks_unanswered_ + 1;
  metrics_.set(metric::api_available, look.api_available ? 1 : 0);
  if (!look.doubt.empty()) runtime_.log().info("api_doubted", {{"reason", look.doubt}});
  if (!look.runtime_known) co_return;  // what runs decides everything
  if (retired_ && !look.api_parents.contains(settings_.own_key())) co_return;
  retired_ = false;
  keep_newest_answer(look);
  const auto stored = read_checkpoints();
  if (!stored) co_return;
  for (const auto& [key, checkpoint] : stored.value()) {
    const State as_it_lies = key == settings_.own_key() ? State::self : checkpoint.active ? State::active : State::inactive;
    entries_.try_emplace(key, Entry{as_it_lies});
  }
  for (const auto& [key, pod] : look.local_parents) entries_.try_emplace(key);
  for (const auto& [key, pod] : look.api_parents) {
    if (look.running.pods.contains(key)) entries_.try_emplace(key);
  }
  // A starting API server leaves the probes below unanswered, but is Ready at once if an older copy answers the kubelet on their common port.
  const std::set<std::string> copied_meanwhile = new_servers(look);
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup copying(stop);
  for (const std::string& key : copied_meanwhile) copying.spawn("first checkpoint", act(key, entries_.at(key), decide(key, entries_.at(key), look, false), look, stored.value()));
  listeners_.clear();
  co_await note_who_serves(look, stored.value());
  const std::set<std::string> beginning = co_await beginners(look, stored.value());
  const std::set<std::string> needed = co_await stand_ins(look, stored.value());
  std::vector<std::pair<std::string, State>> decisions;
  bool remove_self = false;
  if (has_successor(look)) successor_seen_ = runtime_.now();
  const bool is_successor_in_grace = successor_seen_ && !has_successor(look) && runtime_.now() - *successor_seen_ < settings_.checkpoint_grace_period;
  for (auto& [key, entry] : entries_) {
    if (copied_meanwhile.contains(key)) continue;
    State next = decide(key, entry, look, beginning.contains(key));
    if (next == State::remove && needed.contains(key)) next = entry.state;
    if (key == settings_.own_key() && next == State::remove && is_successor_in_grace) next = entry.state;
    if (key == settings_.own_key() && next == State::remove && !has_successor(look)) remove_self = true;
    else decisions.emplace_back(key, next);
  }
  if (remove_self) {
    const std::string own = settings_.own_key();
    const bool sure = co_await observer_.confirmed_absent(own);
    if (sure) {
      remove_self_last(own, stored.value());
      co_return;
    }
  }
  // First what can be done with what lies here: an API server that begins or ends may keep everything else waiting.
  for (const auto& [key, next] : decisions) {
    const auto checkpoint = stored.value().find(key);
    if (checkpoint != stored.value().end()) switch_copy(key, next, checkpoint->second);
  }
  co_await copying.join();
  for (const auto& [key, next] : decisions) co_await act(key, entries_[key], next, look, stored.value());
  std::erase_if(entries_, [](const auto& entry) { return entry.second.state == State::none; });
  if (auto collected = store_.collect_garbage(); !collected) failed("", nullptr, "collect", collected.error());
  publish();
}

void Checkpointer::switch_copy(const std::string& key, State next, const Stored& checkpoint) {
  if (next == State::none || next == State::remove || runs_copy(next) == checkpoint.active) return;
  const auto done = runs_copy(next) ? store_.activate(checkpoint.manifest) : store_.deactivate(checkpoint.namespace_name, checkpoint.name);
  if (!done) failed(key, nullptr, "write", done.error());
}

/// Nobody will look after the other copies here any more, so they go first, and our own when a later look finds it alone (behaviour C9).
void Checkpointer::remove_self_last(const std::string& own, const std::map<std::string, Stored>& stored) {
  std::vector<std::string> order;
  for (const auto& [key, checkpoint] : stored) {
    if (key != own) order.push_back(key);
  }
  // A removal that failed halfway has left data without a manifest.
  if (auto collected = store_.collect_garbage(); !collected) return failed("", nullptr, "collect", collected.error());
  retired_ = order.empty();
  if (order.empty()) order.push_back(own);
  for (const std::string& key : order) {
    const client::NamespacedName name = client::split_key(key);
    if (auto removed = store_.remove(name.namespace_name, name.name); !removed) {
      retired_ = false;
      return failed(key, nullptr, "remove", removed.error());
    }
    runtime_.log().info("checkpoint_removed", {{"pod", key}, {"reason", "the checkpointer leaves this node"}});
    metrics_.count(metric::transitions, {{"from", std::string(checkpointer::name(entries_[key].state))}, {"to", "remove"}});
    entries_.erase(key);
  }
  if (retired_) {
    if (auto forgotten = store_.forget_newest_answer(); !forgotten) failed("", nullptr, "remove", forgotten.error());
  }
  publish();
}

Task<Result<Checkpointer::Fetched>> Checkpointer::fetch_data(const Json& parent, const Json* manifest, bool api_available) {
  const Places before = manifest == nullptr ? Places() : CheckpointStore::places_in(*manifest, parent);
  Places places;
  bool has_old_data = false;
  const std::string namespace_name = client::namespace_of(parent);
  for (const Reference& reference : references_of(parent)) {
    const client::ResourceType& type = reference.kind == Reference::Kind::secret ? client::types::secrets : client::types::config_maps;
    Result<Json> object = Error(ErrorCode::unavailable, "no API server answers");
    if (api_available) object = co_await client_.get(type, namespace_name, reference.name);
    // Only an API server that shows the pod is believed when it says that the object is gone.
    if (!object && object.error().code == ErrorCode::not_found && before.contains(reference)) {
      const bool knows_pod = co_await observer_.confirmed_present(client::key_of(parent));
      if (!knows_pod) object = Error(ErrorCode::unavailable, "the API server does not show the pod either");
    }
    // One that the pod can do without may come later.
    if (!object && !needs(parent, reference) && (object.error().code == ErrorCode::not_found || (manifest != nullptr && !before.contains(reference)))) continue;
    if (!object && (object.error().code == ErrorCode::not_found || !before.contains(reference))) {
      const Error missing = runtime::wrap(object.error(), to_text(reference));
      co_return missing;
    }
    if (!object) {
      places[reference] = before.at(reference);  // what is on disk is better than nothing (C11)
      has_old_data = true;
      continue;
    }
    auto files = data_of(object.value(), reference.kind);
    if (!files) co_return files.error();
    // The cluster was off for long, and what lies here was renewed already: that is what its API servers serve with.
    if (before.contains(reference) && has_run_out(files.value(), runtime_.pki(), runtime_.wall_now())) {
      places[reference] = before.at(reference);
      continue;
    }
    auto place = store_.store_data(namespace_name, client::name_of(parent), reference, files.value());
    if (!place) co_return place.error();
    places[reference] = std::move(place.value());
  }
  co_return Fetched{std::move(places), has_old_data};
}

Task<Result<Json>> Checkpointer::refresh(std::string key, Entry& entry, const Json* parent, const Json* manifest, const Look& look) {
  if (parent == nullptr) {
    if (manifest != nullptr) co_return *manifest;
    co_return Error(ErrorCode::not_found, "neither API server nor kubelet shows pod " + key);
  }
  const std::string source = source_of(*parent);
  const bool current = manifest != nullptr && source == entry.source_text && runtime_.now() < entry.data_fresh_until;
  if (current || (manifest != nullptr && !look.fresh)) co_return *manifest;
  CO_TRY(const Fetched fetched, co_await fetch_data(*parent, manifest, look.api_available));
  auto copy = make_copy(*parent, fetched.places);
  if (!copy) co_return copy.error();
  entry.source_text = source;
  if (!fetched.has_old_data) entry.data_fresh_until = runtime_.now() + settings_.refresh_interval;
  co_return std::move(copy.value());
}

Task<void> Checkpointer::act(std::string key, Entry& entry, State next, const Look& look, const std::map<std::string, Stored>& stored) {
  if (next == State::none) {
    entry.state = State::none;
    co_return;
  }
  const client::NamespacedName name = client::split_key(key);
  if (next == State::remove) {
    const bool sure = co_await observer_.confirmed_absent(key);
    if (!sure) co_return;
    if (auto removed = store_.remove(name.namespace_name, name.name); !removed) {
      failed(key, nullptr, "remove", removed.error());
      co_return;
    }
    runtime_.log().info("checkpoint_removed", {{"pod", key}, {"reason", "its parent is gone"}});
    metrics_.count(metric::transitions, {{"from", std::string(checkpointer::name(entry.state))}, {"to", "remove"}});
    entry = Entry();
    co_return;
  }
  const Json* parent = parent_in(look.api_parents, key);
  if (parent == nullptr || !look.api_available) {
    if (const Json* local = parent_in(look.local_parents, key)) parent = local;
  }
  const auto before = stored.find(key);
  const Json* manifest = before == stored.end() ? nullptr : &before->second.manifest;
  auto copy = co_await refresh(key, entry, parent, manifest, look);
  if (!copy) {
    failed(key, look.api_available ? parent : nullptr, "copy", copy.error());  // an outage alone is no news to tell in events
    // A copy that exists is still better than none; one that cannot be made leaves the others alone.
    if (manifest == nullptr) co_return;
    copy = *manifest;
  }
  Result<bool> done = store_.write_inactive(copy.value());
  if (done) done = runs_copy(next) ? store_.activate(copy.value()) : store_.deactivate(name.namespace_name, name.name);
  if (!done) {
    failed(key, parent, "write", done.error());
    co_return;
  }
  if (next == entry.state) co_return;
  runtime_.log().info("checkpoint_changed", {{"pod", key}, {"from", checkpointer::name(entry.state)}, {"to", checkpointer::name(next)}});
  metrics_.count(metric::transitions, {{"from", std::string(checkpointer::name(entry.state))}, {"to", std::string(checkpointer::name(next))}});
  if (parent != nullptr && look.api_available && (next == State::active || entry.state == State::active)) {
    const std::string reason = next == State::active ? "CheckpointActivated" : "CheckpointDeactivated";
    events_.record(*parent, client::types::pods, EventType::normal, reason, "checkpoint of " + key + " is " + std::string(checkpointer::name(next)));
  }
  entry.state = next;
}

void Checkpointer::failed(const std::string& key, const Json* parent, const char* step, const Error& error) {
  metrics_.count(metric::failures, {{"step", step}});
  runtime_.log().warning("checkpoint_failed", {{"pod", key}, {"step", step}, {"error", error.message}});
  if (parent == nullptr) return;
  events_.record(*parent, client::types::pods, EventType::warning, "CheckpointFailed", error.message);
}

void Checkpointer::publish() {
  std::map<State, int> counts;
  for (const auto& [key, entry] : entries_) ++counts[entry.state];
  for (const State state : all_states) metrics_.set(metric::checkpoints, counts[state], {{"state", std::string(name(state))}});
}

}  // namespace skidpad::controllers::checkpointer
