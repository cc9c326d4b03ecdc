#include "harness/catalog/yaml_tree.hpp"

#include <algorithm>
#include <array>

#include "harness/runtime/yaml.hpp"

namespace skidpad::catalog {
namespace {

using runtime::Error;
using runtime::ErrorCode;
using Kind = YamlValue::Kind;

runtime::Result<void> merge(YamlValue& map, const YamlValue& source) {
  if (!source.is_map() && !source.is_list()) {
    return Error(ErrorCode::invalid,
                 "line " + std::to_string(source.position.line) + ": << is followed by no map; expected one, or an alias of one");
  }
  for (const YamlEntry& entry : source.entries) {
    if (source.is_list()) {
      TRY(merge(map, entry.value));
    } else if (map.find(entry.key) == nullptr) {
      map.entries.push_back(entry);
    }
  }
  return runtime::success();
}

/// Follows merge keys, and keeps the last of repeated keys.
runtime::Result<YamlValue> as_go_reads(YamlValue value) {
  const std::string& text = value.text;
  if (value.is_scalar() && !value.is_quoted && (text.empty() || text == "~" || text == "null" || text == "Null" || text == "NULL")) {
    return YamlValue{.position = value.position};
  }
  YamlValue sources{.kind = Kind::list};
  for (YamlEntry& entry : std::exchange(value.entries, {})) {
    TRY(entry.value, as_go_reads(std::move(entry.value)));
    if (entry.key == "<<" && !entry.is_key_quoted) sources.entries.push_back(std::move(entry));
    else if (YamlEntry* earlier = value.find(entry.key)) *earlier = std::move(entry);
    else value.entries.push_back(std::move(entry));
  }
  TRY(merge(value, sources));
  return value;
}

bool has_controls(std::string_view text) {
  return std::any_of(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20; });
}

/// Whether every YAML parser reads this unquoted scalar as a string.
bool is_plain_text(std::string_view text) {
  constexpr std::string_view indicators = "-?:,[]{}#&*!|>'\"%@`= ~";
  if (text.empty() || text.back() == ' ' || text.back() == ':' || indicators.find(text.front()) != std::string_view::npos) return false;
  if (text.find(": ") != text.npos || text.find(" #") != text.npos || has_controls(text)) return false;
  if (text.starts_with("\uFEFF")) return false;  // at the start of a file it is the byte order mark
  return !truth_of(text) && text != "<<" && text != "null" && text != "Null" && text != "NULL";
}

bool is_number_like(std::string_view text) {
  return !text.empty() &&
         (text.front() == '.' || text.front() == '+' || text.front() == '-' || (text.front() >= '0' && text.front() <= '9'));
}

std::string in_double_quotes(std::string_view text) {
  // JSON's escapes are also valid in YAML.
  return Json(text).dump(-1, ' ', false, Json::error_handler_t::replace);
}

class Writer {
 public:
  std::string run(const YamlValue& value) {
    if (!value.entries.empty()) {
      write_entries(value, 0);
    } else {
      write_scalar(value, 0);
      text_ += '\n';
    }
    return std::move(text_);
  }

 private:
  void write_entries(const YamlValue& value, std::size_t depth) {
    bool is_first = true;
    for (const YamlEntry& entry : value.entries) {
      // The first entry of a map in a list directly follows its dash.
      if (!is_first || !behind_dash_) text_ += std::string(depth, ' ');
      is_first = behind_dash_ = false;
      if (value.is_list()) {
        text_ += "- ";
        write_item(entry.value, depth + 2);
      } else {
        constexpr std::size_t simple_key_size_max = 1000;  // YAML looks no further than 1024 characters for the colon
        const std::string key = is_plain_text(entry.key) && !is_number_like(entry.key) ? entry.key : in_double_quotes(entry.key);
        text_ += key.size() <= simple_key_size_max ? key : "? " + key + "\n" + std::string(depth, ' ');
        text_ += ':';
        write_member(entry.value, depth + 2);
      }
    }
  }

  void write_item(const YamlValue& value, std::size_t depth) {
    if (!value.entries.empty()) {
      behind_dash_ = true;
      write_entries(value, depth);
      return;
    }
    write_scalar(value, depth);
    text_ += '\n';
  }

  void write_member(const YamlValue& value, std::size_t depth) {
    if (!value.entries.empty()) {
      text_ += '\n';
      write_entries(value, depth);
      return;
    }
    if (value.kind != Kind::null) text_ += ' ';
    if (value.kind != Kind::null) write_scalar(value, depth);
    text_ += '\n';
  }

  void write_scalar(const YamlValue& value, std::size_t depth) {
    switch (value.kind) {
      case Kind::null: text_ += "null"; return;
      case Kind::list: text_ += "[]"; return;
      case Kind::map: text_ += "{}"; return;
      case Kind::scalar: break;
    }
    const std::string& text = value.text;
    if (!value.is_quoted && (truth_of(text) || is_number_like(text)) && text.find_first_of(" :#") == text.npos && !has_controls(text) &&
        text.find_first_not_of("-") != text.npos) {
      text_ += text;
    } else if (text.find('\n') != text.npos && can_be_block(text)) {
      write_block(text, depth);
    } else {
      text_ += is_plain_text(text) && !is_number_like(text) ? text : in_double_quotes(text);
    }
  }

  static bool can_be_block(const std::string& text) {
    const bool has_other_controls =
        std::any_of(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20 && c != '\n'; });
    return !has_other_controls && text.front() != ' ' && text.front() != '\n' && !text.ends_with("\n\n") && text.find(" \n") == text.npos &&
           text.back() != ' ';
  }

  void write_block(const std::string& text, std::size_t depth) {
    text_ += text.ends_with('\n') ? "|" : "|-";
    std::string_view rest = text;
    if (rest.ends_with('\n')) rest.remove_suffix(1);
    while (true) {
      const std::string_view line = rest.substr(0, rest.find('\n'));
      text_ += '\n';
      if (!line.empty()) text_.append(std::max<std::size_t>(depth, 2), ' ').append(line);
      if (line.size() == rest.size()) return;
      rest.remove_prefix(line.size() + 1);
    }
  }

  std::string text_;
  bool behind_dash_ = false;
};

}  // namespace

runtime::Result<YamlValue> parse_yaml_tree(std::string_view bytes) {
  auto read = runtime::parse_yaml_as_written(bytes);
  if (!read) return Error(ErrorCode::invalid, read.error().message.substr(std::string_view("yaml: ").size()));
  return as_go_reads(std::move(read.value()));
}

std::string write_yaml(const YamlValue& value) { return Writer().run(value); }

std::optional<bool> truth_of(std::string_view text) {
  constexpr std::array<std::string_view, 9> truths{"true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON"};
  constexpr std::array<std::string_view, 9> lies{"false", "False", "FALSE", "no", "No", "NO", "off", "Off", "OFF"};
  if (std::find(truths.begin(), truths.end(), text) != truths.end()) return true;
  if (std::find(lies.begin(), lies.end(), text) != lies.end()) return false;
  return std::nullopt;
}

std::optional<std::string> text_of(const YamlValue& value) {
  if (value.kind == Kind::null) return "";
  if (value.kind != Kind::scalar) return std::nullopt;
  const auto truth = value.is_quoted ? std::nullopt : truth_of(value.text);
  return truth ? (*truth ? "true" : "false") : value.text;
}

}  // namespace skidpad::catalog
