#include "harness/cli/catalog/catalog_command.hpp"

#include <unistd.h>

#include <filesystem>
#include <iostream>

#include "harness/catalog/source.hpp"
#include "harness/cli/catalog/catalog_copy.hpp"
#include "harness/cli/catalog/catalog_report.hpp"
#include "harness/cli/catalog/chosen_template.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/real/scratch_folder.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

catalog::Catalog fetch_catalog(catalog::Location location) {
  const runtime::ScratchFolder scratch;
  runtime::RealRuntimeOptions options;
  options.stops_on_signal = true;
  options.log_level = runtime::LogLevel::error;
  runtime::RealRuntime runtime(options);
  catalog::SourceOptions from;
  from.location = std::move(location);
  from.cache = scratch.path();
  catalog::CatalogSource source(runtime, std::move(from));
  runtime.run_until_complete(source.look());
  if (!source.catalog()) throw UsageError("catalog: " + source.state().why);
  return *source.catalog();
}

catalog::Catalog open_catalog(const std::string& source, const std::string& branch) {
  const catalog::Location location = locate_catalog(source, branch, "catalog");
  if (location.kind != catalog::SourceKind::folder) return fetch_catalog(location);
  runtime::RealDisk disk;
  auto read = catalog::read_catalog(disk, fs::absolute(location.address).lexically_normal().string());
  if (!read) throw UsageError("catalog: " + read.error().message);
  return std::move(read.value());
}

const catalog::Template& find(const catalog::Catalog& catalog, const std::string& name) {
  const auto found = catalog::find_template(catalog, name);
  if (!found) throw UsageError("catalog: " + found.error().message);
  return *found.value();
}

/// "k8s:62", "k8s:v1.12.7-rancher1-1-1", or "k8s" for its usual version.
const catalog::TemplateVersion& find_version(const catalog::Catalog& catalog, const std::string& subject) {
  const std::size_t colon = std::min(subject.find(':'), subject.size());
  const catalog::Template& source = find(catalog, subject.substr(0, colon));
  const std::string wanted = subject.substr(std::min(colon + 1, subject.size()));
  const catalog::TemplateVersion* version = wanted.empty() ? source.usual() : source.find(wanted);
  if (version != nullptr) return *version;
  throw UsageError("catalog: " + source.id + " has no version " + wanted +
                   "; expected a folder's number or a version, as `skidpad catalog list " + catalog.root + " " + source.id +
                   "` shows them");
}

void add_answer(catalog::Answers& answers, const std::string& where, const std::string& text) {
  const std::size_t sign = text.find('=');
  if (sign == text.npos || sign == 0) throw UsageError(where + ": \"" + text + "\" is no answer; expected KEY=VALUE");
  answers[text.substr(0, sign)] = text.substr(sign + 1);
}

std::string read_bytes(const char* option, const std::string& path) {
  runtime::RealDisk disk;
  auto bytes = disk.read(fs::absolute(path).string(), catalog::file_bytes_max);
  if (!bytes) throw UsageError(std::string(option) + ": " + bytes.error().message);
  return std::move(bytes.value());
}

/// A YAML or JSON mapping, or lines KEY=VALUE as rancher-compose reads them.
void read_answers_file(const std::string& path, catalog::Answers& answers) {
  std::string text = read_bytes("--answers", path);
  if (const auto bad = runtime::make_plain_text(text)) throw UsageError(path + ": " + runtime::to_text(*bad));
  const auto document = catalog::parse_yaml_tree(text);
  if (document && document.value().is_map()) {
    for (const catalog::YamlEntry& entry : document.value().entries) {
      const auto text = catalog::text_of(entry.value);
      if (!text) {
        throw UsageError(path + ":" + std::to_string(entry.key_position.line) + ": " + entry.key +
                         ": is a list or mapping; expected one value");
      }
      answers[entry.key] = *text;
    }
    return;
  }
  std::istringstream lines(text);
  std::size_t number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    const std::size_t begin = line.find_first_not_of(" \t");
    if (begin == line.npos || line[begin] == '#') continue;
    if (!document && line.find('=') == line.npos) throw UsageError(path + ": " + document.error().message);
    add_answer(answers, path + ":" + std::to_string(number), line.substr(begin, line.find_last_not_of(" \t") + 1 - begin));
  }
}

