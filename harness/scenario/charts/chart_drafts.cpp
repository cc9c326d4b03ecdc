#include "harness/scenario/charts/chart_drafts.hpp"

#include <fstream>

#include "harness/client/kubernetes/selector.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/real/scratch_folder.hpp"
#include "harness/runtime/release.hpp"
#include "harness/scenario/defaults.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/renderers.hpp"

namespace skidpad::scenario {
namespace chart_drafts {
namespace {

namespace fs = std::filesystem;
using runtime::text_at;

constexpr char references[] = "references_resolved";
constexpr char long_enough_to_evict[] = R"("1x toleration + 2x node_monitor_grace_period")";

std::string as_yaml(const std::string& text) { return Json(text).dump(-1, ' ', false, Json::error_handler_t::replace); }

std::int64_t replicas_of(const Json& workload) { return runtime::integer_at(workload, {"spec", "replicas"}, 1); }

const Json& pod_labels_of(const Json& workload) { return client::labels_of(pod_template_in(workload)); }

/// The objects of one version with one set of values.
class Rendering {
 public:
  Rendering(const fs::path& chart, const std::string& name, const std::string& values) {
    HelmChart wanted{.chart = fs::absolute(chart), .release = name};
    if (!values.empty()) wanted.values = {values};
    auto rendered = render_chart(wanted, name, runtime::release_default);
    const std::string with = values.empty() ? "" : " with " + fs::path(values).filename().string();
    if (!rendered) throw UsageError(chart.string() + with + ": " + rendered.error().message);
    for (Manifest& manifest : rendered.value().manifests) {
      has_rollback_hooks_ |= is_hook_for(manifest.object, "rollback");
      if (!is_hook_for(manifest.object, "")) objects_.push_back(std::move(manifest.object));
    }
    if (objects_.empty()) {
      throw UsageError(chart.string() + with + ": renders no object; expected values that make some, as ci/NAME-values.yaml");
    }
  }

  bool has_rollback_hooks() const { return has_rollback_hooks_; }

  /// The workloads that run pods on Linux.
  std::vector<Json> workloads() const {
    std::vector<Json> found;
    std::ranges::copy_if(objects_, std::back_inserter(found), [](const Json& object) {
      const std::string system = text_at(pod_template_in(object), {"spec", "nodeSelector", "kubernetes.io/os"}, "linux");
      return is_workload_object(object) && text_at(object, {"apiVersion"}).starts_with("apps/") && replicas_of(object) > 0 &&
             system == "linux";
    });
    return found;
  }

  /// A workload's own selector may match the pods of its neighbours, too.
  std::string selector_of(const Json& workload) const {
    const auto own = client::Selector::from_label_selector(runtime::find(workload, {"spec", "selector"}));
    if (!own) return "";
    std::set<std::string> terms;
    for (const Json& other : workloads()) {
      if (!own.value().matches(pod_labels_of(other))) continue;
      for (const auto& label : pod_labels_of(other).items()) {
        if (runtime::find(pod_labels_of(workload), {label.key()}) == label.value()) continue;
        terms.insert("," + label.key() + "!=" + text_at(label.value(), {}));
        break;
      }
    }
    return own.value().to_text() + runtime::joined(terms, "");
  }

  /// Adds the workloads that `counts` accepts, and their Services, as keys of `downtime_max`.
  void add_subjects(bool (*counts)(const Json&), std::set<std::string>& names) const {
    for (const Json& workload : workloads()) {
      if (!counts(workload)) continue;
      names.insert(text_at(workload, {"kind"}) + "/" + client::name_of(workload));
      for (const Json& service : objects_) {
        const Json& selector = runtime::list_at(service, {"spec", "selector"});
        if (service["kind"] != "Service" || selector.empty() || !client::Selector::from_map(selector).matches(pod_labels_of(workload))) {
          continue;
        }
        names.insert("Service/" + client::name_of(service));
      }
    }
  }

