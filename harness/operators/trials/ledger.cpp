#include "harness/operators/trials/ledger.hpp"

#include "harness/history/run_directory.hpp"
#include "harness/operators/baseline/learned.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::operators {
namespace {

constexpr char ledger_format[] = "skidpad-exploration";
constexpr std::size_t ledger_depth_max = 16;

}  // namespace

bool OperatorFinding::explains(const OperatorFinding& other) const {
  const auto covers = [](const std::vector<std::string>& all, const std::vector<std::string>& some) {
    return std::ranges::all_of(
        some, [&all](const std::string& symptom) { return std::ranges::count(all, without_numbers(symptom), without_numbers) > 0; });
  };
  // An extra deletion is weak evidence for the same bug, and so is a partial match of the symptoms. In those cases the two findings must
  // also have the same step.
  const auto is_telling = [](const std::string& symptom) { return !symptom.starts_with("no_extra_create_or_delete"); };
  const bool is_alike = std::ranges::any_of(other.symptoms, is_telling) && covers(other.symptoms, symptoms);
  return cause == other.cause && (is_alike || step == other.step) && covers(symptoms, other.symptoms);
}

void OperatorFinding::absorb(const OperatorFinding& other) {
  add_new_texts(other.trials, trials);
  add_new_texts(other.symptoms, symptoms);
  if (awaits_real_server() && other.real != real_server::not_tried) real = other.real, real_note = other.real_note;
}

void add_new_texts(const std::vector<std::string>& texts, std::vector<std::string>& all) {
  std::ranges::copy_if(texts, std::back_inserter(all), [&all](const std::string& text) { return std::ranges::count(all, text) == 0; });
}

Ledger read_ledger(const std::string& folder) {
  const std::string file = folder + "/" + ledger_file_name,
                    expected = "; expected a file that `skidpad explore` of this release has written";
  auto parsed = runtime::parse_json(history::read_file(file), ledger_depth_max);
  if (!parsed) throw UsageError(file + ": " + parsed.error().message + expected);
  Json& json = parsed.value();
  if (runtime::text_at(json, {"format"}) != ledger_format || runtime::integer_at(json, {"format_version"}) != 1) {
    throw UsageError(file + ": format: is unknown" + expected);
  }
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

}  // namespace skidpad::operators
