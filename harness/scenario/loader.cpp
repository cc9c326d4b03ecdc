#include "harness/scenario/loader.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <memory>
#include <system_error>

#include "harness/scenario/defaults.hpp"
#include "harness/scenario/document_reader.hpp"
#include "harness/scenario/install/install_language.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/own_program.hpp"
#include "harness/scenario/selectors/chaos_mesh.hpp"

namespace skidpad::scenario {
namespace {

/// File names come from outside too: one line, printable.
std::string printable_file(std::string_view file) {
  const bool plain = std::none_of(file.begin(), file.end(), [](char c) {
    return static_cast<unsigned char>(c) < 0x20 || static_cast<unsigned char>(c) == 0x7f;
  });
  return plain ? std::string(file) : in_quotes(file);
}

enum class OtherFiles { unread, read };

Scenario parse(std::string_view bytes, std::string_view file, Value& document, OtherFiles others) try {
  const std::string text = read_text(bytes);
  document = parse_document(bytes);
  expand_install_shorthands(document);
  Scenario scenario;
  std::vector<std::string> translated;
  if (others == OtherFiles::read) translated = expand_chaos_mesh(document, std::filesystem::path(file).parent_path());
  DocumentReader().record(document, scenario, "");
  for (std::size_t i = 0; i < translated.size(); ++i) scenario.faults[i].translated_from.file = translated[i];
  scenario.hypothesis = first_comment(text);
  apply_defaults(scenario, document, file);
  if (auto problem = find_contradiction(scenario))
    throw Refusal{Stage::sense, locate(document, problem->path), problem->path, problem->what};
  return scenario;
} catch (Refusal& refusal) {
  throw ScenarioError(file, std::move(refusal));
}

[[noreturn]] void refuse_file(const std::filesystem::path& file, std::string what) {
  throw ScenarioError(file.string(), Refusal{Stage::text, {}, "document", std::move(what)});
}

}  // namespace

ScenarioError::ScenarioError(std::string_view file, Refusal refusal)
    : UsageError(printable_file(file) + ":" + std::to_string(refusal.position.line) + ":" +
                 std::to_string(refusal.position.column) + ": " + refusal.path + ": " + refusal.what),
      refusal_(std::move(refusal)) {}

Scenario parse_scenario(std::string_view text, std::string_view file, Value* document) {
  Value own;
  return parse(text, file, document != nullptr ? *document : own, OtherFiles::unread);
}

Scenario parse_scenario_with_faults(std::string_view text, const std::filesystem::path& file) {
  Value document;
  return parse(text, file.string(), document, OtherFiles::read);
}

std::string read_scenario_file(const std::filesystem::path& file, std::string_view kind) {
  const std::string want = "; expected a readable " + std::string(kind) + " file";
  std::error_code error;
  const auto status = std::filesystem::status(file, error);
  if (status.type() == std::filesystem::file_type::not_found) refuse_file(file, "does not exist" + want);
  if (error) refuse_file(file, "cannot be accessed (" + error.message() + ")" + want);
  if (status.type() == std::filesystem::file_type::directory) refuse_file(file, "is a directory" + want);
  if (status.type() != std::filesystem::file_type::regular)  // a pipe would block, a device never end
    refuse_file(file, "is not a regular file" + want);

  const std::size_t bytes_max = DocumentLimits{}.bytes_max;
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> stream(std::fopen(file.c_str(), "rb"), &std::fclose);
  if (!stream) refuse_file(file, "cannot be opened (" + std::generic_category().message(errno) + ")" + want);
  std::string text(bytes_max + 1, '\0');  // one byte more than allowed tells a file too large, whatever its size claims
  errno = 0;
  text.resize(std::fread(text.data(), 1, text.size(), stream.get()));
  if (std::ferror(stream.get()) != 0)
    refuse_file(file, "cannot be read (" + std::generic_category().message(errno) + ")" + want);
  if (text.size() > bytes_max) {
    const auto size = std::filesystem::file_size(file, error);
    refuse_file(file, "has " + (error ? "too many" : std::to_string(size)) + " bytes; expected at most " + std::to_string(bytes_max));
  }
  return text;
}

Scenario load_scenario(const std::filesystem::path& file) {
  Value document;
  Scenario scenario = parse(read_scenario_file(file), file.string(), document, OtherFiles::read);
  if (auto problem = find_own_program(scenario, file)) throw ScenarioError(file.string(), Refusal{Stage::sense, locate(document, problem->path), problem->path, problem->what});
  load_user_files(scenario, file, std::move(document));
  return scenario;
}

std::string first_comment(std::string_view text) {
  std::string comment;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    if (comment.empty()) line.remove_prefix(std::min(line.find_first_not_of(' '), line.size()));
    if (comment.empty() && (line.empty() || line.starts_with("---"))) continue;
    if (!line.starts_with('#')) break;
    line.remove_prefix(std::min(line.find_first_not_of("# "), line.size()));
    while (!line.empty() && line.back() == ' ') line.remove_suffix(1);
    if (line.starts_with("yaml-language-server:")) continue;
    if (line.empty()) break;  // the end of the first paragraph
    comment += (comment.empty() ? "" : " ") + std::string(line);
  }
  return comment;
}

}  // namespace skidpad::scenario
