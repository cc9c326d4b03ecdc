#include "harness/operators/trials/trial_list.hpp"

#include "harness/operators/disturbances/kinds.hpp"
#include "harness/operators/running/recorded_call.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::operators {
namespace {

using How = scenario::DisturbanceKind;

scenario::Disturbance disturbed_by(How how, scenario::Disturbance at, std::optional<std::string> resource = {}) {
  at.how = how;
  at.resource = std::move(resource);
  return at;
}

scenario::Disturbance lasting_until(std::uint32_t step, scenario::Disturbance at) {
  if (step > at.step) at.until = step;
  return at;
}

/// The same patch can create an object or change it, and a controller may recover in only one of the two cases.
std::string work_of(const CallPoint& point) { return write_name(point.at) + (point.call.status == 201 ? " creates" : ""); }

class TrialLister {
  using Rank = TrialRank;

 public:
  explicit TrialLister(const CallPoints& points) : points_(points) {
    for (const CallPoint& point : points.changes) add_for_write(point);
    for (const CallPoint& point : points.others) {
      add(point.is_reliable && is_new({"other", point.at.process, *point.at.call}) ? Rank::extra : Rank::costly,
          {disturbed_by(disturbances::fails, point.at)});
    }
    for (const auto& [process, watched] : points.watched) {
      for (const auto& [step, resources] : points.changed) {
        for (const auto& [resource, change] : resources) {
          if (step > 0 && watched.contains(resource) && watched.at(resource) <= step) {
            add_for_change({.process = process, .step = step}, resource, change);
          }
        }
      }
    }
    for (const How how : scenario::disturbance_kinds()) {
      if (const auto plan = disturbances::kind_of(how).plan) {
        plan(points, [this](Rank rank, scenario::Disturbance one) { add(rank, {std::move(one)}); });
      }
    }
  }

  /// Within a rank, the kinds and steps take turns, so that a short exploration has some of each.
  std::vector<PlannedTrial> in_order() const {
    std::vector<PlannedTrial> trials;
    std::set<std::string> names;
    std::set<std::pair<std::string, std::uint32_t>> kills;
    for (const auto& [place, trial] : ranked_) {
      if (!names.insert(trial.name()).second) continue;
      const scenario::Disturbance& first = trial.disturb.front();
      trials.emplace_back(trial).needs_all_steps = first.how == disturbances::killed && kills.emplace(first.process, first.step).second;
    }
    return trials;
  }

 private:
  void add(Rank rank, std::vector<scenario::Disturbance> disturb) {
    const std::size_t turn = turns_[{rank, disturb.front().how, disturb.front().step}]++;
    ranked_.emplace(std::pair(rank, turn), PlannedTrial{std::move(disturb), rank >= Rank::extra});
  }

  bool is_new(std::vector<std::string> situation) { return situations_.insert(std::move(situation)).second; }
  bool watches(const std::string& process, const std::string& resource) const {
    return points_.watched.contains(process) && points_.watched.at(process).contains(resource);
  }
  bool changes_in(std::uint32_t step, const std::string& resource) const {
    return points_.changed.contains(step) && points_.changed.at(step).contains(resource);
  }

  /// Whether a step reduces the desired state, and whether objects are deleted. A scale-down makes the same write as a scale-up, but from
  /// different code.
  std::string direction_of(std::uint32_t step) const {
    if (!points_.changed.contains(step)) return "";
    const auto reduces = [this](const auto& entry) { return entry.second.reduces && points_.inputs.contains(entry.first); };
    const auto removes = [](const auto& entry) { return entry.second.removes; };
    return std::string(std::ranges::any_of(points_.changed.at(step), reduces) ? "reduces" : "") +
           (std::ranges::any_of(points_.changed.at(step), removes) ? "removes" : "");
  }

  /// The controller's next write in that step, other than of a status; null if there is none.
  const CallPoint* write_after(const CallPoint& point) const {
    for (const CallPoint* next = &point + 1; next <= &points_.changes.back() && next->at.step == point.at.step; ++next) {
      if (next->at.process == point.at.process && next->call.subresource != "status") return next;
    }
    return nullptr;
  }

  void add_for_write(const CallPoint& point) {
    const scenario::Disturbance& at = point.at;
    const CallPoint* const next = write_after(point);
    const bool is_status = point.call.subresource == "status", deletes = point.call.verb.starts_with("delete");
    // The same write, followed by the same next write and in the same direction, exercises the same code again.
    const bool is_different =
        point.is_reliable && is_new({"write", at.process, work_of(point), next != nullptr ? work_of(*next) : "", direction_of(at.step)});
    const auto ranked = [is_different](Rank rank) { return is_different ? rank : std::max(rank, Rank::repeated); };
    const Rank of_kill = next == nullptr ? Rank::usual : Rank::likely;
    add(ranked(deletes ? Rank::first : of_kill), {disturbed_by(disturbances::killed, at)});
    add(ranked(is_status ? Rank::last : Rank::usual), {disturbed_by(disturbances::fails, at)});
    add(ranked(point.call.generate_name.empty() ? Rank::last : Rank::first), {disturbed_by(disturbances::unanswered, at)});
    if (point.is_reliable) add_views_at(point, is_different);
    if (!is_different) return;
    if (point.call.conditional && !deletes) add(Rank::extra, {disturbed_by(disturbances::conflict, at)});
    const bool opens_step = is_new({"step", at.process, std::to_string(at.step)});
    if (points_.electing.contains(at.process)) add(opens_step ? Rank::last : Rank::costly, {disturbed_by(disturbances::frozen, at)});
    if (opens_step || deletes) {
      for (const How how : {disturbances::node_restarts, disturbances::etcd_restarts}) add(Rank::costly, {disturbed_by(how, at)});
    }
    if (next == nullptr || !next->is_reliable) return;
    add(Rank::costly, {disturbed_by(disturbances::killed, at), disturbed_by(disturbances::fails, next->at)});
    add(Rank::costly, {disturbed_by(disturbances::unanswered, at), disturbed_by(disturbances::killed, next->at)});
  }

