#include "harness/scenario/planning/run_plan.hpp"

#include "harness/client/machines/address_plan.hpp"
#include "harness/cluster/etcd_releases.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/cluster/templated_cluster.hpp"
#include "harness/fault/etcd_release_fault.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/fields.hpp"
#include "harness/scenario/planning/fit_releases.hpp"
#include "harness/scenario/planning/fit_to_cluster.hpp"
#include "harness/scenario/planning/fit_to_template.hpp"
#include "harness/scenario/images/planned_images.hpp"
#include "harness/scenario/install/install_language.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/moved_topology.hpp"
#include "harness/scenario/objects/planned_objects.hpp"
#include "harness/scenario/own/own_rules.hpp"
#include "harness/scenario/own/planned_conduct.hpp"
#include "harness/scenario/own/trial_rules.hpp"
#include "harness/scenario/planning/planned_releases.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/planning/run_length.hpp"
#include "harness/scenario/steps/step_types.hpp"
#include "harness/scenario/planning/template_upgrade.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::scenario {
namespace {

using namespace std::chrono_literals;

Duration named_timer(const history::Timers& timers, Duration floor, Timer timer) {
  if (timer == Timer::floor) return floor;
  for (const auto& [name, value] : history::named_durations(timers)) {
    if (name == to_word(timer)) return value;
  }
  ASSERT(!"every timer of the language is one of history::Timers");
  return floor;
}

/// Faults as the floor sees them, with the spans that do not count in floors themselves.
std::vector<check::FloorFault> as_floor_faults(const Scenario& scenario, const history::Timers& timers) {
  const auto value = [&](Timer timer) { return named_timer(timers, Duration::zero(), timer); };
  std::vector<check::FloorFault> faults;
  std::optional<Duration> first;
  Duration last = Duration::zero();
  for (const Fault& fault : scenario.faults) {
    Duration at = last;
    if (fault.at) at = resolve(*fault.at, value);
    if (fault.after) at = last + resolve(*fault.after, value);
    if (fault.when) at = last + (fault.at ? resolve(*fault.at, value) : Duration::zero());  // it may come at once
    last = at;
    if (!first) first = at;
    check::FloorFault floor;
    floor.effects = fault.effects();
    floor.process = fault.process.value_or("");
    floor.layer = fault.layer();
    floor.offset = at - *first;
    floor.waits_for_recovery = fault.when && *fault.when == recovered;
    if (fault.duration) floor.healed_after = resolve(*fault.duration, value);
    faults.push_back(std::move(floor));
  }
  return faults;
}

/// kubelet's own pods are not the healer's: a scenario without it leaves nodes as they are.
bool heals_nodes(const Scenario& scenario) {
  const auto healer = scenario.controllers.node_repair();
  return healer && healer->acts;
}

bool heals_control_plane(const Scenario& scenario) {
  const std::string healer = cluster::word_for(cluster::Duty::replaces_control_plane);
  return scenario.controllers.runs(healer) && !scenario.controllers.settings.at(healer).flag("paused") && !hits_workers_alone(scenario);
}

/// Whether a controller of the user's has to do it.
bool is_healed_by_own(const Scenario& scenario) {
  const auto heals = [&scenario](const auto& controller) { return controller.second.heals_nodes || scenario.expect.nodes_replaced.value_or(0) > 0; };
  return !heals_nodes(scenario) && std::ranges::any_of(conducts_of(scenario), heals);
}

void put_phase(history::Expectations& expectations, const char* phase, const std::optional<TimeSpan>& span, const RunPlan& plan) {
  if (span) expectations.phases_within[phase] = plan.resolved(*span);
}

/// A span that counts in floors is judged beside the floor of the very run; another is one more deadline.
void put_recovery(history::Expectations& expectations, const TimeSpan& span, const RunPlan& plan) {
  if (!span.uses(Timer::floor)) {
    expectations.deadline = std::min(expectations.deadline.value_or(Duration::max()), plan.resolved(span));
    return;
  }
  TimeSpan rest = span;
  const auto floor = std::find_if(rest.multiples.begin(), rest.multiples.end(), [](const auto& multiple) { return multiple.timer == Timer::floor; });
  expectations.recovery_floor_factor = floor->thousandths / 1000.0;
  rest.multiples.erase(floor);
  expectations.recovery_slack = plan.resolved(rest);
}

history::Expectations expectations_of(const RunPlan& plan) {
  const Scenario& scenario = plan.scenario;
  const Expect& expect = scenario.expect;
  history::Expectations expectations;
  expectations.guarantees = expect.guarantees;
  expectations.faults.emplace();
  for (const Fault& fault : scenario.faults) expectations.faults->emplace_back(to_word(fault.kind));
  // By name, so that a release which does not know it cannot call a run green whose moment never came.
  if (std::any_of(scenario.faults.begin(), scenario.faults.end(), [](const Fault& fault) { return fault.when && !fault.latest; })) expectations.guarantees.emplace_back("faults_made");
  ask_for_conduct(scenario, expectations);
  if (scenario.data) expectations.guarantees.emplace_back("data_intact");
  if (!expect.commands.empty()) expectations.guarantees.emplace_back("commands_succeed");
  expectations.end = expect.end;
  if (!expect.end.empty()) expectations.guarantees.emplace_back("same_end");
  put_phase(expectations, "detected", expect.detected_within, plan);
  put_phase(expectations, "decided", expect.decided_within, plan);
  put_phase(expectations, "acted", expect.acted_within, plan);
  put_phase(expectations, "converged", expect.converged_within, plan);
  put_phase(expectations, "redundancy_back", expect.redundancy_within, plan);
  expectations.deadline = plan.resolved(scenario.deadline);
  for (const auto& [probe, span] : expect.downtime_max) expectations.downtime_max[probe] = plan.resolved(span);
  for (const auto& [probe, span] : expect.gap_max) expectations.gap_max[probe] = plan.resolved(span);
  for (const Probe& probe : scenario.probes) expectations.probe_interval[probe.name] = plan.resolved(probe.interval) + plan.resolved(probe.timeout);
  if (expect.recovered_within) put_recovery(expectations, *expect.recovered_within, plan);
  if (expect.nodes_replaced) expectations.nodes_replaced = *expect.nodes_replaced;
  if (plan.nodes_given_up > 0) expectations.layers_restored = {"etcd", "api", "workload"};
  add_object_expectations(scenario, expectations);
  if (heals_nodes(scenario)) {
    expectations.controllers_up = {std::string(cluster::program_for(cluster::Duty::replaces_nodes))};
    expectations.unhealthy_nodes_max = static_cast<std::int64_t>(resolve(scenario.controllers.node_repair()->max_unhealthy, node_count(largest_topology(scenario), Role::worker)));
    expectations.remediation_labels = {{"result", "finished"}};
  } else if (!conducts_of(scenario).empty()) {
    expectations.remediation_metric.clear();  // it has names of its own for what it does
  }
  return expectations;
}

/// What faults and upgrades take the cluster's own etcd to, each once.
std::vector<std::string> further_etcd_versions(const Scenario& scenario) {
  std::vector<std::string> versions;
  const auto add = [&versions](const std::string& release) {
    if (!release.empty() && std::find(versions.begin(), versions.end(), release) == versions.end()) versions.push_back(release);
  };
  for (const Fault& fault : scenario.faults) add(fault.settings.text(fault::etcd_release_key));
  for (const OfferedRelease& release : scenario.releases) {
    for (const std::string& version : release.etcd) add(version);
  }
  return versions;
}

constexpr std::string_view missing_patch = ".999";  ///< of no release of etcd

/// Those that the cluster has already keep their settings.
void add_controllers(const RunPlan& plan, cluster::ClusterSpec& cluster) {
  const auto duration_of = [&plan](const TimeSpan& span) { return plan.resolved(span); };
  for (const auto& [word, settings] : plan.scenario.controllers.settings) {
    if (plan.scenario.controllers.runs(word)) cluster.controllers.emplace(word, settings.resolved(duration_of));
  }
}

cluster::ClusterSpec existing_cluster_of(const RunPlan& plan) {
  cluster::ClusterSpec cluster = plan.options.existing->spec;
  if (plan.options.existing->is_disposable) cluster.releases = plan.releases;
  cluster.timers = plan.timers;
  add_controllers(plan, cluster);
  return cluster;
}

bool needs_application_addons(const Scenario& scenario) {
  return !scenario.install.empty() || !scenario.images.empty() || scenario.topology.dns_replicas > 0 || std::ranges::count(scenario.probes, ProbeKind::dns, &Probe::kind) > 0 ||
         std::ranges::any_of(scenario.faults, [](const Fault& fault) { return fault.kind->word == "apply"; });
}

cluster::ClusterSpec cluster_of(const RunPlan& plan) {
  if (plan.options.existing) return existing_cluster_of(plan);
  cluster::ClusterSpec cluster;
  const Topology& topology = plan.scenario.topology;
  cluster.topology = topology.type;
  cluster.self_hosted = topology.hosting == Hosting::self_hosted;
  cluster.etcd_in_pods = topology.etcd_in_pods;
  cluster.etcd_version = topology.etcd_release.value_or("");
  cluster.etcd_arguments = topology.etcd_arguments;
  cluster.further_etcd_versions = further_etcd_versions(plan.scenario);
  cluster.encrypted_secrets = topology.encrypted_secrets;
  if (topology.certificate_lifetime) cluster.certificate_lifetime = plan.resolved(*topology.certificate_lifetime);
  if (topology.authority_lifetime) cluster.authority_lifetime = plan.resolved(*topology.authority_lifetime);
  cluster.etcd_count = topology.etcd;
  cluster.control_plane_count = topology.control_plane;
  cluster.worker_count = topology.workers;
  cluster.zone_count = topology.zones;
  cluster.dns_replicas = topology.dns_replicas;
  cluster.for_applications = needs_application_addons(plan.scenario) || plan.scenario.redfish;
  cluster.release = plan.release;
  cluster.releases = plan.releases;
  cluster.timers = plan.timers;
  add_controllers(plan, cluster);
  cluster.managed_etcd.version = plan.etcd_upgrade.from;
  cluster.managed_etcd.releases = plan.options.etcd_releases;
  for (const Fault& fault : plan.scenario.faults) {
    const std::string version = fault.settings.text("version");
    if (!version.empty() && version != plan.etcd_upgrade.from && !version.ends_with(missing_patch)) cluster.managed_etcd.further_versions.push_back(version);
  }
  return cluster;
}

history::Header header_of(const RunPlan& plan, DriverName driver) {
  history::Header header;
  header.skidpad_version = plan.options.skidpad_version;
  header.scenario = plan.scenario.name;
  header.scenario_file = plan.options.scenario_file;
  if (const auto& files = plan.scenario.loaded.files; files && !files->digests.empty()) {
    header.files = files->digests;
    header.scenario_file = files->folder / std::filesystem::path(files->scenario_file).filename();  // their names begin at its folder
  }
  header.hypothesis = plan.scenario.hypothesis;
  header.driver = to_word(driver);
  header.seed = plan.options.seed;
  header.topology = {{"type", std::string(to_word(plan.cluster.topology))},
                     {"etcd", std::to_string(plan.cluster.etcd_count)},
                     {"control_plane", std::to_string(plan.cluster.control_plane_count)},
                     {"workers", std::to_string(plan.cluster.worker_count)}};
  if (const auto& it = plan.options.existing; it && !it->untainted.empty()) header.topology["untainted"] = runtime::joined(it->untainted, " ");
  if (plan.cluster.zone_count > 0) header.topology["zones"] = std::to_string(plan.cluster.zone_count);
  if (plan.cluster.dns_replicas > 0) header.topology["dns_replicas"] = std::to_string(plan.cluster.dns_replicas);
  header.versions = {{"kubernetes", plan.cluster.release}, {"etcd", plan.cluster.etcd_release}};
  header.binaries = plan.options.binaries;
  if (const auto chosen = plan.options.etcd_releases.find(plan.cluster.etcd_version); chosen != plan.options.etcd_releases.end()) {
    const cluster::Component& etcd = chosen->second;
    header.binaries["etcd"] = history::Binary{etcd.owner, etcd.version, etcd.executable, etcd.sha256};
  }
  for (auto& [component, binary] : header.binaries) {
    if (binary.owner == "skidpad" && component.starts_with("kube")) binary.version = plan.cluster.release;  // what ours stand for
    if (binary.owner != "skidpad") header.versions[component] = binary.version;
  }
  if (!plan.cluster.etcd_version.empty()) header.versions["etcd"] = plan.cluster.etcd_version;
  header.timers = plan.timers;
  header.expectations = expectations_of(plan);
  header.repeat_command = plan.options.run_command + " --driver=" + header.driver + " --seed=" + std::to_string(header.seed);
  if (plan.options.profile) header.repeat_command += " --profile=" + std::string(to_word(*plan.options.profile));
  header.repeat_command += plan.options.more_flags;
  return header;
}

}  // namespace

