#include "harness/catalog/default_rendering.hpp"

#include <algorithm>
#include <set>

#include "harness/language/values.hpp"

namespace skidpad::catalog {
namespace {

constexpr std::size_t trials_max = 100;

std::string made_up_answer(const Question& question) {
  if (question.type == QuestionType::boolean) return "true";
  if (question.type == QuestionType::integer) {
    return std::to_string(
        std::clamp<std::int64_t>(1, question.least.value_or(1), std::max(question.least.value_or(1), question.most.value_or(1))));
  }
  if (question.type == QuestionType::enumeration) return question.options.empty() ? "" : question.options.front();
  return "x";
}

Answers usual_answers(const TemplateVersion& version) {
  Answers answers;
  for (const Question& question : version.questions) {
    answers[question.variable] = question.initial.empty() && question.required ? made_up_answer(question) : question.initial;
  }
  return answers;
}

std::vector<std::string> options_of(const Question& question) {
  if (question.type == QuestionType::boolean) return {"true", "false"};
  if (question.type == QuestionType::enumeration) return question.options;
  // Many templates test whether a string is empty.
  return question.type == QuestionType::integer ? std::vector<std::string>() : std::vector<std::string>{question.required ? "x" : "", "x"};
}

/// The name that begins at `at`.
std::string word_at(std::string_view text, std::size_t at) {
  const std::size_t end =
      std::min(text.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789", at), text.size());
  return std::string(text.substr(at, end - at));
}

void find_unasked(const TemplateVersion& version, Problems& problems) {
  std::vector<std::string_view> variables;
  for (const Question& question : version.questions) variables.push_back(question.variable);
  std::set<std::string> told;
  for (const TemplateFile& file : version.files) {
    for (const std::string_view sign : {"${", ".Values."}) {
      for (std::size_t at = file.text.find(sign); at != file.text.npos; at = file.text.find(sign, at + 1)) {
        const std::string name = word_at(file.text, at + sign.size());
        const bool is_escaped = sign == "${" && at > 0 && file.text[at - 1] == '$';
        if (name.empty() || is_escaped || std::find(variables.begin(), variables.end(), name) != variables.end() ||
            !told.insert(name).second) {
          continue;
        }
        const auto line =
            static_cast<std::size_t>(std::count(file.text.begin(), file.text.begin() + static_cast<std::ptrdiff_t>(at), '\n')) + 1;
        const std::string_view meant = language::nearest(name, variables);
        problems.push_back(
            {version.folder + "/" + file.name, line, name,
             "is used, but no question asks for it" + (meant.empty() ? std::string() : "; is " + std::string(meant) + " meant?"), true});
      }
    }
  }
}

}  // namespace

Rendered render_with_defaults(const TemplateVersion& version, Problems& problems) {
  return render(version, usual_answers(version), Surroundings(), problems);
}

Problems try_answers(const TemplateVersion& version) {
  const Answers usual = usual_answers(version);
  // Only the actions between {{ and }} can make the services depend on the answers.
  TemplateVersion changing = version;
  std::erase_if(changing.files, [](const TemplateFile& file) { return file.text.find("{{") == file.text.npos; });
  const auto asks_for = [&](const std::string& variable) {
    return std::any_of(changing.files.begin(), changing.files.end(),
                       [&](const TemplateFile& file) { return file.text.find(".Values." + variable) != file.text.npos; });
  };
  Problems found;
  std::size_t trials = 0;
  const auto attempt = [&](const TemplateVersion& tried, const Answers& answers, const std::string& because) {
    Problems problems;
    (void)render(tried, answers, Surroundings(), problems);
    for (Problem& problem : problems) {
      if (std::any_of(found.begin(), found.end(), [&](const Problem& known) {
        return known.what.starts_with(problem.what) && known.file == problem.file && known.field == problem.field;
      })) {
        continue;
      }
      problem.what += because;
      found.push_back(std::move(problem));
    }
  };
  attempt(version, usual, "");
  for (const Question& question : version.questions) {
    if (!asks_for(question.variable)) continue;
    for (const std::string& option : options_of(question)) {
      if (option == usual.at(question.variable) || ++trials > trials_max) continue;
      Answers answers = usual;
      answers[question.variable] = option;
      attempt(changing, answers, " (if " + question.variable + " is " + language::in_quotes(option) + ")");
    }
  }
  find_unasked(version, found);
  return found;
}

}  // namespace skidpad::catalog
