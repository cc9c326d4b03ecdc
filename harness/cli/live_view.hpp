/// @file live_view.hpp
/// Shows a run while it goes on: one line that changes in a terminal, plain lines elsewhere.
#pragma once

#include <string>

#include "harness/runtime/clock.hpp"
#include "harness/scenario/running/runner.hpp"
#include "harness/scenario/secrets/secret_mask.hpp"

namespace skidpad::cli {

class LiveView final : public scenario::RunObserver {
 public:
  /// @param floor  what the timers allow at best, zero if none; shown beside the time since the fault.
  /// @param secrets  must outlive it
  LiveView(runtime::Clock& clock, bool terminal, runtime::Duration floor, const scenario::SecretMask& secrets);
  ~LiveView() override;
  void phase(std::string_view name) override;
  void status(const Json& status) override;
  void first_fault_begins() override { first_fault_ = clock_.now(); }
  void note(const std::string& text) override;

 private:
  std::string elapsed() const;
  void draw();
  void clear();
  runtime::Clock& clock_;
  bool terminal_;
  runtime::Duration floor_;
  const scenario::SecretMask& secrets_;
  runtime::Instant start_;
  std::string phase_;
  std::optional<runtime::Instant> first_fault_;
  Json status_;
  std::string last_plain_;
  std::size_t width_ = 0;
};

}  // namespace skidpad::cli
