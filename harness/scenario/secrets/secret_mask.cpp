#include "harness/scenario/secrets/secret_mask.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <fstream>
#include <functional>

#include "harness/check/short_digest.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/http/http.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::scenario {
namespace {

constexpr std::size_t form_prefix_bytes = 8, unmistakable_bytes_min = 12;
constexpr std::string_view ellipsis = "...";

std::size_t pair_index(unsigned char first, unsigned char second) { return (std::size_t{first} << 8) | second; }

void change_lines_in_place(const std::filesystem::path& path, const std::function<std::string(const std::string&)>& change) {
  std::ifstream lines(path, std::ios::binary);
  std::ofstream in_place(path, std::ios::binary | std::ios::in);
  std::size_t offset = 0;
  for (std::string line; std::getline(lines, line); offset += line.size() + 1) {
    if (const std::string changed = change(line); changed != line) in_place.seekp(static_cast<std::streamoff>(offset)) << changed;
  }
}

/// What judges match by name: the header, and the subjects of the events.
std::string names_in_run(const std::filesystem::path& directory) {
  std::set<std::string> names;
  std::ifstream trace(directory / history::file_name::trace);
  for (std::string line; std::getline(trace, line);) {
    if (const auto event = runtime::parse_json(line)) names.insert(runtime::text_at(event.value(), {"subject"}));
  }
  std::ifstream header(directory / history::file_name::header);
  std::string text(std::istreambuf_iterator<char>(header), {});
  for (const std::string& name : names) text += "\n" + name;
  return text;
}

/// A string of a JSON text, without its quotes.
struct JsonString {
  std::size_t begin = 0;
  std::size_t end = 0;
  std::set<std::size_t> inside_escapes = {};
};

JsonString json_string_at(std::string_view text, std::size_t quote) {
  JsonString found{.begin = quote + 1, .end = quote + 1};
  for (; found.end < text.size() && text[found.end] != '"'; ++found.end) {
    if (text[found.end] != '\\') continue;
    const std::size_t last = std::min(found.end + (text.substr(found.end).starts_with("\\u") ? 5 : 1), text.size() - 1);
    while (found.end < last) found.inside_escapes.insert(++found.end);
  }
  return found;
}

/// The result is as long as the secret. Trials compare their objects, and stars alone would make all secrets of one length equal.
std::string digest_in_place_of(std::string_view secret) {
  std::string digest = check::short_digest_of(secret);
  if (digest.size() > secret.size()) std::erase(digest, ':');
  ASSERT(digest.size() <= secret.size());
  digest.resize(secret.size(), '*');
  return digest;
}

}  // namespace

std::set<std::string> forms_of_secret(const std::string& secret) {
  std::set<std::string> forms{secret, runtime::percent_encode(secret), runtime::to_hex(secret), runtime::base64_encode(secret)};
  forms.insert(boost::replace_all_copy(runtime::percent_encode(secret), "%2F", "/"));  // in a path
  forms.insert(boost::replace_all_copy(runtime::percent_encode(secret), "%20", "+"));  // in a query
  for (const bool is_ascii : {false, true}) {
    const std::string in_json = Json(secret).dump(-1, ' ', is_ascii, Json::error_handler_t::replace);
    forms.insert(in_json.substr(1, in_json.size() - 2));
  }
  if (secret.starts_with("Bearer ") || secret.starts_with("Basic ")) forms.insert(secret.substr(secret.find(' ') + 1));
  return forms;
}

std::vector<std::string> base64_parts_of(const std::string& secret) {
  std::vector<std::string> parts;
  for (std::size_t skipped = 0; skipped < 3 && skipped + 3 <= secret.size(); ++skipped) {
    parts.push_back(secret.substr(skipped, (secret.size() - skipped) / 3 * 3));
  }
  return parts;
}

bool is_log_of_run(const std::filesystem::path& path) {
  return path.extension() == ".log" || *path.begin() == "logs" || *path.begin() == "controller-logs";
}

bool SecretMask::add(const std::string& secret) {
  if (secret.empty() || !secrets_.insert(secret).second) return false;
  std::set<std::string> forms = forms_of_secret(secret);
  forms.insert(runtime::base64_encode(secret + "\n"));  // as `echo | base64` writes it
  for (const std::string& part : base64_parts_of(secret)) {
    if (part.size() >= 6) forms.insert(runtime::base64_encode(part));
  }
  forms.erase("");
  for (const std::string& form : forms) {
    const std::string prefix = form.substr(0, form_prefix_bytes);
    forms_.insert(form);
    sizes_[prefix].insert(form.size());
    prefix_sizes_.insert(prefix.size());
    for (int second = 0; second < 256; ++second) {
      if (form.size() == 1 || second == static_cast<unsigned char>(form[1])) first_pairs_[pair_index(form[0], second)] = true;
    }
  }
  return true;
}

