// Clusters that are there already, as a user meets them: discovered, refused for a reason, broken, and left as they were.
#include <gtest/gtest.h>

#include "harness/cli/existing/adopt_command.hpp"
#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::testing {
namespace {

const std::string kubeconfig_text = R"(current-context: admin@lab
contexts: [{name: admin@lab, context: {cluster: lab, user: admin}}]
clusters: [{name: lab, cluster: {server: "https://127.0.0.1:1"}}]
users: [{name: admin, user: {exec: {apiVersion: client.authentication.k8s.io/v1, command: ./login}}}]
)";

const std::string inventory_head = "cluster: lab\nuid: u-1\nkubeconfig: kubeconfig\ncontext: admin@lab\n";
const std::string inventory_nodes = "nodes:\n  - name: a\n    address: 127.0.0.1\n    roles: [worker]\n    ssh: {host: 127.0.0.1}\n";

struct BadInput {
  const char* name;
  std::string inventory;
  std::vector<std::string> flags;
  const char* error;  ///< a part of it
};

TEST(Adoption, RefusesBadInputWithOneErrorAndCode64) {
  const Scratch scratch;
  scratch.write("kubeconfig", kubeconfig_text);
  fs::permissions(scratch.write("login", "#!/bin/sh\necho 'the session has expired' >&2\nexit 3\n"), fs::perms::owner_all);
  const BadInput cases[] = {
      {"no inventory", "", {}, "--inventory: is missing"},
      {"an empty one", "# later\n", {}, "lab.yaml:1:1: document: is empty; expected a file that `skidpad discover` wrote"},
      {"an unknown field", inventory_head + "colour: red\n" + inventory_nodes, {}, "lab.yaml:5:9: colour: expected one of the fields"},
      {"a port that is none",
       inventory_head + "nodes:\n  - name: a\n    address: 127.0.0.1\n    roles: [worker]\n    ssh: {host: a, port: 0}\n",
       {},
       "lab.yaml:9:26: nodes[0].ssh.port: expected a whole number"},
      {"a cluster that is not allowed", inventory_head + inventory_nodes, {}, "--allow-cluster=lab"},
      {"another one that is", inventory_head + inventory_nodes, {"--allow-cluster=lab2"}, "not lab2"},
      {"credentials that have expired",
       "\xEF\xBB\xBF" + inventory_head + inventory_nodes,
       {"--allow-cluster=lab"},
       "login ended with code 3: the session has expired"},
      {"a context that is not there",
       "cluster: lab\nuid: u-1\nkubeconfig: kubeconfig\ncontext: gone\n" + inventory_nodes,
       {"--allow-cluster=lab"},
       "\"gone\" does not exist; expected admin@lab"},
      {"a context that looks like production",
       "cluster: lab\nuid: u-1\nkubeconfig: kubeconfig\ncontext: eks-prod\n" + inventory_nodes,
       {"--allow-cluster=lab"},
       "looks like production"},
      {"timers of our own", inventory_head + inventory_nodes, {"--allow-cluster=lab", "--profile=fast"}, "--profile"},
  };
  for (const BadInput& one : cases) {
    std::vector<std::string> command{"run", "kubelet-crash", "--driver=remote", "--out=" + scratch.path("run")};
    if (!one.inventory.empty()) command.push_back("--inventory=" + scratch.write("lab.yaml", one.inventory));
    command.insert(command.end(), one.flags.begin(), one.flags.end());
    const Outcome refused = run_skidpad(scratch, command);
    EXPECT_EQ(refused.code, 64) << one.name << ": " << refused.error;
    EXPECT_NE(refused.error.find(one.error), std::string::npos) << one.name << ": " << refused.error;
    EXPECT_EQ(line_count(refused.error), 1u) << one.name << ": " << refused.error;
    EXPECT_FALSE(fs::exists(scratch.path("run"))) << one.name;
  }
}

