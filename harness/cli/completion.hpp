/// @file completion.hpp
/// What a shell offers behind `skidpad ...`, read from the command line's own description: a new verb, flag or word completes by itself.
/// Where the description names no words, nothing is offered, and the shell completes file names.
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

/// Arguments whose words only this installation knows, by name: such as "scenario".
using KnownWords = std::map<std::string, std::function<std::vector<std::string>()>>;

/// @param words  all behind the program's name; the last one is being typed, and may be empty. Bash gives "--driver=sim" as three.
std::vector<std::string> complete(const CLI::App& app, std::vector<std::string> words, const KnownWords& known);

/// The first argument of a call that asks for complete(); the words follow.
inline constexpr char completion_verb[] = "__complete";

/// What bash or zsh has to load.
std::string completion_script(std::string_view shell);

}  // namespace skidpad::cli
