#include "harness/explore/operators/ledger.hpp"

#include "harness/history/run_directory.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::explore {
namespace {

constexpr char ledger_format[] = "skidpad-exploration";
constexpr std::size_t ledger_depth_max = 16;

}  // namespace

Ledger read_ledger(const std::string& folder) {
  const std::string file = folder + "/" + ledger_file_name, expected = "; expected a file that `skidpad explore` of this release has written";
  auto parsed = runtime::parse_json(history::read_file(file), ledger_depth_max);
  if (!parsed) throw UsageError(file + ": " + parsed.error().message + expected);
  Json& json = parsed.value();
  if (runtime::text_at(json, {"format"}) != ledger_format || runtime::integer_at(json, {"format_version"}) != 1) throw UsageError(file + ": format: is unknown" + expected);
  json.erase("format");
  json.erase("format_version");
  Ledger ledger;
  try {
    history::EventFields::read(json, ledger);
  } catch (const history::BadEvent& error) {
    throw UsageError(file + ": " + error.what() + expected);
  }
  return ledger;
}

void write_ledger(const std::string& folder, Ledger ledger) {
  Json json = history::EventFields::write(std::move(ledger));
  json["format"] = ledger_format;
  json["format_version"] = 1;
  history::write_whole_file(folder + "/" + ledger_file_name, json.dump(1, ' ', false, Json::error_handler_t::replace) + "\n");
}

}  // namespace skidpad::explore
