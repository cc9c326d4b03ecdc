#include "harness/cli/run/controller_log_files.hpp"

#include <filesystem>
#include <fstream>

namespace skidpad::cli {
namespace {

constexpr char controller_logs_folder[] = "controller-logs", stack_trace_mark[] = "(stack trace)";

std::vector<std::string> end_of_controller_log(const std::filesystem::path& file) {
  constexpr std::size_t lines_max = 50, line_bytes_max = 400;
  constexpr std::streamoff bytes_max = 256 << 10;
  std::ifstream in(file, std::ios::ate);
  in.seekg(std::max<std::streamoff>(0, std::streamoff(in.tellg()) - bytes_max));
  std::vector<std::string> lines;
  for (std::string line; std::getline(in, line);) {
    // A frame of a Go stack trace is a function, and then its file. The traces would hide the errors that they belong to.
    if (line.starts_with('\t') && line.find(".go:") != std::string::npos && !lines.empty()) {
      lines.pop_back();
      if (lines.empty() || lines.back() != stack_trace_mark) lines.emplace_back(stack_trace_mark);
      continue;
    }
    if (lines.size() == lines_max) lines.erase(lines.begin());
    // The error often comes last.
    lines.push_back(
        line.size() > line_bytes_max ? line.substr(0, line_bytes_max / 2) + " … " + line.substr(line.size() - line_bytes_max / 2) : line);
  }
  return lines;
}

}  // namespace

void write_controller_log(const std::string& run_directory, const std::string& file, const std::string& text) {
  const auto path = std::filesystem::path(run_directory) / controller_logs_folder / file;
  std::error_code ignored;
  std::filesystem::create_directories(path.parent_path(), ignored);
  std::ofstream(path, std::ios::binary) << text;
}

std::vector<reports::ProgramLog> read_controller_logs(const std::string& run_directory) {
  namespace fs = std::filesystem;
  constexpr std::size_t files_max = 100;
  const fs::path folder = fs::path(run_directory) / controller_logs_folder;
  std::vector<reports::ProgramLog> logs;
  std::error_code error;
  if (fs::is_symlink(folder, error)) return logs;
  for (fs::recursive_directory_iterator file(folder, error), end; !error && file != end && logs.size() < files_max; file.increment(error)) {
    if (fs::is_regular_file(file->symlink_status(error))) {
      logs.push_back({controller_logs_folder / file->path().lexically_relative(folder), end_of_controller_log(file->path())});
    }
  }
  std::ranges::sort(logs, std::greater(), &reports::ProgramLog::file);  // the previous container first
  return logs;
}

}  // namespace skidpad::cli
