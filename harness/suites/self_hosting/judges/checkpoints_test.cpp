// Copies that come and go as they should, and the smallest ones that do not. A look is 5 s, the grace 60 s.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

struct CopySeen {
  int at_seconds;
  const char* parent;
  const char* copy;
  const char* data = nullptr;   ///< as the copy wants it when absent
  const char* pod = "kube-system/a";
  int running = -1;
  const char* flaw = nullptr;
};
constexpr char api_server[] = "kube-system/kube-apiserver-x";
constexpr char checkpointer[] = "kube-system/pod-checkpointer-x";

TEST(CheckpointsFollow, TellsGoodFromBad) {
  const struct {
    const char* name;
    Verdict verdict;
    std::vector<CopySeen> looks;
  } cases[] = {
      {"nobody looked", Verdict::unknown, {}},
      {"made within two looks", Verdict::pass, {{0, "ready", "none"}, {9, "ready", "inactive"}}},
      {"made late", Verdict::fail, {{0, "ready", "none"}, {20, "ready", "inactive"}}},
      {"never made", Verdict::fail, {{0, "ready", "none"}}},
      {"called Ready, and not back since a reboot", Verdict::pass, {{0, "ready", "none", nullptr, "kube-system/a", 0}}},
      {"not Ready: none is owed", Verdict::pass, {{0, "there", "none"}}},
      {"removed after the grace", Verdict::pass, {{0, "ready", "inactive"}, {10, "gone", "inactive"}, {75, "gone", "none"}}},
      {"known to be gone while our question hung",
       Verdict::pass,
       {{0, "ready", "inactive"}, {5, "unseen", "inactive"}, {10, "gone", "inactive"}, {60, "gone", "none"}}},
      {"a new checkpointer begins the grace anew",
       Verdict::pass,
       {{0, "ready", "inactive"}, {10, "gone", "inactive"}, {50, "ready", "active", nullptr, checkpointer}, {115, "gone", "none"}}},
      {"the same one does not",
       Verdict::fail,
       {{0, "ready", "active", nullptr, checkpointer}, {0, "ready", "inactive"}, {10, "gone", "inactive"}, {115, "gone", "none"}}},
      {"removed too early", Verdict::fail, {{0, "ready", "inactive"}, {10, "gone", "inactive"}, {40, "gone", "none"}}},
      {"its parent was back between two looks",
       Verdict::pass,
       {{0, "ready", "inactive"}, {10, "gone", "inactive"}, {60, "ready", "inactive"}, {63, "gone", "inactive"}, {75, "gone", "none"}}},
      {"its parent was back for longer",
       Verdict::fail,
       {{0, "ready", "inactive"}, {10, "gone", "inactive"}, {50, "ready", "inactive"}, {63, "gone", "inactive"}, {75, "gone", "none"}}},
      {"removed under a living parent", Verdict::fail, {{0, "ready", "inactive"}, {10, "ready", "none"}, {12, "ready", "inactive"}}},
      {"never removed", Verdict::fail, {{0, "ready", "inactive"}, {10, "gone", "inactive"}}},
      {"the last API server's stays until another is Ready",
       Verdict::pass,
       {{0, "ready", "inactive", nullptr, api_server},
        {10, "gone", "active", nullptr, api_server},
        {150, "ready", "inactive", nullptr, "kube-system/kube-apiserver-y"},
        {155, "gone", "none", nullptr, api_server}}},
      {"an API server's stays until the next has one",
       Verdict::pass,
       {{0, "ready", "inactive", nullptr, api_server},
        {0, "ready", "inactive", nullptr, "kube-system/kube-apiserver-z"},
        {10, "gone", "active", nullptr, api_server},
        {20, "there", "none", nullptr, "kube-system/kube-apiserver-y"},
        {150, "ready", "inactive", nullptr, "kube-system/kube-apiserver-y"},
        {155, "gone", "none", nullptr, api_server}}},
      {"an API server's stays though another is Ready",
       Verdict::fail,
       {{0, "ready", "inactive", nullptr, api_server},
        {10, "gone", "active", nullptr, api_server},
        {20, "ready", "inactive", nullptr, "kube-system/kube-apiserver-y"},
        {155, "gone", "none", nullptr, api_server}}},
      {"made for a pod that never asked", Verdict::fail, {{0, "unknown", "inactive"}}},
      {"left from before the first look", Verdict::pass, {{0, "unknown", "inactive"}, {20, "unknown", "none"}}},
      {"gives way to its parent", Verdict::pass, {{0, "there", "active"}, {50, "ready", "active"}, {60, "ready", "inactive"}}},
      {"runs while the API calls Ready what is gone",
       Verdict::pass,
       {{0, "ready", "active", nullptr, "kube-system/a", 1}, {30, "ready", "inactive"}}},
      {"runs beside its parent", Verdict::fail, {{0, "there", "active"}, {50, "ready", "active"}, {70, "ready", "inactive"}}},
      {"goes on and off",
       Verdict::fail,
       {{0, "there", "active"},
        {5, "there", "inactive"},
        {10, "there", "active"},
        {15, "there", "inactive"},
        {20, "unseen", "active"},
        {25, "unseen", "inactive"},
        {30, "there", "active"},
        {35, "there", "inactive"}}},
      {"outlasts an outage", Verdict::pass, {{0, "ready", "inactive"}, {5, "unseen", "active"}, {150, "ready", "inactive"}}},
      {"removed in an outage",
       Verdict::fail,
       {{0, "ready", "inactive"}, {10, "gone", "inactive"}, {20, "unseen", "inactive"}, {75, "unseen", "none"}}},
      {"lacks a Secret", Verdict::fail, {{0, "ready", "inactive", "partial"}}},
      {"its Secrets outlive it", Verdict::fail, {{0, "ready", "inactive"}, {10, "gone", "inactive"}, {75, "gone", "none", "whole"}}},
      {"the checkpointer's own runs always", Verdict::pass, {{0, "ready", "active", nullptr, checkpointer}}},
      {"the checkpointer's own does not run", Verdict::fail, {{0, "ready", "inactive", nullptr, checkpointer}}},
      {"the checkpointer leaves, its own copy last",
       Verdict::pass,
       {{0, "there", "inactive"},
        {0, "there", "active", nullptr, checkpointer},
        {10, "gone", "active", nullptr, checkpointer},
        {75, "there", "none"},
        {75, "gone", "none", nullptr, checkpointer}}},
      {"its predecessor's copy goes before",
       Verdict::pass,
       {{0, "there", "inactive"},
        {0, "there", "active", nullptr, checkpointer},
        {0, "there", "active", nullptr, "kube-system/pod-checkpointer-y"},
        {10, "gone", "active", nullptr, checkpointer},
        {10, "gone", "active", nullptr, "kube-system/pod-checkpointer-y"},
        {74, "gone", "none", nullptr, "kube-system/pod-checkpointer-y"},
        {75, "there", "none"},
        {75, "gone", "none", nullptr, checkpointer}}},
      {"the checkpointer leaves, another copy stays",
       Verdict::fail,
       {{0, "there", "inactive"},
        {0, "there", "active", nullptr, checkpointer},
        {10, "gone", "active", nullptr, checkpointer},
        {75, "gone", "none", nullptr, checkpointer}}},
      {"it leaves the others to one that the same look shows",
       Verdict::pass,
       {{0, "there", "inactive"},
        {0, "there", "active", nullptr, checkpointer},
        {10, "gone", "active", nullptr, checkpointer},
        {75, "gone", "none", nullptr, checkpointer},
        {75, "there", "active", nullptr, "kube-system/pod-checkpointer-y"}}},
      {"it leaves the others to one that comes later",
       Verdict::fail,
       {{0, "there", "inactive"},
        {0, "there", "active", nullptr, checkpointer},
        {10, "gone", "active", nullptr, checkpointer},
        {75, "gone", "none", nullptr, checkpointer},
        {85, "there", "active", nullptr, "kube-system/pod-checkpointer-y"}}},
      {"the next checkpointer begins its grace anew",
       Verdict::pass,
       {{0, "there", "inactive"},
        {0, "there", "active", nullptr, checkpointer},
        {10, "gone", "active", nullptr, checkpointer},
        {12, "gone", "inactive"},
        {20, "there", "inactive", nullptr, "kube-system/pod-checkpointer-y"},
        {72, "gone", "none", nullptr, checkpointer},
        {135, "gone", "none"}}},
      {"it was overdue before the next checkpointer came",
       Verdict::fail,
       {{0, "there", "inactive"},
        {0, "there", "active", nullptr, checkpointer},
        {5, "gone", "inactive"},
        {60, "gone", "active", nullptr, checkpointer},
        {70, "there", "inactive", nullptr, "kube-system/pod-checkpointer-y"},
        {122, "gone", "none", nullptr, checkpointer},
        {185, "gone", "none"}}},
      {"the next checkpointer never removes it",
       Verdict::fail,
       {{0, "there", "inactive"},
        {0, "there", "active", nullptr, checkpointer},
        {10, "gone", "active", nullptr, checkpointer},
        {12, "gone", "inactive"},
        {20, "there", "inactive", nullptr, "kube-system/pod-checkpointer-y"},
        {72, "gone", "none", nullptr, checkpointer}}},
      {"removed a grace after an outage",
       Verdict::pass,
       {{0, "ready", "inactive"}, {10, "gone", "inactive"}, {20, "unseen", "active"}, {80, "gone", "active"}, {142, "gone", "none"}}},
      {"removed right after an outage",
       Verdict::fail,
       {{0, "ready", "inactive"}, {10, "gone", "inactive"}, {20, "unseen", "active"}, {80, "gone", "active"}, {86, "gone", "none"}}},
      {"stopped in its grace",
       Verdict::fail,
       {{0, "ready", "inactive"},
        {10, "gone", "inactive"},
        {20, "unseen", "active"},
        {80, "gone", "active"},
        {85, "gone", "inactive"},
        {142, "gone", "none"}}},
      {"removed much later than that",
       Verdict::fail,
       {{0, "ready", "inactive"}, {10, "gone", "inactive"}, {20, "unseen", "active"}, {80, "gone", "active"}, {180, "gone", "none"}}},
      {"bound, and none yet", Verdict::pass, {{0, "bound", "none"}}},
      {"made for what never ran", Verdict::fail, {{0, "bound", "inactive"}}},
      {"neither parent nor copy runs", Verdict::fail, {{0, "unseen", "inactive", nullptr, "kube-system/a", 0}}},
      {"its copy is started though the API calls it Ready",
       Verdict::pass,
       {{0, "ready", "inactive", nullptr, "kube-system/a", 0}, {10, "ready", "active", nullptr, "kube-system/a", 0}}},
      {"its Secrets are refreshed",
       Verdict::pass,
       {{0, "ready", "inactive"}, {10, "ready", "inactive", "stale"}, {75, "ready", "inactive"}}},
      {"its old Secrets go", Verdict::pass, {{0, "ready", "inactive"}, {10, "ready", "inactive", "surplus"}, {15, "ready", "inactive"}}},
      {"its old Secrets lie on", Verdict::fail, {{0, "ready", "inactive"}, {10, "ready", "inactive", "surplus"}}},
      {"its Secrets stay old", Verdict::fail, {{0, "there", "active"}, {10, "there", "active", "stale"}, {90, "there", "active"}}},
      {"needs an API server to run", Verdict::fail, {{0, "ready", "inactive", nullptr, "kube-system/a", 1, "has spec.nodeSelector"}}},
      {"its parent came back", Verdict::pass, {{0, "ready", "inactive"}, {10, "gone", "inactive"}, {60, "ready", "inactive"}}},
  };
  for (const auto& each : cases) {
    history::RunRecord record;
    record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    for (const CopySeen& look : each.looks) {
      history::Event event;
      event.time = std::chrono::seconds(look.at_seconds);
      event.kind = Checkpoint::kind;
      event.subject = look.pod;
      const std::string data = look.data != nullptr ? look.data : std::string_view(look.copy) == "none" ? "none" : "whole";
      event.fields = {{"node", "n"},  {"parent", look.parent},   {"copy", look.copy},
                      {"data", data}, {"running", look.running}, {"flaws", Json::array()}};
      if (look.flaw != nullptr) event.fields["flaws"].push_back(look.flaw);
      record.events.push_back(std::move(event));
    }
    history::Event end;
    end.time = std::chrono::seconds(200);
    end.kind = history::event_kind::phase;
    end.subject = "cleanup";
    record.events.push_back(std::move(end));
    const Guarantee result = testing::judged(guarantee::checkpoints_follow, record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

TEST(CheckpointsFollow, BeginsTheGraceAnewForACheckpointerThatWasMisled) {
  for (const auto& [misled_node, verdict] : {std::pair("n", Verdict::pass), std::pair("other", Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    const auto look = [&](const char* parent, const char* copy, const char* data) {
      story.event(Checkpoint::kind, "kube-system/a", {{"node", "n"}, {"parent", parent}, {"copy", copy}, {"data", data}});
    };
    look("ready", "inactive", "whole");
    look("gone", "inactive", "whole");
    story.event("fault_injected", "lies", {{"fault_kind", "mislead_checkpointer"}, {"targets", {misled_node}}});
    story.wait(std::chrono::seconds(100));
    story.event("fault_healed", "lies", Json::object());
    story.wait(std::chrono::seconds(60));
    look("gone", "none", "none");
    story.end();
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, story.record).verdict, verdict) << misled_node;
  }
}

TEST(CheckpointsFollow, KnowsThatAnApiServerMayBeBackWhileItsQuestionHangs) {
  for (const auto& [api_servers, verdict] : {std::pair(1, Verdict::pass), std::pair(0, Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    const auto look = [&](const char* parent, const char* copy, const char* data) {
      story.event(Checkpoint::kind, "kube-system/a", {{"node", "n"}, {"parent", parent}, {"copy", copy}, {"data", data}});
    };
    look("ready", "inactive", "whole");
    look("gone", "inactive", "whole");
    look("unseen", "active", "whole");
    story.wait(std::chrono::seconds(70));
    story.event("level", "api", {{"healthy", api_servers}, {"wanted", 1}});
    look("unseen", "none", "none");
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, story.record).verdict, verdict) << api_servers;
  }
}

TEST(CheckpointsFollow, AsksNoMisledCheckpointerForTheCopyOfANewPodWithAnOldName) {
  for (const auto& [misled_node, verdict] : {std::pair("n", Verdict::pass), std::pair("other", Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    const auto look = [&](const char* parent, const char* copy, const char* data) {
      story.event(Checkpoint::kind, "kube-system/a", {{"node", "n"}, {"parent", parent}, {"copy", copy}, {"data", data}});
    };
    look("ready", "inactive", "whole");
    look("gone", "inactive", "whole");
    story.wait(std::chrono::seconds(62));
    look("gone", "none", "none");
    story.event("fault_injected", "lies", {{"fault_kind", "mislead_checkpointer"}, {"targets", {misled_node}}});
    look("ready", "none", "none");
    story.wait(std::chrono::seconds(100));
    story.event("fault_healed", "lies", Json::object());
    look("ready", "inactive", "whole");
    story.end();
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, story.record).verdict, verdict) << misled_node;
  }
}

/// Without etcd an API server fails its liveness probe, and its copy stands in until the kubelet starts it again.
TEST(CheckpointsFollow, LetsACopyComeAndGoOnANodeThatIsCutOff) {
  for (const auto& [cut_off, verdict] : {std::pair("n", Verdict::pass), std::pair("other", Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    story.event("fault_injected", "cut", {{"fault_kind", "partition"}, {"targets", {cut_off}}});
    for (int look = 0; look < 10; ++look) {
      story.event(Checkpoint::kind, "kube-system/a",
                  {{"node", "n"}, {"parent", "there"}, {"copy", look % 2 == 0 ? "active" : "inactive"}, {"data", "whole"}});
      story.wait(std::chrono::minutes(1));
    }
    story.event("fault_healed", "cut", Json::object());
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, story.record).verdict, verdict) << cut_off;
  }
}

TEST(CheckpointsFollow, WantsNoCheckpointOnAFullDisk) {
  const struct {
    const char *effect, *copy, *data;
    Verdict verdict;
  } cases[] = {{"files_unwritable", "none", "none", Verdict::pass}, {"files_strewn", "none", "none", Verdict::fail}};
  for (const auto& each : cases) {
    testing::Story story;
    story.record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    story.event("fault_injected", "trouble", {{"effects", {each.effect}}, {"targets", {"n"}}});
    story.event(Checkpoint::kind, "kube-system/a", {{"node", "n"}, {"parent", "ready"}, {"copy", each.copy}, {"data", each.data}});
    story.wait(std::chrono::minutes(2));
    story.event("fault_healed", "trouble", Json::object());
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, story.record).verdict, each.verdict) << each.effect << " " << each.data;
    story.wait(std::chrono::minutes(1));
    story.end();
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, story.record).verdict, Verdict::fail) << "it did not catch up";
  }
}