TEST(Adoption, SaysHowToInstallWhatKindNeeds) {
  const Scratch scratch;
  CommandOptions bare;
  bare.environment["PATH"] = scratch.path("bin");
  fs::create_directory(scratch.path("bin"));
  const Outcome no_engine = run_skidpad(scratch, {"run", "kubelet-crash", "--driver=kind", "--out=" + scratch.path("run")}, bare);
  EXPECT_EQ(no_engine.code, 64) << no_engine.error;
  EXPECT_NE(no_engine.error.find("apt-get install docker.io"), std::string::npos) << no_engine.error;
  fs::permissions(scratch.write("bin/docker", "#!/bin/sh\n"), fs::perms::owner_all);
  const Outcome no_kind = run_skidpad(scratch, {"run", "kubelet-crash", "--driver=kind", "--out=" + scratch.path("run")}, bare);
  EXPECT_EQ(no_kind.code, 64) << no_kind.error;
  EXPECT_NE(no_kind.error.find("go install sigs.k8s.io/kind"), std::string::npos) << no_kind.error;
}

/// Goal: nobody waits minutes for a cluster that the scenario could not run on. Method: programs that only write down how they are called.
TEST(Adoption, SaysWhatDoesNotApplyBeforeKindMakesACluster) {
  const Scratch scratch;
  const std::string calls = scratch.write("calls", "");
  CommandOptions tools;
  tools.environment["PATH"] = scratch.path("bin") + ":/usr/bin:/bin";
  const auto put_tool = [&](const std::string& name, const std::string& end) {
    fs::permissions(scratch.write("bin/" + name, "#!/bin/sh\necho " + name + " \"$@\" >>" + calls + "\n" + end), fs::perms::owner_all);
  };
  fs::create_directory(scratch.path("bin"));
  put_tool("kind", "case $1 in create) echo no room; exit 1;; esac\n");
  put_tool("docker", "exit 1\n");
  const auto run = [&](const std::string& scenario) {
    return run_skidpad(scratch, {"run", scenario, "--driver=kind", "--out=" + scratch.path("run")}, tools);
  };
  const Outcome loss = run("worker-clock-jump");
  EXPECT_EQ(loss.code, 3) << loss.error;
  EXPECT_NE(loss.out.find("clock_jump cannot be made by driver kind"), std::string::npos) << loss.out << loss.error;
  EXPECT_EQ(read_text(calls).find("kind create"), std::string::npos) << read_text(calls);

  put_tool("docker", "");
  const Outcome made = run("kubelet-crash");
  EXPECT_NE(made.error.find("no room"), std::string::npos) << made.error;
  EXPECT_NE(read_text(calls).find("kind create cluster"), std::string::npos) << read_text(calls);
}

TEST(Adoption, KeepsTheSpareWorkersOfAnEtcdClusterOnKind) {
  const Scratch scratch;
  const auto plan_with = [&scratch](const std::string& workers) {
    const std::string file = scratch.write("spare.yaml", "topology: {etcd: 1, control_plane: 1, workers: " + workers + "}\n" +
                                                             "controllers: {etcd_operator: {size: 3}}\n"
                                                             "faults: [{kind: reinstall_machine, target: managed_etcd_follower}]\n");
    const Outcome planned = run_skidpad(scratch, {"run", file, "--driver=kind", "--dry-run"});
    return planned.out + planned.error;
  };
  EXPECT_THAT(plan_with("4"), ::testing::HasSubstr("1 control plane, 4 workers"));
  EXPECT_THAT(plan_with("3"), ::testing::HasSubstr("3 control plane, 3 workers")) << "the nodes that scenarios share";
}