ProfileName default_profile(DriverName driver) { return driver == DriverName::process ? ProfileName::fast : ProfileName::kubernetes; }

history::Timers timers_of(ProfileName profile) {
  history::Timers timers;
  const bool is_known = history::timers_by_name(to_word(profile), timers);
  ASSERT(is_known);
  return timers;
}

ProfileName profile_named(std::string_view word) {
  for (const auto& known : words(ProfileName{}))
    if (known.text == word) return known.value;
  return ProfileName::kubernetes;
}

namespace {

/// With its place in the file, as every other refusal, where there is a file.
UsageError contradicts_timers(const RunPlan& plan, const Problem& problem) {
  const std::string what = problem.what + " (timers of profile " + plan.timers.profile + ")";
  const std::string& file = plan.options.scenario_file;
  try {
    const Position at = locate(parse_document(read_scenario_file(file)), problem.path);
    return ScenarioError(file, Refusal{Stage::sense, at, problem.path, what});
  } catch (const Refusal&) {
  } catch (const UsageError&) {
  }
  return UsageError(file + ": " + problem.path + ": " + what);
}

/// Which release the cluster's own etcd has at first.
std::string first_etcd_of(const RunPlan& plan) {
  if (plan.scenario.topology.etcd_release) return *plan.scenario.topology.etcd_release;
  const auto binary = plan.options.binaries.find("etcd");
  return binary == plan.options.binaries.end() ? cluster::ClusterSpec().version_of("etcd").text : binary->second.version;
}

/// Releases that the scenario names are exactly those. Why one is not there; "" if all are.
std::string find_exact_etcd(RunPlan& plan, DriverName driver) {
  const std::string first = first_etcd_of(plan);
  for (Fault& fault : plan.scenario.faults)
    if (fault.settings.text(fault::etcd_release_key) == etcd_version_first) fault.settings.set(fault::etcd_release_key, first);
  if (plan.options.existing) return "";  // whose etcd is its owner's: the driver says so
  std::vector<std::string> wanted = further_etcd_versions(plan.scenario);
  if (plan.scenario.topology.etcd_release) wanted.insert(wanted.begin(), first);
  for (const std::string& version : wanted)
    if (driver != DriverName::sim && !plan.options.etcd_releases.contains(version)) return "etcd " + version + " is not there; expected it as DIR/" + version + "/etcd, with --assets=DIR";
  return "";
}

/// Puts versions where the scenario says "next", "missing" and "first". Why there is none; "" if there is.
std::string find_etcd_versions(RunPlan& plan, DriverName driver) {
  const auto asks = [&](std::string_view word) { return std::any_of(plan.scenario.faults.begin(), plan.scenario.faults.end(), [&](const Fault& fault) { return fault.settings.text("version") == word; }); };
  if (!asks(etcd_version_next) && !asks(etcd_version_missing) && !asks(etcd_version_first)) return "";
  const std::string current = first_etcd_of(plan);
  std::vector<std::string> releases;
  for (const auto& [version, component] : plan.options.etcd_releases) releases.push_back(version);
  if (driver == DriverName::sim) releases = {cluster::next_etcd_patch(current)};
  auto upgrade = cluster::find_etcd_upgrade(current, releases);
  if (!upgrade && asks(etcd_version_next)) return "there is one release of etcd, " + current + "; --assets=DIR with one near it in DIR/VERSION/etcd gives another";
  if (!upgrade) upgrade = cluster::EtcdUpgrade{current, ""};
  for (Fault& fault : plan.scenario.faults) {
    const std::string version = fault.settings.text("version");
    if (version == etcd_version_next) fault.settings.set("version", upgrade->to);
    if (version == etcd_version_first) fault.settings.set("version", upgrade->from);
    if (version == etcd_version_missing) fault.settings.set("version", upgrade->from.substr(0, upgrade->from.rfind('.')) + std::string(missing_patch));
  }
  plan.etcd_upgrade = std::move(*upgrade);
  return "";
}

}  // namespace