std::size_t SecretMask::shortened_size(std::string_view text) const {
  const std::size_t size = text.find(ellipsis, form_prefix_bytes);
  if (size == std::string_view::npos) return 0;
  const auto form = forms_.lower_bound(text.substr(0, size));
  return form != forms_.end() && form->starts_with(text.substr(0, size)) ? size : 0;
}

std::vector<SecretMask::Match> SecretMask::matches_in(std::string_view text) const {
  std::vector<Match> matches;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!first_pairs_[pair_index(text[at], at + 1 < text.size() ? text[at + 1] : 0)]) continue;
    for (const std::size_t prefix_size : prefix_sizes_) {
      const auto sizes = sizes_.find(text.substr(at, prefix_size));
      if (sizes == sizes_.end()) continue;
      for (const std::size_t size : sizes->second) {
        if (at + size <= text.size() && forms_.contains(text.substr(at, size))) matches.push_back({at, size});
      }
      if (const std::size_t size = shortened_size(text.substr(at, *sizes->second.rbegin() + ellipsis.size()))) {
        matches.push_back({at, size});
      }
    }
  }
  return matches;
}

std::string SecretMask::hide(std::string text) const {
  for (const Match& match : matches_in(text)) text.replace(match.begin, match.size, match.size, '*');
  return text;
}

std::string SecretMask::hide_in_event(std::string line, const std::set<std::string>& names) const {
  if (matches_in(line).empty()) return line;
  const bool holds_objects = line.find(R"("kind":"rested")") != std::string::npos;  // as JSON in strings, which must stay JSON
  std::string key;
  for (std::size_t quote = line.find('"'); quote != std::string::npos;) {
    const JsonString place = json_string_at(line, quote);
    const std::string text = line.substr(place.begin, place.end - place.begin);
    quote = line.find('"', place.end + 1);
    if (place.end + 1 < line.size() && line[place.end + 1] == ':') {
      key = text;
      continue;
    }
    const bool is_message = !holds_objects && (key == "message" || text.find(' ') != std::string::npos);
    std::vector<Match> hidden;  // overlapping matches are merged
    for (const Match& match : matches_in(text)) {
      const std::size_t begin = place.begin + match.begin;
      if (place.inside_escapes.contains(begin) || place.inside_escapes.contains(begin + match.size)) continue;
      if ((!is_message && match.size < unmistakable_bytes_min) || names.contains(text.substr(match.begin, match.size))) continue;
      if (hidden.empty() || hidden.back().begin + hidden.back().size <= begin) hidden.push_back({begin, 0});
      hidden.back().size = std::max(hidden.back().size, begin + match.size - hidden.back().begin);
    }
    for (const auto& [begin, size] : hidden) {
      line.replace(begin, size, holds_objects ? digest_in_place_of(std::string_view(line).substr(begin, size)) : std::string(size, '*'));
    }
  }
  return line;
}

void SecretMask::hide_in_run(const std::filesystem::path& directory) const {
  if (empty()) return;
  std::optional<std::set<std::string>> names;
  change_lines_in_place(directory / history::file_name::trace, [&](const std::string& line) {
    if (matches_in(line).empty()) return line;
    if (!names) {
      const std::string all = names_in_run(directory);
      names.emplace();
      for (const Match& match : matches_in(all)) names->insert(all.substr(match.begin, match.size));
    }
    return hide_in_event(line, *names);
  });
  change_lines_in_place(directory / history::file_name::history, [this](const std::string& line) {
    const std::size_t error = line.find(R"("error":")");
    return error == std::string::npos ? line : line.substr(0, error) + hide_in_event(line.substr(error), {});
  });
  std::error_code error, gone;
  const auto began = std::filesystem::last_write_time(directory / history::file_name::header, gone);
  constexpr auto options = std::filesystem::directory_options::skip_permission_denied;
  for (std::filesystem::recursive_directory_iterator entry(directory, options, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::filesystem::path path = entry->path().lexically_relative(directory);
    // The folder may have been there before the run, with files of the user's.
    const bool is_ours = *path.begin() == "logs" || *path.begin() == "controller-logs" || *path.begin() == "cluster" || path == "sim.log" ||
                         path == "upgrade.log";
    if (!is_ours) entry.disable_recursion_pending();
    if (!is_ours || !is_log_of_run(path) || !is_regular_file(entry->symlink_status(gone)) || entry->last_write_time(gone) < began) continue;
    change_lines_in_place(entry->path(), [this](const std::string& line) { return hide(line); });
  }
}

}  // namespace skidpad::scenario