int refuse(const catalog::Problems& problems) {
  for (const catalog::Problem& problem : problems) {
    if (!problem.is_warning) std::cerr << "error: " << runtime::printable(catalog::to_text(problem)) << "\n";
  }
  std::cerr.flush();
  return 64;
}

/// A pipe or a file gets the exact bytes.
void print_file(const std::string& text) {
  if (::isatty(STDOUT_FILENO) == 0) return void(std::cout << text);
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) runtime::print_line(std::cout, line);
}

}  // namespace

catalog::Answers read_answers(const TemplateInputs& inputs) {
  catalog::Answers given;
  if (!inputs.answers_file.empty()) read_answers_file(inputs.answers_file, given);
  for (const std::string& answer : inputs.answers) add_answer(given, "--answer", answer);
  return given;
}

int list_templates(const TemplateCommand& command) {
  const catalog::Catalog read = open_catalog(command.source, command.branch);
  return command.subject.empty() ? print_templates(read, std::cout) : print_versions(find(read, command.subject), std::cout);
}

int show_template(const TemplateCommand& command) {
  const catalog::Catalog read = open_catalog(command.source, command.branch);
  return print_version(find_version(read, command.subject), std::cout);
}

int check_templates(const TemplateCommand& command) { return print_problems(open_catalog(command.source, command.branch), std::cout); }

int render_template(const TemplateCommand& command) {
  const catalog::Catalog read = open_catalog(command.source, command.branch);
  const catalog::TemplateVersion& version = find_version(read, command.subject);
  catalog::Answers given = read_answers({command.answers, command.answers_file});
  catalog::Problems problems = version.problems;
  const catalog::Answers answers = catalog::complete_answers(version.questions, std::move(given), problems);
  if (catalog::has_errors(problems)) return refuse(problems);
  const catalog::Rendered rendered = catalog::render(version, answers, catalog::Surroundings(), problems);
  if (catalog::has_errors(problems)) return refuse(problems);
  std::vector<catalog::TemplateFile> files;
  for (const auto& [name, value] : rendered.files) files.push_back({name, catalog::write_yaml(value)});
  if (command.keeps_variables) files = rendered.templates;
  runtime::RealDisk disk;
  for (catalog::TemplateFile& file : files) {
    if (file.name.ends_with(".tpl")) file.name.resize(file.name.size() - 4);
    if (command.out.empty()) {
      print_file((files.size() > 1 ? "---\n# " + file.name + "\n" : "") + file.text);
    } else {
      const std::string path = fs::absolute(fs::path(command.out) / file.name).string();
      auto written = disk.make_directories(runtime::parent_path(path), 0755);
      if (written) written = disk.write_atomically(path, file.text, 0644);
      if (!written) throw UsageError("--out: " + written.error().message);
    }
  }
  std::cout.flush();
  return 0;
}

int show_offers(const TemplateCommand& command) {
  const catalog::Catalog read = open_catalog(command.source, command.branch);
  const catalog::Template& source = find(read, command.name);
  catalog::OfferPolicy policy;
  const catalog::TemplateVersion* running = source.find(command.cluster_version);
  policy.running = running == nullptr ? command.cluster_version : running->version;
  policy.manager = command.manager_version;
  policy.needs_verdict = command.needs_verdict || !command.keys.empty();
  policy.now = std::chrono::time_point_cast<runtime::Duration>(std::chrono::system_clock::now());
  for (const std::string& path : command.keys) {
    policy.keys.push_back(read_bytes("--key", path));
    if (const std::string trouble = catalog::trouble_with_key(policy.keys.back()); !trouble.empty()) {
      throw UsageError("--key: " + path + " " + trouble);
    }
  }
  return print_offers(catalog::find_offers(source, policy), std::cout);
}

}  // namespace skidpad::cli
