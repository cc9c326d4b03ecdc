/// @file completion.hpp
/// Shell completion for `skidpad ...`, derived from the command line's definition, so new verbs, flags and words complete automatically.
/// Where the definition names no words, nothing is offered, and the shell completes file names.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace CLI {
class App;
}  // namespace CLI

namespace skidpad::cli {

/// By argument name, such as "scenario": the completions that depend on this installation.
using KnownWords = std::map<std::string, std::function<std::vector<std::string>()>>;

/// @param words  all words after the program's name; the last one is being typed, and may be empty. Bash passes "--driver=sim" as three.
std::vector<std::string> complete(const CLI::App& app, std::vector<std::string> words, const KnownWords& known);

/// The first argument of a call that asks for complete(); the words follow.
inline constexpr char completion_verb[] = "__complete";

/// What bash or zsh has to load.
std::string completion_script(std::string_view shell);

}  // namespace skidpad::cli
