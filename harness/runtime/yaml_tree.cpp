#include "harness/runtime/yaml_tree.hpp"

#include <yaml-cpp/depthguard.h>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <map>
#include <sstream>
#include <utility>

#include "harness/runtime/plain_text.hpp"

namespace skidpad::runtime {
namespace {

/// yaml-cpp makes single bytes of the escapes "\N" and "\_".
std::string scalar_as_utf8(std::string_view scalar) {
  std::string text;
  text.reserve(scalar.size());
  for (std::size_t at = 0; at < scalar.size();) {
    const std::size_t length = runtime::utf8_length(scalar, at);
    if (length == 0) append_character(text, static_cast<unsigned char>(scalar[at]));
    else text += scalar.substr(at, length);
    at += std::max<std::size_t>(length, 1);
  }
  return text;
}

/// Turns the parser's byte columns into characters, as editors count.
class YamlPlaces {
 public:
  explicit YamlPlaces(std::string_view text) : text_(text) {
    for (std::size_t at = 0; at < text.size(); ++at) {
      if (text[at] == '\n') line_begins_.push_back(at + 1);
    }
  }

  std::string_view text_from(const YAML::Mark& mark) const { return text_.substr(offset_of(mark)); }

  /// Counts from the previous mark, so that a file of one long line takes linear time.
  YamlPosition at(const YAML::Mark& mark) {
    const std::size_t line = line_of(mark), offset = offset_of(mark);
    if (line + 1 != counted_.line) {
      counted_ = {line + 1, 1};
      counted_to_ = line_begins_[line];
    }
    while (counted_to_ < offset) counted_.column += begins_character(counted_to_++);
    while (counted_to_ > offset) counted_.column -= begins_character(--counted_to_);
    return counted_;
  }

 private:
  // yaml-cpp counts from 0, and gives -1 where it does not know.
  std::size_t line_of(const YAML::Mark& mark) const { return std::min<std::size_t>(std::max(mark.line, 0), line_begins_.size() - 1); }
  std::size_t offset_of(const YAML::Mark& mark) const {
    return std::min(line_begins_[line_of(mark)] + std::max(mark.column, 0), text_.size());
  }
  bool begins_character(std::size_t offset) const { return (static_cast<unsigned char>(text_[offset]) & 0xC0) != 0x80; }

  std::string_view text_;
  std::vector<std::size_t> line_begins_{0};
  YamlPosition counted_;
  std::size_t counted_to_ = 0;
};

/// Runs the parser over a text and keeps nothing.
class YamlSyntaxReader : public YAML::EventHandler {
 public:
  explicit YamlSyntaxReader(const std::string& text) : places_(text), stream_(text) {}

  void read() {
    try {
      YAML::Parser parser(stream_);
      while (parser.HandleNextDocument(*this)) continue;
    } catch (const YAML::DeepRecursion& error) {  // yaml-cpp's own message is "bad file"
      throw YamlError{YamlError::Cause::structure, places_.at(error.mark), "nested too deep"};
    } catch (const YAML::Exception& error) {
      throw YamlError{YamlError::Cause::syntax, places_.at(error.mark), error.msg};
    }
  }

  void OnDocumentStart(const YAML::Mark& mark) override {
    document_position_ = places_.at(mark);
    // At a stray comma or question mark yaml-cpp finds one empty document after the other, without end.
    if (std::exchange(document_offset_, mark.pos) == mark.pos) {
      throw YamlError{YamlError::Cause::stray_sign, document_position_, "unexpected sign between documents"};
    }
  }
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark&, YAML::anchor_t) override {}
  void OnAlias(const YAML::Mark&, YAML::anchor_t) override {}
  void OnScalar(const YAML::Mark&, const std::string&, YAML::anchor_t, const std::string&) override {}
  void OnSequenceStart(const YAML::Mark&, const std::string&, YAML::anchor_t, YAML::EmitterStyle::value) override {}
  void OnSequenceEnd() override {}
  void OnMapStart(const YAML::Mark&, const std::string&, YAML::anchor_t, YAML::EmitterStyle::value) override {}
  void OnMapEnd() override {}

 protected:
  YamlPlaces places_;
  YamlPosition document_position_;

 private:
  std::istringstream stream_;
  int document_offset_ = -1;
};

/// Builds trees from the parser's events. Throwing from here stops the parser before it recurses into a document that is too deep.
class YamlTreeBuilder final : public YamlSyntaxReader {
 public:
  YamlTreeBuilder(const std::string& text, std::size_t values_max, const YamlCheck& check)
      : YamlSyntaxReader(text), values_left_(values_max), check_(check) {}

  std::vector<YamlValue> take() { return std::move(documents_); }

