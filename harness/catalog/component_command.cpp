#include "harness/catalog/component_command.hpp"

#include <algorithm>

#include "harness/catalog/release_flags.hpp"
#include "harness/client/machines/image_patterns.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::catalog {
namespace {

std::string last_path_part(const std::string& path) { return path.substr(path.rfind('/') + 1); }

/// @param may_be_short  as hyperkube takes it: "apiserver"
std::string component_called(const std::string& word, bool may_be_short) {
  for (const char* name : component_names) {
    if (word == name || (may_be_short && "kube-" + word == name)) return name;
  }
  return "";
}

std::string component_in_image(const std::string& base) {
  for (const std::string name : component_names) {
    if (base == name || base.ends_with("-" + name) || base == name + "-amd64" || base == name + "-arm64") return name;
  }
  return "";
}

std::string release_in_tag(const std::string& image, const std::string& component) {
  const std::string base = last_path_part(image.substr(0, image.find('@')));
  const auto tag = runtime::parse_version(base.substr(base.find(':') + 1));
  if (!tag || (component == "etcd" ? tag.value().major < 2 : tag.value().major != 1)) return "";
  return "v" + std::to_string(tag.value().major) + "." + std::to_string(tag.value().minor) + "." + std::to_string(tag.value().patch);
}

/// Entrypoint and command; of `sh -c SCRIPT`, the shell and the script's words.
std::vector<CommandWord> whole_command(const ServiceFields& fields) {
  std::vector<CommandWord> words = fields.entrypoint;
  words.insert(words.end(), fields.command.begin(), fields.command.end());
  if (words.size() != 3 || !words[0].text.ends_with("sh") || !words[1].text.starts_with('-') || !words[1].text.ends_with('c')) return words;
  std::vector<CommandWord> script{words[0]};
  for (std::string& word : split_command(words[2].text)) script.push_back({std::move(word), words[2].source});
  return script;
}

bool is_flag_word(const CommandWord& word) { return word.text.starts_with('-') && word.text.find_first_not_of('-') != std::string::npos; }

void read_written_flags(std::span<const CommandWord> words, ComponentCommand& command) {
  for (std::size_t at = 0; at < words.size(); ++at) {
    if (!is_flag_word(words[at])) {
      command.has_other_words |= !words[at].text.empty();
      continue;
    }
    const std::string text = words[at].text.substr(words[at].text.starts_with("--") ? 2 : 1);
    WrittenFlag flag{.name = text.substr(0, text.find('=')), .source = words[at].source};
    flag.field = "command.--" + flag.name;
    if (flag.name.size() < text.size()) flag.value = text.substr(flag.name.size() + 1);
    else if (at + 1 < words.size() && flag_takes_next_word(command.component, flag.name)) flag.value = words[++at].text;
    command.flags.push_back(std::move(flag));
  }
}

void read_etcd_variables(const ServiceFields& fields, ComponentCommand& command) {
  constexpr std::string_view prefix = "ETCD_";
  for (const auto& [variable, value] : fields.environment) {
    if (!variable.starts_with(prefix) || value.empty()) continue;
    std::string name = variable.substr(prefix.size());
    for (char& sign : name) sign = sign == '_' ? '-' : static_cast<char>(std::tolower(static_cast<unsigned char>(sign)));
    command.flags.push_back({name, value, "environment." + variable, fields.lines.at("environment." + variable)});
  }
}

}  // namespace

std::string ComponentCommand::value_of(std::string_view name, std::string_view otherwise) const {
  const auto is_same = [](char written, char wanted) { return (written == '_' ? '-' : written) == wanted; };
  for (auto flag = flags.rbegin(); flag != flags.rend(); ++flag) {
    if (std::ranges::equal(flag->name, name, is_same)) return flag->value.value_or("true");
  }
  return std::string(otherwise);
}

ComponentCommand read_component_command(const Service& service, const ServiceFields& fields) {
  ComponentCommand command{.image = service.image, .has_host_network = fields.text("net") == "host" || fields.text("network_mode") == "host"};
  const std::vector<CommandWord> words = whole_command(fields);
  const std::string base = last_path_part(client::machines::image_repository(service.image));
  const bool holds_all = base == "k8s" || base == "kubernetes" || base.starts_with("hyperkube");
  std::size_t next = 0;
  for (; next < words.size() && command.component.empty() && !is_flag_word(words[next]); ++next) {
    const std::string before = next == 0 ? "" : last_path_part(words[next - 1].text);
    const bool is_program = next == 0 || holds_all || before == "hyperkube" || before == "exec" || before == "--" || before.ends_with("sh");
    if (is_program) command.component = component_called(last_path_part(words[next].text), before == "hyperkube" || (next == 0 && holds_all));
    command.has_other_words |= command.component.empty();
  }
  if (command.component.empty() && next == 0) command.component = component_in_image(base);
  if (command.component.empty()) command.component = component_called(service.name == "kubernetes" ? "kube-apiserver" : service.name, holds_all);
  if (command.component.empty()) return command;
  command.release = release_in_tag(service.image, command.component);
  if (command.component == "etcd") read_etcd_variables(fields, command);
  read_written_flags(std::span(words).subspan(next), command);
  return command;
}

}  // namespace skidpad::catalog
