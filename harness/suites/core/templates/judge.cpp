// The cluster against the template: flaws, scales, planes, flags and health checks.
#include "harness/suites/core/templates/suite.hpp"

namespace skidpad::suites::templates {
namespace {

void judge_service(const TemplateLook& look, const std::string& name, const ServiceSeen& service, check::Findings& found) {
  const auto accuse = [&](const char* rule, const std::string& what) {
    found.at({rule, name}, look.time, "service " + name + ": " + what);
  };
  const std::string running = std::to_string(service.instances.size()) + " of " +
                              check::counted(static_cast<std::size_t>(service.scale), "instance") + " run" +
                              (service.flags.empty() ? "" : " with the flags " + check::listed(service.flags, 8));
  if (!look.not_made.empty()) {
    if (!service.flags.empty() && std::ssize(service.instances) < service.scale) accuse("ended", running + "; " + look.not_made);
    return;
  }
  if (std::ssize(service.instances) != service.scale) accuse("scale", running);
  for (const InstanceSeen& instance : service.instances) {
    if (std::ranges::count(service.hosts, instance.host) == 0) {
      accuse("plane", "it runs on " + instance.host + ", which is outside its plane");
    }
    if (instance.flags != service.flags) {
      accuse("flags", "on " + instance.host + " it has " + (instance.flags.empty() ? "no flags" : check::listed(instance.flags, 8)) +
                          " instead of " + check::listed(service.flags, 8));
    }
  }
  if (service.port == 0) return;
  const std::string check = "the health check on port " + std::to_string(service.port);
  if (std::ssize(service.health) < service.scale) {
    accuse("health_check", check + " covers " + std::to_string(service.health.size()) + " of " + std::to_string(service.scale));
  }
  for (const auto& [member, state] : service.health) {
    if (state != "healthy") accuse("health_check", check + " does not succeed: " + member + " is " + state);
  }
}

void judge_separation(const TemplateLook& look, check::Findings& found) {
  std::map<std::string, std::string> by_host;
  for (const auto& [name, service] : look.services) {
    if (service.component != "etcd" && service.component != "kube-apiserver") continue;
    for (const InstanceSeen& instance : service.instances) {
      const std::string& first = by_host.try_emplace(instance.host, name).first->second;
      if (first != name) {
        found.at({"plane", name}, look.time,
                 "services " + first + " and " + name + " share " + instance.host + ", though their planes are separated");
      }
    }
  }
}

/// Whether the first observation covers everything that run.json describes.
bool covers(const TemplateLook& look, const Json& blueprint) {
  for (const Json& service : runtime::list_at(blueprint, {"services"})) {
    const auto seen = look.services.find(runtime::text_at(service, {"name"}));
    if (seen == look.services.end() || Json(seen->second.flags) != runtime::find(service, {"flags"})) return false;
    if (!runtime::bool_at(service, {"global"}) && seen->second.scale != runtime::integer_at(service, {"scale"})) return false;
    if (service.contains("running_check") && seen->second.port != runtime::integer_at(service, {"health_check", "port"})) return false;
  }
  return look.separated == runtime::bool_at(blueprint, {"separates_planes"}) && runtime::list_at(blueprint, {"flaws"}).empty();
}

check::Findings judge_template(const check::Observed& run) {
  check::Findings found;
  const Json& blueprint = run.header.blueprint;
  const auto looks = run.all<TemplateLook>();
  if (looks.empty()) {
    return runtime::bool_at(blueprint, {"run"}) ? found.cannot_tell("the cluster was not compared with the template") : found.left_out();
  }
  for (const TemplateLook* look : looks) judge_look(*look, found);
  for (const TemplateLook* look : looks) {
    if (!look->error.empty() || !look->not_made.empty()) return found.cannot_tell(look->error.empty() ? look->not_made : look->error);
  }
  if (runtime::bool_at(blueprint, {"run"}) && !covers(*looks.front(), blueprint)) {
    return found.cannot_tell("the cluster was compared with another template than run.json describes");
  }
  std::size_t checks = 0, flags = 0;
  for (const auto& [name, service] : looks.front()->services) {
    checks += service.port != 0 ? 1 : 0;
    flags += service.flags.size();
  }
  return found.held_if(run.has_ended, check::counted(looks.front()->services.size(), "service") + " with " + check::counted(flags, "flag") +
                                          "; " + check::counted(checks, "health check") + " succeeded");
}

}  // namespace

void judge_look(const TemplateLook& look, check::Findings& found) {
  for (const std::string& flaw : look.flaws) found.at({"flaw", look.subject}, look.time, flaw);
  if (!look.error.empty()) return;
  for (const auto& [name, service] : look.services) judge_service(look, name, service, found);
  if (look.separated) judge_separation(look, found);
}

const check::GuaranteeType guarantee::template_runs{
    .name = "template_runs",
    .claim = "The cluster had the template's scales, planes and flags, and its health checks succeeded",
    .when = "the cluster is made from a template",
    .details =
        "Reads `template_look`, from before the faults and after each upgrade to a template. It also fails for a flag that the release "
        "refuses, for a check of a port or "
        "path that the component does not serve, and for a component that exits with the template's flags.",
    .extent = check::Extent::outcome,
    .judge = judge_template,
    .traits = check::about_creation};

}  // namespace skidpad::suites::templates
