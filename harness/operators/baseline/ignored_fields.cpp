#include "harness/operators/baseline/ignored_fields.hpp"

#include <re2/re2.h>

#include <algorithm>

namespace skidpad::operators {
namespace {

constexpr IgnoredFields ignored_table[] = {
    {"An object's UID, generation, resource version and time of creation", "The API server assigns them.",
     R"(\S+ (apiVersion|kind|metadata\.(name|namespace|generateName|uid|generation|resourceVersion|creationTimestamp|)"
     R"(deletionGracePeriodSeconds)))"},
    {"A pod's container statuses and addresses, and the messages of its conditions", "They tell how and where it started.",
     R"(pods status\.(\w*[cC]ontainerStatuses|hostIPs?|podIPs|observedGeneration|conditions\[\w+\]\.(observedGeneration|message)))"},
    {"A node's pod ranges, addresses, images and volumes", "They describe its machine.",
     R"(nodes (spec\.podCIDRs?|status\.(images|nodeInfo|addresses|volumes\w+)))"},
    {"A workload's collisionCount and condition Progressing, and a CronJob's status", "They depend on timing.",
     R"(\w+\.apps status\.(collisionCount|conditions\[Progressing\])|cronjobs\.batch status)"},
    {"Counts of restarts, retries, attempts, failures and reconciles in a status", "Every disturbance raises them.",
     R"(\S+ status\.(.*\.)?(?i:\w*(restarts|retries|attempts|failures|(restart|retry|attempt|failure|error|reconcile)count)))"},
    {"Conditions that are over, such as Degraded=False, or an earlier error in a log of conditions",
     "A run that never had that trouble lacks them.", ""},
    {"Times of this year and later",
     "A time that your controller writes must be as far from the run as undisturbed, give or take the length of the runs, or be the same "
     "date.",
     ""},
    {"Node names, revisions, node ports, last-applied annotations, and template hashes outside the selectors of Services",
     "They can differ in every run. The field must still be there, and a node, port or UUID from the spec of a custom resource is "
     "compared.",
     ""},
    {"UIDs and addresses in other fields", "They are compared by the object that has them.", ""},
    {"The order of lists and lines in metadata and status, and of items with names, except init containers", "A cache lists in any order.",
     ""},
    {"Leases and Events", "They describe the moment.", ""},
    {"ReplicaSets, ControllerRevisions, endpoints, volumes, the pods of Jobs, the Jobs of CronJobs, kube-system, and unused claims",
     "Kubernetes keeps them as a history or an index. They count if your controller writes them.", ""},
};

/// These fields are settings, although they are named like the counters in the table.
constexpr const char* limits_of_counts = R"(\S+ status\.(.*\.)?(?i:(max|allowed)\w*(restarts|retries|attempts|failures|count)))";

/// Paths hold brackets, so fnmatch() will not do.
bool fits_with_stars(std::string_view pattern, std::string_view text) {
  std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return pattern == text;
  if (!text.starts_with(pattern.substr(0, star))) return false;
  for (std::size_t at = star;;) {
    pattern.remove_prefix(star + 1);
    star = pattern.find('*');
    if (star == std::string_view::npos) return text.substr(at).ends_with(pattern);
    at = text.find(pattern.substr(0, star), at);
    if (at == std::string_view::npos) return false;
    at += star;
  }
}

}  // namespace

std::span<const IgnoredFields> ignored_fields() { return ignored_table; }

bool is_ignored_field(const std::string& field, std::span<const std::string> asked) {
  static const RE2 always([] {
    std::string all;
    for (const IgnoredFields& row : ignored_table) {
      if (!row.pattern.empty()) all.append(all.empty() ? "" : "|").append(row.pattern);
    }
    return all;
  }());
  static const RE2 limit(limits_of_counts);
  return (RE2::FullMatch(field, always) && !RE2::FullMatch(field, limit)) || is_ignored_on_request(field, asked);
}

bool is_ignored_on_request(const std::string& field, std::span<const std::string> asked) {
  return std::ranges::any_of(asked, [&field](const std::string& pattern) { return fits_with_stars(pattern, field); });
}

}  // namespace skidpad::operators
