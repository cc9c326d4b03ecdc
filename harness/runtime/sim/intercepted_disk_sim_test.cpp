#include "harness/runtime/sim/intercepted_disk.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/http/call_interceptor.hpp"

namespace skidpad::runtime::sim {
namespace {

/// Gives the write of /tmp/second a course, and kills whom it interrupts.
struct AtSecondFile final : CallInterceptor {
  explicit AtSecondFile(CallFate::Course course) : course(course) {}
  CallFate fate_of(Runtime&, const HttpRequest&, const PromiseBase&) override { return {}; }
  bool minds_files_of(std::string_view program) const override { return program == "writer"; }
  CallFate fate_of(Runtime& caller, FileCall, const std::string& path) override {
    if (path != "/tmp/second") return {};
    if (course != CallFate::Course::interrupted) return {.course = course};
    return {.course = course, .ended = [&process = static_cast<SimProcess&>(caller)](bool) {
      process.signal(Signal::stop);
      process.signal(Signal::kill);
    }};
  }
  CallFate::Course course;
};

/// Exits with the number of its errors.
Task<int> write_three_files(Runtime& runtime, std::vector<std::string>) {
  int errors = 0;
  for (const char* path : {"/tmp/first", "/tmp/second", "/tmp/third"}) errors += runtime.disk().write_atomically(path, "text") ? 0 : 1;
  co_return errors;
}

TEST(InterceptedDisk, GivesACallItsCourseAndLetsNobodyWriteAfterHisEnd) {
  using enum CallFate::Course;
  const struct {
    const char* program;
    CallFate::Course course;
    std::vector<std::string> files;
    int exit_code;
  } cases[] = {{"writer", usual, {"first", "second", "third"}, 0},
               {"writer", rejected, {"first", "third"}, 1},
               {"writer", answer_lost, {"first", "second", "third"}, 1},
               {"writer", interrupted, {"first", "second"}, 137},
               {"bystander", rejected, {"first", "second", "third"}, 0}};
  for (const auto& [program, course, files, exit_code] : cases) {
    AtSecondFile interceptor(course);
    std::optional<int> ended_with;
    World world({});
    world.call_interceptor = &interceptor;
    world.on_exit = [&ended_with](Machine&, SimProcess& process, const std::string&) { ended_with = process.exit_status().value().code; };
    world.register_program(program, write_three_files);
    Machine& machine = world.add_machine({.name = "a", .address = "10.0.0.1"});
    ProcessSpec spec;
    spec.executable = program;
    ASSERT_TRUE(machine.start(spec));
    world.run_until(world.now() + std::chrono::seconds(1));
    EXPECT_EQ(machine.disk().list("/tmp").value(), files);
    EXPECT_EQ(ended_with, exit_code);
  }
}

}  // namespace
}  // namespace skidpad::runtime::sim