/// It takes its port at once and answers seconds later, and without the copy nobody would.
TEST(CheckpointsFollow, GivesARealApiServerTimeToServe) {
  for (const auto& [owner, seconds, verdict] :
       {std::tuple("skidpad", 10, Verdict::fail), std::tuple("--assets", 25, Verdict::pass), std::tuple("--assets", 40, Verdict::fail)}) {
    history::RunRecord record;
    record.header.timers.node_monitor_grace_period = std::chrono::seconds(5);
    record.header.binaries["kube-apiserver"].owner = owner;
    for (const auto& [at, copy, running] : {std::tuple(0, "active", 2), std::tuple(seconds, "inactive", 1)}) {
      history::Event event;
      event.time = std::chrono::seconds(at);
      event.kind = Checkpoint::kind;
      event.subject = "kube-system/a";
      event.fields = {{"node", "n"}, {"parent", "ready"}, {"copy", copy}, {"data", "whole"}, {"running", running}};
      record.events.push_back(std::move(event));
    }
    const Guarantee result = testing::judged(guarantee::checkpoints_follow, record);
    EXPECT_EQ(result.verdict, verdict) << owner << " " << seconds << ": " << result.reason;
  }
}

/// Copies lie on the disks, and no API server ever said in time whose they are.
TEST(CheckpointsFollow, DoesNotTakeForGoneWhatNobodyCouldSee) {
  history::RunRecord record;
  for (const int at : {0, 60}) {
    history::Event event;
    event.time = std::chrono::seconds(at);
    event.kind = Checkpoint::kind;
    event.subject = "kube-system/a";
    event.fields = {{"node", "n"}, {"parent", "unseen"}, {"copy", at == 0 ? "inactive" : "active"}, {"data", "whole"}, {"running", -1}};
    record.events.push_back(std::move(event));
  }
  EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, record).verdict, Verdict::unknown);
}