RunPlan plan_run(Scenario scenario, DriverName driver, RunOptions options) {
  RunPlan plan;
  std::string misfit;
  plan.scenario = std::move(scenario);
  plan.options = std::move(options);
  misfit = choose_template_versions(plan);
  if (std::string conflict = fit_to_template(plan, driver); misfit.empty()) misfit = std::move(conflict);
  if (plan.options.existing) {
    const Fit releases = plan.options.existing->is_disposable ? fit_releases(plan.scenario, plan.options) : Fit();
    Fit fit = releases.misfit.empty() ? fit_to_cluster(plan.scenario, *plan.options.existing) : releases;
    fit.left_out.insert(fit.left_out.end(), releases.left_out.begin(), releases.left_out.end());
    misfit = std::move(fit.misfit);
    plan.left_out = std::move(fit.left_out);
    plan.nodes_given_up = fit.nodes_given_up;
    plan.workload_namespace = plan.options.existing->run_namespace;
    plan.workload_image = plan.options.existing->workload_image;
    plan.workload_cpu_milli = cluster::cpu_for_each(plan.options.existing->rooms, pod_count(plan.scenario.workload));
  }
  std::optional<ProfileName> asked = plan.options.profile ? plan.options.profile : plan.scenario.profile;
  if (!asked && plan.scenario.trial && driver == DriverName::process) asked = ProfileName::crowded;
  plan.timers = !asked && plan.options.eased ? history::eased() : timers_of(asked.value_or(default_profile(driver)));
  if (runs_template(plan)) cluster::take_timers(with_next_services(plan), plan.timers);
  if (const auto& wait = plan.scenario.topology.restart_wait_max) {
    plan.timers.kubelet_backoff_max = resolve(*wait, [&](Timer timer) { return named_timer(plan.timers, Duration::zero(), timer); });
    plan.timers.kubelet_backoff_initial = std::min(plan.timers.kubelet_backoff_initial, plan.timers.kubelet_backoff_max);
  }
  if (plan.options.existing) plan.timers = plan.options.existing->spec.timers;
  if (const auto healer = plan.scenario.controllers.node_repair()) {
    const auto value = [&](Timer timer) { return named_timer(plan.timers, Duration::zero(), timer); };
    if (healer->unhealthy_after) plan.timers.healer_unhealthy_after = resolve(*healer->unhealthy_after, value);
    if (healer->never_joined_after) plan.timers.healer_never_joined_after = resolve(*healer->never_joined_after, value);
  }
  if (is_healed_by_own(plan.scenario)) {
    plan.timers.healer_unhealthy_after = own_healer_wait(plan.scenario, [&](Timer timer) { return named_timer(plan.timers, Duration::zero(), timer); }).value_or(Duration::zero());
  }
  history::Timers floor_timers = plan.timers;
  if (heals_control_plane(plan.scenario)) {
    const auto patience = plan.scenario.controllers.settings.at(cluster::word_for(cluster::Duty::replaces_control_plane)).span("unhealthy_after");
    if (patience) floor_timers.healer_unhealthy_after = resolve(*patience, [&](Timer timer) { return named_timer(plan.timers, Duration::zero(), timer); });
  }
  const bool is_healed = heals_nodes(plan.scenario) || heals_control_plane(plan.scenario);
  const auto replacement = is_healed                         ? check::NodeReplacement::by_bundled
                           : is_healed_by_own(plan.scenario) ? check::by_own_healer(plan.scenario.expect.nodes_replaced.value_or(0))
                                                             : check::NodeReplacement::none;
  const std::vector<check::FloorFault> floor_faults = as_floor_faults(plan.scenario, plan.timers);
  const auto floor = check::floor_of(floor_faults, floor_timers, replacement);
  const Duration floor_value = floor ? floor->shortest : Duration::zero();
  plan.faults_last = floor_value;
  for (const check::FloorFault& fault : floor_faults) plan.faults_last = std::max(plan.faults_last, fault.offset + fault.healed_after.value_or(Duration::zero()));
  plan.timer_value = [timers = plan.timers, floor_value](Timer timer) { return named_timer(timers, floor_value, timer); };
  if (runs_template(plan)) {
    const auto problem = find_contradiction_beside_topology(plan.scenario, plan.timer_value);
    if (problem && misfit.empty()) misfit = "the scenario does not fit the template's cluster: " + problem->path + ": " + problem->what.substr(0, problem->what.find("; expected"));
  } else if (const auto problem = find_contradiction(plan.scenario, plan.timer_value)) {
    if (!plan.options.existing) throw contradicts_timers(plan, *problem);
    if (misfit.empty()) misfit = "under the cluster's timers, " + problem->path + " " + problem->what;
  }
  plan.not_applicable = find_etcd_versions(plan, driver);
  if (std::string missing = find_exact_etcd(plan, driver); !missing.empty()) plan.not_applicable = std::move(missing);
  if (const std::string missing = find_releases(plan); !missing.empty()) plan.not_applicable = missing;
  plan.cluster = cluster_of(plan);
  plan.header = header_of(plan, driver);
  plan_template(plan);
  plan_template_upgrade(plan);
  plan_images(plan, driver);
  if (driver == DriverName::sim && plan.not_applicable.empty()) plan.not_applicable = why_probes_are_not_simulated(plan.scenario);
  for (const Fault& fault : plan.scenario.faults) {
    if (fault.process && calls_through_proxy(plan, *fault.process)) continue;
    const auto binary = plan.options.binaries.find(std::string(fault.kind->needs_our));
    if (binary != plan.options.binaries.end() && binary->second.owner != "skidpad") plan.not_applicable = fault.kind->needs_our_because;
  }
  for (const auto& [word, settings] : plan.scenario.controllers.settings) {
    if (plan.scenario.trial && plan.options.existing && plan.scenario.controllers.runs(word)) plan.not_applicable = "a trial of the bundled " + word + " needs driver sim or process";
  }
  if (plan.scenario.data && driver == DriverName::sim) plan.not_applicable = "`data` runs real clients, which the simulator cannot; use --driver process or kind";
  if (!plan.scenario.mishaps.empty() && driver != DriverName::sim) plan.not_applicable = "mishaps happen only on the simulator, which stands between a controller and all that it calls";
  if (const std::size_t nodes = node_count(plan.scenario.topology); driver == DriverName::process && nodes > client::machines::machines_per_network) {
    plan.not_applicable = "the topology has " + std::to_string(nodes) + " nodes, and driver process makes at most " + std::to_string(client::machines::machines_per_network) + "; driver sim makes any number that validates";
  }
  const auto& allowed = plan.scenario.drivers;
  if (!allowed.empty() && std::find(allowed.begin(), allowed.end(), driver) == allowed.end()) {
    plan.not_applicable = "the scenario is not meant for driver " + std::string(to_word(driver));
  }
  if (!misfit.empty()) plan.not_applicable = std::move(misfit);
  return plan;
}

