#include "harness/check/placement.hpp"

#include <algorithm>
#include <map>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using runtime::text_at;

struct PodStory {
  std::string belongs_to;   ///< the node that was of its plane when it came there
  std::string wrong;        ///< what must not last; "" if nothing is
  Duration wrong_since{};
  bool waited = false;      ///< for a plane without any node
};

/// Whether the deployment type lets one node be of all these planes.
bool may_share(const std::map<std::string, std::string>& topology, const Json& planes) {
  const auto is = [&topology](const char* key, std::string_view value) {
    const auto found = topology.find(key);
    return found != topology.end() && found->second == value;
  };
  if (is("type", "separated-planes")) return planes.size() <= 1;
  const bool takes_workload = std::find(planes.begin(), planes.end(), "worker") != planes.end();
  return !is("type", "overlapping-planes") || is("workers", "0") || !takes_workload || planes.size() == 1;
}

std::string wrong_of(const history::Event& event, const std::map<std::string, std::string>& topology) {
  const std::string plane = text_at(event.fields, {"plane"}), node = text_at(event.fields, {"node"});
  if (runtime::bool_at(event.fields, {"gone"})) return "";
  if (node.empty()) {
    const bool explained = runtime::integer_at(event.fields, {"hosts"}) > 0 || !text_at(event.fields, {"reason"}).empty();
    return explained ? "" : "waited for a node of plane " + plane + ", of which there was none, and nobody said why";
  }
  const Json& planes = runtime::list_at(event.fields, {"node_planes"});
  if (std::find(planes.begin(), planes.end(), plane) == planes.end()) return "was on " + node + ", which is not of plane " + plane;
  return may_share(topology, planes) ? "" : "was on " + node + ", which is of planes that are to be apart: " + planes.dump();
}

}  // namespace

ConductResult check_planes_respected(const history::RunRecord& record) {
  ConductResult result;
  const Duration lasting = std::max<Duration>(2 * record.header.timers.leader_lease_duration, std::chrono::seconds(10));  // a scheduler may have to start first
  std::map<std::string, PodStory> stories;
  const auto now_wrong = [&](const std::string& pod, PodStory& story, std::string wrong, Duration now) {
    if (wrong == story.wrong) return;
    if (!story.wrong.empty() && now - story.wrong_since > lasting) result.evidence.push_back("from " + describe(story.wrong_since) + " to " + describe(now) + " " + pod + " " + story.wrong);
    story.wrong = std::move(wrong);
    story.wrong_since = now;
  };
  const Duration end = begin_of_cleanup(record);
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind != placement_event) continue;
    PodStory& story = stories[event.subject];
    const std::string node = text_at(event.fields, {"node"});
    const bool stays = !node.empty() && node == story.belongs_to;
    std::string wrong = stays ? "" : wrong_of(event, record.header.topology);
    if (wrong.empty() && !node.empty()) story.belongs_to = node;
    story.waited = story.waited || (node.empty() && !text_at(event.fields, {"reason"}).empty() && runtime::integer_at(event.fields, {"hosts"}) == 0);
    now_wrong(event.subject, story, std::move(wrong), event.time);
  }
  for (auto& [pod, story] : stories) now_wrong(pod, story, "", end);
  const auto waited = static_cast<std::size_t>(std::count_if(stories.begin(), stories.end(), [](const auto& entry) { return entry.second.waited; }));
  result.verdict = stories.empty() ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  if (stories.empty()) result.reason = "nobody looked where pods ran";
  else if (!result.evidence.empty()) result.reason = result.evidence.front();
  else result.reason = counted(stories.size(), "pod") + " kept to the nodes of their planes" + (waited > 0 ? "; " + std::to_string(waited) + " waited for one, and it was said why" : "");
  return result;
}

const GuaranteeType guarantee::planes_respected{
    .name = "planes_respected",
    .claim = "Pods ran only on nodes of their plane, and waited with a reason where it had none",
    .meaning = "pods run on nodes of their plane alone, and wait with a reason where it has none",
    .judge = of_record<check_planes_respected>};

}  // namespace skidpad::check