TEST(Adoption, ChecksTheEngineBeforeKindCreatesAnythingAndKeepsTheLogsOfAFailure) {
  const Scratch scratch;
  const std::string calls = scratch.write("calls", "");
  CommandOptions tools;
  tools.environment["PATH"] = scratch.path("bin") + ":/usr/bin:/bin";
  fs::create_directory(scratch.path("bin"));
  const auto put_docker = [&](const std::string& cases) {
    fs::permissions(scratch.write("bin/docker", "#!/bin/sh\ncase $1 in -v) echo Docker version;; " + cases + " esac\n"),
                    fs::perms::owner_all);
  };
  fs::permissions(scratch.write("bin/kind", "#!/bin/sh\necho \"$@\" >>" + calls +
                                                "\ncase $1 in create) exit 1;; export) mkdir -p $3 && echo why >$3/kubelet.log;; esac\n"),
                  fs::perms::owner_all);
  const auto run = [&] { return run_skidpad(scratch, {"run", "node-loss", "--driver=kind", "--out=" + scratch.path("run")}, tools); };

  put_docker("ps) echo permission denied on the socket; exit 1;;");
  const Outcome denied = run();
  EXPECT_EQ(denied.code, 64);
  EXPECT_THAT(denied.error, ::testing::HasSubstr("does not answer: permission denied on the socket; fix: "));
  EXPECT_THAT(run_skidpad(scratch, {"doctor"}, tools).out, ::testing::HasSubstr("driver kind: unavailable"));

  put_docker("info) echo '[name=seccomp name=rootless] Ubuntu';;");
  const Outcome rootless = run();
  EXPECT_EQ(rootless.code, 3);
  EXPECT_THAT(rootless.out, ::testing::HasSubstr("docker is rootless, so this host cannot reach the nodes' addresses"));
  EXPECT_EQ(read_text(calls), "");

  put_docker("");
  EXPECT_THAT(run().error, ::testing::HasSubstr("the nodes' logs are in " + scratch.path("state/kind-logs")));
  EXPECT_EQ(read_text(scratch.path("state/kind-logs/kubelet.log")), "why\n");
  EXPECT_THAT(read_text(calls), ::testing::ContainsRegex("create cluster.* --retain.*\nexport logs.*\ndelete cluster"));
}

TEST(Adoption, PutsAnImageOfPodmanOnTheNodesAsAnArchive) {
  const Scratch scratch;
  const std::string calls = scratch.write("calls", "");
  CommandOptions tools;
  tools.environment["PATH"] = scratch.path("bin") + ":/usr/bin:/bin";
  fs::create_directory(scratch.path("bin"));
  // As the package podman-docker has it.
  fs::permissions(scratch.write("bin/docker", "#!/bin/sh\necho podman version 4.3.1\n"), fs::perms::owner_all);
  fs::permissions(
      scratch.write("bin/podman",
                    "#!/bin/sh\n[ $1 != ps ] || { case $* in *role=worker*) echo node; esac; exit; }\necho podman \"$1\" \"$5\" >>" +
                        calls + "\n[ $1 != image ] || echo localhost/skidpad:0.1.0\n[ $1 != save ] || touch \"$3\"\n"),
      fs::perms::owner_all);
  fs::permissions(scratch.write("bin/kind", "#!/bin/sh\n[ $1 != get ] || echo mine\necho kind \"$1 $2\" >>" + calls + "\n"),
                  fs::perms::owner_all);
  const Outcome run = run_skidpad(
      scratch, {"run", "--driver=kind", "--cluster=mine", "--workload-image=skidpad:0.1.0", "--out=" + scratch.path("run")}, tools);
  EXPECT_EQ(run.code, 2) << "there is no kubeconfig: " << run.error;
  EXPECT_THAT(read_text(calls),
              ::testing::MatchesRegex("kind get clusters\npodman image skidpad:0.1.0\npodman save \n(podman exec "
                                      "[^\n]*snapshotter[^\n]*\npodman exec --namespace=k8s.io\n){2}kind export kubeconfig\n"));
}

