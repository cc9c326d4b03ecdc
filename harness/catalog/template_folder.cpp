#include "harness/catalog/template_folder.hpp"

#include <algorithm>
#include <functional>

#include "harness/catalog/directory_digest.hpp"
#include "harness/catalog/go_template/go_template.hpp"
#include "harness/catalog/template_version.hpp"
#include "harness/language/values.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/plain_text.hpp"

namespace skidpad::catalog {
namespace {

constexpr std::size_t files_max = 10'000;
constexpr int depth_max = 8;

constexpr std::string_view version_file = "template-version.yml";

/// Whether the file combines docker-compose.yml and rancher-compose.yml.
bool is_whole_compose_file(std::string_view name) { return name == "compose.yml" || name == "compose.yml.tpl"; }

bool is_compose_file(std::string_view name, std::string_view kind) {
  return name == std::string(kind) + "-compose.yml" || name == std::string(kind) + "-compose.yml.tpl" ||
         name == std::string(kind) + "-compose.yaml";
}

/// Extracts the block `.catalog` from a file whose other parts are a template, and so not yet YAML. Lines keep their numbers.
std::string catalog_block_of(std::string_view text) {
  std::string block;
  bool is_inside = false;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (!line.empty() && line[0] != ' ' && line[0] != '#' && line[0] != '\r') {
      is_inside = line.starts_with(".catalog:") || line.starts_with("catalog:");
    }
    block.append(is_inside ? line : "").append("\n");
  }
  return block;
}

const YamlValue* find_catalog_block(const YamlValue& document, std::string& path) {
  for (const char* key : {"catalog", ".catalog"}) {
    path = key;
    if (const YamlValue* block = document.find_value(key); block != nullptr && block->is_map()) return block;
  }
  path = "services..catalog";
  const YamlValue* services = document.find_value("services");
  return services == nullptr ? nullptr : services->find_value(".catalog");
}

std::size_t line_in(const std::string& message) {
  std::size_t line = 0;
  for (std::size_t at = message.starts_with("line ") ? 5 : message.size(); at < message.size() && message[at] >= '0' && message[at] <= '9';
       ++at) {
    line = line * 10 + static_cast<std::size_t>(message[at] - '0');
  }
  return line;
}

/// Turns "line 12, column 3: has ..." into a Problem at line 12.
Problem problem_of(const std::string& file, const std::string& message) {
  const std::size_t line = line_in(message);
  const std::size_t end = line > 0 ? message.find(": ") : message.npos;
  return {file, line, "", end == message.npos ? message : message.substr(end + 2)};
}

void read_catalog_block(TemplateVersion& version, const TemplateFile& file, const std::string& path) {
  auto document = parse_yaml_tree(file.text);
  if (!document && file.text.find("{{") != file.text.npos) document = parse_yaml_tree(catalog_block_of(file.text));
  if (!document) return version.problems.push_back(problem_of(path, document.error().message));
  std::string block_path;
  const YamlValue* block = file.name == version_file ? &document.value() : find_catalog_block(document.value(), block_path);
  if (block == nullptr) return version.problems.push_back({path, 0, ".catalog", "is missing; expected name, version and questions there"});
  FieldReader fields(*block, path, block_path, version.problems);
  version.name = fields.text("name");
  version.description = fields.text("description");
  if (const std::string text = fields.text("version"); !text.empty()) version.version = text;
  version.manager_least = fields.text({"minimum_rancher_version", "minimumRancherVersion"});
  version.manager_most = fields.text({"maximum_rancher_version", "maximumRancherVersion"});
  version.upgrade_from = fields.text({"upgrade_from", "upgradeFrom"});
  if (const YamlValue* labels = fields.value("labels")) {
    for (const YamlEntry& entry : labels->entries) version.labels[entry.key] = text_of(entry.value).value_or("");
  }
  if (const YamlValue* questions = fields.value("questions")) {
    version.questions = read_questions(*questions, path, fields.path_of("questions"), version.problems);
  }
  for (const char* key : {"uuid", "maintainer", "license", "projectURL", "category", "categories", "readme"}) (void)fields.value(key);
  fields.check_keys();
  if (version.version.empty()) fields.complain("version", "is missing; without one nobody is offered this version");
  if (is_newer(version.manager_least, version.manager_most) && !version.manager_most.empty()) {
    fields.complain("minimum_rancher_version", "is newer than maximum_rancher_version, so that no manager fits");
  }
  if (const std::string trouble = version.upgrade_from.empty() ? "" : trouble_with_range(version.upgrade_from); !trouble.empty()) {
    fields.complain("upgrade_from", trouble);
  }
}

void read_withdrawal(TemplateVersion& version, const std::string& text, const std::string& path) {
  auto json = runtime::parse_json(text, 20);
  version.withdrawn = json ? runtime::text_at(json.value(), {"reason"}) : "";
  if (version.withdrawn->empty()) version.withdrawn = "without a reason";
  // The version stays withdrawn: a corrupted file must not bring a bad version back.
  if (!json) version.problems.push_back({path, 0, "", "is no JSON: " + json.error().message, true});
}

void read_file(runtime::Disk& disk, const std::string& directory, const std::string& name, TemplateVersion& version,
               std::map<std::string, std::string>& digests) {
  const std::string path = version.folder + "/" + name;
  auto read = disk.read(directory + "/" + name, file_bytes_max + 1);
  if (!read) return version.problems.push_back({path, 0, "", read.error().message});
  std::string text = std::move(read.value());
  if (text.size() > file_bytes_max) {
    return version.problems.push_back({path, 0, "", "has more than " + std::to_string(file_bytes_max) + " bytes"});
  }
  if (name == verdict_file) return void(version.verdict = std::move(text));
  if (name == withdrawal_file) return read_withdrawal(version, text, path);
  digests[name] = text;
  if (!is_compose_file(name, "docker") && !is_compose_file(name, "rancher") && !is_whole_compose_file(name)) {
    return version.other_files.push_back(name);
  }
  auto bad = runtime::make_plain_text(text);
  if (!bad) bad = runtime::find_bad_utf8(text);
  if (bad) return version.problems.push_back({path, bad->line, "", bad->what});
  version.files.push_back({name, std::move(text)});
}

/// The file that has the block .catalog; one without a name if there is none.
TemplateFile find_description(const TemplateVersion& version, const std::map<std::string, std::string>& contents) {
  const auto find = [&version](const std::function<bool(std::string_view)>& fits) {
    return std::find_if(version.files.begin(), version.files.end(), [&](const TemplateFile& file) { return fits(file.name); });
  };
  auto found = find([](std::string_view name) { return is_compose_file(name, "rancher"); });
  if (found == version.files.end()) found = find(is_whole_compose_file);
  if (found != version.files.end()) return *found;
  const auto own = contents.find(std::string(version_file));
  if (own == contents.end()) return {};
  TemplateFile file{own->first, own->second};
  (void)runtime::make_plain_text(file.text);  // if this fails, parsing it as YAML fails too
  return file;
}

/// Every file below the folder, by its path from there.
void list_files(runtime::Disk& disk, const std::string& directory, const std::string& prefix, std::vector<std::string>& names,
                bool& is_too_deep, int depth = 0) {
  const auto listed = disk.list(prefix.empty() ? directory : directory + "/" + prefix.substr(0, prefix.size() - 1));
  is_too_deep = is_too_deep || depth > depth_max;
  if (!listed || depth > depth_max) return;
  for (const std::string& name : listed.value()) {
    if (names.size() >= files_max) return;
    const auto status = disk.status(directory + "/" + prefix + name);
    if (status && status.value().is_directory) {
      list_files(disk, directory, prefix + name + "/", names, is_too_deep, depth + 1);
    } else if (status) {
      names.push_back(prefix + name);
    }
  }
}

class Interpolation {
 public:
  Interpolation(const Answers& answers, const std::string& file, Problems& problems)
      : answers_(answers), file_(file), problems_(problems) {}

