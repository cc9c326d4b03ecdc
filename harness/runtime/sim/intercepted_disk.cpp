#include "harness/runtime/sim/intercepted_disk.hpp"

#include "harness/runtime/http/call_interceptor.hpp"

namespace skidpad::runtime::sim {
namespace {

/// Thrown to unwind the task of a process that is about to be killed. No program catches it, as it is neither Cancelled nor a
/// std::exception.
struct Stopped {};

class InterceptedDisk final : public Disk {
 public:
  explicit InterceptedDisk(SimProcess& process) : process_(process), disk_(process.machine().disk()) {}

  Result<std::string> read(const std::string& path, std::uint64_t bytes_max) override {
    return meet(FileCall::read, path, [&] { return disk_.read(path, bytes_max); });
  }
  Result<std::string> read_from(const std::string& path, std::uint64_t offset, std::uint64_t bytes_max) override {
    return meet(FileCall::read, path, [&] { return disk_.read_from(path, offset, bytes_max); });
  }
  Result<std::vector<std::string>> list(const std::string& directory) override {
    return meet(FileCall::read, directory + "/", [&] { return disk_.list(directory); });
  }
  Result<void> write(const std::string& path, std::string_view bytes, unsigned mode) override {
    return meet(FileCall::write, path, [&] { return disk_.write(path, bytes, mode); });
  }
  Result<void> append(const std::string& path, std::string_view bytes, unsigned mode) override {
    return meet(FileCall::write, path, [&] { return disk_.append(path, bytes, mode); });
  }
  Result<void> write_atomically(const std::string& path, std::string_view bytes, unsigned mode) override {
    return meet(FileCall::write, path, [&] { return disk_.write_atomically(path, bytes, mode); });
  }
  Result<void> create_exclusively(const std::string& path, std::string_view bytes, unsigned mode) override {
    return meet(FileCall::write, path, [&] { return disk_.create_exclusively(path, bytes, mode); });
  }
  Result<void> rename(const std::string& from, const std::string& to) override {
    return meet(FileCall::rename, to, [&] { return disk_.rename(from, to); });
  }
  Result<void> remove(const std::string& path) override {
    return meet(FileCall::remove, path, [&] { return disk_.remove(path); });
  }
  Result<void> remove_recursively(const std::string& path) override {
    return meet(FileCall::remove, path, [&] { return disk_.remove_recursively(path); });
  }
  Result<void> sync(const std::string& path) override { return disk_.sync(path); }
  Result<void> make_directories(const std::string& path, unsigned mode) override { return disk_.make_directories(path, mode); }
  Result<FileStatus> status(const std::string& path) override { return disk_.status(path); }

 private:
  template <class Act>
  std::invoke_result_t<Act> meet(FileCall call, const std::string& path, const Act& act) {
    using enum CallFate::Course;
    CallInterceptor* const interceptor = process_.call_interceptor();
    if (interceptor == nullptr || !process_.alive()) return act();
    if (process_.paused()) throw Stopped();  // the caller is the task that started the stopped task
    const CallFate fate = interceptor->fate_of(process_, call, path);
    const auto trouble = [&path] { return Error(ErrorCode::io, path + ": input/output error"); };
    if (fate.course == rejected) return trouble();
    auto result = act();
    if (fate.ended) fate.ended(result.has_value());
    if (process_.paused()) throw Stopped();
    if (fate.course == answer_lost) return trouble();
    return result;
  }

  SimProcess& process_;
  Disk& disk_;
};

}  // namespace

std::unique_ptr<Disk> make_intercepted_disk(SimProcess& process) { return std::make_unique<InterceptedDisk>(process); }

}  // namespace skidpad::runtime::sim
