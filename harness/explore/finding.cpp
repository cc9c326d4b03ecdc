#include "harness/explore/finding.hpp"

#include <algorithm>

#include "harness/scenario/planning/run_plan.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::explore {

std::vector<std::vector<Finding>> grouped(const std::vector<Finding>& findings) {
  std::vector<std::vector<Finding>> groups;
  for (const Finding& finding : findings) {
    const auto group =
        std::find_if(groups.begin(), groups.end(), [&](const auto& each) { return each.front().failed.front() == finding.failed.front(); });
    if (group == groups.end()) groups.push_back({finding});
    else group->insert(finding.faults < group->front().faults ? group->begin() : group->end(), finding);
  }
  std::stable_sort(groups.begin(), groups.end(), [](const auto& a, const auto& b) { return a.size() > b.size(); });
  return groups;
}

Json to_json(const Finding& finding) {
  return {{"scenario", finding.scenario},
          {"failed", finding.failed},
          {"reason", finding.reason},
          {"changes", finding.changes},
          {"site", finding.site},
          {"directory", finding.directory},
          {"file", finding.file},
          {"seed", finding.seed},
          {"profile", finding.profile ? scenario::to_word(*finding.profile) : ""},
          {"faults_at_first", finding.faults_at_first},
          {"faults", finding.faults},
          {"calls_at_first", finding.calls_at_first},
          {"calls", finding.calls},
          {"tries", finding.tries},
          {"is_smallest", finding.is_smallest},
          {"may_have_fewer", finding.may_have_fewer},
          {"is_one_of_many", finding.is_one_of_many},
          {"is_as_written", finding.is_as_written},
          {"repeated", finding.repeated},
          {"failed_again", finding.failed_again}};
}

Finding finding_from(const Json& json) {
  Finding finding;
  finding.scenario = json.at("scenario").get<std::string>();
  finding.failed = json.at("failed").get<std::vector<std::string>>();
  finding.reason = json.at("reason").get<std::string>();
  finding.changes = json.at("changes").get<std::vector<std::string>>();
  finding.site = json.at("site").get<std::string>();
  finding.directory = json.at("directory").get<std::string>();
  finding.file = json.at("file").get<std::string>();
  finding.seed = json.at("seed").get<std::uint64_t>();
  if (const auto profile = json.at("profile").get<std::string>(); !profile.empty()) finding.profile = scenario::profile_named(profile);
  finding.faults_at_first = json.at("faults_at_first").get<std::size_t>();
  finding.faults = json.at("faults").get<std::size_t>();
  finding.calls_at_first = json.at("calls_at_first").get<std::size_t>();
  finding.calls = json.at("calls").get<std::size_t>();
  finding.tries = json.at("tries").get<std::size_t>();
  finding.is_smallest = json.at("is_smallest").get<bool>();
  finding.may_have_fewer = json.at("may_have_fewer").get<bool>();
  finding.is_one_of_many = json.at("is_one_of_many").get<bool>();
  finding.is_as_written = json.at("is_as_written").get<bool>();
  finding.repeated = json.at("repeated").get<std::size_t>();
  finding.failed_again = json.at("failed_again").get<std::size_t>();
  return finding;
}

}  // namespace skidpad::explore
