#include "controllers/version_operator/version.hpp"

#include "harness/runtime/version.hpp"

namespace skidpad::controllers::version_operator {
namespace {

/// The position of the tag's colon, or the end. A colon with a slash after it belongs to a port.
std::size_t tag_start(std::string_view image) {
  const std::string_view name = image.substr(0, image.find('@'));
  const std::size_t colon = name.rfind(':');
  const std::size_t slash = name.rfind('/');
  const bool is_tag = colon != std::string_view::npos && (slash == std::string_view::npos || colon > slash);
  return is_tag ? colon : name.size();
}

}  // namespace

std::optional<Version> Version::parse(std::string_view text) {
  text = text.substr(0, text.find('+'));
  const auto read = runtime::parse_version(text);
  if (!read) return std::nullopt;
  const std::size_t dash = text.find('-');
  Version version(read.value().major, read.value().minor, read.value().patch, dash == text.npos ? "" : std::string(text.substr(dash + 1)));
  // Accept only the canonical spelling, which images and objects use.
  return version.text() == text ? std::optional(std::move(version)) : std::nullopt;
}

std::string Version::text() const {
  const std::string number = "v" + std::to_string(major) + "." + std::to_string(minor) + "." + std::to_string(patch);
  return suffix.empty() ? number : number + "-" + suffix;
}

std::strong_ordering operator<=>(const Version& a, const Version& b) {
  if (const auto order = a.major <=> b.major; order != 0) return order;
  if (const auto order = a.minor <=> b.minor; order != 0) return order;
  if (const auto order = a.patch <=> b.patch; order != 0) return order;
  if (a.suffix.empty() || b.suffix.empty()) return a.suffix.empty() <=> b.suffix.empty();
  return a.suffix.compare(b.suffix) <=> 0;
}

std::string repository_of(std::string_view image) { return std::string(image.substr(0, tag_start(image))); }

std::optional<Version> version_of_image(std::string_view image) {
  const std::size_t start = tag_start(image);
  if (start >= image.size() || image[start] != ':') return std::nullopt;
  const std::string_view tag = image.substr(start + 1, image.find('@') - start - 1);
  return Version::parse(tag.substr(0, tag.find('_')));
}

std::string merged_image(std::string_view before, std::string_view now, std::string_view next) {
  const std::string repository = repository_of(now);
  if (before.empty() || repository == repository_of(before)) return std::string(next);
  return repository + std::string(next.substr(tag_start(next)));
}

}  // namespace skidpad::controllers::version_operator
