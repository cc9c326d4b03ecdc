#include "harness/explore/real/kept_run.hpp"

#include <filesystem>

#include "harness/history/run_directory.hpp"

namespace skidpad::explore {

void move_kept_run(const std::string& from, const std::string& to) {
  namespace fs = std::filesystem;
  fs::rename(from, to);
  const std::string before = fs::path(from).filename(), after = fs::path(to).filename();
  for (const char* const name :
       {history::file_name::header, history::file_name::result, history::file_name::junit, history::file_name::report}) {
    const std::string file = to + "/" + name;
    if (!fs::exists(file)) continue;
    std::string text = history::read_file(file);
    for (std::size_t at = 0; (at = text.find(before, at)) != std::string::npos; at += after.size()) text.replace(at, before.size(), after);
    history::write_whole_file(file, text);
  }
}

}  // namespace skidpad::explore
