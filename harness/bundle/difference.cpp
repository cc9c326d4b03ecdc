#include "harness/bundle/difference.hpp"

#include <algorithm>

namespace skidpad::bundle {
namespace {

using Texts = std::map<std::string, std::string>;

void compare_texts(const std::string& prefix, const Texts& then, const Texts& now, std::vector<Difference>& differences) {
  const auto value = [](const Texts& texts, const std::string& name) {
    const auto found = texts.find(name);
    return found == texts.end() ? std::string("none") : found->second;
  };
  Texts names = then;
  names.insert(now.begin(), now.end());
  for (const auto& [name, text] : names) {
    if (value(then, name) != value(now, name)) differences.push_back({prefix + name, value(then, name), value(now, name)});
  }
}

Texts timers_of(const history::Timers& timers) {
  Texts texts{{"probe_failure_threshold", std::to_string(timers.probe_failure_threshold)}};
  for (const auto& [name, value] : history::named_durations(timers)) texts[std::string(name)] = runtime::format_go_duration(value);
  return texts;
}

/// Compares only binaries that both runs name. The simulator has none, and a different driver is already reported.
void compare_binaries(const history::Header& then, const history::Header& now, std::vector<Difference>& differences) {
  for (const auto& [component, before] : then.binaries) {
    const auto after = now.binaries.find(component);
    if (after == now.binaries.end() || after->second.sha256 == before.sha256) continue;
    const auto text = [](const history::Binary& binary) {
      return binary.version + " of " + binary.owner + ", sha256 " + binary.sha256.substr(0, 12);
    };
    differences.push_back({"binary " + component, text(before), text(after->second)});
  }
}

std::string line_at(const std::string& text, std::size_t begin) {
  return begin >= text.size() ? "" : text.substr(begin, text.find('\n', begin) - begin);
}

}  // namespace

std::vector<Difference> differences(const history::Header& then, const history::Header& now) {
  std::vector<Difference> found;
  compare_texts("", {{"driver", then.driver}, {"seed", std::to_string(then.seed)}},
                {{"driver", now.driver}, {"seed", std::to_string(now.seed)}}, found);
  compare_texts("topology ", then.topology, now.topology, found);
  compare_texts("release of ", then.versions, now.versions, found);
  compare_binaries(then, now, found);
  if (then.timers.profile != now.timers.profile) found.push_back({"timers", then.timers.profile, now.timers.profile});
  else compare_texts("timer ", timers_of(then.timers), timers_of(now.timers), found);
  return found;
}

Comparison compare(const std::string& file, const std::string& then, const std::string& now) {
  Comparison result;
  result.file = file;
  result.lines = static_cast<std::size_t>(std::count(then.begin(), then.end(), '\n'));
  result.same = then == now;
  if (result.same) return result;
  const std::size_t equal = static_cast<std::size_t>(std::mismatch(then.begin(), then.end(), now.begin(), now.end()).first - then.begin());
  result.line = 1 + static_cast<std::size_t>(std::count(then.begin(), then.begin() + static_cast<std::ptrdiff_t>(equal), '\n'));
  const std::size_t newline = equal == 0 ? std::string::npos : then.rfind('\n', equal - 1),
                    begin = newline == std::string::npos ? 0 : newline + 1;
  result.then = line_at(then, begin);
  result.now = line_at(now, begin);
  return result;
}

}  // namespace skidpad::bundle
