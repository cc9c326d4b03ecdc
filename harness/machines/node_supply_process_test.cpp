// The commands under `machines` are scripts here, and a machine is a file.
#include "harness/machines/node_supply.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>

#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::machines {
namespace {

class NodeSupplyTest : public ::testing::Test {
 protected:
  NodeSupplyTest() {
    std::filesystem::create_directories(folder_);
    options_.kubeconfig = folder_ + "/kubeconfig";
    EXPECT_TRUE(runtime_.disk().write(options_.kubeconfig, "only-this"));
    options_.machines.create = command(R"(echo "$2" $(cat "$KUBECONFIG") >"$1"; printf 'address: 10.0.0.9\r\nssh: {host: new}\r\n')");
    options_.machines.remove = command(R"(test -s "$KUBECONFIG" && rm -f "$1")");
  }
  ~NodeSupplyTest() override {
    EXPECT_TRUE(done(guardian_.take_back()));
    std::filesystem::remove_all(folder_);
  }

  std::vector<std::string> command(const std::string& script) const { return {"/bin/sh", "-c", "cd \"$0\"; " + script, folder_}; }
  bool exists(const std::string& machine) const { return std::filesystem::exists(folder_ + "/" + machine); }
  template <class T>
  T done(Task<T> task) {
    return runtime_.run_until_complete(std::move(task));
  }
  void end_run() {
    done(supply_.finish());
    ASSERT_TRUE(done(guardian_.take_back()));
  }
  static InventoryNode old_worker(const std::string& name) { return {.name = name, .address = "10.0.0.1", .roles = {"worker"}}; }
  std::vector<std::string> names_now(const std::optional<std::map<std::string, std::string>>& in_cluster = std::nullopt) {
    std::vector<std::string> names;
    for (const InventoryNode& node : MachineLedger(runtime_.disk(), options_.state_directory).updated({old_worker("old")}, in_cluster)) {
      names.push_back(node.name);
    }
    return names;
  }

  const std::string folder_ = ::testing::TempDir() + "node supply " + std::to_string(::getpid());
  runtime::RealRuntime runtime_;
  NodeBackendOptions options_{.state_directory = folder_ + "/state"};
  std::unique_ptr<NodeAccess> host_ = make_host_access(runtime_, "this host");
  NodeGuardian guardian_{runtime_, *host_, options_, {folder_ + "/host/run", folder_ + "/host/kept"}, folder_ + "/undo"};
  NodeSupply supply_{runtime_, *host_, guardian_, options_};
};

TEST_F(NodeSupplyTest, KeepsAReplacementAndTellsTheNextRunOfIt) {
  ASSERT_TRUE(done(supply_.remove(old_worker("old"))));
  const auto node = done(supply_.create("new", "control-plane"));
  ASSERT_TRUE(node) << node.error().message;
  EXPECT_EQ(node.value().address, "10.0.0.9");
  EXPECT_EQ(node.value().roles, (std::vector<std::string>{"control_plane", "etcd"}));
  end_run();
  EXPECT_EQ(runtime_.disk().read(folder_ + "/new").value(), "control-plane only-this\n");
  EXPECT_EQ(names_now(), std::vector<std::string>{"new"});
  EXPECT_EQ(names_now(std::map<std::string, std::string>{{"old", "10.0.0.1"}}), std::vector<std::string>{"old"})
      << "the owner has put the cluster back";
  EXPECT_EQ(names_now().front(), "old") << "and `clean` looks at it again";
}

TEST_F(NodeSupplyTest, DeletesAMachineThatNeverJoined) {
  options_.machines.join = command("exit 1");
  ASSERT_TRUE(done(supply_.create("new", "worker")));
  EXPECT_TRUE(exists("new"));
  std::filesystem::remove(options_.kubeconfig);  // as after a kill
  end_run();
  EXPECT_FALSE(exists("new"));
  EXPECT_EQ(names_now(), std::vector<std::string>{"old"});
}

TEST_F(NodeSupplyTest, DeletesAMachineWhoseCreationFailsOrPrintsNoNode) {
  for (const auto& [end, told] : {std::pair("echo no quota >&2; exit 1", "no quota"), std::pair("echo done", "expected YAML or JSON"),
                                  std::pair("echo 'ssh: {host: new}'", "node.address")}) {
    options_.machines.create = command(std::string("touch \"$1\"; ") + end);
    const auto node = done(supply_.create("new", "worker"));
    ASSERT_FALSE(node);
    EXPECT_NE(node.error().message.find(told), std::string::npos) << node.error().message;
    EXPECT_FALSE(exists("new"));
  }
}

TEST_F(NodeSupplyTest, LeavesAMachineAloneThatHadTheNameAlready) {
  options_.machines.create = command("touch theirs; exit 17");
  EXPECT_FALSE(done(supply_.create("theirs", "worker")));
  end_run();
  EXPECT_TRUE(exists("theirs"));
}

TEST_F(NodeSupplyTest, DeletesNoMoreOfTheOwnersMachinesThanAllowed) {
  options_.machines.join = command("sleep 600");
  EXPECT_TRUE(done(supply_.remove(old_worker("first"))));
  const auto second = done(supply_.remove(old_worker("second")));
  ASSERT_FALSE(second);
  EXPECT_EQ(second.error().code, runtime::ErrorCode::forbidden);
  EXPECT_TRUE(done(supply_.remove(done(supply_.create("new", "worker")).value())))
      << "the run's own do not count, and their join is not awaited";
  EXPECT_FALSE(exists("new"));
}

}  // namespace
}  // namespace skidpad::machines
