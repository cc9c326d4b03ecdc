#include "controllers/control_plane_healer/quorum_decision.hpp"

#include <gtest/gtest.h>

namespace skidpad::controllers::control_plane_healer {
namespace {

/// Each letter is a machine.
struct QuorumCase {
  const char* name;
  std::string voters, running, off;
  VoterAnswers answers;
  std::string survivors;  ///< in the plan's order; "" for no repair
};

std::vector<std::string> named_by_letters(const std::string& letters) {
  std::vector<std::string> names;
  for (const char letter : letters) names.emplace_back(1, letter);
  return names;
}

VoterAnswer voter_at(client::Revision revision, const std::string& voters, client::MemberId leader = {}) {
  VoterAnswer answer;
  answer.status.header.revision = revision;
  answer.status.leader = leader;
  answer.voters = named_by_letters(voters);
  return answer;
}

TEST(QuorumDecision, RepairsOnlyADestroyedQuorumAndFromTheMostAdvancedSurvivor) {
  const QuorumCase cases[] = {
      {"two of three destroyed", "abc", "a", "", {{"a", voter_at(100, "abc")}}, "a"},
      {"the survivor is silent", "abc", "a", "", {}, "a"},
      {"one of two destroyed", "ab", "a", "", {}, "a"},
      {"three of five destroyed", "abcde", "ab", "", {{"a", voter_at(90, "abcde")}, {"b", voter_at(95, "abcde")}}, "ba"},
      {"a silent one comes last", "abcde", "ab", "", {{"b", voter_at(95, "abcde")}}, "ba"},
      {"a voter joined since the report", "a", "a", "", {{"a", voter_at(101, "ab")}}, "a"},
      {"a partition", "abc", "abc", "", {{"a", voter_at(100, "abc")}}, ""},
      {"a power cut", "abc", "a", "bc", {{"a", voter_at(100, "abc")}}, ""},
      {"one destroyed and one silent", "abc", "ab", "", {{"a", voter_at(100, "abc")}}, ""},
      {"a survivor is off", "abcde", "a", "b", {{"a", voter_at(100, "abcde")}}, ""},
      {"the provider lists nothing", "abc", "", "", {}, ""},
      {"there is a leader", "abc", "a", "", {{"a", voter_at(100, "abc", client::MemberId{2})}}, ""},
      {"two were replaced unseen", "abc", "ade", "", {{"a", voter_at(100, "abc")}}, ""},
      {"a stale member's list does not count", "ad", "ad", "", {{"a", voter_at(50, "abc")}}, ""},
  };
  for (const QuorumCase& one : cases) {
    client::machines::QuorumState known;
    known.voters = named_by_letters(one.voters);
    known.revision = 100;
    std::vector<client::machines::Machine> machines;
    for (const std::string& name : named_by_letters(one.running + one.off)) {
      auto& machine = machines.emplace_back();
      machine.spec.name = name;
      machine.spec.labels["etcd"] = "true";
      machine.state = machines.size() > one.running.size() ? client::machines::MachineState::off : client::machines::MachineState::running;
    }
    const auto plan = plan_quorum_repair(known, machines, one.answers);
    EXPECT_EQ(plan ? plan.value().survivors : std::vector<std::string>(), named_by_letters(one.survivors)) << one.name;
  }
}

}  // namespace
}  // namespace skidpad::controllers::control_plane_healer
