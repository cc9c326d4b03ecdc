#include "harness/fault/shortage_fault.hpp"

#include "harness/fault/shared_states.hpp"

namespace skidpad::fault {
namespace {

using namespace std::chrono_literals;

/// Using up the memory takes some seconds.
constexpr Duration felt_within = 30s;
constexpr Duration shortage_look_interval = 500ms;

class ShortageFault final : public Fault {
 public:
  ShortageFault(Scene scene, client::machines::Shortage shortage, std::vector<TargetMachine> targets)
      : scene_(scene), states_(scene), shortage_(std::move(shortage)), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      auto begun = co_await states_.begin(state_of(target), scene_.driver.machines().set_shortage(target.name, shortage_, true),
                                          SharedStates::Again::left_out);
      if (!begun) co_return begun.error();
    }
    co_return runtime::success();
  }

  std::string without_effect() const override { return states_.without_effect(); }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    Result<void> healed = runtime::success();
    for (const TargetMachine& target : targets_) {
      auto ended = co_await states_.end(state_of(target), scene_.driver.machines().set_shortage(target.name, shortage_, false));
      const bool gone = !ended && ended.error().code == runtime::ErrorCode::not_found;
      if (!ended && !gone && healed) healed = ended.error();
    }
    co_return healed;
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "a look at the machine";
    confirmation.independent = true;
    const runtime::Instant due = scene_.driver.runtime().now() + felt_within;
    for (;;) {
      confirmation.confirmed = true;
      confirmation.evidence.clear();
      for (const TargetMachine& target : targets_) {
        auto seen = co_await scene_.driver.machines().look_at_shortage(target.name, shortage_);
        confirmation.confirmed = confirmation.confirmed && seen && seen.value().felt;
        confirmation.evidence +=
            (confirmation.evidence.empty() ? "" : "; ") + target.name + ": " + (seen ? seen.value().evidence : seen.error().message);
      }
      if (confirmation.confirmed || scene_.driver.runtime().now() >= due) co_return confirmation;
      co_await scene_.driver.runtime().sleep_for(shortage_look_interval);
    }
  }

 private:
  std::string state_of(const TargetMachine& target) const {
    return target.name + " is short of " + std::string(client::machines::word_of(shortage_.of));
  }

  Scene scene_;
  SharedStates states_;
  client::machines::Shortage shortage_;
  std::vector<TargetMachine> targets_;
};

}  // namespace

std::unique_ptr<Fault> make_shortage_fault(Scene scene, client::machines::Shortage shortage, std::vector<TargetMachine> targets) {
  return std::make_unique<ShortageFault>(scene, std::move(shortage), std::move(targets));
}

}  // namespace skidpad::fault
