#include "harness/history/run_directory.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "harness/history/codec.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::history {
namespace {

std::string path_below(const std::string& directory, const char* file) { return directory.empty() ? file : directory + "/" + file; }

std::string read_file_if_there(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored) ? read_file(path) : "";
}

}  // namespace

std::string read_file(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) throw UsageError(path + ": cannot read: " + std::strerror(errno));
  std::ostringstream text;
  if (file.peek() != std::ifstream::traits_type::eof()) text << file.rdbuf();
  if (file.bad()) throw UsageError(path + ": cannot read: " + std::strerror(errno));
  std::string bytes = std::move(text).str();
  if (const auto bad = runtime::make_plain_text(bytes)) throw UsageError(path + ":" + std::to_string(bad->line) + ": document: " + bad->what);
  return bytes;
}

RunRecord decode_run(const RunTexts& texts, const std::string& directory) {
  return decode_run(decode_header(texts.header, path_below(directory, file_name::header)), texts, directory);
}

RunRecord decode_run(Header header, const RunTexts& texts, const std::string& directory) {
  const auto path = [&directory](const char* file) { return path_below(directory, file); };
  RunRecord record;
  record.header = std::move(header);
  auto operations = decode_history(texts.history, path(file_name::history));
  auto events = decode_trace(texts.trace, path(file_name::trace));
  auto metrics = decode_metrics(texts.metrics, path(file_name::metrics));
  if (operations.torn) record.torn_files.push_back(file_name::history);
  if (events.torn) record.torn_files.push_back(file_name::trace);
  if (metrics.torn) record.torn_files.push_back(file_name::metrics);
  record.operations = std::move(operations.items);
  record.events = std::move(events.items);
  record.metrics = std::move(metrics.items);
  return record;
}

void expect_run_directory(const std::string& directory) {
  std::error_code ignored;
  if (!std::filesystem::is_directory(directory, ignored)) throw UsageError(directory + ": no such run directory");
  if (!std::filesystem::exists(directory + "/" + file_name::header, ignored)) throw UsageError(directory + ": holds no run.json; expected the directory of one run");
}

RunRecord read_run_directory(const std::string& directory) {
  expect_run_directory(directory);
  RunTexts texts;
  texts.header = read_file(directory + "/" + file_name::header);
  texts.history = read_file_if_there(directory + "/" + file_name::history);
  texts.trace = read_file(directory + "/" + file_name::trace);
  texts.metrics = read_file_if_there(directory + "/" + file_name::metrics);
  return decode_run(texts, directory);
}

RunDirectory::RunDirectory(std::string directory, const Header& header) : path_(std::move(directory)) {
  std::error_code error;
  std::filesystem::create_directories(path_, error);
  if (error) throw UsageError(path_ + ": cannot create the run directory: " + error.message());
  const std::string header_path = path_ + "/" + file_name::header;
  if (std::filesystem::exists(header_path, error)) throw UsageError(path_ + ": already holds a run; give --out an empty directory");
  write_whole_file(header_path, encode(header));
  history_ = std::make_unique<FileSink>(path_ + "/" + file_name::history);
  trace_ = std::make_unique<FileSink>(path_ + "/" + file_name::trace);
  metrics_ = std::make_unique<FileSink>(path_ + "/" + file_name::metrics);
  recorder_ = std::make_unique<Recorder>(*history_, *trace_, *metrics_);
}

void write_whole_file(const std::string& path, std::string_view text) {
  write_whole_file(path, [text](std::ostream& file) { file << text; });
}

void write_whole_file(const std::string& path, const std::function<void(std::ostream&)>& write) {
  const std::string temporary = path + ".part";
  {
    std::ofstream file(temporary, std::ios::binary | std::ios::trunc);
    write(file);
    file.flush();
    const int number = errno;
    if (!file && (number == ENOSPC || number == EDQUOT)) throw std::runtime_error(path + ": cannot write: " + std::strerror(number) + "; fix: free disk space");
    if (!file) throw UsageError(path + ": cannot write: " + std::strerror(number));
  }
  std::error_code error;
  std::filesystem::rename(temporary, path, error);
  if (error) throw UsageError(path + ": cannot write: " + error.message());
}

}  // namespace skidpad::history
