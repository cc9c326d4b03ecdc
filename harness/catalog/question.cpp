#include "harness/catalog/question.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "harness/language/values.hpp"

namespace skidpad::catalog {
namespace {

using language::in_quotes;

constexpr std::int64_t number_max = 9'007'199'254'740'992;  // the limit of exact integers in JavaScript, and so in Rancher's UI

constexpr std::array<std::pair<std::string_view, QuestionType>, 9> types{{{"string", QuestionType::string},
                                                                          {"boolean", QuestionType::boolean},
                                                                          {"int", QuestionType::integer},
                                                                          {"enum", QuestionType::enumeration},
                                                                          {"multiline", QuestionType::multiline},
                                                                          {"password", QuestionType::password},
                                                                          {"secret", QuestionType::secret},
                                                                          {"service", QuestionType::service},
                                                                          {"certificate", QuestionType::certificate}}};

std::string listed(const std::vector<std::string>& texts) {
  std::string list;
  for (const std::string& text : texts) list += (list.empty() ? "" : ", ") + (text.empty() ? "\"\"" : text);
  return list;
}

QuestionType read_type(FieldReader& fields) {
  const std::string text = fields.text("type");
  if (text.empty()) return QuestionType::string;
  const auto known = std::find_if(types.begin(), types.end(), [&](const auto& type) { return type.first == text; });
  if (known != types.end()) return known->second;
  std::vector<std::string> names;
  for (const auto& [name, type] : types) names.emplace_back(name);
  fields.complain("type", in_quotes(text) + " is no type of question; expected one of " + listed(names));
  return QuestionType::string;
}

void check_question(const Question& question, FieldReader& fields) {
  if (question.variable.empty()) fields.complain("variable", "is missing; expected the name of the answer");
  if (question.type == QuestionType::enumeration && question.options.empty()) {
    fields.complain("options", "is missing; expected the values that this enum can have");
  }
  if (question.least && question.most && *question.least > *question.most) fields.complain("min", "is more than max");
  if (question.length_least && question.length_most && *question.length_least > *question.length_most) {
    fields.complain("min_length", "is more than max_length");
  }
  std::string initial = question.initial;
  if (initial.empty()) return;
  // An invalid default is only a warning: users see it and can choose another answer.
  if (const std::string trouble = accept_answer(question, initial); !trouble.empty()) fields.complain("default", trouble, true);
}

std::size_t length_of(std::string_view text) {
  return static_cast<std::size_t>(
      std::count_if(text.begin(), text.end(), [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }));
}

/// "a-z0-9_-": ranges and single characters.
bool is_among(char c, std::string_view characters) {
  for (std::size_t at = 0; at < characters.size(); ++at) {
    if (characters[at] == '\\' && at + 1 < characters.size()) {
      if (characters[++at] == c) return true;
    } else if (at + 2 < characters.size() && characters[at + 1] == '-') {
      if (c >= characters[at] && c <= characters[at + 2]) return true;
      at += 2;
    } else if (characters[at] == c) {
      return true;
    }
  }
  return false;
}

std::string trouble_with_number(const Question& question, std::string& answer) {
  const std::size_t begin = std::min(answer.find_first_not_of(" \t"), answer.size());
  const std::string digits = answer.substr(begin, answer.find_last_not_of(" \t\r\n") + 1 - begin);
  std::int64_t number = 0;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (read.ec != std::errc() || read.ptr != digits.data() + digits.size()) return in_quotes(answer) + " is no whole number";
  if (question.least && number < *question.least) return digits + " is less than " + std::to_string(*question.least);
  if (question.most && number > *question.most) return digits + " is more than " + std::to_string(*question.most);
  answer = digits;
  return "";
}

std::string trouble_with_text(const Question& question, std::string_view answer) {
  const auto length = static_cast<std::int64_t>(length_of(answer));
  if (question.length_least && length < *question.length_least) {
    return "has " + std::to_string(length) + " characters; expected at least " + std::to_string(*question.length_least);
  }
  if (question.length_most && length > *question.length_most) {
    return "has " + std::to_string(length) + " characters; expected at most " + std::to_string(*question.length_most);
  }
  for (const char c : answer) {
    const bool is_wrong =
        (!question.valid_characters.empty() && !is_among(c, question.valid_characters)) || is_among(c, question.invalid_characters);
    if (is_wrong) {
      return "has the character " + in_quotes(std::string_view(&c, 1)) + "; expected " +
             (question.valid_characters.empty() ? "none of " + question.invalid_characters : "only " + question.valid_characters);
    }
  }
  return "";
}

}  // namespace

std::string_view to_text(QuestionType type) {
  return std::find_if(types.begin(), types.end(), [type](const auto& known) { return known.second == type; })->first;
}

std::vector<Question> read_questions(const YamlValue& list, const std::string& file, const std::string& path, Problems& problems) {
  std::vector<Question> questions;
  if (list.kind != YamlValue::Kind::null && !list.is_list()) {
    problems.push_back({file, list.position.line, path, "is no list; expected \"- variable: NAME\" and so on"});
  }
  for (std::size_t at = 0; list.is_list() && at < list.entries.size(); ++at) {
    FieldReader fields(list.entries[at].value, file, path + "[" + std::to_string(at) + "]", problems);
    Question question;
    question.variable = fields.text("variable");
    question.label = fields.text("label");
    question.description = fields.text("description");
    question.group = fields.text("group");
    question.type = read_type(fields);
    question.required = fields.truth("required").value_or(false);
    question.initial = fields.text("default");
    question.options = fields.texts("options");
    question.least = fields.integer("min", -number_max, number_max);
    question.most = fields.integer("max", -number_max, number_max);
    question.length_least = fields.integer("min_length", 0, number_max);
    question.length_most = fields.integer("max_length", 0, number_max);
    question.valid_characters = fields.text("valid_chars");
    question.invalid_characters = fields.text("invalid_chars");
    fields.check_keys();
    check_question(question, fields);
    const bool is_known =
        std::any_of(questions.begin(), questions.end(), [&](const Question& each) { return each.variable == question.variable; });
    if (is_known) fields.complain("variable", question.variable + " is asked for twice; the last question counts", true);
    questions.push_back(std::move(question));
  }
  return questions;
}

std::string accept_answer(const Question& question, std::string& answer) {
  switch (question.type) {
    case QuestionType::boolean: {
      const auto truth = truth_of(answer);
      if (!truth) return in_quotes(answer) + " is neither true nor false";
      answer = *truth ? "true" : "false";
      return "";
    }
    case QuestionType::integer: return trouble_with_number(question, answer);
    case QuestionType::enumeration: {
      const auto is_option = [&](const std::string& text) {
        return std::find(question.options.begin(), question.options.end(), text) != question.options.end();
      };
      if (is_option(answer)) return "";
      const auto truth = truth_of(answer);  // the options may be "yes" and "no"
      const auto meant = std::find_if(question.options.begin(), question.options.end(),
                                      [&](const std::string& option) { return truth && truth_of(option) == truth; });
      if (meant == question.options.end()) return in_quotes(answer) + " is none of its options: " + listed(question.options);
      answer = *meant;
      return "";
    }
    default: return trouble_with_text(question, answer);
  }
}

Answers complete_answers(const std::vector<Question>& questions, Answers given, Problems& problems) {
  Answers answers;
  std::vector<std::string_view> variables;
  const auto complain = [&](const std::string& variable, std::string what) {
    problems.push_back({"answers", 0, variable, std::move(what)});
  };
  for (const Question& question : questions) {
    variables.push_back(question.variable);
    const auto found = given.find(question.variable);
    std::string answer = found == given.end() ? question.initial : found->second;
    if (answer.empty()) {
      if (question.required) {
        complain(question.variable, "is required and has no answer" + (question.label.empty() ? "" : " (" + question.label + ")"));
      }
    } else if (const std::string trouble = accept_answer(question, answer); !trouble.empty() && found != given.end()) {
      complain(question.variable, question.is_secret() ? "does not fit its question" : trouble);
    }
    answers[question.variable] = std::move(answer);
  }
  for (const auto& [variable, answer] : given) {
    if (answers.contains(variable)) continue;
    const std::string_view meant = language::nearest(variable, variables);
    complain(variable, "is no question of this template" + (meant.empty() ? std::string() : "; is " + std::string(meant) + " meant?"));
  }
  return answers;
}

}  // namespace skidpad::catalog
