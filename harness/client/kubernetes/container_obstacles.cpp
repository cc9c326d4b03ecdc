#include "harness/client/kubernetes/container_obstacles.hpp"

#include <re2/re2.h>

#include "harness/client/kubernetes/quantity.hpp"

namespace skidpad::client {
namespace container_obstacles {
namespace {

/// A container runtime needs more than this for itself. Less is a mistake in the unit, such as 128m for 128Mi.
constexpr std::int64_t memory_bytes_min = 256 << 10;

/// [HOST[:PORT]/]PATH[:TAG][@DIGEST].
bool is_image_name(const std::string& image) {
  static const std::string host = R"((?:[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?|\[[0-9a-fA-F:]+\])(?::[0-9]+)?)";
  static const std::string part = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
  static const RE2 name("(?:" + host + "/)?" + part + "(?:/" + part + R"()*(?::\w[\w.-]{0,127})?(?:@[a-z0-9]+:[0-9a-f]{32,})?)");
  return RE2::FullMatch(image, name);
}

}  // namespace
}  // namespace container_obstacles

bool breaks_non_root_policy(const Json& pod_spec, const Json& container) {
  const auto setting = [&](std::string_view name) -> const Json& {
    const Json& own = runtime::find(container, {"securityContext", name});
    return own.is_null() ? runtime::find(pod_spec, {"securityContext", name}) : own;
  };
  return setting("runAsNonRoot") == true && setting("runAsUser") == 0;
}

std::optional<ContainerObstacle> obstacle_to(const Json& pod_spec, const Json& container) {
  const std::string image = runtime::text_at(container, {"image"});
  if (!image.empty() && !container_obstacles::is_image_name(image)) {
    return ContainerObstacle{"InvalidImageName", "\"" + image + "\" is not a valid image name"};
  }
  const Json& limit = runtime::find(container, {"resources", "limits", "memory"});
  if (const std::int64_t milli = quantity_milli(limit); milli > 0 && milli < container_obstacles::memory_bytes_min * 1000) {
    const std::string text = limit.is_string() ? limit.get<std::string>() : limit.dump();
    return ContainerObstacle{"CreateContainerError",
                             "the memory limit " + text + " is too low for any container; expected a unit such as Mi"};
  }
  if (breaks_non_root_policy(pod_spec, container)) {
    return ContainerObstacle{"CreateContainerConfigError", "container's runAsUser breaks non-root policy"};
  }
  return std::nullopt;
}

}  // namespace skidpad::client