  /// Leaves one spare worker, even if no two replicas may share a worker.
  std::string topology() const {
    constexpr std::int64_t workers_max = 10;
    std::int64_t workers = 3;
    bool needs_zones = false;
    for (const Json& workload : workloads()) {
      const Json& pod = runtime::find(pod_template_in(workload), {"spec"});
      const std::string text = pod.dump();
      const bool is_apart =
          !runtime::list_at(pod, {"affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"}).empty();
      if (is_apart || text.find("\"hostPort\"") != std::string::npos) workers = std::clamp(replicas_of(workload) + 1, workers, workers_max);
      needs_zones |= text.find("topology.kubernetes.io/zone") != std::string::npos;
    }
    return "{etcd: 1, control_plane: 1, workers: " + std::to_string(workers) + (needs_zones ? ", zones: 3}" : "}");
  }

 private:
  std::vector<Json> objects_;
  bool has_rollback_hooks_ = false;
};

bool stops_to_update(const Json& workload) {
  if (workload["kind"] == "Deployment") {
    const Json& unavailable = runtime::find(workload, {"spec", "strategy", "rollingUpdate", "maxUnavailable"});
    const bool gives_up_its_only_pod = replicas_of(workload) == 1 && (unavailable == 1 || unavailable == "100%");
    return text_at(workload, {"spec", "strategy", "type"}) == "Recreate" || gives_up_its_only_pod;
  }
  return workload["kind"] == "StatefulSet" && replicas_of(workload) == 1;
}

bool is_any(const Json& /*workload*/) { return true; }

struct Trial {
  std::string name, hypothesis;
  std::vector<std::string> faults;
  std::string guarantee{};
  bool (*may_be_down)(const Json& workload) = nullptr;  ///< because of a step, which excuses no outage
  bool begins_with_published = false;
};

std::vector<Trial> trials_of_workloads(const Rendering& rendering, const std::string& home) {
  std::vector<Trial> trials;
  std::set<std::string> names;
  for (const Json& workload : rendering.workloads()) {
    const std::string kind = text_at(workload, {"kind"}), title = kind + " " + as_yaml(client::name_of(workload));
    const std::string name =
        client::name_of(workload) + (names.insert(client::name_of(workload)).second ? "" : "-" + std::to_string(trials.size()));
    const std::string place = client::namespace_of(workload).empty() ? home : client::namespace_of(workload);
    const std::string target =
        "target: {pods: " + as_yaml(rendering.selector_of(workload)) + ", namespace: " + as_yaml(place) + ", count: 1}";
    trials.push_back({"pod-" + name, title + " recovers from the loss of a pod.", {"kind: delete_pods, " + target}});
    const std::string power_off = "kind: power_off, " + target + ", duration: " + long_enough_to_evict;
    trials.push_back({"node-" + name, title + " recovers from the loss of a node.", {power_off}, "replicas_spread"});
    if (kind == "DaemonSet") continue;
    trials.push_back({"drain-" + name,
                      "A node of " + title + " can be drained.",
                      {"kind: drain_node, " + target + R"(, duration: "5s")"},
                      "drains_allowed"});
  }
  return trials;
}

std::vector<Trial> trials_of_release(const Rendering& rendering, bool has_published) {
  const bool has_workloads = !rendering.workloads().empty();
  const std::string upgrade = "kind: helm_upgrade", rollback = "when: recovered, kind: helm_rollback", early = ", background: true";
  const std::string node_lost = std::string("kind: power_off, target: ") + (has_workloads ? "worker_with_workload" : "one_worker") +
                                R"(, duration: )" + long_enough_to_evict;
  std::vector<Trial> trials{
      {"power", "The release recovers from a power cut of the whole cluster.", {R"(kind: power_off, target: all_nodes, duration: "5s")"}},
      {"reapply",
       "Upgrades to the same chart keep its passwords, and run its hooks again.",
       {upgrade, "when: recovered, " + upgrade},
       references,
       stops_to_update}};
  if (has_published) {
    trials.push_back({"upgrade", "The last published version can be upgraded.", {upgrade}, references, stops_to_update, true});
    trials.push_back({"rollback", "That upgrade can be rolled back.", {upgrade, rollback}, references, stops_to_update, true});
    trials.push_back(
        {"upgrade-node-lost", "The upgrade completes although a node is lost.", {upgrade + early, node_lost}, "", is_any, true});
    trials.push_back({"rollback-node-lost",
                      "The rollback completes although a node is lost.",
                      {upgrade, rollback + early, node_lost},
                      "",
                      is_any,
                      true});
  }
  // A rollback runs the hooks of the version that it returns to, so the rollback to the published version has not run this version's hooks.
  std::vector<std::string> last{upgrade};
  if (rendering.has_rollback_hooks()) last.insert(last.end(), 2, rollback);
  last.emplace_back("when: recovered, kind: helm_uninstall");
  trials.push_back({"uninstall", "Uninstalling leaves nothing, also after an upgrade.", last, "", stops_to_update});
  return trials;
}

class Drafter {
 public:
  Drafter(const ChartRequest& request, const ChartPackage& package) : request_(request), package_(package) {
    constexpr std::size_t release_name_max = 53;
    name_ = name_from_file(package.identity.name + ".yaml").substr(0, release_name_max);
    name_.erase(name_.find_last_not_of('-') + 1);
    if (!request.published.empty()) earlier_ = find_earlier_chart(request.published, package.identity);
  }

