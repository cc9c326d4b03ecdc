#include "controllers/version_operator/status_report.hpp"

#include <algorithm>

#include "controllers/version_operator/preflight.hpp"

namespace skidpad::controllers::version_operator {
namespace {

const ComponentStatus* find_status(const Status& status, const std::string& name) {
  const auto found =
      std::find_if(status.components.begin(), status.components.end(), [&](const ComponentStatus& each) { return each.name == name; });
  return found == status.components.end() ? nullptr : &*found;
}

/// Whether the instance that is being replaced keeps failing.
bool backs_off(const Component& component) {
  return std::any_of(component.instances.begin(), component.instances.end(),
                     [](const Instance& instance) { return !instance.serves && instance.trouble.ends_with("BackOff"); });
}

ComponentStatus at_rest(const Component& component, const Version& version) {
  ComponentStatus status;
  status.name = component.name;
  status.kind = component.kind;
  status.state = ComponentState::completed;
  status.from = status.to = version.text();
  status.done = status.of = component.wanted;
  return status;
}

/// Each instance of the control plane is replaced once in each stage.
int rounds_of(const std::string& component, const Upgrade& upgrade) { return !upgrade.back && can_emulate(component) ? upgrade.steps : 1; }

ComponentStatus under_way(const Component& component, const Upgrade& upgrade, const Step& step, const ComponentStatus* before) {
  const Version& goal = upgrade.goal();
  const std::optional<Target> target = target_of(component, upgrade);
  const int rounds = rounds_of(component.name, upgrade);
  const bool is_last_round = rounds == 1 || !upgrade.is_first_step();
  ComponentStatus status;
  status.name = component.name;
  status.kind = component.kind;
  status.from = (upgrade.back ? upgrade.to : upgrade.from).text();
  status.to = goal.text();
  status.of = component.wanted * std::size_t(rounds);
  if (!target) return status;
  status.done = count_serving(component, *target) + (is_last_round ? component.wanted * std::size_t(rounds - 1) : 0);
  const bool same_way = before != nullptr && before->to == status.to;
  // A replaced instance stays counted, even if it restarts.
  if (same_way) status.done = std::min(status.of, std::max(status.done, before->done));
  // A replacement with the other version may have been in progress when the rollback began.
  const bool has_strayed = std::any_of(component.instances.begin(), component.instances.end(),
                                       [&](const Instance& instance) { return instance.version != goal; });
  if ((is_last_round && runs(component, *target)) || (same_way && before->state == ComponentState::completed && !has_strayed)) {
    status.state = ComponentState::completed;
    status.done = status.of;
  } else if (step.component == component.name || status.done > 0) {
    status.state = upgrade.halted ? ComponentState::failed : backs_off(component) ? ComponentState::back_off : ComponentState::running;
    status.message = step.component == component.name ? step.why : "";
  }
  return status;
}

/// "1 of 3 run v1.33.2 as v1.32"
std::string count_text(const ComponentStatus& now, const std::optional<Upgrade>& upgrade) {
  const std::size_t rounds = upgrade ? std::size_t(rounds_of(now.name, *upgrade)) : 1;
  const std::size_t wanted = now.of / rounds;
  const bool is_first = upgrade && upgrade->is_first_step() && rounds > 1;
  const std::size_t done = is_first ? now.done : now.done - wanted * (rounds - 1);
  return std::to_string(done) + " of " + std::to_string(wanted) + " run " + now.to + (is_first ? " as v" + upgrade->emulated : "");
}

void tell_progress(const Observation& seen, Decision& decision) {
  for (const ComponentStatus& now : decision.status.components) {
    const ComponentStatus* before = find_status(seen.status, now.name);
    const bool same_way = before != nullptr && before->to == now.to;
    const std::size_t done_before = same_way ? before->done : 0;
    const std::string count = count_text(now, decision.status.upgrade);
    const bool was_begun = same_way && before->state != ComponentState::not_started;
    if (!was_begun && now.state == ComponentState::running) {
      decision.events.emplace_back("ComponentStarted", now.name + " goes to " + now.to);
    }
    if (now.name == "kube-apiserver" && was_begun && now.done > done_before) decision.events.emplace_back("ApiServerReplaced", count);
    if (was_begun && before->state != ComponentState::completed && now.state == ComponentState::completed) {
      decision.events.emplace_back("ComponentCompleted", now.name + ": " + count);
    }
  }
}

/// Reports the upgrade's stage, and whether a rollback is possible.
void tell_step(const Policy& policy, const Observation& seen, Status& status) {
  status.step.clear();
  status.way_back.clear();
  if (!status.upgrade) return;
  const Upgrade& upgrade = *status.upgrade;
  const std::string release = upgrade.to.text(), before = "v" + upgrade.emulated;
  if (upgrade.back) {
    status.step = "back to " + upgrade.from.text();
    return;
  }
  if (upgrade.is_first_step()) {
    status.step = "1 of 2: " + release + " behaves as " + before;
    status.way_back = "safe at any time before step 2";
    if (upgrade.proving_since) {
      status.way_back =
          "safe until " + runtime::format_rfc3339(*upgrade.proving_since + policy.proving_time_of(seen.spec)) + ", when step 2 begins";
    }
    return;
  }
  status.step = upgrade.steps == 2 ? "2 of 2: " + release + " behaves as itself" : "1 of 1: " + release;
  const std::string obstacle = obstacle_behind(seen.releases, upgrade);
  status.way_back = obstacle.empty() ? "safe as far as stored data goes" : "closed: " + obstacle;
}

void set(const Observation& seen, Status& status, const char* type, bool holds, const std::string& reason, const std::string& message) {
  client::set_condition(status.conditions, type, holds ? "True" : "False", reason, message, seen.now);
}

void set_conditions(const Observation& seen, const Step& step, Status& status) {
  const bool serves = std::all_of(seen.components.begin(), seen.components.end(), [](const Component& component) {
    return std::any_of(component.instances.begin(), component.instances.end(), [](const Instance& instance) { return instance.serves; });
  });
  set(seen, status, "Available", serves, serves ? "Serving" : "ComponentDown", "");
  const bool etcd_moves = !status.upgrade && !status.etcd.to.empty() && !status.etcd.halted;
  const bool moves = etcd_moves || (status.upgrade && !status.upgrade->halted);
  const char* const phase = !moves                          ? "AtRest"
                            : etcd_moves                    ? "UpgradingEtcd"
                            : status.upgrade->back          ? "RollingBack"
                            : status.upgrade->proving_since ? "Proving"
                                                            : "Upgrading";
  set(seen, status, "Progressing", moves, phase, etcd_moves ? status.etcd.message : step.why);
  set(seen, status, "Failing", !status.failure.empty(), status.failure.empty() ? "AsExpected" : "SeeMessage", status.failure);
  const auto refusal = status.upgrade ? Refusal("UnderWay", "an upgrade is under way") : refuse_any(seen);
  set(seen, status, "Upgradeable", !refusal, refusal ? refusal->reason : "AsExpected", refusal ? refusal->message : "");
}

}  // namespace

void report(const Policy& policy, const Observation& seen, Decision& decision) {
  Status& status = decision.status;
  status.components.clear();
  std::size_t done = 0, of = 0;
  for (const Component& component : seen.components) {
    if (status.upgrade) {
      status.components.push_back(under_way(component, *status.upgrade, decision.step, find_status(seen.status, component.name)));
    } else if (status.version) {
      status.components.push_back(at_rest(component, *status.version));
    }
  }
  for (const ComponentStatus& component : status.components) {
    done += component.done;
    of += component.of;
  }
  status.progress = status.components.empty() ? "" : std::to_string(done) + " of " + std::to_string(of) + " done";
  if (status.upgrade && status.upgrade->paused) status.progress += ", paused";
  else if (status.upgrade && status.upgrade->proving_since) status.progress += ", on trial";
  if (!status.upgrade && !status.etcd.to.empty()) {
    status.progress += ", etcd " + std::to_string(status.etcd.done) + " of " + std::to_string(status.etcd.of);
  }
  tell_step(policy, seen, status);
  tell_progress(seen, decision);
  set_conditions(seen, decision.step, status);
}

}  // namespace skidpad::controllers::version_operator
