#include "harness/client/machines/any_tag.hpp"

namespace skidpad::client::machines {

std::string any_tag_of(const std::string& image) { return image.substr(0, image.rfind(':')) + ":*"; }

std::string with_tag_of(const std::string& image, std::string text) {
  constexpr std::string_view placeholder = "${TAG}";
  const std::string tag = image.substr(image.rfind(':') + 1);
  for (std::size_t at = text.find(placeholder); at != std::string::npos; at = text.find(placeholder, at + tag.size())) {
    text.replace(at, placeholder.size(), tag);
  }
  return text;
}

}  // namespace skidpad::client::machines
