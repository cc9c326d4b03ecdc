#include "reports/upgrade_steps.hpp"

#include <gtest/gtest.h>

namespace skidpad::reports {
namespace {

using check::Aftermath;

InterruptedRun run_of(const char* step, const char* interruption, int begun, Aftermath aftermath, const char* why = "") {
  InterruptedRun run;
  run.upgrade.from = "v1.32.13";
  run.upgrade.to = "v1.33.12";
  run.upgrade.step = step;
  run.upgrade.interruption = interruption;
  run.upgrade.begun = std::chrono::seconds(begun);
  run.upgrade.aftermath = aftermath;
  run.upgrade.why = why;
  run.folder = std::string("pair/") + step + "-" + interruption;
  return run;
}

UpgradePicture picture() {
  UpgradePicture picture;
  picture.interruptions = {
      {"power_cut", "Power cut", "all nodes"}, {"turned_back", "Rollback requested", ""}, {"partition", "Partition", ""}};
  picture.steps = {{"late", "Late step", ""}, {"early", "Early step", ""}};
  picture.runs = {run_of("late", "power_cut", 90, Aftermath::stuck, "<b>quorum</b>"), run_of("early", "power_cut", 5, Aftermath::went_on),
                  run_of("early", "turned_back", 5, Aftermath::taken_back)};
  return picture;
}

TEST(UpgradeSteps, AreRowsInTheOrderOfTheUpgradeWithWhatWasTried) {
  const std::string text = upgrade_steps_markdown(picture());
  EXPECT_NE(text.find("| interrupted when ... | Power cut | Rollback requested |\n|---|---|---|\n| Early step | resumed | rolled back |\n| "
                      "Late step | stuck | – |\n"),
            std::string::npos)
      << text;
  EXPECT_NE(text.find("1 resumed, 1 rolled back, 1 stuck"), std::string::npos) << text;
}

TEST(UpgradeSteps, NameWhereSomebodyHasToAct) {
  UpgradePicture shown = picture();
  EXPECT_NE(upgrade_steps_summary(shown).find("  Late step, Power cut: stuck: <b>quorum</b>\n"), std::string::npos)
      << upgrade_steps_summary(shown);
  shown.runs[1].broken = {"releases_in_order"};
  EXPECT_NE(upgrade_steps_summary(shown).find("  Early step, Power cut: broken: releases_in_order\n"), std::string::npos);
  const std::string page = upgrade_steps_html(shown);
  EXPECT_EQ(page.find("<b>"), std::string::npos) << "recorded text stays text";
  EXPECT_NE(page.find("href=\"pair/late-power_cut/report.html\""), std::string::npos);
}

}  // namespace
}  // namespace skidpad::reports
