#include "controllers/reboot_coordinator/rules.hpp"

#include <array>

namespace skidpad::controllers::reboot_coordinator {
namespace {

constexpr std::array<std::string_view, 7> step_words{"", "postponed", "overdue", "checking", "draining", "rebooting", "verifying"};

bool is_set(const Json& node, const char* name) {
  return client::annotations_of(node).contains(name) && client::annotation(node, name) != "false";
}

}  // namespace

std::string_view word_of(Step step) { return step_words.at(static_cast<std::size_t>(step)); }

Step step_of(const Json& node) {
  const auto found = std::ranges::find(step_words, client::annotation(node, annotations::step));
  return found == step_words.end() ? Step::none : static_cast<Step>(found - step_words.begin());
}

std::optional<Window> parse_window(std::string_view text) {
  const std::size_t slash = text.find('/');
  if (slash != 5 && slash != 8) return std::nullopt;
  runtime::WallTime start;
  runtime::Duration length{};
  if (!runtime::parse_rfc3339("1970-01-01T" + std::string(text.substr(0, slash)) + (slash == 5 ? ":00Z" : "Z"), start)) return std::nullopt;
  if (!runtime::parse_go_duration(text.substr(slash + 1), length) || length <= runtime::Duration::zero() ||
      length > std::chrono::hours(24)) {
    return std::nullopt;
  }
  return Window{start.time_since_epoch(), length};
}

std::string why_held(const Json& node, Window cluster_window, runtime::WallTime now) {
  if (client::annotation(node, annotations::needed) != "true") return "no reboot is requested";
  if (is_set(node, annotations::paused) || is_set(node, "skidpad.dev/paused")) return "the node is paused";
  const bool has_own = client::annotations_of(node).contains(annotations::window);
  const std::optional<Window> window = has_own ? parse_window(client::annotation(node, annotations::window)) : cluster_window;
  if (!window) return std::string(annotations::window) + " is not a window such as 22:30/4h";
  if (!window->contains(now)) return "the window is closed";
  return client::is_node_ready(node) ? "" : "the node is not Ready";
}

std::vector<std::string> checks_of(const Json& node, std::string_view prefix) {
  std::vector<std::string> checks;
  for (const auto& [name, value] : client::annotations_of(node).items()) {
    if (name.starts_with(prefix)) checks.push_back(name);
  }
  return checks;
}

std::string failing_check(const Json& node, std::string_view prefix) {
  for (const std::string& check : checks_of(node, prefix)) {
    if (client::annotation(node, check) != "true") return check;
  }
  return "";
}

std::string why_etcd_needs(const std::string& machine, const std::set<std::string>& healthy, std::size_t member_count) {
  const std::size_t others = healthy.size() - healthy.count(machine);
  if (others < member_count / 2 + 1) return "etcd would lose its quorum";
  return others + 1 < member_count ? "another etcd member is not a healthy voter" : "";
}

}  // namespace skidpad::controllers::reboot_coordinator
