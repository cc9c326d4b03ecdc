#include "harness/runtime/json_text.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <cstring>
#include <forward_list>
#include <span>
#ifdef __SSE2__
#include <emmintrin.h>
#endif

namespace skidpad::runtime {
namespace {

/// Bytes that may stand in a JSON string as they are: printable ASCII but for quote and backslash.
constexpr std::array<bool, 256> make_plain() {
  std::array<bool, 256> plain{};
  for (std::size_t byte = 0x20; byte < 0x80; ++byte) plain[byte] = byte != '"' && byte != '\\';
  return plain;
}
constexpr std::array<bool, 256> plain_bytes = make_plain();

bool is_plain(char byte) { return plain_bytes[static_cast<unsigned char>(byte)]; }

/// The length of the well-formed UTF-8 sequence at the start (RFC 3629), or 0.
std::size_t utf8_length(const char* at, const char* end) {
  const auto byte = [at](std::size_t index) { return static_cast<unsigned char>(at[index]); };
  const auto continues = [&](std::size_t index) { return (byte(index) & 0xC0) == 0x80; };
  const std::size_t left = static_cast<std::size_t>(end - at);
  const unsigned char first = byte(0);
  if (first < 0x80) return 1;
  if (first >= 0xC2 && first <= 0xDF) return left >= 2 && continues(1) ? 2 : 0;
  if (first >= 0xE0 && first <= 0xEF) {
    if (left < 3 || !continues(1) || !continues(2)) return 0;
    if (first == 0xE0 && byte(1) < 0xA0) return 0;  // overlong
    if (first == 0xED && byte(1) > 0x9F) return 0;  // half a surrogate pair
    return 3;
  }
  if (first >= 0xF0 && first <= 0xF4) {
    if (left < 4 || !continues(1) || !continues(2) || !continues(3)) return 0;
    if (first == 0xF0 && byte(1) < 0x90) return 0;
    if (first == 0xF4 && byte(1) > 0x8F) return 0;
    return 4;
  }
  return 0;
}

void append_utf8(std::string& text, std::uint32_t code) {
  const auto put = [&text](std::uint32_t byte) { text += static_cast<char>(byte); };
  if (code < 0x80) {
    put(code);
  } else if (code < 0x800) {
    put(0xC0 | (code >> 6));
    put(0x80 | (code & 0x3F));
  } else if (code < 0x10000) {
    put(0xE0 | (code >> 12));
    put(0x80 | ((code >> 6) & 0x3F));
    put(0x80 | (code & 0x3F));
  } else {
    put(0xF0 | (code >> 18));
    put(0x80 | ((code >> 12) & 0x3F));
    put(0x80 | ((code >> 6) & 0x3F));
    put(0x80 | (code & 0x3F));
  }
}

class Reader {
 public:
  explicit Reader(std::string_view text) : at_(text.data()), end_(text.data() + text.size()) { gathered_.reserve(32); }

  bool document(Json& value, std::size_t depth_max) {
    skip_space();
    if (!read(value, depth_max)) return false;
    skip_space();
    return at_ == end_;
  }
  bool repeated_key() const { return repeated_key_; }

 private:
  void skip_space() {
    while (at_ != end_ && (*at_ == ' ' || *at_ == '\n' || *at_ == '\r' || *at_ == '\t')) ++at_;
  }
  bool take(char wanted) {
    if (at_ == end_ || *at_ != wanted) return false;
    ++at_;
    return true;
  }
  bool take_word(std::string_view word) {
    if (static_cast<std::size_t>(end_ - at_) < word.size() || std::string_view(at_, word.size()) != word) return false;
    at_ += word.size();
    return true;
  }

  /// Over a null, which holds nothing: a value put there needs no assignment, which would make it elsewhere first and take the null apart.
  template <class Content>
  static bool put(Json& null, Content&& content) {
    std::construct_at(&null, std::forward<Content>(content));
    return true;
  }

  /// @param value  null
  bool read(Json& value, std::size_t depth) {
    if (at_ == end_) return false;
    if (depth == 0 && (*at_ == '{' || *at_ == '[')) return false;
    switch (*at_) {
      case '{': return read_object(value, depth);
      case '[': return read_array(value, depth);
      case '"': {
        std::string_view text;
        return read_string(text) && put(value, text);
      }
      case 't': return take_word("true") && put(value, true);
      case 'f': return take_word("false") && put(value, false);
      case 'n': return take_word("null");
      default: return read_number(value);
    }
  }

