#include "harness/scenario/images/image_source.hpp"

#include <algorithm>
#include <cctype>

#include "harness/language/spelling.hpp"

namespace skidpad::scenario {
namespace {

constexpr std::string_view stand_in_words[] = {"stand_in"};

bool is_image_word(std::string_view text) {
  return text.size() <= 4096 && std::ranges::none_of(text, [](unsigned char c) { return c < ' '; });
}

bool is_image_token(std::string_view text, std::string_view marks) {
  return !text.empty() && text.size() <= 500 && std::ranges::all_of(text, [marks](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || marks.find(c) != std::string_view::npos;
  });
}

}  // namespace

ImageSource image_source_named(const std::string& text) {
  ImageSource source;
  if (text.find_first_of("./") == std::string::npos && !language::guess_word(text, stand_in_words).empty()) return source;
  constexpr std::string_view endings[] = {".tar", ".tgz", ".gz", ".oci", ".zst", ".xz", ".bz2"};
  const bool is_archive = std::ranges::any_of(endings, [&text](std::string_view ending) { return text.ends_with(ending); });
  (is_archive ? source.archive : source.program) = text;
  return source;
}

std::string short_form_of(const ImageSource& source) {
  const std::string text = source.program.value_or(source.archive.value_or(std::string(stand_in_words[0])));
  return image_source_named(text) == source ? text : "";
}

language::TextRule image_pattern_rule() {
  return {"^[A-Za-z0-9*._:/@-]{1,500}$", [](std::string_view text) { return is_image_token(text, "*._:/@-"); },
          "an image's name in which * stands for any text, such as \"example.com/app:*\""};
}

language::TextRule image_file_rule() {
  return {"^[^\\n\\t\\r]+$", [](std::string_view text) { return !text.empty() && is_image_word(text); },
          "stand_in, a program such as ./bin/manager, or an archive such as ./app.tar"};
}

language::TextRule image_word_rule() { return {"^[^\\n\\t\\r]*$", is_image_word, "one line of text", true}; }

language::TextRule image_variable_rule() {
  return {"^[A-Za-z0-9._-]{1,500}$", [](std::string_view text) { return is_image_token(text, "._-"); },
          "the name of an environment variable, such as LOG_LEVEL"};
}

}  // namespace skidpad::scenario
