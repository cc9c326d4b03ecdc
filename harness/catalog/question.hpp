/// @file question.hpp
/// The questions that a template asks its user, and the validation of answers (behaviour P5).
/// Promise: an answer that is accepted is one that the template expects: of its type, among its options, within its limits.
#pragma once

#include <map>

#include "harness/catalog/problem.hpp"

namespace skidpad::catalog {

enum class QuestionType {
  string,
  boolean,
  integer,
  enumeration,
  multiline,
  password,
  secret,
  service,
  certificate
};
/// "int", "enum", ...
std::string_view to_text(QuestionType type);

struct Question {
  std::string variable;
  std::string label;
  std::string description;
  std::string group;
  QuestionType type = QuestionType::string;
  bool required = false;
  std::string initial;               ///< the default answer
  std::vector<std::string> options;  ///< of an enum
  std::optional<std::int64_t> least, most;                ///< of an int
  std::optional<std::int64_t> length_least, length_most;  ///< in characters
  std::string valid_characters, invalid_characters;       ///< as within the brackets of a regular expression: a-z0-9_

  bool is_secret() const { return type == QuestionType::password || type == QuestionType::secret; }
};

/// @param path  "questions"
std::vector<Question> read_questions(const YamlValue& list, const std::string& file, const std::string& path, Problems& problems);

using Answers = std::map<std::string, std::string>;

/// Puts an answer into the form that templates compare with: `True` becomes "true", and " 5" becomes "5".
/// @return why the answer is invalid; "" if it is valid
std::string accept_answer(const Question& question, std::string& answer);

/// All answers that a template uses: those given, and the defaults of all other questions.
/// Adds one problem for each answer that is missing, invalid or unknown. The problem's field is the variable.
Answers complete_answers(const std::vector<Question>& questions, Answers given, Problems& problems);

}  // namespace skidpad::catalog