/// Three of them that begin at once keep a small machine busy: what a checkpointer does at once there takes a second longer.
TEST(CheckpointsFollow, BearsWithAMachineOnWhichRealApiServersBegin) {
  for (const auto& [owner, milliseconds, verdict] :
       {std::tuple("skidpad", 2100, Verdict::fail), std::tuple("--assets", 2100, Verdict::pass),
        std::tuple("--assets", 3100, Verdict::fail)}) {
    history::RunRecord record;
    record.header.timers.node_monitor_grace_period = std::chrono::seconds(5);
    record.header.binaries["kube-apiserver"].owner = owner;
    for (const auto& [at, copy, running] :
         {std::tuple(0, "inactive", 1), std::tuple(1000, "inactive", 0), std::tuple(1000 + milliseconds, "active", 1)}) {
      history::Event event;
      event.time = std::chrono::milliseconds(at);
      event.kind = Checkpoint::kind;
      event.subject = "kube-system/a";
      event.fields = {{"node", "n"}, {"parent", "unseen"}, {"copy", copy}, {"data", "whole"}, {"running", running}};
      record.events.push_back(std::move(event));
    }
    const Guarantee result = testing::judged(guarantee::checkpoints_follow, record);
    EXPECT_EQ(result.verdict, verdict) << owner << " " << milliseconds << ": " << result.reason;
  }
}