TEST(Adoption, RemovesTheClusterThatKindIsJustMakingWhenItIsStoppedOrKilled) {
  for (const int signal : {SIGKILL, SIGINT}) {
    const Scratch scratch;
    const std::string calls = scratch.write("calls", "");
    CommandOptions tools;
    tools.environment["PATH"] = scratch.path("bin") + ":/usr/bin:/bin";
    fs::create_directory(scratch.path("bin"));
    fs::permissions(scratch.write("bin/sleep", "#!/bin/sh\n"), fs::perms::owner_all);
    fs::permissions(
        scratch.write("bin/docker", "#!/bin/sh\ncase $1 in -v) echo Docker version;; network) echo network $2 >>" + calls + ";; esac\n"),
        fs::perms::owner_all);
    fs::permissions(scratch.write("bin/kind", "#!/bin/sh\necho kind $1 >>" + calls + "\n[ $1 != create ] || exec /bin/sleep 60\n"),
                    fs::perms::owner_all);
    const auto comes = [&calls](const std::string& text) {
      const auto due = std::chrono::steady_clock::now() + 20s;
      while (!read_text(calls).ends_with(text) && std::chrono::steady_clock::now() < due) std::this_thread::sleep_for(20ms);
      return read_text(calls).ends_with(text);
    };
    Command run(scratch, {skidpad, "run", "--driver=kind", "--out=" + scratch.path("run")}, tools);
    ASSERT_TRUE(comes("network create\nkind create\n")) << read_text(calls);
    run.signal(signal);
    EXPECT_EQ(run.wait(20s).code, 128 + signal);
    EXPECT_TRUE(comes("kind create\nkind delete\nnetwork rm\nkind delete\nnetwork rm\n")) << read_text(calls);
  }
}

TEST(Adoption, CleansOneClusterAndLeavesTheRunsOfAnotherAlone) {
  const Scratch scratch;
  CommandOptions tools;
  tools.environment["PATH"] = scratch.path("bin") + ":/usr/bin:/bin";
  fs::create_directory(scratch.path("bin"));
  fs::permissions(scratch.write("bin/docker", "#!/bin/sh\n"), fs::perms::owner_all);  // a node on which nothing is
  const std::string inventory = inventory_head + "nodes:\n  - {name: a, address: 127.0.0.1, roles: [worker], container: {name: a}}\n";
  Installation installation;
  installation.state_directory = scratch.path("state");
  const std::string run = undo_directory(installation, "u-2") + "/nodes/run-1/undo/node-b";
  const std::string former = scratch.path("state/adopted/nodes/run-0/undo/a");  // as earlier versions wrote it for all clusters
  for (const std::string& undo : {run, former}) fs::create_directories(undo);
  const Outcome cleaned = run_skidpad(scratch, {"clean", "--inventory=" + scratch.write("lab.yaml", inventory)}, tools);
  EXPECT_NE(cleaned.out.find("nothing was left on the nodes"), std::string::npos) << cleaned.out << cleaned.error;
  EXPECT_TRUE(fs::exists(run));
  EXPECT_FALSE(fs::exists(former));
}

std::string names_of(const Scratch& scratch, const std::string& kubeconfig, const std::string& what) {
  return Command(scratch, {"kubectl", "--kubeconfig=" + kubeconfig, "get", what, "-A", "-o", "name"}).wait(30s).out;
}

TEST(Adoption, JudgesTheLossOfAWorkerThatNobodyReplacesAndGivesItsPowerBack) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  ASSERT_EQ(run_skidpad(scratch, {"up", "--workers=2", "--no-healer", "--profile=eased"}, {}, 120s).code, 0);
  const std::string kubeconfig = scratch.path("state/default/kubeconfig");
  const std::string inventory = scratch.path("mine.yaml");
  EXPECT_EQ(run_skidpad(scratch, {"discover", "--kubeconfig=" + kubeconfig, "--name=mine", "--out=" + inventory}).out, "");
  EXPECT_EQ(run_skidpad(scratch, {"validate", inventory}).error, "");
  std::string scenario = read_text(SKIDPAD_SOURCE_DIR "/scenarios/conformance/node-loss.yaml");
  scenario.insert(scenario.find("  - name: api\n"),
                  "  - {name: inside, kind: http, service: web, from: pod, interval: 250ms, timeout: 1s}\n");
  const std::string nodes = names_of(scratch, kubeconfig, "nodes");
  const Outcome lost = run_skidpad(scratch,
                                   {"run", scratch.write("node-loss.yaml", scenario), "--driver=remote", "--inventory=" + inventory,
                                    "--allow-cluster=mine", "--out=" + scratch.path("run")},
                                   {}, 200s);
  EXPECT_EQ(lost.code, 0) << lost.error << lost.out;
  EXPECT_NE(lost.error.find("left out: no machine is destroyed"), std::string::npos) << lost.error;
  EXPECT_NE(lost.error.find("nodes 4/5  pods 11/11"), std::string::npos) << lost.error;
  EXPECT_EQ(Command(scratch, {"kubectl", "--kubeconfig=" + kubeconfig, "wait", "--for=condition=Ready", "nodes", "--all", "--timeout=60s"})
                .wait(70s)
                .code,
            0);
  EXPECT_EQ(names_of(scratch, kubeconfig, "nodes"), nodes);
  run_skidpad(scratch, {"down"});
}

