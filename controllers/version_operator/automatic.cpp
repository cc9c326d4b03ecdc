#include "controllers/version_operator/automatic.hpp"

#include <algorithm>

#include "controllers/version_operator/preflight.hpp"

namespace skidpad::controllers::version_operator {
namespace {

bool was_taken_back(const Status& status, const Version& version) {
  return std::any_of(status.history.begin(), status.history.end(),
                     [&](const HistoryEntry& entry) { return entry.state == "RolledBack" && entry.version == version.text(); });
}

}  // namespace

std::optional<Version> find_automatic_target(const Observation& seen) {
  const Spec& spec = seen.spec;
  const bool rests = !spec.automatic || spec.paused || spec.cancel || (spec.window && !spec.window->contains(seen.now));
  if (rests || !seen.status.version) return std::nullopt;
  for (auto offered = seen.releases.rbegin(); offered != seen.releases.rend() && offered->first > *seen.status.version; ++offered) {
    const auto& [version, release] = *offered;
    const bool other_channel = !spec.channel.empty() && release.channel != spec.channel;
    if (other_channel || seen.now - release.appeared < spec.delay || was_taken_back(seen.status, version) || refuse_target(seen, version)) {
      continue;
    }
    return version == spec.desired ? std::nullopt : std::optional<Version>(version);
  }
  return std::nullopt;
}

}  // namespace skidpad::controllers::version_operator
