#include "harness/runtime/shared_json.hpp"

#include <vector>

namespace skidpad::runtime {
namespace {

constexpr std::size_t shared_text_bytes_max = 16'384;

struct KnownText {
  std::string text;
  std::weak_ptr<const Json> value;
};

std::vector<KnownText>& known_texts() {
  thread_local std::vector<KnownText> all(64);
  return all;
}

KnownText& place_of_text(std::string_view text) {
  std::vector<KnownText>& all = known_texts();
  return all[std::hash<std::string_view>()(text) % all.size()];
}

void remember_text(KnownText& place, std::string_view text, const std::shared_ptr<const Json>& value) {
  if (text.size() > shared_text_bytes_max) return;
  place.text.assign(text);
  place.value = value;
}

}  // namespace

std::shared_ptr<const Json> read_shared_json(std::string_view text) {
  KnownText& known = place_of_text(text);
  if (auto value = known.value.lock(); value && known.text == text) return value;
  auto parsed = parse_json(text);
  if (!parsed) return nullptr;
  auto value = std::make_shared<const Json>(std::move(parsed.value()));
  remember_text(known, text, value);
  return value;
}

void share_json(std::string_view text, const std::shared_ptr<const Json>& value) { remember_text(place_of_text(text), text, value); }

void share_json_widely() { known_texts().resize(2048); }

}  // namespace skidpad::runtime
