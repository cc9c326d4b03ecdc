// Decisions as tables: what is exchanged next, what is refused, and what becomes of an upgrade.
#include "controllers/version_operator/decision.hpp"

#include <gtest/gtest.h>

#include "controllers/version_operator/preflight.hpp"
#include "controllers/version_operator/skew.hpp"

namespace skidpad::controllers::version_operator {
namespace {

using namespace std::chrono_literals;
using Verb = Step::Verb;

Version v(const char* text) { return *Version::parse(text); }

Component component(const std::string& name, const char* version, std::size_t count = 3) {
  Component made;
  made.name = name;
  made.kind = name == "kube-apiserver" ? "DaemonSet" : "Deployment";
  made.rollout = name == "kube-apiserver" ? Rollout::one_by_one : Rollout::by_its_controller;
  made.image = "registry.k8s.io/" + name + ":" + version;
  made.offered = v(version);
  made.wanted = count;
  for (std::size_t i = 1; i <= count; ++i) {
    Instance instance;
    instance.name = name + "-" + std::to_string(i);
    instance.version = v(version);
    instance.serves = true;
    made.instances.push_back(instance);
  }
  return made;
}

/// All run v1.32.13, and v1.33.2 is asked for.
Observation cluster() {
  Observation seen;
  seen.generation = 2;
  seen.now = WallTime(1767225600s);
  seen.requested_by = "kubectl-patch";
  seen.spec.desired = v("v1.33.2");
  seen.status.version = v("v1.32.13");
  for (const char* name : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) {
    seen.components.push_back(component(name, "v1.32.13"));
  }
  for (const char* version : {"v1.32.9", "v1.32.12", "v1.32.13", "v1.32.14", "v1.33.2", "v1.34.1"}) {
    Release release;
    release.version = v(version);
    for (const char* name : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) {
      release.images[name] = "registry.k8s.io/" + std::string(name) + ":" + version;
    }
    seen.releases.emplace(release.version, release);
  }
  return seen;
}

/// The same once it has begun, with `done` API servers exchanged.
Observation under_way(std::size_t done) {
  Observation seen = cluster();
  seen.status = decide(Policy(), seen).status;
  seen.components[0].image = "registry.k8s.io/kube-apiserver:v1.33.2";
  seen.components[0].offered = v("v1.33.2");
  for (std::size_t i = 0; i < done; ++i) seen.components[0].instances[i].version = v("v1.33.2");
  return seen;
}

TEST(UpgradePlan, ExchangesOneAtATimeAndOnlyWhatDiffers) {
  const struct {
    const char* name;
    std::function<void(std::vector<Component>&, Upgrade&)> change;
    Verb verb;
    const char* component;
    const char* instance;
  } cases[] = {
      {"offers the API servers first", [](auto&, auto&) {}, Verb::offer, "kube-apiserver", ""},
      {"then exchanges one", [](auto& c, auto&) { c[0].offered = v("v1.33.2"); }, Verb::replace, "kube-apiserver", "kube-apiserver-1"},
      {"but no Ready one that would come back as it is",
       [](auto& c, auto&) {
    c[0].offered = v("v1.33.2");
    c[0].is_offer_unheard = c[0].instances[0].is_ready = true;
  }, Verb::wait, "kube-apiserver", ""},
      {"waits while it goes",
       [](auto& c, auto&) {
    c[0].offered = v("v1.33.2");
    c[0].instances[0].going = true;
  }, Verb::wait, "kube-apiserver", ""},
      {"and while it is missing",
       [](auto& c, auto&) {
    c[0].offered = v("v1.33.2");
    c[0].instances.erase(c[0].instances.begin());
  }, Verb::wait, "kube-apiserver", ""},
      {"and until it serves",
       [](auto& c, auto&) {
    c[0].offered = c[0].instances[0].version = v("v1.33.2");
    c[0].instances[0].serves = false;
  }, Verb::wait, "kube-apiserver", ""},
      {"then the next", [](auto& c, auto&) { c[0].offered = c[0].instances[0].version = v("v1.33.2"); }, Verb::replace, "kube-apiserver",
       "kube-apiserver-2"},
      {"one that is down already is first",
       [](auto& c, auto&) {
    c[0].offered = v("v1.33.2");
    c[0].instances[2].serves = false;
  }, Verb::replace, "kube-apiserver", "kube-apiserver-3"},
      {"puts back what it borrowed",
       [](auto& c, auto&) {
    c[0] = component("kube-apiserver", "v1.33.2");
    c[0].prepared = true;
  }, Verb::put_back, "kube-apiserver", ""},
      {"what runs it is left alone",
       [](auto& c, auto&) {
    c[0] = component("kube-apiserver", "v1.33.2");
    c[1] = component("kube-controller-manager", "v1.33.2");
  }, Verb::offer, "kube-scheduler", ""},
      {"waits for whoever rolls a Deployment",
       [](auto& c, auto&) {
    c[0] = component("kube-apiserver", "v1.33.2");
    c[1].offered = v("v1.33.2");
  }, Verb::wait, "kube-controller-manager", ""},
      {"down a minor version, API servers come last",
       [](auto& c, auto& u) {
    for (auto& each : c) each = component(each.name, "v1.33.2");
    u.back = true;
  }, Verb::offer, "kube-scheduler", ""},
      {"a bad one that is down is taken back though another is down, too",
       [](auto& c, auto& u) {
    u.back = true;
    c[0].instances[0].version = v("v1.33.2");
    c[0].instances[0].serves = c[0].instances[1].serves = false;
  }, Verb::replace, "kube-apiserver", "kube-apiserver-1"},
  };
  for (const auto& each : cases) {
    Observation seen = cluster();
    Upgrade upgrade;
    upgrade.from = v("v1.32.13");
    upgrade.to = v("v1.33.2");
    each.change(seen.components, upgrade);
    const Step step = next_step(seen.components, upgrade, seen.releases);
    EXPECT_EQ(to_text(step.verb), to_text(each.verb)) << each.name << ": " << step.why;
    EXPECT_EQ(step.component, each.component) << each.name;
    EXPECT_EQ(step.instance.name, each.instance) << each.name;
  }
}

TEST(VersionSkew, GoesByTheEmulatedVersion) {
  std::vector<Component> components = cluster().components;
  for (Component& each : components) {
    for (Instance& instance : each.instances) instance.owner_emulated = "1.32";
  }
  EXPECT_EQ(skew_trouble_on_the_way(components, v("v1.33.2")), "") << "the control plane alone";
  components.push_back(component("kubelet", "v1.32.13"));
  EXPECT_EQ(skew_trouble_on_the_way(components, v("v1.32.14")), "");
  EXPECT_EQ(skew_trouble_on_the_way(components, v("v1.33.2")), "kubelet v1.33.2 is newer than API server v1.33.2 (emulating v1.32)");

  std::vector<Component> on_trial = {component("kube-apiserver", "v1.33.2"), component("kubelet", "v1.32.13")};
  for (Instance& instance : on_trial[0].instances) instance.emulated = "1.32";
  EXPECT_EQ(skew_trouble_on_the_way(on_trial, v("v1.33.3")), "") << "the operator removes its own flag";
  EXPECT_NE(skew_trouble_on_the_way(on_trial, v("v1.34.1")), "") << "it would skip v1.33";
}

TEST(UpgradePlan, OpensTheNodeInWorkOnlyWhenAnotherComponentHasToBeExchangedFirst) {
  Observation seen = cluster();
  for (Component& each : seen.components) each = component(each.name, "v1.32.14");
  Component& kubelets = seen.components.emplace_back(component("kubelet", "v1.32.13", 1));
  kubelets.kind = "Node";
  kubelets.image.clear();
  kubelets.rollout = Rollout::one_by_one;
  kubelets.instances[0].begun = kubelets.instances[0].held = true;
  kubelets.instances[0].serves = false;
  seen.components[0].instances[0].serves = false;
  Upgrade upgrade;
  upgrade.from = v("v1.32.13");
  upgrade.to = v("v1.32.14");
  EXPECT_EQ(next_step(seen.components, upgrade, seen.releases).verb, Verb::wait);
  upgrade.back = true;
  const Step step = next_step(seen.components, upgrade, seen.releases);
  EXPECT_EQ(step.verb, Verb::put_back);
  EXPECT_EQ(step.component, "kubelet");
}

TEST(UpgradePreflight, RefusesWithTheReason) {
  const struct {
    const char* target;
    std::function<void(Observation&)> change;
    const char* reason;
  } cases[] = {
      {"v1.32.14", [](auto&) {}, ""},
      {"v1.33.2", [](auto&) {}, ""},
      {"v1.33.9", [](auto&) {}, "UnknownRelease"},
      {"v1.34.1", [](auto&) {}, "MinorVersionSkipped"},
      {"v1.33.2", [](auto& s) { s.releases.at(v("v1.33.2")).images.erase("kube-scheduler"); }, "IncompleteRelease"},
      {"v1.33.2", [](auto& s) { s.components[1].instances[0].version.reset(); }, "NotOfARelease"},
      {"v1.33.2",
       [](auto& s) {
    s.components.push_back(component("kubelet", "v1.29.4"));
    s.releases.at(v("v1.33.2")).images["kubelet"] = "kubelet:v1.33.2";
  }, "VersionSkew"},
      {"v1.33.2", [](auto& s) { s.nodes_unwell = {"worker-1 (NotReady)"}; }, "NodesUnwell"},
      {"v1.33.2",
       [](auto& s) {
    s.nodes_unwell = {"worker-1 (NotReady)"};
    s.spec.force = true;
  }, ""},
      {"v1.33.2", [](auto& s) { s.components[0].instances[1].serves = false; }, "ComponentNotReady"},
      {"v1.33.2",
       [](auto& s) {
    s.components[1].instances[1].serves = false;
    s.components[1].instances[1].held = true;
  }, ""},
      {"v1.33.2",
       [](auto& s) {
    s.etcd_members = 3;
    s.etcd_ready = 2;
  }, "EtcdWithoutMargin"},
      {"v1.33.2", [](auto& s) { s.etcd_members = s.etcd_ready = 1; }, ""},
      {"v1.33.2", [](auto& s) { s.spec.backup_age_max = 1h; }, "NoFreshBackup"},
      {"v1.33.2",
       [](auto& s) {
    s.spec.backup_age_max = 1h;
    s.backup_taken = s.now - 2h;
  }, "NoFreshBackup"},
      {"v1.33.2",
       [](auto& s) {
    s.spec.backup_age_max = 1h;
    s.backup_taken = s.now - 1min;
  }, ""},
      {"v1.32.12", [](auto&) {}, ""},
      {"v1.32.9", [](auto&) {}, "DowngradeTooFar"},
      {"v1.32.9",
       [](auto& s) {
    HistoryEntry ran;
    ran.version = "v1.32.9";
    ran.state = "Completed";
    s.status.history = {ran};
  }, ""},
      {"v1.32.12", [](auto& s) { s.releases.at(v("v1.32.13")).storage_version = 2; }, "StoredDataTooNew"},
  };
  for (const auto& each : cases) {
    Observation seen = cluster();
    each.change(seen);
    auto refusal = refuse_target(seen, v(each.target));
    if (!refusal) refusal = refuse_any(seen);
    EXPECT_EQ(refusal ? refusal->reason : "", each.reason) << each.target << ": " << (refusal ? refusal->message : "");
  }
}

TEST(UpgradeDecision, BeginsGoesOnAndEnds) {
  Observation seen = cluster();
  const Decision begun = decide(Policy(), seen);
  ASSERT_TRUE(begun.status.upgrade);
  EXPECT_EQ(begun.status.version, v("v1.32.13"));
  EXPECT_EQ(begun.step.verb, Verb::offer);
  ASSERT_EQ(begun.status.history.size(), 2U);
  EXPECT_EQ(begun.status.history[0].state, "Partial");
  EXPECT_EQ(begun.status.history[0].requested_by, "kubectl-patch");

  seen = under_way(3);
  seen.components[1] = component("kube-controller-manager", "v1.33.2");
  EXPECT_EQ(decide(Policy(), seen).status.version, v("v1.32.13")) << "not while a scheduler is old";
  seen.components[2] = component("kube-scheduler", "v1.33.2");
  const Decision ended = decide(Policy(), seen);
  EXPECT_EQ(ended.status.version, v("v1.33.2"));
  EXPECT_FALSE(ended.status.upgrade);
  EXPECT_EQ(ended.status.history[0].state, "Completed");
  EXPECT_EQ(ended.status.progress, "9 of 9 done");
  // Another leader reads what this one wrote.
  Json object = Json::object();
  object["status"] = to_json(begun.status);
  EXPECT_EQ(to_json(status_of(object)), object["status"]);
}

TEST(UpgradeDecision, TurnsBackWhereItCan) {
  const struct {
    const char* name;
    std::function<void(Observation&)> change;
    bool back;
    bool halted;
  } cases[] = {
      {"goes on", [](auto&) {}, false, false},
      {"no progress",
       [](auto& s) {
    s.unchanged_for = 10min;
    s.components[0].instances[0].serves = false;
  }, true, false},
      {"restarts again and again",
       [](auto& s) {
    s.components[0].instances[0].serves = false;
    s.components[0].instances[0].restarts = 5;
  }, true, false},
      {"cancelled", [](auto& s) { s.spec.cancel = true; }, true, false},
      {"the old version is wanted again", [](auto& s) { s.spec.desired = v("v1.32.13"); }, true, false},
      {"what is stored cannot be read any more",
       [](auto& s) {
    s.spec.cancel = true;
    s.status.upgrade->exchanged = 1;
    s.releases.at(v("v1.33.2")).storage_version = 2;
  }, false, true},
      {"nothing of it was stored yet",
       [](auto& s) {
    s.spec.cancel = true;
    s.components[0].instances[0].serves = false;
    s.releases.at(v("v1.33.2")).storage_version = 2;
  }, true, false},
      {"it was forced, but not to go back",
       [](auto& s) {
    s.spec.force = true;
    s.status.upgrade->stored = 2;
    s.unchanged_for = 10min;
    s.components[0].instances[0].serves = false;
  }, false, true},
      {"a person decides",
       [](auto& s) {
    s.spec.cancel = s.spec.force = true;
    s.status.upgrade->exchanged = 1;
    s.releases.at(v("v1.33.2")).storage_version = 2;
  }, true, false},
  };
  for (const auto& each : cases) {
    Observation seen = under_way(1);
    each.change(seen);
    const Decision decision = decide(Policy(), seen);
    ASSERT_TRUE(decision.status.upgrade) << each.name;
    EXPECT_EQ(decision.status.upgrade->back, each.back) << each.name;
    EXPECT_EQ(decision.status.upgrade->halted, each.halted) << each.name;
    // Who looks later finds out why the cluster does not run what is desired.
    if (seen.spec.desired == v("v1.33.2")) EXPECT_EQ(decision.status.failure.empty(), !each.back && !each.halted) << each.name;
  }
}

TEST(UpgradeDecision, TakesTwoStepsWhereTheReleaseCan) {
  const struct {
    const char* name;
    std::function<void(Observation&)> change;
    const char* behaves;
  } cases[] = {
      {"the next minor version", [](auto&) {}, "1.32"},
      {"one that cannot", [](auto& s) { s.releases.at(v("v1.33.2")).emulates = false; }, ""},
      {"a patch", [](auto& s) { s.spec.desired = v("v1.32.14"); }, ""},
      {"who wants no proof", [](auto& s) { s.spec.proving_time = 0s; }, ""},
      {"who takes his own steps", [](auto& s) { s.components[1].owner_emulates = true; }, ""},
      {"what is half way already", [](auto& s) { s.components[0].instances[0].version = v("v1.33.2"); }, ""},
  };
  for (const auto& each : cases) {
    Observation seen = cluster();
    for (auto& [version, release] : seen.releases) release.emulates = true;
    each.change(seen);
    const Decision begun = decide(Policy(), seen);
    ASSERT_TRUE(begun.status.upgrade) << each.name;
    EXPECT_EQ(begun.status.upgrade->emulated, each.behaves) << each.name;
    EXPECT_EQ(begun.step.emulated, each.behaves) << each.name;
  }
}

TEST(UpgradeDecision, ProvesAReleaseBeforeItMayBeItself) {
  Observation seen = cluster();
  seen.releases.at(v("v1.33.2")).emulates = true;
  seen.releases.at(v("v1.33.2")).storage_version = 2;
  seen.status = decide(Policy(), seen).status;
  for (Component& each : seen.components) {
    each = component(each.name, "v1.33.2");
    each.offered_emulated = "1.32";
    for (Instance& instance : each.instances) instance.emulated = "1.32";
  }
  const Decision proving = decide(Policy(), seen);
  EXPECT_EQ(proving.step.verb, Verb::wait);
  EXPECT_EQ(proving.status.way_back, "safe until 2026-01-01T01:00:00Z, when step 2 begins");
  seen.status = proving.status;
  seen.on_trial_for = 59min;
  seen.unchanged_for = 9min;
  EXPECT_EQ(decide(Policy(), seen).step.verb, Verb::wait);
  seen.spec.cancel = true;
  EXPECT_TRUE(decide(Policy(), seen).status.upgrade->back) << "whatever it would store";
  seen.spec.cancel = false;
  seen.on_trial_for = 60min;
  seen.spec.paused = true;
  EXPECT_TRUE(decide(Policy(), seen).status.upgrade->paused);
  EXPECT_EQ(decide(Policy(), seen).step.verb, Verb::wait);
  seen.spec.paused = false;
  const Decision proven = decide(Policy(), seen);
  EXPECT_EQ(proven.step.verb, Verb::offer);
  EXPECT_EQ(proven.step.emulated, "");
  EXPECT_EQ(proven.status.step, "2 of 2: v1.33.2 behaves as itself");
  seen.status = proven.status;
  seen.components[0].offered_emulated = seen.components[0].instances[0].emulated = "";
  seen.spec.cancel = true;
  EXPECT_TRUE(decide(Policy(), seen).status.upgrade->halted) << "one API server stores in its own way by now";
}

TEST(UpgradeDecision, RestsBetweenComponentsWhilePaused) {
  Observation seen = under_way(1);
  seen.spec.paused = true;
  EXPECT_EQ(decide(Policy(), seen).step.verb, Verb::replace) << "what has begun is finished";
  seen.components[0] = component("kube-apiserver", "v1.33.2");
  seen.unchanged_for = 24h;
  const Decision rests = decide(Policy(), seen);
  EXPECT_EQ(rests.step.verb, Verb::wait);
  EXPECT_TRUE(rests.status.upgrade->paused);
  EXPECT_FALSE(rests.status.upgrade->back) << "to rest is no failure";
  seen.status = rests.status;
  seen.spec.paused = false;
  const Decision goes_on = decide(Policy(), seen);
  EXPECT_EQ(goes_on.step.verb, Verb::offer);
  EXPECT_FALSE(goes_on.status.upgrade->back);
}

TEST(UpgradeDecision, ChangesItsMindHalfWay) {
  Observation seen = under_way(1);
  seen.spec.desired = v("v1.34.1");
  const Decision refused = decide(Policy(), seen);
  EXPECT_EQ(refused.status.upgrade->to, v("v1.33.2")) << "a version that cannot be is no reason to stop";
  EXPECT_NE(refused.status.failure, "");
  seen.spec.desired = v("v1.32.14");
  const Decision changed = decide(Policy(), seen);
  EXPECT_EQ(changed.status.upgrade->to, v("v1.32.14"));
  EXPECT_EQ(changed.status.upgrade->from, v("v1.32.13"));
  EXPECT_EQ(changed.status.history.size(), 3U);
}

TEST(UpgradeDecision, GoesForwardAgainOnceItsOwnerWantsThat) {
  Observation seen = under_way(1);
  seen.spec.desired = v("v1.32.13");
  seen.status = decide(Policy(), seen).status;
  ASSERT_TRUE(seen.status.upgrade->back);
  seen.spec.desired = v("v1.33.2");
  seen.components[0] = component("kube-apiserver", "v1.32.13");
  seen.status = decide(Policy(), seen).status;
  ASSERT_FALSE(seen.status.upgrade) << "first it is back";
  EXPECT_TRUE(decide(Policy(), seen).status.upgrade) << "the release has not failed";

  seen = under_way(1);
  seen.status.upgrade->stored = 2;
  seen.spec.cancel = true;
  seen.status = decide(Policy(), seen).status;
  ASSERT_TRUE(seen.status.upgrade->halted);
  seen.spec.cancel = false;
  EXPECT_FALSE(decide(Policy(), seen).status.upgrade->halted) << "nobody wants to go back any more";
}

TEST(UpgradeDecision, TriesOnWhereThereIsNoWayBackWhenAskedAnew) {
  Observation seen = under_way(1);
  seen.status.upgrade->stored = 2;
  seen.unchanged_for = 10min;
  seen.components[0].instances[0].serves = false;
  seen.status = decide(Policy(), seen).status;
  ASSERT_TRUE(seen.status.upgrade->halted);
  EXPECT_TRUE(decide(Policy(), seen).status.upgrade->halted);
  seen.spec.force = true;
  ++seen.generation;
  seen.now += 1h;
  const Decision goes_on = decide(Policy(), seen);
  EXPECT_FALSE(goes_on.status.upgrade->halted);
  EXPECT_EQ(goes_on.status.upgrade->stored, 2);
  EXPECT_EQ(goes_on.status.failure, "");
}

// A node that loses power is not the release's doing; one that loses it while its kubelet is exchanged may be.
TEST(UpgradeDecision, WaitsForLostNodesWhileTheReleaseServesElsewhere) {
  Observation seen = under_way(3);
  for (Component& each : seen.components) each = component(each.name, "v1.33.2");
  Component kubelets = component("kubelet", "v1.32.13");
  kubelets.kind = "Node";
  kubelets.rollout = Rollout::one_by_one;
  kubelets.image.clear();
  kubelets.instances[0].serves = false;
  kubelets.instances[0].lost = true;
  seen.components.push_back(kubelets);
  for (auto& [version, release] : seen.releases) release.images["kubelet"] = "kubelet:" + version.text();
  seen.unchanged_for = 1min;
  EXPECT_EQ(decide(Policy(), seen).step.instance.name, "kubelet-2") << "the others go first";
  for (std::size_t i : {1, 2}) seen.components.back().instances[i].version = v("v1.33.2");
  seen.status = decide(Policy(), seen).status;
  seen.unchanged_for = 24h;
  const Decision waits = decide(Policy(), seen);
  EXPECT_FALSE(waits.status.upgrade->back);
  EXPECT_EQ(waits.step.instance.name, "kubelet-1") << "its kubelet may be what has to be mended";
  seen.components.back().instances[0].lost = false;
  EXPECT_TRUE(decide(Policy(), seen).status.upgrade->back);
}

// While one of three control-plane nodes is away, neither its API server nor the time that passes speaks against the release.
TEST(UpgradeDecision, WaitsForAControlPlaneNodeThatIsAway) {
  const struct {
    const char* name;
    std::size_t done;
    std::function<void(std::vector<Instance>&)> change;
    bool back;
  } cases[] = {
      {"with an API server that was exchanged", 2,
       [](auto& i) {
    i[0].lost = true;
    i[0].serves = false;
  }, false},
      {"with one that goes, before anybody runs the release", 0,
       [](auto& i) {
    i[0].lost = i[0].going = true;
    i[0].serves = false;
  }, false},
      {"with the only one that runs the release", 1,
       [](auto& i) {
    i[0].lost = true;
    i[0].serves = false;
  }, true},
      {"and the release fails elsewhere", 2,
       [](auto& i) {
    i[0].lost = true;
    i[0].serves = i[1].serves = false;
  }, true},
      {"and another one with it", 3,
       [](auto& i) {
    i[0].lost = i[1].lost = true;
    i[0].serves = i[1].serves = i[2].serves = false;
  }, true},
      {"nobody is away, and one does not serve", 2, [](auto& i) { i[0].serves = false; }, true},
  };
  for (const auto& each : cases) {
    Observation seen = under_way(each.done);
    seen.status = decide(Policy(), seen).status;
    each.change(seen.components[0].instances);
    seen.unchanged_for = 1h;
    EXPECT_EQ(decide(Policy(), seen).status.upgrade->back, each.back) << each.name;
  }
}

TEST(UpgradeDecision, GivesAReleaseUpWhileAnEarlierComponentWaitsForALostNode) {
  for (const bool serves : {true, false}) {
    Observation seen = under_way(3);
    seen.components[1] = component("kube-controller-manager", "v1.33.2", 1);
    seen.components[1].instances[0].serves = serves;
    seen.status = decide(Policy(), seen).status;
    seen.components[0].instances[0].lost = true;
    seen.components[0].instances[0].serves = false;
    seen.unchanged_for = 1h;
    EXPECT_EQ(decide(Policy(), seen).status.upgrade->back, !serves);
  }
}

TEST(UpgradeDecision, HurriesBackOnlyWithWhatIsNotReady) {
  for (const bool is_ready : {false, true}) {
    Observation seen = under_way(3);
    seen.spec.cancel = true;
    Component& servers = seen.components[0];
    servers.offered = servers.instances[0].version = v("v1.32.13");
    servers.instances[0].serves = servers.instances[2].serves = false;
    servers.instances[2].is_ready = is_ready;
    EXPECT_EQ(decide(Policy(), seen).step.verb, is_ready ? Step::Verb::wait : Step::Verb::replace);
  }
}

TEST(UpgradeDecision, BringsBackWhatStrayed) {
  Observation seen = cluster();
  seen.spec.desired = v("v1.32.13");
  seen.components[0].instances[1].version = v("v1.32.12");
  const Decision begun = decide(Policy(), seen);
  ASSERT_TRUE(begun.status.upgrade);
  seen.status = begun.status;
  const Decision goes_on = decide(Policy(), seen);
  ASSERT_TRUE(goes_on.status.upgrade);
  EXPECT_FALSE(goes_on.status.upgrade->back);
  EXPECT_EQ(goes_on.step.instance.name, "kube-apiserver-2");
}

TEST(AutomaticUpgrade, TakesTheNewestThatMayBe) {
  const struct {
    const char* name;
    std::function<void(Observation&)> change;
    const char* target;
  } cases[] = {
      {"not unless asked for", [](auto& s) { s.spec.automatic = false; }, ""},
      {"the newest that skips nothing", [](auto&) {}, "v1.33.2"},
      {"not before its time", [](auto& s) { s.releases.at(v("v1.33.2")).appeared = s.now - 1h; }, "v1.32.14"},
      {"only of its channel",
       [](auto& s) {
    s.spec.channel = "stable";
    s.releases.at(v("v1.32.14")).channel = "stable";
  }, "v1.32.14"},
      {"outside its window", [](auto& s) { s.spec.window = Window{2h, 4h}; }, ""},
      {"within it, over midnight", [](auto& s) { s.spec.window = Window{23h, 4h}; }, "v1.33.2"},
      {"none that failed here",
       [](auto& s) {
    HistoryEntry bad;
    bad.version = "v1.33.2";
    bad.state = "RolledBack";
    s.status.history = {bad};
  }, "v1.32.14"},
      {"paused", [](auto& s) { s.spec.paused = true; }, ""},
  };
  for (const auto& each : cases) {
    Observation seen = cluster();  // at midnight
    seen.spec.desired = v("v1.32.13");
    seen.spec.automatic = true;
    each.change(seen);
    const auto target = decide(Policy(), seen).request;
    EXPECT_EQ(target ? target->text() : "", each.target) << each.name;
  }
}

TEST(UpgradeDecision, TriesAFailedReleaseAgainOnlyWhenAskedAnew) {
  Observation seen = cluster();
  FailedRelease failed;
  failed.version = v("v1.33.2");
  failed.generation = 2;
  seen.status.failed = failed;
  seen.status.failure = "bad";
  EXPECT_FALSE(decide(Policy(), seen).status.upgrade);
  EXPECT_EQ(decide(Policy(), seen).status.failure, "bad");
  seen.spec.desired = v("v1.32.14");
  EXPECT_TRUE(decide(Policy(), seen).status.upgrade);
  EXPECT_EQ(decide(Policy(), seen).status.failure, "");
  seen.spec.desired = v("v1.33.2");
  seen.spec.force = true;
  EXPECT_FALSE(decide(Policy(), seen).status.upgrade) << "that it was forced is why it ran";
  seen.generation = 3;
  EXPECT_TRUE(decide(Policy(), seen).status.upgrade);
}

TEST(Decision, GivesUpAnApiServerThatCostsAnEarlierComponentItsNode) {
  for (const bool is_the_cause : {true, false}) {
    Observation seen = under_way(1);
    seen.components.insert(seen.components.begin(), component("version-operator", "v1.33.2", 2));
    for (auto& [version, release] : seen.releases) release.images["version-operator"] = "skidpad:" + version.text();
    seen.status.upgrade->exchanged = 2;
    for (Instance* on_the_node : {&seen.components[0].instances[0], &seen.components[1].instances[0]}) {
      on_the_node->serves = false;
      on_the_node->lost = true;
    }
    seen.components[1].instances[0].locks_kubelet_out = is_the_cause;
    seen.unchanged_for = Policy().progress_deadline;
    EXPECT_EQ(decide(Policy(), seen).status.upgrade->back, is_the_cause);
  }
}

}  // namespace
}  // namespace skidpad::controllers::version_operator
