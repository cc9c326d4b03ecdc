#include "harness/runtime/effective_version.hpp"

#include <algorithm>
#include <charconv>
#include <optional>

namespace skidpad::runtime {
namespace {

/// The first release that supported version emulation. No release can emulate an older one.
constexpr MinorVersion oldest_emulated{1, 31};
constexpr int minors_back_max = 3;

std::optional<int> take_number(std::string_view& text) {
  int number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || number < 0) return std::nullopt;
  text.remove_prefix(std::size_t(end - text.data()));
  return number;
}

/// "1.32", "v1.32" or "1.32.0".
Result<MinorVersion> minor_version(const std::string& component, std::string_view text) {
  const Error refusal(ErrorCode::invalid, "could not parse \"" + std::string(text) + "\" as version");
  std::string_view rest = text.starts_with('v') ? text.substr(1) : text;
  std::vector<int> numbers;
  for (;;) {
    const auto number = take_number(rest);
    if (!number) return refusal;
    numbers.push_back(*number);
    if (rest.empty()) break;
    if (rest.front() != '.' || numbers.size() == 3) return refusal;
    rest.remove_prefix(1);
  }
  if (numbers.size() < 2) return refusal;
  if (numbers.size() == 3 && numbers[2] != 0) {
    return Error(ErrorCode::invalid, "patch version not allowed, got: " + component + "=" + std::string(text));
  }
  return MinorVersion{numbers[0], numbers[1]};
}

}  // namespace

Result<EffectiveVersion> effective_version(const std::string& release, const std::vector<std::string>& emulated) {
  TRY(const Version program, parse_version(release));
  EffectiveVersion effective;
  effective.binary = effective.emulation = {program.major, program.minor};
  bool is_given = false;
  for (const std::string& each : emulated) {
    const std::size_t equals = each.find('=');
    const std::string component = equals == each.npos ? "kube" : each.substr(0, equals);
    TRY(const MinorVersion version, minor_version(component, std::string_view(each).substr(equals == each.npos ? 0 : equals + 1)));
    if (component != "kube") return Error(ErrorCode::invalid, "component not registered: " + component);
    if (is_given) {
      return Error(ErrorCode::invalid, "duplicate version flag, kube=" + effective.emulation.text() + " and kube=" + version.text());
    }
    effective.emulation = version;
    is_given = true;
  }
  const MinorVersion floor = std::max(oldest_emulated, MinorVersion{program.major, program.minor - minors_back_max});
  if (is_given && (effective.emulation > effective.binary || effective.emulation < floor)) {
    return Error(ErrorCode::invalid, "emulation version " + effective.emulation.text() + " is not between [" + floor.text() + ", " +
                                         effective.binary.text() + "]");
  }
  effective.compatibility_min = std::max(floor, MinorVersion{effective.emulation.major, effective.emulation.minor - 1});
  return effective;
}

}  // namespace skidpad::runtime