  /// An old view that made the controller act once makes it act again, and by then the name may belong to a different object.
  void add_views_at(const CallPoint& point, bool is_different) {
    const scenario::Disturbance& at = point.at;
    const std::string resource = resource_text(point.call), step = std::to_string(at.step);
    if (!points_.watched.contains(at.process)) return;
    const bool opens_step = at.step > 0 && is_new({"view", at.process, step});
    if (opens_step) add(is_different ? Rank::usual : Rank::repeated, {disturbed_by(disturbances::old_view, at)});
    if (opens_step) add_views_of_predecessors(at);
    if (point.made_again && is_new({"delete", at.process, step, resource})) {
      add_old_views(Rank::first, lasting_until(*point.made_again, at));
    } else if (opens_step && at.step < points_.last_step) {
      add_old_views(Rank::extra, lasting_until(at.step + 1, at));
    }
    if (!watches(at.process, resource) || !is_new({"late", at.process, point.call.verb, resource, point.call.subresource})) return;
    const bool may_do_twice = at.call->ends_with('*') || points_.inputs.contains(resource);
    add(may_do_twice ? Rank::usual : Rank::extra, {disturbed_by(disturbances::late_view, at, resource)});
  }

  /// The controller mistakes a deleted object for the one that now has its name. It can do harm without deleting anything itself: it can
  /// hand out the old UID, or clean up outside the API.
  void add_views_of_predecessors(const scenario::Disturbance& at) {
    if (!points_.changed.contains(at.step)) return;
    for (const auto& [resource, change] : points_.changed.at(at.step)) {
      if (change.made_again && points_.inputs.contains(resource) && watches(at.process, resource)) {
        add(Rank::first, {disturbed_by(disturbances::old_view, lasting_until(*change.made_again, at), resource)});
      }
    }
  }

  /// Each resource has its own watch cache, so one can lag alone.
  void add_old_views(Rank rank, const scenario::Disturbance& at) {
    add(rank, {disturbed_by(disturbances::old_view, at)});
    for (const std::string& input : points_.inputs) {
      if (watches(at.process, input) && changes_in(at.step, input)) add(rank, {disturbed_by(disturbances::old_view, at, input)});
    }
  }

  void add_for_change(const scenario::Disturbance& at, const std::string& resource, StepChange change) {
    const bool changes_again = changes_in(at.step + 1, resource);
    if (points_.inputs.contains(resource)) {
      add(change.creates || change.removes ? Rank::usual : Rank::first, {disturbed_by(disturbances::old_view, at, resource)});
      // No controller can act on a change that was undone before it saw it. And a change that it refuses as an update may be accepted if it
      // arrives together with an earlier change.
      if (changes_again && !points_.changed.at(at.step + 1).at(resource).undoes_last_step && !points_.is_ignored(at.step + 1)) {
        add(Rank::likely, {disturbed_by(disturbances::unseen, lasting_until(at.step + 1, at), resource)});
      }
      if (change.removes) add(Rank::likely, {disturbed_by(disturbances::unseen, at, resource)});
      if (change.made_again && is_new({"predecessors", at.process, std::to_string(at.step)})) add_views_of_predecessors(at);
      return;
    }
    const bool is_different = is_new({"unseen", at.process, resource, change.creates ? "creates" : "", change.removes ? "removes" : ""});
    const Rank of_others = is_different ? Rank::last : Rank::repeated;
    add(resource == "pods" && change.removes ? Rank::likely : of_others, {disturbed_by(disturbances::unseen, at, resource)});
    if (is_different) add(Rank::extra, {disturbed_by(disturbances::old_view, at, resource)});
    if (changes_again && change.removes) {
      add(Rank::repeated, {disturbed_by(disturbances::unseen, lasting_until(at.step + 1, at), resource)});
    }
  }

  const CallPoints& points_;
  std::set<std::vector<std::string>> situations_;
  std::map<std::tuple<Rank, How, std::uint32_t>, std::size_t> turns_;
  std::multimap<std::pair<Rank, std::size_t>, PlannedTrial> ranked_;
};

}  // namespace

std::string PlannedTrial::name() const {
  std::string text;
  for (const scenario::Disturbance& one : disturb) text += (text.empty() ? "" : ", and ") + scenario::in_words(one);
  return text;
}

std::string PlannedTrial::cause() const {
  std::string text;
  for (const scenario::Disturbance& one : disturb) {
    const std::string word(one.how->cause);
    if (text != word) text += (text.empty() ? "" : "+") + word;
  }
  return text;
}

std::string PlannedTrial::write() const { return scenario::is_of_view(disturb.front().how) ? "" : write_name(disturb.front()); }

std::vector<PlannedTrial> list_trials(const CallPoints& points) { return TrialLister(points).in_order(); }

std::int64_t shard_of_trial(const PlannedTrial& trial, std::int64_t shards) {
  const runtime::Sha256 digest = runtime::sha256(trial.name());
  return (digest[0] << 16 | digest[1] << 8 | digest[2]) % shards + 1;
}

}  // namespace skidpad::operators
