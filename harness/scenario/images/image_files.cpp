#include "harness/scenario/images/image_files.hpp"

#include <unistd.h>

#include <fstream>

#include "harness/driver/images/image_archive.hpp"
#include "harness/runtime/real/path_search.hpp"
#include "harness/runtime/real/stored_work.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/images/planned_images.hpp"

namespace skidpad::scenario {
namespace {

std::string head_of_image_file(const std::string& path) {
  std::string head(512, '\0');
  std::ifstream(path, std::ios::binary).read(head.data(), std::ssize(head));
  return head;
}

std::string trouble_with_image_program(const std::string& path, const std::string& head) {
  if (!head.starts_with("#!") && !head.starts_with("\177ELF")) {
    return "is not a program for Linux; expected an executable, a script whose first two bytes are #!, or an image archive";
  }
  if (::access(path.c_str(), X_OK) != 0) return "is not executable; expected a program, so run chmod +x on it";
  if (head.starts_with("#!") && head.substr(0, head.find('\n')).ends_with('\r')) {
    return "has Windows line ends, with which Linux cannot start it; expected LF";
  }
  return "";
}

}  // namespace

std::string trouble_with_image_source(const std::string& pattern, ImageSource& source) {
  if (source.program) {
    const std::string head = head_of_image_file(*source.program);
    if (source.programs || (!head.starts_with("\x1f\x8b") && head.compare(257, 5, "ustar") != 0)) {
      return trouble_with_image_program(*source.program, head);
    }
    std::swap(source.program, source.archive);
  }
  const runtime::StoredWork check("sound image " + pattern + runtime::file_stamp(*source.archive));
  if (check.find() == true) return "";
  const auto image = driver::images::read_image_archive(driver::images::file_bytes(*source.archive), pattern);
  check.keep(image.has_value());
  return image ? "" : image.error().message + "; expected an OCI archive or what `docker save` writes";
}

void add_image_files(Scenario& scenario, std::vector<NamedFile>& files) {
  for (auto& [pattern, source] : scenario.images) {
    if (source.program || source.archive) {
      files.push_back({image_key(pattern), source.program ? &*source.program : &*source.archive, FileUse::program});
    }
    if (source.programs) files.push_back({image_key(pattern) + ".programs", &*source.programs, FileUse::programs});
  }
}

void find_image_programs(Scenario& scenario, const std::filesystem::path& folder) {
  for (auto& [pattern, source] : scenario.images) {
    std::error_code error;
    if (!source.program || source.program->find('/') != std::string::npos ||
        std::filesystem::is_regular_file(folder / *source.program, error)) {
      continue;
    }
    const std::string found = runtime::find_on_path(*source.program);
    if (found.empty()) {
      throw UsageError(scenario_error(scenario, image_key(pattern),
                                      in_quotes(*source.program) + " is neither in the scenario's folder nor on PATH; expected " +
                                          std::string(image_file_rule().expected)));
    }
    source.program = std::filesystem::absolute(found);
  }
}

void check_image_files(Scenario& scenario) {
  for (auto& [pattern, source] : scenario.images) {
    const std::string trouble = source.program || source.archive ? trouble_with_image_source(pattern, source) : "";
    if (!trouble.empty()) {
      throw UsageError(scenario_error(scenario, image_key(pattern), (source.program ? *source.program : *source.archive) + " " + trouble));
    }
  }
}

}  // namespace skidpad::scenario