/// Adds one at a time, in seconds.
auto events_of(history::RunRecord& record) {
  return [&record](int at, std::string_view kind, const char* subject, Json fields) {
    history::Event event;
    event.time = std::chrono::seconds(at);
    event.kind = kind;
    event.subject = subject;
    event.fields = std::move(fields);
    record.events.push_back(std::move(event));
  };
}

/// A frozen API server keeps its port; from its end on a copy has to run.
TEST(CheckpointsFollow, WantsNoCopyBesideAFrozenProgram) {
  for (const auto& [healed_at, verdict] : {std::pair(100, Verdict::pass), std::pair(50, Verdict::fail)}) {
    history::RunRecord record;
    record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    const auto add = events_of(record);
    const auto look = [&](int at, int running) {
      add(at, Checkpoint::kind, "kube-system/kube-apiserver-a",
          {{"node", "n"}, {"parent", "ready"}, {"copy", "inactive"}, {"data", "whole"}, {"running", running}});
    };
    look(0, 1);
    add(9, history::event_kind::fault_injected, "freeze",
        {{"fault_kind", "stop_process"}, {"process", "kube_apiserver"}, {"targets", {"n"}}, {"effects", {"process_frozen"}}});
    look(10, 0);
    add(healed_at, history::event_kind::fault_healed, "freeze", Json::object());
    look(102, 1);
    add(200, history::event_kind::phase, "cleanup", Json::object());
    const Guarantee result = testing::judged(guarantee::checkpoints_follow, record);
    EXPECT_EQ(result.verdict, verdict) << healed_at << ": " << result.reason;
  }
}

