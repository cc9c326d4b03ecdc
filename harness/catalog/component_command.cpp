#include "harness/catalog/component_command.hpp"

#include <algorithm>

#include "harness/catalog/release_flags.hpp"
#include "harness/catalog/shell_script.hpp"
#include "harness/client/cel/text_patterns.hpp"
#include "harness/client/machines/image_patterns.hpp"
#include "harness/language/values.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::catalog {
namespace {

std::string last_path_part(const std::string& path) { return path.substr(path.rfind('/') + 1); }

/// @param may_be_short  also accept hyperkube's short names, such as "apiserver"
std::string component_called(const std::string& word, bool may_be_short) {
  for (const char* name : component_names) {
    if (word == name || (may_be_short && "kube-" + word == name)) return name;
  }
  return "";
}

std::string component_in_image(const std::string& base) {
  for (const std::string name : component_names) {
    if (client::cel::is_full_match(base, "((mirrored|hardened|coreos|k8s|kubernetes)-)*" + name + "(-amd64|-arm64)?")) return name;
  }
  return "";
}

std::string release_in_tag(const std::string& image, const std::string& component) {
  const std::string base = last_path_part(image.substr(0, image.find('@')));
  const auto tag = runtime::parse_version(base.substr(base.find(':') + 1));
  if (!tag || (component == "etcd" ? tag.value().major < 2 : tag.value().major != 1)) return "";
  return "v" + std::to_string(tag.value().major) + "." + std::to_string(tag.value().minor) + "." + std::to_string(tag.value().patch);
}

bool is_flag_word(const CommandWord& word) { return word.text.starts_with('-') && word.text.find_first_not_of('-') != std::string::npos; }

/// SCRIPT of `sh -c SCRIPT`; null for any other command.
const CommandWord* script_among(std::span<const CommandWord> words) {
  bool has_shell = false;
  for (std::size_t at = 0; at + 1 < words.size(); ++at) {
    const std::string& word = words[at].text;
    if (has_shell && word.starts_with('-') && !word.starts_with("--") && word.find('c') != word.npos) return &words[at + 1];
    has_shell |= word.ends_with("sh") && !word.ends_with(".sh");
  }
  return nullptr;
}

bool runs_its_arguments(const std::string& word) {
  return client::cel::is_full_match(
      word,
      R"(\w+=.*|.*sh|(.*/)?(exec|then|else|do|env|nice|ionice|nohup|setsid|sudo|gosu|su-exec|chroot|nsenter|tini|dumb-init|go-runner))");
}

void read_written_flags(std::span<const CommandWord> words, ComponentCommand& command) {
  for (std::size_t at = 0; at < words.size(); ++at) {
    if (!is_flag_word(words[at])) {
      const std::string& word = words[at].text;
      command.has_other_words |= !word.empty();
      const bool is_known = word != withheld_answer && word.find('$') == word.npos;
      if (is_known && !word.empty() && word != "--" && !command.flags.empty()) command.flags.back().has_stray_word = true;
      continue;
    }
    const bool has_one_dash = !words[at].text.starts_with("--");
    std::string text = words[at].text.substr(has_one_dash ? 1 : 2);
    if (has_one_dash && client::cel::is_full_match(text, "v[0-9]+")) text.insert(1, "=");
    WrittenFlag flag{.name = text.substr(0, text.find('=')), .source = words[at].source, .has_one_dash = has_one_dash};
    flag.field = "command.--" + flag.name;
    if (flag.name.size() < text.size()) flag.value = text.substr(flag.name.size() + 1);
    else if (at + 1 < words.size() && flag_takes_next_word(command.component, flag.name)) flag.value = words[++at].text;
    command.flags.push_back(std::move(flag));
  }
}

/// Reads nothing unless one of the words is a component's program.
void read_named_program(std::span<const CommandWord> words, bool holds_all, ComponentCommand& command) {
  const auto is_component = [](const CommandWord& word) { return !component_called(last_path_part(word.text), false).empty(); };
  if (std::ranges::none_of(words, [](const CommandWord& word) { return !component_called(last_path_part(word.text), true).empty(); })) {
    return;
  }
  const bool is_wrapped = runs_its_arguments(words[0].text);
  const auto dashes = std::ranges::find(words, "--", &CommandWord::text);
  const std::size_t first = dashes == words.end() || is_component(words[0]) ? 0 : static_cast<std::size_t>(dashes - words.begin()) + 1;
  for (std::size_t at = first; at < words.size(); ++at) {
    if (is_flag_word(words[at])) continue;
    const bool follows_hyperkube = at > 0 && last_path_part(words[at - 1].text) == "hyperkube";
    const bool may_be_value = at > 0 && is_flag_word(words[at - 1]) && words[at - 1].text.find('=') == std::string::npos;
    if (at != first && !follows_hyperkube && (may_be_value || !is_wrapped)) continue;
    command.component = component_called(last_path_part(words[at].text), follows_hyperkube || (at == 0 && holds_all));
    if (command.component.empty()) continue;
    command.has_other_words |= at > 0;
    return read_written_flags(words.subspan(at + 1), command);
  }
}

/// The last command counts, since earlier ones prepare for it.
void read_program_of_script(const CommandWord& script, ComponentCommand& command) {
  command.has_other_words = true;
  const auto lines = commands_of_script(script.text);
  for (auto line = lines.rbegin(); line != lines.rend() && command.component.empty(); ++line) {
    std::vector<CommandWord> words;
    for (const std::string& word : *line) words.push_back({word, script.source});
    read_named_program(words, false, command);
  }
}

/// For a component that is recognised by its image or its service's name.
void read_unnamed_program(std::span<const CommandWord> words, ComponentCommand& command) {
  if (!words.empty() && !is_flag_word(words[0])) {
    const std::string program = last_path_part(words[0].text.substr(0, words[0].text.find(' ')));
    const bool is_own_script = program.size() > command.component.size() + 1;
    command.is_misspelled = !is_own_script && !language::nearest(program, std::vector<std::string_view>{command.component}).empty();
  }
  read_written_flags(words, command);
}

/// Puts the ETCD_* variables before the flags, because flags override them.
void read_etcd_variables(const ServiceFields& fields, ComponentCommand& command) {
  const auto flags = std::ssize(command.flags);
  constexpr std::string_view prefix = "ETCD_";
  for (const auto& [variable, value] : fields.environment) {
    if (!variable.starts_with(prefix) || value.empty()) continue;
    std::string name = variable.substr(prefix.size());
    for (char& sign : name) sign = sign == '_' ? '-' : static_cast<char>(std::tolower(static_cast<unsigned char>(sign)));
    command.flags.push_back({name, value, "environment." + variable, fields.lines.at("environment." + variable)});
  }
  std::ranges::rotate(command.flags, command.flags.begin() + flags);
}

}  // namespace

