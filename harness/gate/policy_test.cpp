#include "harness/gate/policy.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/usage_error.hpp"

namespace skidpad::gate {
namespace {

using namespace std::chrono_literals;

constexpr char whole[] = R"(# What the Kubernetes template has to show.
scenarios:
  - node-loss
  - {name: etcd-member-loss, sha256: "sha256:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"}
drivers: [sim, process]
releases: [1.32.13, v1.33.12]
seeds: [1-3, 7]
profile: kubernetes
guarantees: [no_acknowledged_write_lost]
recovery_max: {node-loss: 3m}
run_age_max: 7d
valid_for: 2w
exceptions:
  - scenario: node-loss
    guarantee: recovery_max
    reason: slow disks in the lab
    owner: storage team
    until: 2027-01-31
)";

std::string refusal_of_policy(const std::string& text) {
  try {
    (void)parse_policy(text, "p.yaml");
  } catch (const UsageError& error) {
    return error.what();
  }
  return "";
}

TEST(GatePolicy, IsReadWithItsUnits) {
  const Policy policy = parse_policy(whole, "p.yaml");
  EXPECT_EQ(policy.scenarios[1].sha256, std::string(64, 'a'));
  EXPECT_EQ(policy.releases, (std::vector<std::string>{"v1.32.13", "v1.33.12"}));
  EXPECT_EQ(policy.seeds, (std::vector<std::uint64_t>{1, 2, 3, 7}));
  EXPECT_EQ(policy.recovery_max.at(0).scenario, "node-loss");
  EXPECT_EQ(policy.recovery_max.at(0).limit, 3min);
  EXPECT_EQ(policy.run_age_max, 7 * 24h);
  EXPECT_EQ(policy.valid_for, 14 * 24h);
  EXPECT_EQ(runtime::format_rfc3339(policy.exceptions[0].until), "2027-02-01T00:00:00Z") << "the day itself still counts";
}

TEST(GatePolicy, ReadsTheSameHoweverItWasSavedOrTyped) {
  const Policy plain = parse_policy("scenarios: [node-loss]\ndrivers: [sim]\nrun_age_max: 7d\n", "p.yaml");
  for (const std::string text : {"\xEF\xBB\xBFscenarios: [node-loss]\r\ndrivers: [sim]\r\nrun_age_max: 7d\r\n",
                                 "Scenarios: node-loss\nDrivers: Sim\nrun-age-max: \"7d\"\n"}) {
    const Policy read = parse_policy(text, "p.yaml");
    EXPECT_EQ(read.scenarios[0].name, "node-loss");
    EXPECT_EQ(read.drivers, plain.drivers);
    EXPECT_EQ(read.run_age_max, plain.run_age_max);
    EXPECT_NE(read.sha256, plain.sha256) << "the digest is of the bytes";
  }
}

TEST(GatePolicy, RefusesWithFilePlaceAndField) {
  const struct {
    std::string text;
    std::string refusal;
  } cases[] = {
      {"drivers: [sim]\n", "p.yaml:1:1: scenarios: is missing; expected the scenarios that must pass"},
      {"scenarios: [node-loss]\n", "p.yaml:1:1: drivers: is missing"},
      {"scenarios: [node-loss]\ndrivers: [simm]\n", "p.yaml:2:11: drivers[0]: \"simm\" is unknown, did you mean \"sim\"?; expected one of"},
      {"scenarios: []\ndrivers: [sim]\n", "scenarios: is an empty list"},
      {"scenarios: [a, a]\ndrivers: [sim]\n", "scenarios: names one of them twice"},
      {"scenarios: [a]\ndrivers: [sim]\nseed: [1]\n", "seed: is not a key here, did you mean \"seeds\"?"},
      {"scenarios: [a]\ndrivers: [sim]\nseeds: [9-1]\n", "seeds[0]: \"9-1\" is not a range"},
      {"scenarios: [a]\ndrivers: [sim]\nseeds: [-1]\n", "seeds[0]: \"-1\" is not a seed"},
      {"scenarios: [a]\ndrivers: [sim]\nseeds: [0-99999, 100000]\n", "asks for more than 100000 runs"},
      {"scenarios: [a]\ndrivers: [sim]\nrun_age_max: 7\n", "run_age_max: \"7\" is not a duration"},
      {"scenarios: [a]\ndrivers: [sim]\nrecovery_max: {}\n", "recovery_max: is empty"},
      {"scenarios: [a]\ndrivers: [sim]\nrecovery_max: 3m\nrecovery-max: 1s\n", "p.yaml:4:15: recovery-max: is recovery_max once more"},
      {"scenarios: [a]\ndrivers: [sim]\nguarantees: [no_acknowledged_write_lst]\n", "did you mean \"no_acknowledged_write_lost\"?"},
      {"scenarios: [a]\ndrivers: [sim]\nruns_signed_by: [hello]\n", "runs_signed_by[0]: is not a public key"},
      {"scenarios: [a]\ndrivers: [sim]\nbinaries: [kubelet]\n", "binaries: are run by driver process alone"},
      {"scenarios: [a]\ndrivers: [sim]\nexceptions: [{scenario: a, guarantee: recovery_max, reason: r, until: 2027-01-31}]\n",
       "exceptions[0].owner: is missing; expected whom to ask about it"},
      {"scenarios: [a]\ndrivers: [sim]\nexceptions: [{scenario: a, guarantee: recovery_max, reason: r, owner: o}]\n",
       "exceptions[0].until: is missing"},
      {"scenarios: [a]\ndrivers: [sim]\nexceptions: [{scenario: a, guarantee: recovery_max, reason: r, owner: o, until: soon}]\n",
       "exceptions[0].until: \"soon\" is not a date"},
      {"scenarios: [a]\nscenarios: [b]\ndrivers: [sim]\n", "p.yaml:2:1: scenarios: "},
  };
  for (const auto& [text, refusal] : cases) {
    EXPECT_NE(refusal_of_policy(text).find(refusal), std::string::npos) << text << refusal_of_policy(text);
  }
}

}  // namespace
}  // namespace skidpad::gate
