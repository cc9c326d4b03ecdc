/// @file replacement_name.hpp
/// The names of successive machines in one slot of the control plane: "control-plane-2", "control-plane-2-r1", and so on.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace skidpad::client::machines {

inline std::string replacement_name(std::string_view slot, std::int64_t generation) {
  return std::string(slot) + "-r" + std::to_string(generation);
}

/// 0 for the slot's first machine; none if the machine does not belong to the slot.
inline std::optional<std::int64_t> generation_in(std::string_view slot, std::string_view machine) {
  if (machine == slot) return 0;
  const std::string_view digits = machine.substr(machine.rfind('r') + 1);
  std::uint32_t generation = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), generation);
  if (generation == 0 || machine != replacement_name(slot, generation)) return std::nullopt;
  return generation;
}

}  // namespace skidpad::client::machines