  void OnDocumentEnd() override { anchored_.clear(); }
  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override { finish(begin(mark, Kind::null, "", anchor), anchor); }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, const std::string& text) override {
    finish(begin(mark, Kind::scalar, tag, anchor, text), anchor);
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, YAML::EmitterStyle::value) override {
    open(begin(mark, Kind::list, tag, anchor), anchor);
  }
  void OnSequenceEnd() override { close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, YAML::EmitterStyle::value) override {
    open(begin(mark, Kind::map, tag, anchor), anchor);
  }
  void OnMapEnd() override { close(); }

  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    advance_to(mark);
    const auto found = anchored_.find(anchor);
    if (found == anchored_.end()) refuse("an alias refers to a value that contains it");
    YamlValue copy = found->second.head;
    const auto entries = found->second.entries;
    admit(copy);
    count_copy(copy, entries, open_.size());
    copy.entries.assign(entries.begin(), entries.end());
    finish(std::move(copy), YAML::NullAnchor);
  }

 private:
  using Kind = YamlValue::Kind;
  static constexpr std::size_t levels_max = 200;
  static constexpr std::size_t copied_bytes_max = 64 << 20;

  struct Anchored {
    YamlValue head;                      ///< without its entries
    std::span<const YamlEntry> entries;  ///< in the tree: they stay in place when their owner is moved
  };
  static_assert(std::is_nothrow_move_constructible_v<YamlEntry>);

  [[noreturn]] void refuse(std::string what) const { throw YamlError{YamlError::Cause::structure, position_, std::move(what)}; }

  YamlValue begin(const YAML::Mark& mark, Kind kind, const std::string& tag, YAML::anchor_t anchor, std::string_view text = {}) {
    advance_to(mark);
    YamlValue value{.kind = kind, .position = position_, .text = scalar_as_utf8(text)};
    value.is_quoted = value.is_scalar() && (tag == "!" || tag == "tag:yaml.org,2002:str");
    if (tag != "?" && tag != "!") value.tag = tag;
    if (check_) {
      check_({value, open_, places_.text_from(mark), documents_.size(), document_position_, expects_key_, anchor != YAML::NullAnchor});
    }
    admit(value);
    return value;
  }

  /// In a list, each node starts an entry.
  void advance_to(const YAML::Mark& mark) {
    position_ = places_.at(mark);
    if (!open_.empty() && open_.back().is_list()) open_.back().entries.emplace_back();
  }

  void admit(const YamlValue& value) {
    if (!expects_key_) count_value(open_.size());
    else if (!value.is_scalar()) refuse("a mapping key must be text");
  }

  void count_value(std::size_t depth) {
    if (depth > levels_max) refuse("nested deeper than " + std::to_string(levels_max) + " levels");
    if (values_left_-- == 0) refuse("too many values");
  }

  void count_copy(const YamlValue& head, std::span<const YamlEntry> entries, std::size_t depth) {
    copied_bytes_ += head.text.size() + head.tag.size();
    if (copied_bytes_ > copied_bytes_max) refuse("aliases repeat more than " + std::to_string(copied_bytes_max >> 20) + " MiB of text");
    for (const YamlEntry& entry : entries) {
      copied_bytes_ += entry.key.size();
      count_value(depth + 1);
      count_copy(entry.value, entry.value.entries, depth + 1);
    }
  }

  void open(YamlValue value, YAML::anchor_t anchor) {
    expects_key_ = value.is_map();
    open_.push_back(std::move(value));
    open_anchors_.push_back(anchor);
  }

  void close() {
    YamlValue value = std::move(open_.back());
    open_.pop_back();
    expects_key_ = false;
    finish(std::move(value), open_anchors_.back());
    open_anchors_.pop_back();
  }

  void finish(YamlValue value, YAML::anchor_t anchor) {
    if (anchor != YAML::NullAnchor) {
      anchored_[anchor] = {{value.kind, value.position, value.text, value.is_quoted, {}, value.tag}, value.entries};
    }
    if (open_.empty()) return documents_.push_back(std::move(value));
    YamlValue& parent = open_.back();
    if (std::exchange(expects_key_, false)) {
      return parent.entries.push_back({.key = std::move(value.text), .key_position = value.position, .is_key_quoted = value.is_quoted});
    }
    YamlEntry& entry = parent.entries.back();
    // yaml-cpp places an omitted value at the next token, which may be lines below. Use the key's position, where a user would look.
    if (value.kind == Kind::null && parent.is_map() && value.position.line != entry.key_position.line) value.position = entry.key_position;
    entry.value = std::move(value);
    expects_key_ = parent.is_map();
  }

  std::size_t values_left_;
  const YamlCheck& check_;
  std::vector<YamlValue> documents_;
  std::vector<YamlValue> open_;  ///< lists and maps that have not ended, outermost first
  std::vector<YAML::anchor_t> open_anchors_;
  std::map<YAML::anchor_t, Anchored> anchored_;
  std::size_t copied_bytes_ = 0;
  bool expects_key_ = false;
  YamlPosition position_;  ///< of the latest node
};

}  // namespace

const YamlEntry* YamlValue::find(std::string_view key) const {
  if (!is_map()) return nullptr;
  const auto found = std::find_if(entries.begin(), entries.end(), [key](const YamlEntry& entry) { return entry.key == key; });
  return found == entries.end() ? nullptr : &*found;
}

YamlEntry* YamlValue::find(std::string_view key) { return const_cast<YamlEntry*>(std::as_const(*this).find(key)); }

const YamlValue* YamlValue::find_value(std::string_view key) const {
  const YamlEntry* entry = find(key);
  return entry == nullptr ? nullptr : &entry->value;
}

std::vector<YamlValue> read_yaml_trees(const std::string& text, std::size_t values_max, const YamlCheck& check) {
  // Only aliases can make more values than bytes. So an alias bomb is refused long before the limit for large documents is reached.
  YamlTreeBuilder builder(text, std::min(values_max, 10'000 + 20 * text.size()), check);
  try {
    builder.read();
  } catch (const YamlError& error) {
    // A syntax error further on explains more: an unclosed bracket first looks like a key that is not text.
    if (error.cause == YamlError::Cause::structure) YamlSyntaxReader(text).read();
    throw;
  }
  return builder.take();
}

}  // namespace skidpad::runtime
