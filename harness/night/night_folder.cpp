#include "harness/night/night_folder.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "harness/history/run_directory.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::night {
namespace {

namespace fs = std::filesystem;

constexpr char format[] = "skidpad-night";
constexpr int format_version = 1;

std::string results_file(const std::string& directory) { return directory + "/" + history::night_file::results; }

/// Where the last whole line ends.
std::size_t whole_length(std::string_view text) {
  const std::size_t end = text.rfind('\n');
  return end == std::string_view::npos ? 0 : end + 1;
}

/// Prepares the results file for appending, and returns its path. Removes a line that a kill truncated, or completes a line that lacks only
/// its newline.
std::string mended(const std::string& directory) {
  const std::string file = results_file(directory);
  std::error_code error;
  if (!fs::exists(file, error)) return file;
  const std::string text = history::read_file(file);
  const std::string_view rest = std::string_view(text).substr(whole_length(text));
  if (!rest.empty() && runtime::parse_json(rest)) std::ofstream(file, std::ios::app) << "\n";
  else if (!rest.empty()) fs::resize_file(file, whole_length(text), error);
  if (error) throw UsageError(file + ": " + error.message() + "; expected a file that can be written");
  return file;
}

/// One entry for all seeds of a cell, to save space: every one of many shards stores this list.
Json by_seedless_cell(const std::vector<Cell>& cells) {
  std::map<Cell, std::vector<std::uint64_t>> seeds;
  for (const Cell& cell : cells) seeds[without_seed(cell)].push_back(cell.seed);
  Json list = Json::array();
  for (const auto& [cell, its_seeds] : seeds) {
    list.push_back(to_json(cell));
    list.back().erase("seed");
    list.back()["seeds"] = its_seeds;
  }
  return list;
}

void add_cells_of(const Json& entry, std::vector<Cell>& cells) {
  if (!runtime::find(entry, {"seeds"}).is_array()) throw UsageError("seeds: is not a list; expected whole numbers");
  Json one = entry;
  one.erase("seeds");
  for (const Json& seed : entry["seeds"]) {
    one["seed"] = seed;
    cells.push_back(cell_from(one));
  }
}

NightHeader read_header(const std::string& directory) {
  const Json object = history::read_night_header(directory);
  const auto refuse = [&directory](const std::string& field, const std::string& what) {
    throw UsageError(directory + "/" + history::night_file::header + ":1: " + field + ": " + what);
  };
  NightHeader header;
  header.name = runtime::text_at(object, {"name"}, "night");
  header.started_at = runtime::text_at(object, {"started_at"});
  header.skidpad_version = runtime::text_at(object, {"skidpad_version"});
  header.matrix = runtime::find(object, {"matrix"});
  for (const Json& name : runtime::list_at(object, {"named_scenarios"})) header.named_scenarios.push_back(runtime::text_at(name, {}));
  const Json& files = runtime::find(object, {"scenario_files"});
  if (files.is_object()) {
    for (const auto& [name, path] : files.items()) {
      header.scenario_files.emplace_back(name, path.is_string() ? path.get<std::string>() : "");
    }
  }
  const auto shard_in = [&](const std::string& field, const Json& text) {
    try {
      return parse_shard(text.is_string() ? text.get<std::string>() : "");
    } catch (const UsageError&) {
      refuse(field, "is not a shard; expected one such as 2/8");
      throw;
    }
  };
  const auto read_list = [&](const char* field, const auto& read) {
    const Json& list = runtime::find(object, {field});
    if (!list.is_array() && !list.is_null()) refuse(field, "is not a list; expected one");
    for (std::size_t i = 0; i < list.size(); ++i) {
      try {
        read(list[i]);
      } catch (const UsageError& error) {
        refuse(field + ("[" + std::to_string(i) + "]"), error.what());
      }
    }
  };
  if (!runtime::text_at(object, {"shard"}).empty()) header.shard = shard_in("shard", object["shard"]);
  for (const Json& part : runtime::list_at(object, {"parts"})) header.parts.insert(shard_in("parts", part));
  if (!runtime::find(object, {"cells"}).is_array()) refuse("cells", "is not a list; expected the cells that were wanted");
  std::set<Cell> seen;
  read_list("cells", [&](const Json& entry) {
    if (!seen.insert(header.cells.emplace_back(cell_from(entry))).second) throw UsageError("is there twice; expected each cell once");
  });
  read_list("cells_elsewhere", [&](const Json& entry) { add_cells_of(entry, header.cells_elsewhere); });
  if (const Json& programs = runtime::find(object, {"programs"}); programs.is_object()) {
    for (const auto& [name, digests] : programs.items()) {
      for (const Json& digest : digests) header.programs[name].insert(digest.is_string() ? digest.get<std::string>() : "");
    }
  }
  return header;
}

}  // namespace

Night read_night(const std::string& directory) {
  Night night{directory, read_header(directory), {}};
  for (const history::NightResult& recorded : history::read_night_results(directory)) {
    try {
      night.results.push_back(run_result_of(recorded));
    } catch (const UsageError& wrong) {
      throw UsageError(results_file(directory) + ":" + std::to_string(recorded.line) + ": " + wrong.what());
    }
  }
  return night;
}

std::string to_text(const NightHeader& header) {
  Json object = {{"format", format},
                 {"format_version", format_version},
                 {"name", header.name},
                 {"started_at", header.started_at},
                 {"skidpad_version", header.skidpad_version},
                 {"matrix", header.matrix},
                 {"shard", header.shard ? Json(header.shard->text()) : Json()},
                 {"scenario_files", Json::object()},
                 {"cells", Json::array()}};
  if (!header.named_scenarios.empty()) object["named_scenarios"] = header.named_scenarios;
  for (const auto& [name, file] : header.scenario_files) object["scenario_files"][name] = file;
  for (const Cell& cell : header.cells) object["cells"].push_back(to_json(cell));
  if (!header.cells_elsewhere.empty()) object["cells_elsewhere"] = by_seedless_cell(header.cells_elsewhere);
  for (const Shard& part : header.parts) object["parts"].push_back(part.text());
  for (const auto& [name, digests] : header.programs) object["programs"][name] = std::vector(digests.begin(), digests.end());
  return object.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

void write_header(const std::string& directory, const NightHeader& header) {
  history::write_whole_file(directory + "/" + history::night_file::header, to_text(header));
}

ResultWriter::ResultWriter(const std::string& directory) : file_(mended(directory)) {}

void ResultWriter::add(const RunResult& result) {
  if (const auto added = file_.append(to_line(result)); !added) {
    throw UsageError(std::string(history::night_file::results) + ": " + added.error().message);
  }
}

}  // namespace skidpad::night
