/// @file nodes_fixture_testing.hpp
/// A fixture with test machines and a backend for them.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "harness/machines/node_machines_testing.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::machines::testing {

template <int MachineCount>
class NodesFixture : public ::testing::Test {
 protected:
  void SetUp() override {
    if (const std::string reason = why_no_machines(); !reason.empty()) GTEST_SKIP() << reason;
    machines_ = std::make_unique<TestMachines>(MachineCount);
    inventory_ = machines_->inventory();
    options_.run_id = "test-1";
    options_.state_directory = machines_->directory() + "/state";
  }
  void TearDown() override {
    if (backend_) EXPECT_EQ(error_of(backend_->take_back()), "");
  }

  template <class T>
  T done(Task<T> task) {
    return runtime_.run_until_complete(std::move(task));
  }
  /// "" if it succeeds.
  template <class T>
  std::string error_of(Task<Result<T>> task) {
    const Result<T> result = done(std::move(task));
    return result ? "" : result.error().message;
  }
  NodeBackend& start() {
    backend_ = make_node_backend(runtime_, inventory_, options_);
    EXPECT_EQ(error_of(backend_->prepare()), "");
    return *backend_;
  }
  NodeSnapshot inspect() {
    const Result<NodeSnapshot> snapshot = done(inspect_node(runtime_, inventory_.front(), options_));
    EXPECT_TRUE(snapshot) << snapshot.error().message;
    return snapshot ? snapshot.value() : NodeSnapshot();
  }
  /// Returns its path, which is the same on the machines.
  std::string write_program(const std::string& name, const std::string& script) const {
    std::string path = machines_->directory() + "/" + name;
    std::ofstream(path) << "#!/bin/sh\n" + script + "\n";
    std::filesystem::permissions(path, std::filesystem::perms(0755));
    return path;
  }

  std::unique_ptr<TestMachines> machines_;
  runtime::RealRuntime runtime_;
  std::vector<InventoryNode> inventory_;
  NodeBackendOptions options_;
  std::unique_ptr<NodeBackend> backend_;
};

}  // namespace skidpad::machines::testing
