// Runs on templates, and what their guarantee must notice in a record that had passed.
#include <gmock/gmock.h>

#include "harness/catalog/blueprint_testing.hpp"
#include "harness/suites/core/templates/suite.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::templates {
namespace {

using namespace edits;
using skidpad::catalog::separated_compose;
using ::testing::HasSubstr;

scenario::RunOptions made_from(const std::string& compose) {
  return {.blueprint = std::make_shared<skidpad::catalog::Blueprint>(skidpad::catalog::blueprint_of_compose(compose))};
}

scenario::Scenario bundled(const std::string& name) {
  return scenario::load_scenario(scenario::find_scenario(name, SKIDPAD_SOURCE_DIR "/scenarios"));
}

void on_template(scenario::Scenario& wanted) {
  lighten(wanted);
  wanted.hypothesis = "The cluster is made from a template.";
}

const Base templated{.scenarios = {"kubelet-crash"}, .adapt = on_template, .options = [] { return made_from(separated_compose); }};

EDIT(template_runs, a_member_is_missing, templated) {
  e.change<TemplateLook>([](auto& it) { it.services["etcd"].instances.pop_back(); });
}
EDIT(template_runs, there_are_more_api_servers, templated) {
  e.change<TemplateLook>([](auto& it) { it.services["master"].instances.push_back(it.services["master"].instances.front()); });
}
EDIT(template_runs, a_service_is_outside_its_plane, templated) {
  e.change<TemplateLook>([](auto& it) { it.services["shell"].instances.front().host = "worker-1"; });
}
EDIT(template_runs, the_planes_overlap, templated) {
  e.change<TemplateLook>([](auto& it) { it.services["master"].hosts = {it.services["master"].instances.front().host = "etcd-1"}; });
}
EDIT(template_runs, a_flag_is_missing, templated) {
  e.change<TemplateLook>([](auto& it) { it.services["etcd"].instances.back().flags.clear(); });
}
EDIT(template_runs, a_check_does_not_succeed, templated) {
  e.change<TemplateLook>([](auto& it) { it.services["etcd"].health.begin()->second = "initializing"; });
}
EDIT(template_runs, nobody_checks, templated) {
  e.change<TemplateLook>([](auto& it) { it.services["master"].health.clear(); });
}
EDIT_EVIDENCE(template_runs, nobody_looked, templated) { e.drop<TemplateLook>(); }
EDIT_EVIDENCE(template_runs, a_service_was_overlooked, templated) {
  e.change<TemplateLook>([](auto& it) { it.services.erase("etcd"); });
}

TEST(TemplateRun, FailsByName) {
  const std::pair<const char*, const char*> cases[] = {
      {"placer: {image: kube-scheduler, health_check: {port: 10255}}", "service placer: the health check on port 10255 does not succeed"},
      {"store: {image: etcd, command: --election-timeout=101}", "store.command.--election-timeout: etcd exits at once"}};
  scenario::Scenario wanted = bundled("kubelet-crash");
  lighten(wanted);
  for (const auto& [compose, evidence] : cases) {
    const Judgement judgement = judge(simulate(wanted, made_from(compose)));
    EXPECT_EQ(judgement.verdict, Verdict::fail);
    EXPECT_THAT(reported(judgement, template_runs).evidence, ::testing::Contains(HasSubstr(evidence)));
  }
}

TEST(TemplateRun, NeverHasMoreReplicasThanTheTemplate) {
  const scenario::RunOptions options =
      made_from("etcd: {image: etcd, scale: 3, command: --election-timeout=5000}\napi: {image: kube-apiserver}");
  const scenario::RunPlan plan = scenario::plan_run(bundled("node-loss"), scenario::DriverName::process, options);
  const cluster::ClusterPlan nodes = cluster::plan_cluster(plan.cluster);
  EXPECT_EQ(plan.not_applicable, "");
  EXPECT_EQ(nodes.control_plane_nodes().size(), 1U);
  EXPECT_EQ(nodes.etcd_nodes().size(), 3U);
  EXPECT_EQ(nodes.nodes.size(), node_count(plan.scenario.topology));
  EXPECT_EQ(plan.timers.etcd_election_timeout, 5s);
  EXPECT_THAT(scenario::plan_run(bundled("scheduler-and-controller-manager-deleted"), scenario::DriverName::sim, options).not_applicable,
              HasSubstr("does not fit the template"));
  EXPECT_EQ(scenario::plan_run(bundled("node-loss"), scenario::DriverName::kind, options).header.blueprint["run"], false);
}

}  // namespace
}  // namespace skidpad::suites::templates