TEST(CheckpointsFollow, WantsNoCopyWhileTheCheckpointersCallsFail) {
  for (const auto& [process, verdict] : {std::pair("checkpointer", Verdict::pass), std::pair("kube_scheduler", Verdict::fail)}) {
    history::RunRecord record;
    record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    const auto add = events_of(record);
    add(0, history::event_kind::fault_injected, "fault", {{"fault_kind", "disturb_calls"}, {"process", process}, {"targets", {"n"}}});
    add(1, Checkpoint::kind, "kube-system/a", {{"node", "n"}, {"parent", "ready"}, {"copy", "none"}, {"data", "none"}});
    add(100, history::event_kind::fault_healed, "fault", Json::object());
    add(105, Checkpoint::kind, "kube-system/a", {{"node", "n"}, {"parent", "ready"}, {"copy", "inactive"}, {"data", "whole"}});
    add(200, history::event_kind::phase, "cleanup", Json::object());
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, record).verdict, verdict) << process;
  }
}

TEST(CheckpointsFollow, WaitsForAFrozenKubeletToRestartTheCheckpointer) {
  for (const auto& [frozen_node, verdict] : {std::pair("n", Verdict::pass), std::pair("other", Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    const auto look = [&](const char* copy) {
      story.event(Checkpoint::kind, "kube-system/a", {{"node", "n"}, {"parent", "ready"}, {"copy", copy}, {"data", "whole"}});
    };
    look("active");
    story.event("fault_injected", "freeze", {{"fault_kind", "stop_process"}, {"process", "kubelet"}, {"targets", {frozen_node}}});
    story.event("fault_injected", "kill", {{"fault_kind", "kill_process"}, {"process", "checkpointer"}, {"targets", {"n"}}});
    story.wait(std::chrono::seconds(40));
    story.event("fault_healed", "freeze", Json::object());
    look("inactive");
    story.end();
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, story.record).verdict, verdict) << frozen_node;
  }
}