  bool read_object(Json& value, std::size_t depth) {
    ++at_;
    skip_space();
    if (take('}')) return put(value, Json::value_t::object);
    const std::size_t first = gathered_.size();
    do {
      skip_space();
      std::string_view key;
      if (!read_string(key)) return false;
      if (key.data() == unescaped_.data()) key = unescaped_keys_.emplace_front(key);
      skip_space();
      if (!take(':') || !gather(key, depth)) return false;
    } while (take(','));
    const std::span members = std::span(gathered_).subspan(first);
    put(value, Json::object_t(std::make_move_iterator(members.begin()), std::make_move_iterator(members.end())));
    repeated_key_ = repeated_key_ || value.size() < members.size();
    gathered_.resize(first);
    return take('}');
  }

  bool read_array(Json& value, std::size_t depth) {
    ++at_;
    put(value, Json::value_t::array);
    skip_space();
    if (take(']')) return true;
    const std::size_t first = gathered_.size();
    do {
      if (!gather({}, depth)) return false;
    } while (take(','));
    auto& elements = value.get_ref<Json::array_t&>();
    elements.reserve(gathered_.size() - first);
    for (auto& [no_key, element] : std::span(gathered_).subspan(first)) elements.push_back(std::move(element));
    gathered_.resize(first);
    return take(']');
  }

  bool gather(std::string_view key, std::size_t depth) {
    Json value;
    skip_space();
    if (!read(value, depth - 1)) return false;
    gathered_.emplace_back(key, std::move(value));
    skip_space();
    return true;
  }

  /// @param text  good until the next string is read
  bool read_string(std::string_view& text) {
    if (!take('"')) return false;
    const char* begin = at_;
    at_ = find_special(at_, end_);
    if (at_ != end_ && *at_ == '"') {  // nearly always
      text = std::string_view(begin, static_cast<std::size_t>(at_++ - begin));
      return true;
    }
    unescaped_.assign(begin, static_cast<std::size_t>(at_ - begin));
    while (at_ != end_ && *at_ != '"') {
      if (*at_ == '\\') {
        ++at_;
        if (!read_escape(unescaped_)) return false;
      } else {
        if (static_cast<unsigned char>(*at_) < 0x20) return false;
        const std::size_t length = utf8_length(at_, end_);
        if (length == 0) return false;
        unescaped_.append(at_, length);
        at_ += length;
      }
      begin = at_;
      at_ = find_special(at_, end_);
      unescaped_.append(begin, static_cast<std::size_t>(at_ - begin));
    }
    text = unescaped_;
    return take('"');
  }

  bool read_escape(std::string& text) {
    if (at_ == end_) return false;
    switch (*at_++) {
      case '"': text += '"'; return true;
      case '\\': text += '\\'; return true;
      case '/': text += '/'; return true;
      case 'b': text += '\b'; return true;
      case 'f': text += '\f'; return true;
      case 'n': text += '\n'; return true;
      case 'r': text += '\r'; return true;
      case 't': text += '\t'; return true;
      case 'u': break;
      default: return false;
    }
    std::uint32_t code = 0;
    if (!read_hex4(code)) return false;
    if (code >= 0xDC00 && code <= 0xDFFF) return false;
    if (code >= 0xD800 && code <= 0xDBFF) {
      std::uint32_t low = 0;
      if (!take('\\') || !take('u') || !read_hex4(low) || low < 0xDC00 || low > 0xDFFF) return false;
      code = 0x10000 + ((code - 0xD800) << 10) + (low - 0xDC00);
    }
    append_utf8(text, code);
    return true;
  }

  bool read_hex4(std::uint32_t& code) {
    if (end_ - at_ < 4) return false;
    const auto [stop, error] = std::from_chars(at_, at_ + 4, code, 16);
    if (error != std::errc() || stop != at_ + 4) return false;
    at_ = stop;
    return true;
  }

  bool read_number(Json& value) {
    const char* begin = at_;
    const bool negative = take('-');
    const auto digits = [this] {
      const char* first = at_;
      while (at_ != end_ && *at_ >= '0' && *at_ <= '9') ++at_;
      return at_ - first;
    };
    if (!take('0') && digits() == 0) return false;
    const bool whole = at_ == end_ || (*at_ != '.' && *at_ != 'e' && *at_ != 'E');
    if (whole) {
      if (negative) {
        std::int64_t integer = 0;
        return std::from_chars(begin, at_, integer).ec == std::errc() && put(value, integer);
      } else {
        std::uint64_t integer = 0;
        return std::from_chars(begin, at_, integer).ec == std::errc() && put(value, integer);
      }
    }
    if (take('.') && digits() == 0) return false;
    if (at_ != end_ && (*at_ == 'e' || *at_ == 'E')) {
      ++at_;
      if (!take('+')) take('-');
      if (digits() == 0) return false;
    }
    double number = 0;
    return std::from_chars(begin, at_, number).ec == std::errc() && put(value, number);
  }

