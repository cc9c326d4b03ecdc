/// @file one_failing_call.hpp
/// Lets one request of a simulated program fail, by its number, for as long as this object lives. Meanwhile no mishap can happen.
#pragma once

#include "harness/runtime/http/call_interceptor.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::scenario {

class OneFailingCall final : private runtime::CallInterceptor {
 public:
  /// @param verb  the program's first argument
  /// @param skip  how many of its requests go through first
  OneFailingCall(runtime::sim::World& world, std::string verb, std::size_t skip);
  OneFailingCall(const OneFailingCall&) = delete;
  OneFailingCall& operator=(const OneFailingCall&) = delete;
  ~OneFailingCall();

  bool has_failed() const { return seen_ > skip_; }

 private:
  runtime::CallFate fate_of(runtime::Runtime& caller, const runtime::HttpRequest& request, const runtime::PromiseBase& awaited_by) override;
  bool minds_files_of(std::string_view /*program*/) const override { return false; }
  runtime::CallFate fate_of(runtime::Runtime& /*caller*/, runtime::FileCall /*call*/, const std::string& /*path*/) override { return {}; }

  runtime::sim::World& world_;
  runtime::CallInterceptor* const before_;
  const std::string verb_;
  const std::size_t skip_;
  std::size_t seen_ = 0;
};

}  // namespace skidpad::scenario