TEST(CheckpointsFollow, MayHearOfTwoBootsAtOnceWhenTheApiIsBack) {
  for (const auto& [heard_after, verdict] : {std::pair(0s, Verdict::pass), std::pair(20s, Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    story.event(Checkpoint::kind, "kube-system/a", {{"node", "n"}, {"parent", "ready"}, {"copy", "inactive"}, {"data", "whole"}});
    for (int boot = 0; boot < 2; ++boot) {
      story.event("fault_injected", std::to_string(boot), {{"fault_kind", "power_off"}, {"targets", {"n"}}});
      story.wait(std::chrono::minutes(1));
      story.event("fault_healed", std::to_string(boot), Json::object());
    }
    story.event(Checkpoint::kind, api_server, {{"node", "n"}, {"parent", "ready"}, {"copy", "inactive"}, {"data", "whole"}});
    story.wait(heard_after);
    for (int told = 0; told < 2; ++told) {
      story.event(history::event_kind::kubernetes_event, "Pod/a", {{"reason", "CheckpointDeactivated"}, {"source", "pod-checkpointer"}});
    }
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, story.record).verdict, verdict) << heard_after.count();
  }
}

TEST(CheckpointsFollow, TakesFailingCallsForTroubleOfEveryNode) {
  for (const auto& [kind, verdict] : {std::pair("mishap_failing", Verdict::pass), std::pair("mishap_frozen", Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    story.event(Checkpoint::kind, "kube-system/a",
                {{"node", "n"}, {"parent", "ready"}, {"copy", "active"}, {"data", "whole"}, {"running", 2}});
    story.event("fault_injected", "mishap", {{"fault_kind", kind}, {"process", "checkpointer"}, {"targets", {"other"}}});
    story.wait(std::chrono::minutes(2));
    story.event("fault_healed", "mishap", Json::object());
    story.event(Checkpoint::kind, "kube-system/a",
                {{"node", "n"}, {"parent", "ready"}, {"copy", "inactive"}, {"data", "whole"}, {"running", 1}});
    story.end();
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, story.record).verdict, verdict) << kind;
  }
}

