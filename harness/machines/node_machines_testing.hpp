/// @file node_machines_testing.hpp
/// Nodes for testing the code that reaches and breaks nodes: namespaces with a real sshd each, on a network that they share only with the
/// test.
/// Promise: they end with the test, however it ends, and cannot reach the host's network, files, clock or processes. They share the host's
/// clock, and none of their processes may set it. /var/lib, /run and /usr/local are their own small disks.
#pragma once

#include "harness/machines/node_backend.hpp"

namespace skidpad::machines::testing {

/// Why test machines cannot be created on this host; "" if they can.
std::string why_no_machines();

class TestMachines {
 public:
  /// Called node-1, node-2 ..., at 10.77.0.11, .12 ...
  explicit TestMachines(int count);
  ~TestMachines();
  TestMachines(const TestMachines&) = delete;

  std::vector<InventoryNode> inventory() const;
  /// Runs a shell command on the machine and returns what it prints, without the final newline.
  std::string on(int machine, const std::string& command) const;
  /// Lists everything that a fault or its guardian could leave on the machine. The text should be the same before and after.
  std::string traces(int machine) const;
  /// The prefix that runs a command on the machine without ssh.
  std::vector<std::string> entering(int machine) const;
  /// Commands that end all of the machine's processes and empty its /run, and that boot it again.
  std::vector<std::string> power_off(int machine) const;
  std::vector<std::string> power_on(int machine) const;
  /// Plugs or unplugs the cable between the machine and the test.
  void plug(int machine, bool plugged) const;
  /// For ssh's keys and this test's own files; removed at the end.
  const std::string& directory() const { return directory_; }

 private:
  std::string directory_;
  std::vector<int> supervisors_;  ///< process ids: their only children are the machines' first processes
  std::vector<int> machines_;
};

/// Runs a shell command here and returns what it prints.
std::string shell(const std::string& command);

}  // namespace skidpad::machines::testing
