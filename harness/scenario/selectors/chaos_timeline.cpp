#include "harness/scenario/selectors/chaos_timeline.hpp"

#include "harness/scenario/selectors/chaos_experiment.hpp"

namespace skidpad::scenario {
namespace {

constexpr std::size_t chaos_steps_max = 1000, chaos_depth_max = 20;
constexpr Duration chaos_no_end = Duration::max();

/// "IOChaos" has its spec in "ioChaos".
std::string spec_key_of(std::string kind) {
  std::transform(kind.begin(), kind.end() - std::ssize(std::string_view("Chaos")), kind.begin(),
                 [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  return kind;
}

void add_note(Json& fault, const std::string& note) {
  fault["note"] = fault.contains("note") ? fault["note"].get<std::string>() + "; " + note : note;
}

class ChaosTimeline {
 public:
  explicit ChaosTimeline(ChaosField root) : root_(std::move(root)) {}

  /// Each add_ function lays out what begins at `begin` and is cut off at `end`, and returns when that is over.
  Duration add_experiment(const std::string& kind, const ChaosField& spec, Duration begin, Duration end, bool has_duration = false) {
    count_step(spec);
    const bool is_timed = !(kind == "PodChaos" && spec["action"].json != "pod-failure");
    if (is_timed && end != chaos_no_end && spec["duration"].is_set()) end = std::min(end, begin + spec["duration"].duration());
    for (Json& fault : translate_experiment(root_, kind, spec, has_duration || end != chaos_no_end)) {
      if (is_timed && end != chaos_no_end) fault["duration"] = to_text(end - begin);
      faults_.emplace(begin, std::move(fault));
    }
    if (!is_timed || has_duration) return begin;
    return end == chaos_no_end ? begin + spec["duration"].duration() : end;
  }

  Duration add_schedule(const ChaosField& spec, Duration begin, Duration end) {
    const std::string kind = chaos_kind(spec["type"]), when = spec["schedule"].name(line_rule("a schedule such as @every 30s"));
    spec.allow_only({"schedule", "type", "concurrencyPolicy", "historyLimit", "startingDeadlineSeconds", spec_key_of(kind)});
    const bool may_overlap = spec["concurrencyPolicy"].is_set() && spec["concurrencyPolicy"].word({"Forbid", "Allow"}) == "Allow";
    constexpr std::string_view every = "@every ";
    static const std::set<std::string> periods{"@yearly", "@annually", "@monthly", "@weekly", "@daily", "@midnight", "@hourly"};
    const bool is_cron = when.starts_with('@') ? periods.contains(when) : std::ranges::count(when, ' ') >= 4;
    if (!is_cron && !when.starts_with(every)) {
      spec["schedule"].refuse("is " + in_quotes(when) + "; expected a cron expression, or one such as @every 30s");
    }
    const std::size_t before = faults_.count(begin);
    Duration over = add_experiment(kind, spec[spec_key_of(kind)], begin, end);
    if (end == chaos_no_end || !when.starts_with(every)) {
      Json& first = std::next(faults_.lower_bound(begin), static_cast<std::ptrdiff_t>(before))->second;
      add_note(first, "the Schedule runs once, because only `@every` with a deadline or `duration` repeats");
      return end == chaos_no_end ? over : end;
    }
    const Json interval_text = when.substr(every.size());
    const Duration interval =
        std::max<Duration>(ChaosField{spec.manifest, interval_text, spec["schedule"].path}.duration(), std::chrono::seconds(1));
    for (Duration next = begin + interval; next < end; next += interval) {
      if (may_overlap || next >= over) over = add_experiment(kind, spec[spec_key_of(kind)], next, end);
      else count_step(spec);
    }
    return end;
  }

  Duration add_template(const ChaosField& templates, const ChaosField& name, Duration begin, Duration end, std::size_t depth = 0) {
    const ChaosField it = template_named(templates, name);
    count_step(it);
    if (depth > chaos_depth_max) {
      it.refuse("is nested too deeply, or in itself; expected at most " + std::to_string(chaos_depth_max) + " levels");
    }
    const std::string kind = chaos_kind(it["templateType"], {"Serial", "Parallel", "Suspend", "Schedule"});
    const bool has_children = kind == "Serial" || kind == "Parallel";
    it.allow_only({"name", "templateType", "deadline",
                   has_children         ? "children"
                   : kind == "Schedule" ? "schedule"
                   : kind == "Suspend"  ? "name"
                                        : spec_key_of(kind)});
    if (begin >= end) return end;
    if (it["deadline"].is_set() || kind == "Suspend") end = std::min(end, begin + it["deadline"].duration());
    if (kind == "Suspend") return end;
    if (kind == "Schedule") return add_schedule(it["schedule"], begin, end);
    if (!has_children) {
      const Duration over = add_experiment(kind, it[spec_key_of(kind)], begin, end);
      return it["deadline"].is_set() ? end : over;
    }
    if (!it["children"].json.is_array()) it["children"].refuse("is not a list; expected names of templates");
    Duration over = begin;
    for (std::size_t index = 0; index < it["children"].json.size(); ++index) {
      over = std::max(over, add_template(templates, it["children"].item(index), kind == "Serial" ? over : begin, end, depth + 1));
    }
    return over;
  }

  std::vector<Json> faults() && {
    if (faults_.empty()) root_["spec"].refuse("has no experiment; expected at least one");
    std::vector<Json> all;
    Duration last = faults_.begin()->first;
    if (last > Duration::zero()) add_note(faults_.begin()->second, "the Workflow's wait before its first experiment is left out");
    for (auto& [time, fault] : faults_) {
      if (!all.empty()) fault["after"] = to_text(time - last);
      last = time;
      all.push_back(std::move(fault));
    }
    return all;
  }

 private:
  static ChaosField template_named(const ChaosField& templates, const ChaosField& name) {
    const std::string wanted = name.text("the name of a template");
    for (std::size_t index = 0; templates.json.is_array() && index < templates.json.size(); ++index) {
      if (templates.item(index)["name"].json == wanted) return templates.item(index);
    }
    name.refuse(in_quotes(wanted) + " is not among spec.templates; expected the name of one");
  }

  void count_step(const ChaosField& where) {
    if (++steps_ > chaos_steps_max) {
      where.refuse("makes too many steps; expected at most " + std::to_string(chaos_steps_max) + " in one object");
    }
  }

  ChaosField root_;
  std::multimap<Duration, Json> faults_;
  std::size_t steps_ = 0;
};

}  // namespace

std::vector<Json> translate_chaos(const Manifest& manifest, const std::optional<TimeSpan>& duration) {
  const ChaosField root{manifest, manifest.object, ""}, spec = root["spec"];
  const std::string kind = chaos_kind(root["kind"], {"Schedule", "Workflow"});
  root["apiVersion"].word({"chaos-mesh.org/v1alpha1"});
  root.allow_only({"apiVersion", "kind", "metadata", "spec", "status"});
  const ChaosField pause = root["metadata"]["annotations"]["experiment.chaos-mesh.org/pause"];
  if (pause.json == "true") pause.refuse("pauses the experiment; expected one that runs");
  ChaosTimeline timeline(root);
  const bool is_experiment = kind.ends_with("Chaos");
  if (!is_experiment && duration && !duration->multiples.empty()) {
    root["kind"].refuse("needs a plain `duration` beside it; expected one such as 60s");
  }
  const Duration end = duration && !is_experiment ? duration->fixed : chaos_no_end;
  if (is_experiment) timeline.add_experiment(kind, spec, {}, end, duration.has_value());
  if (kind == "Schedule") timeline.add_schedule(spec, {}, end);
  if (kind == "Workflow") {
    spec.allow_only({"entry", "templates"});
    timeline.add_template(spec["templates"], spec["entry"], {}, end);
  }
  return std::move(timeline).faults();
}

}  // namespace skidpad::scenario