std::string ComponentCommand::value_of(std::string_view name, std::string_view otherwise) const {
  const auto is_same = [](char written, char wanted) { return (written == '_' ? '-' : written) == wanted; };
  for (auto flag = flags.rbegin(); flag != flags.rend(); ++flag) {
    if (std::ranges::equal(flag->name, name, is_same)) return flag->value.value_or("true");
  }
  return std::string(otherwise);
}

std::string component_of_image(const std::string& image) {
  return component_in_image(last_path_part(client::machines::image_repository(image)));
}

std::string release_in_image(const ComponentCommand& command) { return release_in_tag(command.image, command.component); }

ComponentCommand read_component_command(const Service& service, const ServiceFields& fields) {
  ComponentCommand command{.image = service.image,
                           .has_host_network = fields.text("net") == "host" || fields.text("network_mode") == "host"};
  std::vector<CommandWord> words = fields.entrypoint;
  words.insert(words.end(), fields.command.begin(), fields.command.end());
  const std::string base = last_path_part(client::machines::image_repository(service.image));
  const bool holds_all = base == "k8s" || base == "kubernetes" || base.starts_with("hyperkube");
  const CommandWord* script = script_among(words);
  if (script != nullptr) read_program_of_script(*script, command);
  else read_named_program(words, holds_all, command);
  if (command.component.empty()) {
    const std::string of_image = component_in_image(base);
    if (words.empty() || is_flag_word(words[0])) command.component = of_image;
    if (command.component.empty()) {
      command.component =
          component_called(service.name == "kubernetes" ? "kube-apiserver" : service.name, holds_all || of_image == "kube-" + service.name);
    }
    if (command.component.empty()) return command;
    if (script == nullptr) read_unnamed_program(words, command);
  }
  command.release = release_in_tag(service.image, command.component);
  if (command.component == "etcd") read_etcd_variables(fields, command);
  return command;
}

}  // namespace skidpad::catalog