  std::map<std::string, std::string> draft() && {
    std::map<std::string, std::string> sets = value_sets_of(request_.chart, package_);
    if (sets.empty()) sets[""];
    for (const auto& [file, text] : sets) add_set(file, text, sets.size() > 1);
    std::string policy =
        "# What " + package_.identity.name + " must pass. Each scenario can also be run alone, with `skidpad run FILE`.\nscenarios:\n";
    for (const std::string& file : scenarios_) policy += "  - ./" + file + "\n";
    policy += std::string("drivers: [process]\n") + (earlier_ ? "upgrades: true\n" : "");
    files_[drafted_policy] = policy + "redundancy: false  # With true, a workload that is down after one loss fails.\n";
    return std::move(files_);
  }

 private:
  std::string path(const fs::path& given) const {
    const std::string relative =
        fs::weakly_canonical(fs::absolute(given)).lexically_proximate(fs::weakly_canonical(fs::absolute(request_.folder)));
    return as_yaml(relative.starts_with("..") || relative.starts_with('/') ? relative : "./" + relative);
  }

  std::string images() const {
    std::map<std::string, std::string> sources{{"*", "stand_in"}};
    for (const std::string& image : request_.images) {
      const std::size_t sign = image.find('=');
      std::error_code ignored;
      if (sign == 0 || sign == std::string::npos || !fs::exists(image.substr(sign + 1), ignored)) {
        throw UsageError("--image: " + image +
                         ": expected PATTERN=FILE, with a program, a folder of programs or an image archive that exists");
      }
      const fs::path file = fs::absolute(image.substr(sign + 1));
      const std::string written = file.lexically_normal().lexically_proximate(fs::absolute(request_.folder).lexically_normal());
      sources[image.substr(0, sign)] = fs::is_directory(file) ? "{programs: " + path(file) + "}" : as_yaml("./" + written);
    }
    std::string text = "images:\n";
    for (const auto& [pattern, source] : sources) text += "  " + as_yaml(pattern) + ": " + source + "\n";
    return text;
  }

