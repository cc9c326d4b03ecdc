#include "controllers/catalog/decision.hpp"

#include <algorithm>

#include "harness/runtime/version.hpp"

namespace skidpad::controllers::catalog {
namespace {

using templates::Offer;
using templates::TemplateVersion;

/// Clusters go one minor version at a time.
bool skips_minor(const std::string& from, const std::string& to) {
  const auto one = runtime::parse_version(from), other = runtime::parse_version(to);
  return one && other && (other.value().major != one.value().major || other.value().minor > one.value().minor + 1);
}

const TemplateVersion* find_version(const Observation& seen, const std::string& version) {
  return seen.source == nullptr ? nullptr : seen.source->find(version);
}

std::string release_of(const Observation& seen, const std::string& version) {
  const TemplateVersion* found = find_version(seen, version);
  return found == nullptr ? version.substr(0, version.find_first_of("-+")) : found->release();
}

/// The newest template version with this release; the release itself if the template has none.
std::string version_for(const Observation& seen, const std::string& release) {
  if (seen.source == nullptr) return release;
  const auto& versions = seen.source->versions;
  const auto found =
      std::find_if(versions.rbegin(), versions.rend(), [&](const TemplateVersion& version) { return version.release() == release; });
  return found == versions.rend() ? release : found->version;
}

void show_offers(const Observation& seen, Status& status) {
  if (seen.is_source_awaited) return;
  const std::vector<ShownOffer> before = std::exchange(status.offers, {});
  status.refused.clear();
  if (seen.source == nullptr) return;
  templates::OfferPolicy policy = seen.policy;
  policy.running = status.version;
  policy.now = seen.now;
  for (const Offer& offer : find_offers(*seen.source, policy)) {
    const std::string release = offer.version->release();
    if (offer.refusal == templates::Refusal::older || offer.refusal == templates::Refusal::running) continue;
    if (!offer.is_offered()) {
      status.refused.push_back({offer.version->version, std::string(to_text(offer.refusal)), offer.why});
    } else if (!seen.releases.contains(release)) {
      status.refused.push_back(
          {offer.version->version, "NoRelease",
           release.empty() ? "names no Kubernetes release" : "needs the release " + release + ", which this cluster cannot get"});
    } else if (skips_minor(seen.cluster.version, release)) {
      status.refused.push_back(
          {offer.version->version, "SkipsMinorVersion", "cannot be reached from " + seen.cluster.version + " at once"});
    } else {
      const auto known =
          std::find_if(before.begin(), before.end(), [&](const ShownOffer& each) { return each.version == offer.version->version; });
      status.offers.push_back({offer.version->version, release, known == before.end() ? runtime::format_rfc3339(seen.now) : known->since});
    }
  }
}

void tell_new_offers(const Observation& seen, Decision& decision) {
  for (const ShownOffer& offer : decision.status.offers) {
    const bool is_known = std::any_of(seen.status.offers.begin(), seen.status.offers.end(),
                                      [&](const ShownOffer& each) { return each.version == offer.version; });
    if (!is_known) decision.events.push_back({"VersionOffered", offer.version + " can be taken: Kubernetes " + offer.release});
  }
}

void enter(State state, Decision& decision, std::string message) {
  decision.status.state = state;
  decision.status.ordered = false;
  decision.status.message = std::move(message);
  if (state != State::active) return;
  decision.status.target.clear();
  decision.status.previous.clear();
  decision.status.rollout.reset();
}

/// Plans the rest of the status' pending rewrite. A field that the administrator has changed since then is left alone.
void go_on_with_rewrite(const DesiredState& desired, Decision& decision) {
  std::optional<Rewrite>& rewrite = decision.status.rewrite;
  if (rewrite && (desired.rewritten.empty() || desired.rewritten != rewrite->generation)) {
    if (desired.version == rewrite->from && rewrite->to != rewrite->from) decision.spec_patch["spec"]["version"] = rewrite->to;
    if (desired.action == rewrite->action && desired.action != Action::none) decision.spec_patch["spec"]["action"] = nullptr;
  }
  if (decision.spec_patch.is_null()) rewrite.reset();
  else decision.spec_patch["metadata"]["annotations"][rewritten_annotation] = rewrite->generation;
}

/// Rewrites the spec: sets spec.version to this version and clears the action.
void settle_request(const Observation& seen, const std::string& version, Decision& decision) {
  decision.status.rewrite = Rewrite{seen.desired.generation, seen.desired.version, version, seen.desired.action};
  go_on_with_rewrite(seen.desired, decision);
}

/// The offer to accept automatically now; null if there is none.
const ShownOffer* automatic_offer(const Observation& seen, const Status& status) {
  if (!seen.desired.automatic || (seen.desired.window && !seen.desired.window->contains(seen.now))) return nullptr;
  const auto next = std::find_if(status.offers.begin(), status.offers.end(), [&](const ShownOffer& offer) {
    return std::find(status.failed.begin(), status.failed.end(), offer.version) == status.failed.end();
  });
  return next == status.offers.end() ? nullptr : &*next;
}

/// Starts a rollout, which takes over any unfinished work. The rollout requests the release itself when it reaches that step.
void set_out_for(const Observation& seen, const std::string& version, Decision& decision) {
  if (!seen.whole) return;
  Status& status = decision.status;
  RolloutProgress before = status.rollout.value_or(RolloutProgress());
  if (status.repair) before.touched.merge(status.repair->touched);
  status.rollout = {.goal = version, .touched = before.touched, .topology = before.topology};
  status.repair.reset();
  decision.desired.clear();
}

void begin(const Observation& seen, const ShownOffer& offer, Decision& decision) {
  Status& status = decision.status;
  status.previous = status.version;
  status.target = offer.version;
  enter(State::upgrading, decision, "to " + offer.version);
  decision.desired = offer.release;
  set_out_for(seen, offer.version, decision);
  decision.events.push_back({"OfferTaken", "from " + seen.status.version + " to " + offer.version});
}

std::string taken_back_here(const std::string& version) { return version + " was taken back here"; }

constexpr std::string_view nothing_to = "there is nothing to ";

/// The message for an action when there is no upgrade to apply it to.
std::string answer_to(Action action) {
  return std::string(nothing_to) +
         (action == Action::finish   ? "finish"
          : action == Action::cancel ? "cancel"
                                     : "roll back") +
         ": no upgrade is under way, and none waits to be finished";
}

void rest(const Observation& seen, Decision& decision) {
  Status& status = decision.status;
  const std::string answered = status.message.starts_with(nothing_to) ? status.message : "";
  status.target.clear();
  status.previous.clear();
  const bool failed_here = !status.failed.empty() && std::any_of(status.offers.begin(), status.offers.end(), [&](const ShownOffer& offer) {
    return offer.version == status.failed.back();
  });
  const std::string taken_back = failed_here ? taken_back_here(status.failed.back()) : "";
  if (!failed_here || !status.message.starts_with(taken_back)) status.message = taken_back;  // keep an appended reason
  if (!failed_here && status.offers.empty() && !status.refused.empty()) {
    status.message = status.refused.front().version + " is not offered: it " + status.refused.front().why;
  }
  if (status.message.empty()) status.message = answered;
  if (seen.desired.action != Action::none) {
    status.message = answer_to(seen.desired.action);
    decision.events.push_back({"NothingToDo", status.message, true});
    const bool withdraws_request = seen.desired.action != Action::finish && !seen.desired.version.empty();
    return settle_request(seen, withdraws_request ? status.version : seen.desired.version, decision);
  }
  const auto offered = [&](const std::string& version) {
    return std::find_if(status.offers.begin(), status.offers.end(), [&](const ShownOffer& offer) { return offer.version == version; });
  };
  if (!seen.desired.version.empty() && seen.desired.version != status.version) {
    if (const auto offer = offered(seen.desired.version); offer != status.offers.end()) return begin(seen, *offer, decision);
    const auto refusal = std::find_if(status.refused.begin(), status.refused.end(),
                                      [&](const ShownRefusal& each) { return each.version == seen.desired.version; });
    const std::string message = seen.desired.version + " is not offered: it " +
                                (refusal != status.refused.end()                       ? refusal->why
                                 : find_version(seen, seen.desired.version) == nullptr ? "is not in the catalog"
                                                                                       : "is older than what runs");
    if (message != seen.status.message) decision.events.push_back({"OfferRefused", message, true});
    status.message = message;
    return;
  }
  const ShownOffer* const next = automatic_offer(seen, status);
  if (next == nullptr) return;
  settle_request(seen, next->version, decision);
  begin(seen, *next, decision);
}

void go_back(const Observation& seen, Decision& decision, const std::string& why) {
  Status& status = decision.status;
  if (std::find(status.failed.begin(), status.failed.end(), status.target) == status.failed.end()) status.failed.push_back(status.target);
  enter(State::rolling_back, decision, "back to " + status.previous + ": " + why);
  decision.desired = release_of(seen, status.previous);
  set_out_for(seen, status.previous, decision);
  decision.events.push_back({"RollbackStarted", "from " + status.target + " to " + status.previous + ": " + why, true});
  settle_request(seen, seen.desired.version == status.target ? status.previous : seen.desired.version, decision);
}

/// Records the progress in `rollout` during an upgrade or a rollback, and in `repair` otherwise.
void note_progress(const WholeView& whole, bool is_at_rest, Decision& decision) {
  Status& status = decision.status;
  status.not_taken = whole.not_taken;
  if (is_at_rest) status.version = whole.running;
  if (!whole.progress) return;
  const RolloutProgress& now = *whole.progress;
  const RolloutProgress before = std::exchange(is_at_rest ? status.repair : status.rollout, now).value_or(RolloutProgress());
  if (now.batch.number > 0 && (now.batch != before.batch || now.step != before.step)) {
    decision.events.push_back({"BatchStarted", "to " + now.goal + ": " + whole.waits_for});
  }
  if (!now.stall.empty() && now.stall != before.stall) {
    decision.events.push_back({"UpgradeStalled", "on the way to " + now.goal + ": " + now.stall, true});
  }
  if (whole.is_done) status.repair.reset();
}

/// Tracks an upgrade while the version operator carries it out.
void follow(const Observation& seen, Decision& decision) {
  Status& status = decision.status;
  const std::string release = release_of(seen, status.target);
  const bool wants_back = seen.desired.action == Action::cancel || seen.desired.action == Action::roll_back ||
                          (!seen.desired.version.empty() && seen.desired.version == status.previous);
  if (wants_back) return go_back(seen, decision, "its owner cancelled it");
  if (seen.whole && !seen.whole->failure.empty()) return go_back(seen, decision, seen.whole->failure);
  if (seen.whole && !seen.whole->is_done) {
    status.message = "to " + status.target + ": " + seen.whole->waits_for;
  } else if (!seen.whole && !seen.cluster.is_settled) {
    status.message = "to " + status.target + (seen.cluster.progress.empty() ? "" : ": " + seen.cluster.progress);
  } else if (seen.whole || seen.cluster.version == release) {
    status.version = status.target;
    enter(State::upgraded, decision, "can be rolled back to " + status.previous + " until it is finished");
    decision.events.push_back({"TemplateUpgraded", status.target + " runs"});
  } else if (status.ordered && seen.cluster.failed == release) {
    go_back(seen, decision, seen.cluster.failure.empty() ? release + " failed" : seen.cluster.failure);
  } else if (status.ordered) {
    status.message = "waits: " + (seen.cluster.failure.empty() ? seen.cluster.progress : seen.cluster.failure);
  }
}

void follow_back(const Observation& seen, Decision& decision) {
  Status& status = decision.status;
  // The rollback has already begun, and there is nothing to finish, so just clear the action.
  if (seen.desired.action != Action::none) return settle_request(seen, seen.desired.version, decision);
  if (seen.whole) {
    status.message =
        status.message.substr(0, status.message.rfind(". Now ")) + (seen.whole->is_done ? "" : ". Now " + seen.whole->waits_for);
  }
  if (seen.whole ? !seen.whole->is_done : !seen.cluster.is_settled || !status.ordered) return;
  if (seen.whole || seen.cluster.version == release_of(seen, status.previous)) {
    status.version = status.previous;
    decision.events.push_back({"TemplateRolledBack", status.previous + " runs again"});
    const std::size_t reason = status.message.find(": ");  // "back to ...: why"
    enter(State::active, decision, taken_back_here(status.target) + (reason == std::string::npos ? "" : status.message.substr(reason)));
  } else if (!seen.cluster.failure.empty()) {
    status.message = "the way back waits: " + seen.cluster.failure;
  }
}

void follow_finished(const Observation& seen, Decision& decision) {
  Status& status = decision.status;
  const bool wants_back = seen.desired.action == Action::roll_back || seen.desired.action == Action::cancel ||
                          (!seen.desired.version.empty() && seen.desired.version == status.previous);
  if (wants_back) return go_back(seen, decision, "its owner wants it");
  const bool wants_another = !seen.desired.version.empty() && seen.desired.version != status.version;
  const bool goes_on = seen.source != nullptr && automatic_offer(seen, status) != nullptr;
  if (seen.desired.action == Action::finish || wants_another || goes_on) {
    enter(State::active, decision, "");
    decision.events.push_back({"UpgradeFinished", status.version + " stays"});
    if (seen.desired.action == Action::finish) settle_request(seen, seen.desired.version, decision);
    return;
  }
  const TemplateVersion* running = find_version(seen, status.version);
  if (running == nullptr || !running->withdrawn) return;
  const std::string message =
      status.version + " was withdrawn: " + *running->withdrawn + "; set action to rollback to go back to " + status.previous;
  if (message != status.message) decision.events.push_back({"RunningWithdrawn", message, true});
  status.message = message;
}

/// Requests the release that this state needs in the ClusterVersion. If the ClusterVersion has named it and later names another, the
/// administrator has taken over.
void keep_order(const Observation& seen, Decision& decision) {
  Status& status = decision.status;
  const bool is_under_way = seen.status.state == State::upgrading || seen.status.state == State::rolling_back;
  if (seen.whole || !is_under_way || status.state != seen.status.state) return;
  const std::string wanted = release_of(seen, status.state == State::upgrading ? status.target : status.previous);
  if (seen.cluster.desired == wanted) {
    status.ordered = true;
  } else if (!status.ordered) {
    decision.desired = wanted;
  } else {
    enter(State::active, decision, "the ClusterVersion was told to go to " + seen.cluster.desired);
    decision.events.push_back({"UpgradeLeft", status.message, true});
    settle_request(seen, "", decision);
  }
}

}  // namespace

ClusterView cluster_view_of(const Json& cluster_version) {
  ClusterView view;
  const Json& status = runtime::find(cluster_version, {"status"});
  view.version = runtime::text_at(status, {"version"});
  view.desired = runtime::text_at(cluster_version, {"spec", "desired"});
  view.is_settled = !runtime::find(status, {"upgrade"}).is_object() &&
                    runtime::integer_at(status, {"observedGeneration"}) >= runtime::integer_at(cluster_version, {"metadata", "generation"});
  view.failed = runtime::text_at(status, {"failed", "version"});
  view.failure = runtime::text_at(status, {"failure"});
  view.progress = runtime::text_at(status, {"progress"});
  return view;
}

Decision decide(const Observation& seen) {
  Decision decision;
  Status& status = decision.status;
  status = seen.status;
  go_on_with_rewrite(seen.desired, decision);
  if (status.rewrite) return decision;  // until it is applied, the spec would be mistaken for the administrator's request
  if (seen.cluster.version.empty()) {
    status.message = "waits for the version operator, which upgrades clusters";
    return decision;
  }
  const bool is_at_rest = status.state == State::active || status.state == State::upgraded;
  const bool is_unknown = status.version.empty() || release_of(seen, status.version) != seen.cluster.version ||
                          (status.state == State::active && seen.source != nullptr && find_version(seen, status.version) == nullptr);
  if (seen.whole) {
    note_progress(*seen.whole, is_at_rest, decision);
  } else if (is_at_rest && seen.cluster.is_settled && is_unknown) {
    status.version = version_for(seen, seen.cluster.version);
    status.state = State::active;
  }
  show_offers(seen, status);
  if (seen.source == nullptr && !seen.is_source_awaited) status.message = seen.why_not;
  tell_new_offers(seen, decision);
  keep_order(seen, decision);
  if (status.state != seen.status.state && !is_at_rest) return decision;
  switch (status.state) {
    case State::active:
      if (seen.source != nullptr && seen.cluster.is_settled) rest(seen, decision);
      break;
    case State::upgrading: follow(seen, decision); break;
    case State::upgraded: follow_finished(seen, decision); break;
    case State::rolling_back: follow_back(seen, decision); break;
  }
  return decision;
}

}  // namespace skidpad::controllers::catalog