  void apply(YamlValue& value, const std::string& path) {
    for (YamlEntry& entry : value.entries) apply(entry.value, value.is_map() ? path + (path.empty() ? "" : ".") + entry.key : path);
    if (!value.is_scalar() || value.text.find('$') == value.text.npos) return;
    auto text = interpolate(value.text, answers_);
    if (!text) return problems_.push_back({file_, value.position.line, path, text.error().message});
    // A value from an answer is a string, even if it reads true.
    value.is_quoted = value.is_quoted || truth_of(text.value()).has_value();
    value.text = std::move(text.value());
  }

 private:
  const Answers& answers_;
  const std::string& file_;
  Problems& problems_;
};

go_template::Value data_of(const TemplateVersion& version, const Answers& answers, const Surroundings& surroundings) {
  go_template::Map values, stack, environment, data;
  values.type = "map[string]string";
  for (const auto& [variable, answer] : answers) values.entries[variable] = go_template::Value(answer);
  stack.type = "template.StackInfo";
  environment.type = "template.EnvironmentInfo";
  stack.is_struct = environment.is_struct = true;
  stack.entries = {{"Version", version.version}, {"PreviousVersion", surroundings.previous_version}, {"Name", surroundings.stack}};
  environment.entries = {{"Name", surroundings.environment}};
  const go_template::Value shared(std::move(stack));
  data.entries = {{"Values", std::move(values)}, {"Stack", shared}, {"Release", shared}, {"Environment", std::move(environment)}};
  return data;
}

/// Rancher does not render files that begin with this marker.
bool is_no_template(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
  return text.starts_with("#notemplating") || text.starts_with("# notemplating");
}

void drop_catalog_block(YamlValue& document) {
  std::erase_if(document.entries, [](const YamlEntry& entry) { return entry.key == ".catalog" || entry.key == "catalog"; });
  for (YamlEntry& entry : document.entries) {
    if (entry.key == "services") std::erase_if(entry.value.entries, [](const YamlEntry& service) { return service.key == ".catalog"; });
  }
}

}  // namespace