std::string missing_capability(const Scenario& scenario, const driver::Driver& driver) {
  using driver::Capability;
  if (std::string why = missing_for_disturbances(scenario, driver); !why.empty()) return why;
  for (const Fault& fault : scenario.faults) {
    const bool may_do_with_less = fault.aims_at_pods() && !fault.kind->takes_pods && driver.lacks(Capability::own_programs).empty();
    if (!fault.kind->needs || may_do_with_less) continue;  // the pods are looked at before the first fault
    if (fault.kind->needs == Capability::withhold_names && runs_own_images(scenario) && driver.existing() == nullptr) return "fault dns_failure does not reach the programs and archives of `images`; aim it at their pods instead";
    const bool lacks_rollback = fault.settings.flag("rollback") && driver.existing() != nullptr && !driver.existing()->can_roll_back;
    if (fault.kind->needs == Capability::owner_upgrade && lacks_rollback) return "nothing says how to roll the cluster back; expected the command `rollback`";
    if (const std::string why = driver.lacks(*fault.kind->needs); !why.empty()) {
      return "fault " + std::string(to_word(fault.kind)) + " cannot be made by driver " + driver.name() + " here: " + why;
    }
  }
  if (scenario.controllers.runs(cluster::own_controller_word)) {
    if (const std::string why = driver.lacks(Capability::own_programs); !why.empty()) return "controllers.own_controller cannot run on driver " + driver.name() + ": " + why;
  }
  if (scenario.topology.dns_replicas > 0 && driver.existing() == nullptr) {
    if (const std::string why = driver.lacks(Capability::separate_loopback); !why.empty()) return "cluster DNS in pods needs namespaces, which driver " + driver.name() + " lacks here: " + why;
  }
  if (runs_own_images(scenario) && driver.existing() == nullptr) {
    if (const std::string why = driver.lacks(Capability::separate_loopback); !why.empty()) return "the programs and archives of `images` need namespaces, which driver " + driver.name() + " lacks here: " + why;
  }
  if (scenario.topology.control_plane > 1 || scenario.topology.etcd > 1) {
    if (const std::string why = driver.lacks(Capability::separate_loopback); !why.empty()) {
      return "a cluster of several control-plane nodes cannot be made by driver " + driver.name() + " here: " + why;
    }
  }
  return "";
}

