#include "harness/operators/baseline/older_spec.hpp"

#include "harness/history/controller_calls.hpp"

namespace skidpad::operators {
namespace {

/// Whether the view shows one of the object's owners, and is older than the object.
bool is_added_since(const check::Observed& run, const history::ObjectLife& life, const history::Disturbed& view, std::int64_t shown) {
  constexpr int depth_max = 16;
  const auto lives = run.all<history::ObjectLife>();
  std::string uid = life.uid;
  for (int depth = 0; depth < depth_max; ++depth) {
    const auto first = std::ranges::find(lives, uid, &history::ObjectLife::uid);
    if (first == lives.end() || (*first)->change != history::ObjectLife::created) break;
    if ((*first)->step <= shown && (depth == 0 || view.resource.empty() || view.resource == (*first)->resource)) return depth > 0;
    uid = (*first)->owner_uid;
  }
  return false;
}

bool deletes_by_name_alone(const history::ControllerCall& call, const history::ObjectLife& life) {
  const bool is_of_its_kind =
      life.resource == call.resource + (call.group.empty() ? "" : "." + call.group) && call.namespace_name == life.namespace_name;
  return is_of_its_kind && call.succeeded() &&
         (call.verb == "deletecollection" ||
          ((call.verb == "delete" || call.subresource == "eviction") && call.name == life.name && !call.conditional));
}

}  // namespace

std::int64_t deletions_for_old_view(const check::Observed& run, const Learned& learned, const std::string& object,
                                    const Lifetimes& deleted) {
  if (object.starts_with("persistentvolume") || object.starts_with("secrets ")) return 0;
  std::int64_t count = 0;
  const auto rests = run.all<history::Rested>();
  for (const auto* const view : run.all<history::Disturbed>()) {
    const std::int64_t shown = view->call.empty() ? view->step - 1 : view->step;  // the last step that the view includes
    const auto rest = std::ranges::find_if(rests, [view](const history::Rested* one) { return one->time > view->time; });
    if (view->how != "old_view" || rest == rests.end() || learned.step(shown) == nullptr) continue;
    const auto most_after = [&](std::int64_t step) {
      return learned.objects(step, object) != nullptr ? learned.objects(step, object)->most : 0;
    };
    const check::Interval time{view->time, (*rest)->time};
    const auto is_careful = [&](const history::ObjectLife* life) {
      const auto is_careless = [&](const history::ControllerCall* call) {
        return time.contains(call->time) && deletes_by_name_alone(*call, *life);
      };
      return time.contains(life->time) && is_added_since(run, *life, *view, shown) &&
             std::ranges::none_of(run.all<history::ControllerCall>(), is_careless);
    };
    count += std::clamp<std::int64_t>(most_after((*rest)->step) - most_after(shown), 0, std::ranges::count_if(deleted.lives, is_careful));
  }
  return count;
}

}  // namespace skidpad::operators
