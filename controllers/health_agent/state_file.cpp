#include "controllers/health_agent/state_file.hpp"

namespace skidpad::controllers::health_agent {

Json load_state(Runtime& runtime, const std::string& path) {
  const auto text = runtime.disk().read(path, 16 << 20);
  if (!text) return Json();
  auto state = runtime::parse_json(text.value());
  return state ? std::move(state.value()) : Json();
}

void save_state(Runtime& runtime, const std::string& path, const std::string& text) {
  Result<void> saved = runtime.disk().make_directories(runtime::parent_path(path));
  if (saved) saved = runtime.disk().write_atomically(path, text, 0600);
  if (saved) return;
  runtime.log().warning("state_not_saved", {{"error", saved.error().message}});
  (void)runtime.disk().remove(path);
}

}  // namespace skidpad::controllers::health_agent
