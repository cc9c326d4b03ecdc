#include "harness/catalog/service_misfits.hpp"

#include "harness/language/values.hpp"
#include "harness/runtime/time.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::catalog {
namespace {

void add_misfit(Blueprint& blueprint, const ServiceDraft& draft, const char* rule, const std::string& field, const std::string& what) {
  blueprint.flaws.push_back({rule, draft.planned.name, draft.planned.problem(field, what)});
}

/// Docker has many more keys, so only those close to one that skidpad reads are refused.
void find_misspelled_keys(const ServiceDraft& draft, Blueprint& blueprint) {
  constexpr std::string_view known[] = {"image",        "command", "entrypoint",   "environment",      "labels",
                                        "health_check", "scale",   "scale_policy", "upgrade_strategy", "retain_ip"};
  for (const auto& [field, line] : draft.fields.lines) {
    if (field.find('.') != std::string::npos) continue;
    const std::string_view meant = language::nearest(field, known);
    if (meant.empty() || meant == field || field.size() > meant.size() + 2) continue;
    add_misfit(blueprint, draft, "misspelled_key", field, "is no key of a service, and has no effect; expected " + std::string(meant));
  }
}

/// Source: the version skew policy of Kubernetes.
std::string why_release_misfits(const ComponentCommand& command, int api_minor) {
  const auto own = runtime::parse_version(release_in_image(command));
  if (!own) return "";
  const std::string api = "kube-apiserver v1." + std::to_string(api_minor);
  if (command.component == "etcd") {
    constexpr int first_without_etcd2 = 13;
    const bool fits = own.value().major > 2 || api_minor < first_without_etcd2;
    return fits ? "" : api + " cannot store its objects in etcd " + own.value().text + "; expected etcd 3";
  }
  const int oldest = api_minor - (command.component == "kubelet" || command.component == "kube-proxy" ? 3 : 1);
  if (own.value().minor <= api_minor && own.value().minor >= oldest) return "";
  return command.component + " " + own.value().text + " is not supported with " + api + "; expected v1." + std::to_string(oldest) +
         " to v1." + std::to_string(api_minor);
}

void find_wrong_image(const ServiceDraft& draft, const ServiceDraft* api, const std::string& release, Blueprint& blueprint) {
  const ComponentCommand& command = draft.command;
  if (const std::string held = component_of_image(command.image); !held.empty() && held != command.component) {
    add_misfit(blueprint, draft, "wrong_image", "image", "is the image of " + held + "; expected one that holds " + command.component);
    return;
  }
  // Without a tag on the API server's image, the template's version says nothing about the tags of the others.
  const std::string tagged = api != nullptr ? release_in_image(api->command) : "";
  const auto served = runtime::parse_version(tagged.empty() && command.component == "etcd" ? release : tagged);
  if (!served) return;
  const std::string why = why_release_misfits(command, served.value().minor);
  if (!why.empty()) add_misfit(blueprint, draft, "wrong_image", "image", why);
}

/// One timer must be longer than a multiple of another.
struct TimerOrder {
  const char *longer, *longer_default, *shorter, *shorter_default, *unit;
  double factor;
  const char* expected;
};

void find_disordered_timers(ServiceDraft& draft, Blueprint& blueprint) {
  constexpr TimerOrder orders[] = {
      {"leader-elect-lease-duration", "15s", "leader-elect-renew-deadline", "10s", "", 1, "longer than"},
      {"leader-elect-renew-deadline", "10s", "leader-elect-retry-period", "2s", "", 1.2, "longer than 1.2 times"},
      {"election-timeout", "1000", "heartbeat-interval", "100", "ms", 4.9999, "at least 5 times"}};
  const ComponentCommand& command = draft.command;
  if (truth_of(command.value_of("leader-elect")) == false) return;
  for (const TimerOrder& order : orders) {
    const std::string longer = command.value_of(order.longer, order.longer_default);
    const std::string shorter = command.value_of(order.shorter, order.shorter_default);
    runtime::Duration long_time{}, short_time{};
    if (!runtime::parse_go_duration(longer + order.unit, long_time) || !runtime::parse_go_duration(shorter + order.unit, short_time)) {
      continue;
    }
    if (short_time > runtime::Duration::zero() && runtime::seconds(long_time) > order.factor * runtime::seconds(short_time)) continue;
    const auto is_one = [&order](const std::string& name) { return name == order.longer || name == order.shorter; };
    const auto written = std::ranges::find_if(command.flags, is_one, &WrittenFlag::name);
    const std::string what = command.component + " exits at once with --" + order.longer + "=" + longer + " and --" + order.shorter + "=" +
                             shorter + "; expected the first to be " + order.expected + " the second, and both above zero";
    add_misfit(blueprint, draft, "refused_flag", written == command.flags.end() ? "command" : written->field, what);
    for (const TimerOrder& other : orders) {
      const auto is_timer = [&other](const std::string& flag) {
        return flag.substr(2).starts_with(other.longer) || flag.substr(2).starts_with(other.shorter);
      };
      std::erase_if(draft.planned.flags, is_timer);
    }
  }
}

}  // namespace

void find_misfits(std::vector<ServiceDraft>& drafts, Blueprint& blueprint) {
  const ServiceDraft* api = find_draft(drafts, "kube-apiserver");
  for (ServiceDraft& draft : drafts) {
    find_misspelled_keys(draft, blueprint);
    if (draft.command.component.empty()) continue;
    find_wrong_image(draft, api, draft.template_release, blueprint);
    find_disordered_timers(draft, blueprint);
  }
}

}  // namespace skidpad::catalog
