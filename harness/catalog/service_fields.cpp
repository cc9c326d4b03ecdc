#include "harness/catalog/service_fields.hpp"

namespace skidpad::catalog {
namespace {

std::vector<CommandWord> command_words_of(const YamlValue& value, const std::string& file) {
  std::vector<CommandWord> words;
  if (value.is_scalar()) {
    for (std::string& word : split_command(value.text)) words.push_back({std::move(word), {file, value.position.line}});
  }
  for (const YamlEntry& entry : value.entries) {
    if (entry.value.is_scalar()) words.push_back({entry.value.text, {file, entry.value.position.line}});
  }
  return words;
}

}  // namespace

std::vector<std::string> split_command(std::string_view text) {
  std::vector<std::string> words;
  bool is_in_word = false;
  char quote = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool is_escaped = text[at] == '\\' && quote != '\'' && at + 1 < text.size();
    const char sign = text[is_escaped ? ++at : at];
    if (is_escaped && sign == '\n') continue;
    if (!is_escaped && quote == 0 && std::isspace(static_cast<unsigned char>(sign)) != 0) {
      is_in_word = false;
      continue;
    }
    if (!std::exchange(is_in_word, true)) words.emplace_back();
    const bool is_quote = !is_escaped && (quote == 0 ? sign == '"' || sign == '\'' : sign == quote);
    if (is_quote) quote = quote == 0 ? sign : '\0';
    else words.back() += sign;
  }
  return words;
}

void ServiceFields::read(const YamlValue& service, const std::string& file) {
  lines[""] = {file, service.position.line};
  for (const YamlEntry& entry : service.entries) {
    lines[entry.key] = {file, entry.key_position.line};
    if (entry.key == "command") command = command_words_of(entry.value, file);
    if (entry.key == "entrypoint") entrypoint = command_words_of(entry.value, file);
    if (entry.key == "labels" || entry.key == "environment") {
      read_pairs(entry, file);
    } else if (entry.key == "health_check" || entry.key == "scale_policy" || entry.key == "upgrade_strategy") {
      read_nested(entry.key, entry, file);
    } else {
      add(entry.key, lines[entry.key], entry.value.text);
    }
  }
}

void ServiceFields::read_nested(const std::string& field, const YamlEntry& entry, const std::string& file) {
  if (!entry.value.is_map()) return add(field, {file, entry.key_position.line}, entry.value.text);
  lines[field] = {file, entry.key_position.line};
  for (const YamlEntry& inner : entry.value.entries) read_nested(field + "." + inner.key, inner, file);
}

/// A mapping, or a list of "key=value".
void ServiceFields::read_pairs(const YamlEntry& pairs, const std::string& file) {
  if (pairs.value.is_scalar()) add(pairs.key, lines[pairs.key]);
  for (const YamlEntry& entry : pairs.value.entries) {
    std::string key = entry.key, value = entry.value.text;
    if (pairs.value.is_list()) {
      key = value.substr(0, value.find('='));
      value.erase(0, key.size() + 1);
    }
    add(pairs.key + "." + key, {file, entry.value.position.line});
    if (pairs.key == "environment") environment[key] = value;
  }
}

void ServiceFields::add(const std::string& field, SourceLine source, std::string text) {
  lines[field] = std::move(source);
  fields_[field].text = std::move(text);
}

std::vector<ServiceFields::Field*> ServiceFields::within(const std::string& field) {
  std::vector<Field*> found;
  if (const auto itself = fields_.find(field); itself != fields_.end()) found.push_back(&itself->second);
  const std::string prefix = field + ".";
  for (auto at = fields_.lower_bound(prefix); at != fields_.end() && at->first.starts_with(prefix); ++at) found.push_back(&at->second);
  return found;
}

void ServiceFields::apply(const std::string& field) {
  for (Field* each : within(field)) each->is_applied = true;
}

void ServiceFields::leave_out(const std::string& field, const std::string& reason) {
  for (Field* each : within(field)) each->reason = reason;
}

std::vector<Untested> ServiceFields::untested(const std::string& service, const std::string& otherwise) const {
  std::vector<Untested> left;
  for (const auto& [name, field] : fields_) {
    if (!field.is_applied || !field.reason.empty()) left.push_back({service, name, field.reason.empty() ? otherwise : field.reason});
  }
  return left;
}

std::string ServiceFields::text(const std::string& field) const {
  const auto found = fields_.find(field);
  return found == fields_.end() ? "" : found->second.text;
}

}  // namespace skidpad::catalog
