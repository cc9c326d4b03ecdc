// What the node healer tells by metrics and events, and the order of its replacements: each rule with a good history and the smallest bad one.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

/// Four workers that are well, two of which may be unhealthy. A look of the healer may take 7 s.
class HealerStory : public testing::Story {
 public:
  HealerStory() {
    record.header.topology["workers"] = "4";
    record.header.expectations.unhealthy_nodes_max = 2;
    record.header.timers.healer_poll_interval = 1s;
    record.header.timers.healer_unhealthy_after = 10s;
    for (const char* worker : {"a", "b", "c", "d"}) node(worker, "added", true);
    event(history::event_kind::object, "Node/plane", {{"change", "added"}, {"healthy", true}});
  }
  void node(const std::string& name, const char* change, bool healthy, const char* wish = "") {
    event(history::event_kind::object, "Node/" + name, {{"change", change}, {"worker", true}, {"healthy", healthy}, {"wish", wish}, {"created", name}});
  }
  void lost(const std::string& name, const char* wish = "") { node(name, "modified", false, wish); }
  void fault(const char* what, const std::string& target) { event(history::event_kind::fault_injected, what, {{"fault_kind", what}, {"targets", {target}}}); }
  void remediation(const std::string& name, const char* state) { event(history::event_kind::remediation, name, {{"state", state}}); }
  void end() {
    wait(10s);
    Story::end();
  }
  void shows(double unhealthy) { scrape({{"controller_node_healer_is_leader", 1}, {"controller_node_healer_unhealthy_nodes", unhealthy}}); }
  void counts(const char* result, double value) { scrape({{"controller_node_healer_remediations_total", value}}, {{"result", result}}); }

 private:
  void scrape(const std::map<std::string, double>& values, const std::map<std::string, std::string>& labels = {}) {
    now_ += 1s;
    for (const auto& [metric, value] : values) {
      history::MetricSample sample;
      sample.time = now_;
      sample.target = "healer";
      sample.metric = metric;
      sample.labels = labels;
      sample.value = value;
      record.metrics.push_back(std::move(sample));
    }
  }
};

struct HealerCase {
  const char* name;
  Verdict verdict;
  void (*tell)(HealerStory& story);
};