TEST(CheckpointsFollow, FindsTwoCheckpointersThatActOnOneNode) {
  for (const int seconds_apart : {1, 30}) {
    history::RunRecord record;
    record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    history::Event event;
    event.kind = Checkpoint::kind;
    event.subject = "kube-system/a";
    event.fields = {{"node", "n"}, {"parent", "ready"}, {"copy", "inactive"}, {"data", "whole"}};
    record.events.push_back(event);
    event.kind = history::event_kind::kubernetes_event;
    event.subject = "Pod/a";
    event.fields = {{"reason", "CheckpointDeactivated"}, {"source", "pod-checkpointer"}};
    record.events.push_back(event);
    event.time = std::chrono::seconds(seconds_apart);
    record.events.push_back(event);
    const Guarantee result = testing::judged(guarantee::checkpoints_follow, record);
    EXPECT_EQ(result.verdict, seconds_apart == 1 ? Verdict::fail : Verdict::pass) << result.reason;
  }
}

TEST(CheckpointsFollow, LetsAnIdleCopyOfAnApiServerGoWhileAnotherServes) {
  for (const auto& [copy, verdict] : {std::pair("inactive", Verdict::pass), std::pair("active", Verdict::fail)}) {
    history::RunRecord record;
    record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    const auto add = events_of(record);
    add(10, Checkpoint::kind, "kube-system/kube-apiserver-y", {{"node", "m"}, {"parent", "gone"}, {"copy", "active"}, {"data", "whole"}});
    add(10, Checkpoint::kind, api_server, {{"node", "n"}, {"parent", "gone"}, {"copy", copy}, {"data", "whole"}});
    add(75, Checkpoint::kind, api_server, {{"node", "n"}, {"parent", "gone"}, {"copy", "none"}, {"data", "none"}});
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, record).verdict, verdict) << copy;
  }
}

TEST(CheckpointsFollow, APodThatIsBeingDeletedMayBeGoneBeforeWeHearOfIt) {
  for (const bool leaves : {true, false}) {
    testing::Story story;
    story.record.header.timers.node_monitor_grace_period = std::chrono::seconds(50);
    Json look = {{"node", "n"}, {"parent", "ready"}, {"copy", "inactive"}, {"data", "whole"}};
    if (leaves) look["leaves"] = true;
    story.event(Checkpoint::kind, "kube-system/a", look);
    story.wait(std::chrono::seconds(3));
    story.event(Checkpoint::kind, "kube-system/a", {{"node", "n"}, {"parent", "gone"}, {"copy", "inactive"}, {"data", "whole"}});
    story.wait(std::chrono::seconds(50));
    story.event(Checkpoint::kind, "kube-system/a", {{"node", "n"}, {"parent", "gone"}, {"copy", "none"}, {"data", "none"}});
    story.end();
    EXPECT_EQ(testing::judged(guarantee::checkpoints_follow, story.record).verdict, leaves ? Verdict::pass : Verdict::fail);
  }
}

/// The node "n" is wiped, and an hour later a Ready pod on it is without a copy for so long.
Verdict after_wipe(bool has_own_copy_again, Duration without_copy) {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  const auto look = [&story](const char* pod, const char* parent, std::string_view copy) {
    story.event(Checkpoint::kind, pod, {{"node", "n"}, {"parent", parent}, {"copy", copy}, {"data", copy == "none" ? "none" : "whole"}});
  };
  look(checkpointer, "ready", "active");
  story.inject("reinstall_machine", {"n"});
  look(checkpointer, "there", "none");
  story.wait(1min);
  look(checkpointer, "ready", has_own_copy_again ? "active" : "none");
  story.wait(1h);
  look("kube-system/a", "ready", "none");
  story.wait(without_copy);
  look("kube-system/a", "ready", "inactive");
  story.end();
  return testing::judged(guarantee::checkpoints_follow, story.record).verdict;
}

TEST(CheckpointsFollow, AreOwedAgainOnANodeThatWasWiped) {
  EXPECT_EQ(after_wipe(true, 5s), Verdict::pass);
  EXPECT_EQ(after_wipe(true, 10min), Verdict::fail);
}

TEST(CheckpointsFollow, AreOwedByACheckpointerThatNeverCopiesItselfAfterAWipe) { EXPECT_EQ(after_wipe(false, 10min), Verdict::fail); }

}  // namespace
}  // namespace skidpad::suites::self_hosting