  const char* at_;
  const char* end_;
  std::string unescaped_;
  std::forward_list<std::string> unescaped_keys_;
  std::vector<std::pair<std::string_view, Json>> gathered_;  ///< of the objects and arrays that are open: each is allocated once its size is known
  bool repeated_key_ = false;
};

void append_escaped(std::string& text, unsigned char byte) {
  constexpr char digits[] = "0123456789abcdef";
  switch (byte) {
    case '"': text += "\\\""; return;
    case '\\': text += "\\\\"; return;
    case '\b': text += "\\b"; return;
    case '\f': text += "\\f"; return;
    case '\n': text += "\\n"; return;
    case '\r': text += "\\r"; return;
    case '\t': text += "\\t"; return;
    default:
      text += "\\u00";
      text += digits[byte >> 4];
      text += digits[byte & 15];
  }
}

template <class Integer>
void append_integer(std::string& text, Integer value) {
  char buffer[24];
  const auto [end, error] = std::to_chars(buffer, buffer + sizeof buffer, value);
  text.append(buffer, end);
}

}  // namespace

const char* find_special(const char* at, const char* end) {
#ifdef __SSE2__
  for (; end - at >= 16; at += 16) {
    const __m128i bytes = _mm_loadu_si128(reinterpret_cast<const __m128i*>(at));
    const __m128i escaped = _mm_or_si128(_mm_cmpeq_epi8(bytes, _mm_set1_epi8('"')), _mm_cmpeq_epi8(bytes, _mm_set1_epi8('\\')));
    const int special = _mm_movemask_epi8(_mm_or_si128(escaped, _mm_cmplt_epi8(bytes, _mm_set1_epi8(0x20))));  // signed: what is not ASCII, too
    if (special != 0) return at + std::countr_zero(static_cast<unsigned>(special));
  }
#endif
  // Eight bytes at a time: a byte's highest bit is set where it is special. A borrow can only falsify bytes behind the first one found.
  constexpr std::uint64_t ones = 0x0101010101010101, highest = 0x80 * ones;
  const auto zero = [](std::uint64_t bytes) { return (bytes - ones) & ~bytes; };
  for (; std::endian::native == std::endian::little && end - at >= 8; at += 8) {
    std::uint64_t bytes;
    std::memcpy(&bytes, at, 8);
    const std::uint64_t special = (zero(bytes ^ ('"' * ones)) | zero(bytes ^ ('\\' * ones)) | ((bytes - 0x20 * ones) & ~bytes) | bytes) & highest;
    if (special != 0) return at + std::countr_zero(special) / 8;
  }
  while (at != end && is_plain(*at)) ++at;
  return at;
}

bool read_json_text(std::string_view text, Json& value, bool* repeated_key, std::size_t depth_max) {
  Reader reader(text);
  value = nullptr;
  const bool read = reader.document(value, std::min(depth_max, json_text_depth_max));
  if (repeated_key != nullptr) *repeated_key = reader.repeated_key();
  return read;
}

void append_json_string(std::string& text, std::string_view value) {
  text += '"';
  const char* at = value.data();
  const char* const end = at + value.size();
  while (at != end) {
    const char* begin = at;
    at = find_special(at, end);
    text.append(begin, static_cast<std::size_t>(at - begin));
    if (at == end) break;
    const auto byte = static_cast<unsigned char>(*at);
    if (byte < 0x80) {
      if (byte == 0x7F) text += *at;
      else append_escaped(text, byte);
      ++at;
      continue;
    }
    const std::size_t length = utf8_length(at, end);
    if (length == 0) (void)Json(value).dump();  // throws: it says which byte is wrong
    text.append(at, length);
    at += length;
  }
  text += '"';
}

void append_json(std::string& text, const Json& value) {
  switch (value.type()) {
    case Json::value_t::object: {
      text += '{';
      bool first = true;
      for (const auto& [key, member] : value.get_ref<const Json::object_t&>()) {
        if (!first) text += ',';
        first = false;
        append_json_string(text, key);
        text += ':';
        append_json(text, member);
      }
      text += '}';
      return;
    }
    case Json::value_t::array: {
      text += '[';
      bool first = true;
      for (const Json& element : value.get_ref<const Json::array_t&>()) {
        if (!first) text += ',';
        first = false;
        append_json(text, element);
      }
      text += ']';
      return;
    }
    case Json::value_t::string: return append_json_string(text, value.get_ref<const std::string&>());
    case Json::value_t::boolean: text += value.get<bool>() ? "true" : "false"; return;
    case Json::value_t::null: text += "null"; return;
    case Json::value_t::number_integer: return append_integer(text, value.get<std::int64_t>());
    case Json::value_t::number_unsigned: return append_integer(text, value.get<std::uint64_t>());
    default: text += value.dump(); return;  // floats: the shortest text that reads back the same
  }
}

std::string json_text(const Json& value) {
  std::string text;
  text.reserve(512);
  append_json(text, value);
  return text;
}

}  // namespace skidpad::runtime
