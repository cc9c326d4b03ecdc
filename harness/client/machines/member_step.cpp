#include "harness/client/machines/member_step.hpp"

#include <utility>

namespace skidpad::client::machines {

namespace {
constexpr std::pair<MemberStep, std::string_view> step_words[] = {{MemberStep::lose, "lose"}, {MemberStep::reset, "reset"},
                                                                  {MemberStep::join, "join"}, {MemberStep::settle, "settle"},
                                                                  {MemberStep::keep, "keep"}, {MemberStep::give_back, "give_back"}};
}

std::string_view word_of(MemberStep step) {
  for (const auto& [value, word] : step_words) {
    if (value == step) return word;
  }
  return "";
}

std::optional<MemberStep> member_step_of(std::string_view text) {
  for (const auto& [value, word] : step_words) {
    if (word == text) return value;
  }
  return std::nullopt;
}

}  // namespace skidpad::client::machines