  void add_set(const std::string& file, const std::string& text, bool is_one_of_many) {
    const runtime::ScratchFolder scratch;
    const std::string base = fs::path(file).filename(), saved = file.empty() ? "" : scratch.path() + "/" + base;
    std::string values;
    if (!file.empty()) {
      std::ofstream(saved, std::ios::binary) << text;
      const bool is_in_folder = fs::is_directory(request_.chart);
      if (!is_in_folder) files_[file] = text;
      values = ", values: [" + (is_in_folder ? path(request_.chart / file) : as_yaml("./" + file)) + "]";
    }
    std::vector<Rendering> renderings{Rendering(request_.chart, name_, saved)};
    if (earlier_) renderings.emplace_back(*earlier_, name_, saved);
    std::vector<Trial> trials{{"install", "The chart can be installed, and its tests pass.", {"kind: helm_test"}, references}};
    std::ranges::move(trials_of_workloads(renderings.front(), name_), std::back_inserter(trials));
    std::ranges::move(trials_of_release(renderings.front(), earlier_.has_value()), std::back_inserter(trials));
    const std::string prefix = is_one_of_many ? base.substr(0, base.rfind("-values.yaml")) + "-" : "";
    for (const Trial& trial : trials) {
      std::string name = name_from_file(prefix + trial.name + ".yaml");
      if (files_.contains(name + ".yaml")) name = name_from_file(name + "-" + std::to_string(scenarios_.size()) + ".yaml");
      scenarios_.push_back(name + ".yaml");
      files_[scenarios_.back()] = text_of(trial, renderings, values);
    }
  }

  std::string text_of(const Trial& trial, const std::vector<Rendering>& renderings, const std::string& values) const {
    const std::string published = trial.begins_with_published ? ", published: " + path(request_.published) : "";
    std::string text = "# " + trial.hypothesis + "\ntopology: " + renderings.front().topology() + "\n" + images() + "install:\n";
    text += "  - helm: {chart: " + path(request_.chart) + published + ", release: " + as_yaml(name_) + ", namespace: " + as_yaml(name_) +
            values + "}\nfaults:\n";
    for (const std::string& fault : trial.faults) text += "  - {" + fault + "}\n";
    text += "expect:\n  guarantees: [" + (trial.guarantee.empty() ? "" : trial.guarantee + ", ") + "nothing_left_behind]\n";
    std::set<std::string> limited;
    for (const Rendering& rendering : std::span(renderings).first(trial.begins_with_published ? 2 : 1)) {
      if (trial.may_be_down != nullptr) rendering.add_subjects(trial.may_be_down, limited);
    }
    if (!limited.empty()) text += "  downtime_max:  # A step excuses no outage, so these need a limit.\n";
    for (const std::string& subject : limited) text += "    " + as_yaml(subject) + ": \"5m\"\n";
    return text + "deadline: \"10m\"\n";
  }

  const ChartRequest& request_;
  const ChartPackage& package_;
  std::string name_;  ///< of the release and of its namespace
  std::optional<fs::path> earlier_;
  std::vector<std::string> scenarios_;
  std::map<std::string, std::string> files_;
};

}  // namespace
}  // namespace chart_drafts

std::map<std::string, std::string> value_sets_of(const std::filesystem::path& chart, const ChartPackage& package) {
  namespace fs = std::filesystem;
  const auto is_set = [](const std::string& path) {
    return path.starts_with("ci/") && path.rfind('/') == 2 && path.ends_with("-values.yaml");
  };
  std::map<std::string, std::string> sets;
  std::ranges::copy_if(package.files, std::inserter(sets, sets.end()), [&](const auto& file) { return is_set(file.first); });
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(chart / "ci", ignored)) {  // .helmignore often lists it
    const std::string path = "ci/" + entry.path().filename().string();
    if (is_set(path)) sets[path] = read_manifest_bytes(entry.path());
  }
  if (sets.size() > chart_value_sets_max) throw UsageError(chart.string() + ": ci has too many sets of values; expected at most 100");
  return sets;
}

std::map<std::string, std::string> draft_chart_trials(const ChartRequest& request, const ChartPackage& package) {
  return chart_drafts::Drafter(request, package).draft();
}

}  // namespace skidpad::scenario