std::string TemplateVersion::release() const {
  if (const auto label = labels.find("skidpad.dev/release"); label != labels.end()) return label->second;
  const std::size_t begin = version.starts_with('v') ? 1 : 0;
  const std::string numbers = version.substr(begin, version.find_first_of("-+", begin) - begin);
  const bool is_release = std::count(numbers.begin(), numbers.end(), '.') == 2 && numbers.find_first_not_of("0123456789.") == numbers.npos;
  return is_release ? "v" + numbers : "";
}

TemplateVersion read_template_version(runtime::Disk& disk, const std::string& root, const std::string& folder) {
  TemplateVersion version;
  version.folder = folder;
  version.number = folder.substr(folder.rfind('/') + 1);
  if (version.number.find('.') != std::string::npos) version.version = version.number;
  return read_version_files(disk, root + "/" + folder, std::move(version));
}

TemplateVersion read_version_files(runtime::Disk& disk, const std::string& directory, TemplateVersion version) {
  const std::string folder = version.folder;
  std::vector<std::string> names;
  bool is_too_deep = false;
  list_files(disk, directory, "", names, is_too_deep);
  if (is_too_deep) {
    version.problems.push_back({folder, 0, "", "has folders more than " + std::to_string(depth_max) + " levels deep, which are not read"});
  }
  if (names.size() >= files_max) version.problems.push_back({folder, 0, "", "has more than " + std::to_string(files_max) + " files"});
  std::map<std::string, std::string> contents;
  for (const std::string& name : names) read_file(disk, directory, name, version, contents);
  version.digest = directory_digest(contents);
  const TemplateFile description = find_description(version, contents);
  if (description.name.empty()) {
    version.problems.push_back({folder, 0, "", "has no rancher-compose.yml"});
  } else {
    read_catalog_block(version, description, folder + "/" + description.name);
  }
  return version;
}

runtime::Result<std::string> interpolate(std::string_view text, const Answers& answers) {
  constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
  const auto answer_to = [&](std::string_view name) {
    const auto found = answers.find(std::string(name));
    return found == answers.end() ? "" : found->second;
  };
  std::string result;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t sign = std::min(text.find('$', at), text.size());
    result += text.substr(at, sign - at);
    if (sign == text.size()) break;
    const std::string_view rest = text.substr(sign + 1);
    const bool has_braces = rest.starts_with('{');
    const std::string_view name =
        rest.substr(has_braces ? 1 : 0, std::min(rest.find_first_not_of(letters, has_braces ? 1 : 0), rest.size()) - (has_braces ? 1 : 0));
    const bool is_whole =
        has_braces ? !name.empty() && rest.substr(name.size() + 1).starts_with('}') : !name.empty() && (name[0] < '0' || name[0] > '9');
    if (rest.starts_with('$')) {
      result += '$';
      at = sign + 2;
    } else if (is_whole) {
      result += answer_to(name);
      at = sign + 1 + name.size() + (has_braces ? 2 : 0);
    } else {
      return runtime::Error(runtime::ErrorCode::invalid,
                            "has a $ without a name; expected ${NAME}, or $$ for a $ itself: " + language::in_quotes(text));
    }
  }
  return result;
}

Rendered render(const TemplateVersion& version, const Answers& answers, const Surroundings& surroundings, Problems& problems) {
  Rendered rendered;
  const go_template::Value data = data_of(version, answers, surroundings);
  for (const TemplateFile& file : version.files) {
    const std::string path = version.folder + "/" + file.name;
    auto text = is_no_template(file.text) ? runtime::Result<std::string>(file.text) : go_template::render(file.text, data);
    if (!text) {
      problems.push_back(problem_of(path, text.error().message));
      continue;
    }
    rendered.templates.push_back({file.name, text.value()});
    auto document = parse_yaml_tree(text.value());
    if (!document) {
      Problem problem = problem_of(path, document.error().message);
      if (text.value() != file.text) problem.what += "; the line is that of the filled-in template";
      problems.push_back(std::move(problem));
      continue;
    }
    YamlValue value = std::move(document.value());
    drop_catalog_block(value);
    Interpolation(answers, path, problems).apply(value, "");
    read_services(value, path, rendered.services, problems);
    rendered.files.emplace_back(file.name, std::move(value));
  }
  check_services(rendered.services, version.folder, problems);
  return rendered;
}

}  // namespace skidpad::catalog
