#include "harness/cli/completion.hpp"

#include <CLI/CLI.hpp>

#include "harness/cli/help.hpp"

namespace skidpad::cli {
namespace {

bool is_shown(const CLI::Option* option) { return !option->get_group().empty(); }

const CLI::Option* option_named(const CLI::App& verb, const std::string& word) {
  const std::string name = word.substr(0, word.find('='));
  for (const CLI::Option* option : verb.get_options()) {
    if (option->check_name(name)) return option;
  }
  return nullptr;
}

const CLI::App* verb_named(const CLI::App& app, const std::string& word) {
  for (const CLI::App* verb : app.get_subcommands([](const CLI::App*) { return true; })) {
    if (verb->get_name() == word) return verb;
  }
  return nullptr;
}

/// The parser's state after the words before the one being typed.
struct Place {
  const CLI::App* verb = nullptr;
  const CLI::Option* awaited = nullptr;  ///< the option whose value comes next
  std::size_t argument_count = 0;
};

Place place_after(const CLI::App& app, const std::vector<std::string>& words) {
  Place place{.verb = &app};
  for (const std::string& word : words) {
    if (word == "=") continue;
    if (place.awaited != nullptr) {
      place.awaited = nullptr;
    } else if (word.starts_with('-')) {
      const CLI::Option* option = option_named(*place.verb, word);
      if (option != nullptr && option->get_items_expected_max() > 0 && word.find('=') == std::string::npos) place.awaited = option;
    } else if (const CLI::App* verb = verb_named(*place.verb, word)) {
      place.verb = verb;
    } else {
      ++place.argument_count;
    }
  }
  return place;
}

std::vector<std::string> names_of_options(const CLI::App& verb) {
  std::vector<std::string> names;
  for (const CLI::Option* option : verb.get_options(is_shown)) {
    for (const std::string& name : option->get_lnames()) names.push_back("--" + name);
  }
  return names;
}

std::vector<std::string> verbs_of(const CLI::App& app) {
  std::vector<std::string> names;
  for (const CLI::App* verb : visible_commands(app)) names.push_back(verb->get_name());
  return names;
}

std::vector<std::string> arguments_of(const Place& place, const KnownWords& known) {
  const auto arguments = place.verb->get_options([](const CLI::Option* option) { return option->get_positional(); });
  if (arguments.empty()) return verbs_of(*place.verb);
  const CLI::Option& argument = *arguments[std::min(place.argument_count, arguments.size() - 1)];
  const auto words = known.find(argument.get_name(true));
  return words == known.end() ? words_of(argument) : words->second();
}

}  // namespace

std::vector<std::string> complete(const CLI::App& app, std::vector<std::string> words, const KnownWords& known) {
  std::string begun;
  if (!words.empty()) {
    begun = std::move(words.back());
    words.pop_back();
  }
  if (begun == "=") begun.clear();
  const Place place = place_after(app, words);
  std::vector<std::string> offered;
  std::string before;  // the prefix that stays unchanged: "--driver="
  if (place.awaited != nullptr) {
    offered = words_of(*place.awaited);
  } else if (const std::size_t value = begun.find('=') + 1; begun.starts_with('-') && value > 0) {
    before = begun.substr(0, value);
    if (const CLI::Option* option = option_named(*place.verb, begun)) offered = words_of(*option);
  } else {
    offered = begun.starts_with('-') ? names_of_options(*place.verb) : arguments_of(place, known);
  }
  for (std::string& word : offered) word.insert(0, before);
  std::erase_if(offered, [&](const std::string& word) { return !word.starts_with(begun); });
  return offered;
}

std::string completion_script(std::string_view shell) {
  if (shell == "bash") {
    return R"(# Completion of skidpad for bash; in a running shell: source <(skidpad completion bash)
_skidpad() {
  mapfile -t COMPREPLY < <("$1" __complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}
complete -o default -F _skidpad skidpad
)";
  }
  return R"(#compdef skidpad
# Completion of skidpad for zsh; in a running shell: source <(skidpad completion zsh)
_skidpad() {
  local -a known
  known=("${(@f)$("${words[1]}" __complete "${(@)words[2,CURRENT]}" 2>/dev/null)}")
  if [[ -n $known ]]; then compadd -a known; else _files; fi
}
if [[ ${funcstack[1]} == _skidpad ]]; then _skidpad "$@"; else compdef _skidpad skidpad; fi
)";
}

}  // namespace skidpad::cli
