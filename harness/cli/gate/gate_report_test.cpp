// What the gate prints about the runs that it has judged.
#include "harness/cli/gate/gate_report.hpp"

#include <gtest/gtest.h>

#include <sstream>

namespace skidpad::cli::gate_report_test {
namespace {

TEST(GateFindings, ShowTheCausesOfAFailedRunOnce) {
  using Kind = gate::Finding::Kind;
  gate::Decision decision{.findings = {{Kind::failed, "first", "it is stuck", "runs/a"}, {Kind::failed, "second", "it is late", "runs/a"}}};
  decision.failed.push_back({.directory = "runs/a", .judged = {.causes = {"Multi-Attach error\x1b for a volume"}}});
  std::ostringstream out;
  print_findings(decision, out);
  EXPECT_EQ(out.str(),
            "failed   first: it is stuck\n           Multi-Attach error  for a volume\n           runs/a\n"
            "failed   second: it is late\n           runs/a\n");
}

}  // namespace
}  // namespace skidpad::cli::gate_report_test