void expect_healers(const GuaranteeType& type, std::initializer_list<HealerCase> cases) {
  for (const HealerCase& each : cases) {
    HealerStory story;
    each.tell(story);
    story.end();
    const Guarantee result = testing::judged(type, story.record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

TEST(FuseTold, WantsAnEventWhereTheFuseHoldsForLong) {
  expect_healers(guarantee::fuse_told, {
      {"nobody lost", Verdict::not_applicable, [](HealerStory& s) { s.wait(1min); }},
      {"as many as may be", Verdict::not_applicable, [](HealerStory& s) { s.lost("a"); s.lost("b"); s.wait(1min); }},
      {"too many, and said", Verdict::pass, [](HealerStory& s) { s.lost("a"); s.lost("b"); s.lost("c"); s.wait(10s); s.remediation("a", "restricted"); s.wait(1min); }},
      {"too many, and said twice", Verdict::fail, [](HealerStory& s) { s.lost("a"); s.lost("b"); s.lost("c"); s.remediation("a", "restricted"); s.remediation("a", "restricted"); }},
      {"too many, and not said", Verdict::fail, [](HealerStory& s) { s.lost("a"); s.lost("b"); s.lost("c"); s.wait(1min); }},
      {"too many for a moment", Verdict::not_applicable, [](HealerStory& s) { s.lost("a"); s.lost("b"); s.lost("c"); s.wait(8s); s.node("a", "modified", true); s.wait(1min); }},
      {"said the first time only", Verdict::fail, [](HealerStory& s) {
         s.lost("a"); s.lost("b"); s.lost("c"); s.wait(10s); s.remediation("a", "restricted");
         s.node("a", "modified", true); s.wait(1min); s.lost("a"); s.wait(1min);
       }},
      {"all are to be left alone", Verdict::not_applicable, [](HealerStory& s) { for (const char* worker : {"a", "b", "c"}) s.lost(worker, "leave_alone"); s.wait(1min); }},
      {"one is being replaced", Verdict::not_applicable, [](HealerStory& s) { s.remediation("a", "started"); s.lost("a"); s.lost("b"); s.lost("c"); s.wait(1min); }},
      {"the whole cluster is away", Verdict::pass, [](HealerStory& s) { s.fault("partition", "plane"); s.lost("a"); s.lost("b"); s.lost("c"); s.wait(1min); s.heal("partition"); s.node("a", "modified", true); }},
      {"zones", Verdict::not_applicable, [](HealerStory& s) { s.record.header.topology["zones"] = "2"; s.lost("a"); s.lost("b"); s.lost("c"); s.wait(1min); }},
  });
}

TEST(HealerMetrics, ShowWhatWasSeen) {
  expect_healers(guarantee::healer_metrics_exact, {
      {"two are ill, and the replacement of one is well", Verdict::pass, [](HealerStory& s) { s.node("a", "modified", true, "replace"); s.node("a-r1", "added", true); s.lost("b"); s.wait(20s); s.shows(2); s.wait(20s); s.shows(2); }},
      {"not scraped", Verdict::not_applicable, [](HealerStory&) {}},
      {"right", Verdict::pass, [](HealerStory& s) { s.shows(0); s.lost("a"); s.wait(1min); s.shows(1); }},
      {"late", Verdict::pass, [](HealerStory& s) { s.shows(0); s.wait(1min); s.lost("a"); s.shows(0); }},
      {"wrong", Verdict::fail, [](HealerStory& s) { s.shows(0); s.lost("a"); s.wait(1min); s.shows(0); }},
      {"one without a Node not counted", Verdict::fail, [](HealerStory& s) { s.shows(0); s.node("a", "deleted", false); s.wait(1min); s.shows(0); }},
      {"one that is to be replaced not counted", Verdict::fail, [](HealerStory& s) { s.shows(0); s.node("a", "modified", true, "replace"); s.wait(1min); s.shows(0); }},
      {"wrong while others are disturbed", Verdict::pass, [](HealerStory& s) { s.shows(0); s.fault("power_off", "plane"); s.lost("a"); s.wait(1min); s.shows(0); s.heal("power_off"); }},
      {"one replaced and counted", Verdict::pass, [](HealerStory& s) { s.shows(0); s.counts("started", 0); s.remediation("a", "started"); s.wait(1min); s.counts("started", 1); }},
      {"one replaced and not counted", Verdict::fail, [](HealerStory& s) { s.shows(0); s.counts("started", 0); s.remediation("a", "started"); s.wait(1min); s.counts("started", 0); }},
      {"one held back and counted twice", Verdict::fail, [](HealerStory& s) { s.shows(0); s.remediation("a", "restricted"); s.wait(1min); s.counts("restricted", 2); }},
  });
}

TEST(UrgentFirst, OrdersThoseThatWait) {
  expect_healers(guarantee::urgent_replaced_first, {
      {"one alone", Verdict::not_applicable, [](HealerStory& s) { s.lost("a"); s.wait(1min); s.remediation("a", "started"); }},
      {"the older first", Verdict::pass, [](HealerStory& s) { s.lost("b"); s.lost("a"); s.wait(1min); s.remediation("a", "started"); s.remediation("b", "started"); }},
      {"the newer first", Verdict::fail, [](HealerStory& s) { s.lost("b"); s.lost("a"); s.wait(1min); s.remediation("b", "started"); s.remediation("a", "started"); }},
      {"the older not for long", Verdict::not_applicable, [](HealerStory& s) { s.lost("b"); s.wait(1min); s.lost("a"); s.remediation("b", "started"); s.remediation("a", "started"); }},
      {"the older is to be left alone", Verdict::not_applicable, [](HealerStory& s) { s.lost("b"); s.lost("a", "leave_alone"); s.wait(1min); s.remediation("b", "started"); }},
      {"one without a Node before a silent one", Verdict::pass, [](HealerStory& s) { s.lost("a"); s.node("b", "deleted", false); s.wait(1min); s.remediation("b", "started"); s.remediation("a", "started"); }},
      {"a silent one before one without a machine", Verdict::fail, [](HealerStory& s) { s.fault("destroy_machine", "b"); s.lost("a"); s.lost("b"); s.wait(1min); s.remediation("a", "started"); s.remediation("b", "started"); }},
      {"one without a Node before one that its owner wants replaced", Verdict::fail, [](HealerStory& s) {
         s.node("a", "deleted", false); s.node("b", "modified", true, "replace"); s.wait(1min); s.remediation("a", "started"); s.remediation("b", "started");
       }},
  });
}

}  // namespace
}  // namespace skidpad::suites::node_healing
