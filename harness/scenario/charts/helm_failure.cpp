#include "harness/scenario/charts/helm_failure.hpp"

#include <re2/re2.h>

#include <boost/algorithm/string/predicate.hpp>

#include "harness/runtime/printable.hpp"
#include "harness/scenario/charts/release_looks.hpp"
#include "harness/scenario/install/install_order.hpp"

namespace skidpad::scenario {

void explain_failure(history::HelmRan& ran, const std::vector<Manifest>& manifests, const std::set<std::string>& hooks_run) {
  if (ran.why.empty()) return;
  static const RE2 immutable(
      "immutable|cannot change roleRef|may not change|can not be less than|pod updates may not|only dynamically provisioned");
  bool has_run_before = false;
  for (const Manifest& manifest : manifests) {
    const std::string name = RE2::QuoteMeta(client::name_of(manifest.object)), kind = runtime::text_at(manifest.object, {"kind"});
    const RE2 named("(?i)\\b" + RE2::QuoteMeta(kind) + R"([\w.]*[ /]\\?"?(?:[\w-]+/)?)" + name + R"((?:[^\w.-]|$))");
    const bool is_hook = is_hook_for(manifest.object, "");
    const bool names_its_file = is_hook && !manifest.chart_file.empty() && boost::contains(ran.why, "/" + manifest.chart_file + " failed");
    if (!RE2::PartialMatch(ran.why, named) && !names_its_file) continue;
    ran.named.push_back(chart_object(manifest));
    has_run_before |= is_hook && hooks_run.contains(object_identity(manifest.object));
  }
  if (has_run_before && ran.verb != "test") ran.reason = history::HelmRan::repeated_hook;
  else if (ran.verb != "install" && RE2::PartialMatch(ran.why, immutable)) ran.reason = history::HelmRan::immutable_field;
  constexpr std::size_t half = 350;
  if (ran.why.size() > 2 * half) ran.why = runtime::printable(ran.why.substr(0, half) + "... " + ran.why.substr(ran.why.size() - half));
}

std::vector<history::ChartObject> unchanged_objects(const std::vector<Manifest>& before, const std::vector<Manifest>& after) {
  std::vector<history::ChartObject> same;
  for (const Manifest& now : after) {
    const auto is_it = [&now](const Manifest& then) { return client::uid_of(then.object) == client::uid_of(now.object); };
    if (!client::is_deleting(now.object) && std::ranges::any_of(before, is_it)) same.push_back(chart_object(now));
  }
  return same;
}

}  // namespace skidpad::scenario
