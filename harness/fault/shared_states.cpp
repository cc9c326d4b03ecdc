#include "harness/fault/shared_states.hpp"

namespace skidpad::fault {

Task<Result<void>> SharedStates::begin(std::string state, Task<Result<void>> beginning, Again again) {
  const runtime::Mutex::Held held = co_await all_.lock(state);
  all_.put(state, fault_, {});
  begun_.insert(state);
  if (again == Again::left_out && is_wanted_by_others(state)) co_return runtime::success();
  co_return co_await beginning;
}

Task<Result<void>> SharedStates::end(std::string state, Task<Result<void>> ending) {
  if (!begun_.contains(state)) co_return runtime::success();
  const runtime::Mutex::Held held = co_await all_.lock(state);
  all_.remove(state, fault_);
  if (!is_wanted_by_others(state)) {
    CO_TRY(co_await std::move(ending));
  }
  begun_.erase(state);
  co_return runtime::success();
}

std::string SharedStates::without_effect() const {
  if (begun_.empty() || !std::ranges::all_of(begun_, [this](const std::string& state) { return is_wanted_by_others(state); })) return "";
  return *begun_.begin() + " already, by fault " + all_.on(*begun_.begin(), fault_).front().fault;
}

}  // namespace skidpad::fault