/// Goal: a cluster that is there is broken by the same scenario, judged, and left with everything that was in it.
TEST(Adoption, BreaksAClusterThatIsThereAndLeavesItAsItWas) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  const Outcome up = run_skidpad(scratch, {"up", "--topology=standalone", "--workers=0", "--no-healer"}, {}, 120s);
  ASSERT_EQ(up.code, 0) << up.error;
  const std::string kubeconfig = scratch.path("state/default/kubeconfig");
  const Outcome found = run_skidpad(scratch, {"discover", "--kubeconfig=" + kubeconfig, "--name=mine"});
  ASSERT_EQ(found.code, 0) << found.error;
  const std::string inventory = scratch.write("mine.yaml", found.out);
  const std::string before = names_of(scratch, kubeconfig, "namespaces,deployments,configmaps");
  const std::vector<std::string> run{
      "run", "kubelet-crash", "--driver=remote", "--inventory=" + inventory, "--allow-cluster=mine", "--out=" + scratch.path("run")};

  // Who may look at nodes and pods but not at Leases learns so at once, in a dry run, too.
  const auto kubectl = [&](std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"kubectl", "--kubeconfig=" + kubeconfig});
    return Command(scratch, std::move(arguments)).wait(30s).out;
  };
  kubectl({"create", "serviceaccount", "looker"});
  kubectl({"create", "clusterrole", "looker", "--verb=get,list,watch", "--resource=namespaces,nodes,pods,events"});
  kubectl({"create", "clusterrolebinding", "looker", "--clusterrole=looker", "--serviceaccount=default:looker"});
  // Debian 12's kubectl has no `create token`, and crashes in `config set-credentials`.
  const std::string request =
      scratch.write("token.json", R"({"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": {}})");
  const std::string granted = kubectl({"create", "--raw=/api/v1/namespaces/default/serviceaccounts/looker/token", "-f", request});
  Json with_token = Json::parse(read_text(kubeconfig));
  with_token["users"][0]["user"] = {{"token", runtime::text_at(Json::parse(granted), {"status", "token"})}};
  const std::string looker = scratch.write("looker.conf", with_token.dump());
  std::string of_looker = found.out;
  of_looker.replace(of_looker.find(kubeconfig), kubeconfig.size(), looker);
  const Outcome blind = run_skidpad(
      scratch, {"run", "--driver=remote", "--inventory=" + scratch.write("looker.yaml", of_looker), "--allow-cluster=mine", "--dry-run"});
  EXPECT_EQ(blind.code, 64) << blind.error << blind.out;
  EXPECT_NE(blind.error.find("cannot list resource \"leases\""), std::string::npos) << blind.error;

  // A run that goes on is not disturbed, and what a killed one left is taken away first.
  const auto leave = [&](const std::string& process) {
    char host[256] = {};
    ::gethostname(host, sizeof host - 1);
    const std::string left =
        "apiVersion: v1\nkind: Namespace\nmetadata: {name: skidpad-left, labels: {skidpad.dev/run: \"true\"}, annotations: "
        "{skidpad.dev/owner: \"" +
        std::string(host) + "/" + process + "\"}}\n";
    EXPECT_EQ(Command(scratch, {"kubectl", "--kubeconfig=" + kubeconfig, "apply", "-f", scratch.write("left.yaml", left)}).wait(30s).code,
              0);
  };
  leave(std::to_string(::getpid()));
  const Outcome second = run_skidpad(scratch, run);
  EXPECT_EQ(second.code, 64) << second.error;
  EXPECT_NE(second.error.find("another run is in progress there (process " + std::to_string(::getpid())), std::string::npos)
      << second.error;
  leave("4194305");
  const Outcome ran = run_skidpad(scratch, run, {}, 400s);
  EXPECT_NE(ran.error.find("a killed run had left the namespace skidpad-left"), std::string::npos) << ran.error;
  EXPECT_EQ(ran.code, 0) << ran.error << ran.out;
  EXPECT_NE(ran.out.find("driver remote"), std::string::npos) << ran.out;
  EXPECT_EQ(names_of(scratch, kubeconfig, "namespaces,deployments,configmaps"), before);
  EXPECT_EQ(run_skidpad(scratch, {"status"}).code, 0);

  // Where two scenarios in a row cannot begin, as so many pods are not Ready in no time, the third is not tried, and the same command tries
  // all three again.
  std::vector<std::string> hasty{"run", "--driver=remote", "--inventory=" + inventory, "--allow-cluster=mine",
                                 "--out=" + scratch.path("hasty")};
  for (const std::string name : {"third", "first", "second"}) {  // in this order, but the third takes longest
    std::string text = read_text(SKIDPAD_SOURCE_DIR "/scenarios/conformance/kubelet-crash.yaml");
    const std::pair<std::string, std::string> changes[] = {{"name: kubelet-crash", "name: " + name},
                                                           {"hold: \"5s\"", "hold: \"1ms\""},
                                                           {"within: \"2m\"", "within: \"2ms\""},
                                                           {"replicas: 6", "replicas: 60"},
                                                           {"at: \"2s\"", name == "third" ? "at: \"20s\"" : "at: \"2s\""}};
    for (const auto& [old, other] : changes) text.replace(text.find(old), old.size(), other);
    hasty.push_back(scratch.write(name + ".yaml", text));
  }
  hasty.emplace_back("upgrade");
  for (int time = 0; time < 2; ++time) {
    const Outcome in_vain = run_skidpad(scratch, hasty, {}, 100s);
    EXPECT_EQ(in_vain.code, 2) << in_vain.error;
    EXPECT_NE(in_vain.error.find("second and the scenario before it could not begin"), std::string::npos) << in_vain.error;
    EXPECT_EQ(in_vain.error.find("third: driver"), std::string::npos) << in_vain.error;
    EXPECT_NE(in_vain.error.find("scenarios to run: 3\n"), std::string::npos)
        << "and who does not apply is known before: " << in_vain.error;
  }

  // Its owner upgrades it in a way of his own.
  const std::string with_upgrade = scratch.write("upgrade.yaml", found.out + "upgrade: [" + skidpad + ", upgrade, --to, v1.33.13]\n");
  const Outcome upgraded = run_skidpad(scratch,
                                       {"run", "upgraded-by-its-owner", "--verbose", "--driver=remote", "--inventory=" + with_upgrade,
                                        "--allow-cluster=mine", "--out=" + scratch.path("upgraded")},
                                       {}, 400s);
  EXPECT_EQ(upgraded.code, 0) << upgraded.error << upgraded.out;
  EXPECT_NE(upgraded.out.find("PASS     releases_in_order"), std::string::npos) << upgraded.out;

  // The same inventory after the cluster was made anew: another one in its place.
  EXPECT_EQ(run_skidpad(scratch, {"down"}).code, 0);
  ASSERT_EQ(run_skidpad(scratch, {"up", "--topology=standalone", "--workers=0", "--no-healer"}, {}, 120s).code, 0);
  std::vector<std::string> again = run;
  again.back() = "--out=" + scratch.path("again");
  const Outcome other = run_skidpad(scratch, again);
  EXPECT_EQ(other.code, 64) << other.error;
  EXPECT_NE(other.error.find("another cluster"), std::string::npos) << other.error;
  run_skidpad(scratch, {"down"});
}

}  // namespace
}  // namespace skidpad::cli::testing