std::string describe(const RunPlan& plan) {
  std::string text = plan.scenario.name + ": " + runtime::printable(plan.scenario.hypothesis) + "\n";
  text += "  cluster   " + plan.header.topology.at("type") + ", " + plan.header.topology.at("etcd") + " etcd, " +
          plan.header.topology.at("control_plane") + " control plane, " + plan.header.topology.at("workers") + " workers, timers " +
          plan.timers.profile + "\n";
  for (const auto& [component, binary] : plan.header.binaries) {
    if (binary.owner != "skidpad") text += runtime::printable("  binary    " + component + " " + binary.version + " (" + binary.owner + ") " + binary.path) + "\n";
  }
  for (const auto& [pattern, what] : plan.header.images) text += "  image     " + pattern + ": " + runtime::printable(what) + "\n";
  if (plan.options.existing && plan.not_applicable.empty()) {
    for (const cluster::KubernetesRelease& release : plan.cluster.releases) text += "  release   " + plan.release + " to " + release.version + (release.flaw ? ", " + std::string(language::to_word(*release.flaw)) : "") + "\n";
  }
  text += describe_template(plan);
  text += describe_install(plan.scenario);
  for (const Fault& fault : plan.scenario.faults) {
    text += "  fault     " + fault_in_words(fault);
    if (fault.process) text += " (" + *fault.process + ")";
    if (fault.when) text += ", when the cluster shows " + (fault.awaited ? awaited_in_words(*fault.awaited) : runtime::printable(*fault.when));
    if (fault.at) text += ", " + to_text(plan.resolved(*fault.at)) + (fault.when ? " after that" : " after steady state");
    if (fault.latest) text += ", at the latest after " + to_text(plan.resolved(*fault.latest));
    if (fault.after) text += ", " + to_text(plan.resolved(*fault.after)) + " after the fault before";
    if (fault.duration) text += (fault.until_recovered.value_or(false) ? ", until the cluster has recovered, at most for " : ", for ") + to_text(plan.resolved(*fault.duration));
    text += fault.note ? "\n  note      " + *fault.note + "\n" : "\n";
  }
  for (const Mishap& mishap : plan.scenario.mishaps) text += "  mishap    " + runtime::printable(in_words(mishap)) + "\n";
  const TrialSpec trial = plan.scenario.trial.value_or(TrialSpec());
  for (const Disturbance& disturbance : trial.disturb) text += "  disturb   " + in_words(disturbance) + "\n";
  text += "  radius    " + std::to_string(plan.scenario.blast_radius.nodes) + (plan.scenario.blast_radius.nodes == 1 ? " node" : " nodes");
  for (const Role role : plan.scenario.blast_radius.roles) text += ", " + std::string(to_word(role));
  text += "\n  deadline  " + to_text(plan.resolved(plan.scenario.deadline)) + " from the first fault\n";
  for (const std::string& key : plan.scenario.defaults.keys) text += "  default   " + write_key(plan.scenario, key) + "\n";
  if (plan.options.existing) text += "  takes     " + in_words(length_of(plan)) + "\n";
  for (const std::string& what : plan.left_out) text += "  left out  " + runtime::printable(what) + "\n";
  if (!plan.not_applicable.empty()) text += "  not run   " + runtime::printable(plan.not_applicable) + "\n";
  return text;
}

}  // namespace skidpad::scenario
