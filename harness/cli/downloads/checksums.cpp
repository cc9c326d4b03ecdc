#include "harness/cli/downloads/checksums.hpp"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "harness/history/run_directory.hpp"
#include "harness/runtime/plain_text.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t sum_length = 64;
constexpr std::string_view sums_file = "SHA256SUMS";

/// In lower case; "" if the word is not a SHA-256.
std::string sum_of_word(std::string_view word) {
  const bool is_sum = word.size() == sum_length && word.find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos;
  std::string sum(is_sum ? word : "");
  for (char& c : sum) c = c >= 'A' && c <= 'F' ? static_cast<char>(c - 'A' + 'a') : c;
  return sum;
}

std::string without_blanks(std::string_view text) {
  const std::size_t begin = text.find_first_not_of(" \t"), end = text.find_last_not_of(" \t");
  return begin == std::string_view::npos ? "" : std::string(text.substr(begin, end - begin + 1));
}

/// "SHA256 (NAME) = SUM", as `sha256sum --tag` and the BSDs write it.
PublishedSum tagged_sum(const std::string& line) {
  constexpr std::string_view head = "SHA256 (", middle = ") = ";
  const std::size_t end = line.rfind(middle);
  if (!line.starts_with(head) || end == std::string::npos) return {};
  return {sum_of_word(without_blanks(std::string_view(line).substr(end + middle.size()))), line.substr(head.size(), end - head.size())};
}

PublishedSum sum_of_line(const std::string& line) {
  if (line.starts_with("SHA256 (")) return tagged_sum(line);
  const std::string text = without_blanks(line);
  PublishedSum sum{sum_of_word(std::string_view(text).substr(0, std::min(text.size(), text.find_first_of(" \t")))), ""};
  if (text.size() > sum_length) sum.name = without_blanks(std::string_view(text).substr(sum_length));
  if (sum.name.starts_with('*')) sum.name.erase(0, 1);  // read as a binary file
  return sum;
}

bool speaks_of(const PublishedSum& sum, const std::string& name) { return sum.name == name || sum.name.ends_with("/" + name); }

/// Several lines may list files of this name, one for each platform. A match with any of them passes.
std::string difference(const std::string& path, const std::string& sha256, const std::vector<PublishedSum>& sums,
                       const std::string& source) {
  if (sums.empty() || std::any_of(sums.begin(), sums.end(), [&](const PublishedSum& sum) { return sum.sha256 == sha256; })) return "";
  return path + " was altered: its SHA-256 is " + sha256 + "; expected " + sums.front().sha256 + ", as " + source + " says";
}

}  // namespace

std::vector<PublishedSum> parse_checksums(std::string text) {
  (void)runtime::make_plain_text(text);  // a file that is not text holds no checksum anyway
  std::vector<PublishedSum> sums;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    PublishedSum sum = sum_of_line(line);
    if (!sum.sha256.empty()) sums.push_back(std::move(sum));
  }
  return sums;
}

std::string trouble_with_checksum(const std::string& path, const std::string& sha256) {
  if (sha256.empty()) return "";
  std::error_code error;
  const std::string name = fs::path(path).filename().string(), own = path + ".sha256";
  if (fs::is_regular_file(own, error)) {
    const std::vector<PublishedSum> sums = parse_checksums(history::read_file(own));
    if (sums.empty()) return own + " holds no checksum; expected a SHA-256 of 64 hexadecimal digits";
    if (std::string trouble = difference(path, sha256, sums, own); !trouble.empty()) return trouble;
  }
  const std::string all = (fs::path(path).parent_path() / sums_file).string();
  if (!fs::is_regular_file(all, error)) return "";
  std::vector<PublishedSum> sums = parse_checksums(history::read_file(all));
  std::erase_if(sums, [&](const PublishedSum& sum) { return !speaks_of(sum, name); });
  return difference(path, sha256, sums, all);
}

}  // namespace skidpad::cli
