#include "harness/scenario/selectors/chaos_mesh.hpp"

#include "harness/language/spelling.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/selectors/chaos_timeline.hpp"

namespace skidpad::scenario {
namespace {

/// Converts the JSON to a Value, as if all of it were written at this position in the scenario.
Value written_at(const Json& json, Position position) {
  Value value{.kind = json.is_object() ? Value::Kind::map : Value::Kind::list, .position = position};
  if (json.is_primitive()) {
    return {.kind = Value::Kind::scalar,
            .position = position,
            .text = json.is_string() ? json.get<std::string>() : json.dump(),
            .is_quoted = json.is_string()};
  }
  for (const auto& entry : json.items()) {
    value.entries.push_back({json.is_object() ? entry.key() : "", position, written_at(entry.value(), position)});
  }
  return value;
}

/// Null if the fault names a kind.
const Entry* chaos_mesh_key(const Value& fault) {
  constexpr std::string_view keys[] = {"chaos_mesh", "file"}, kind[] = {"kind"};
  if (std::ranges::any_of(fault.entries, [&kind](const Entry& entry) { return !guess_word(entry.key, kind).empty(); })) return nullptr;
  const auto found = std::ranges::find_if(fault.entries, [&keys](const Entry& entry) { return !guess_word(entry.key, keys).empty(); });
  return found == fault.entries.end() ? nullptr : &*found;
}

/// The first fault gets the entry's name and time; the others follow it immediately.
std::vector<Value> faults_of_entry(const Value& entry, const Entry& key, const std::string& path, const std::filesystem::path& file) {
  const auto refuse = [&](const Entry& where, const std::string& what) {
    throw Refusal{Stage::sense, where.key_position, path + "." + runtime::printable(where.key), runtime::printable(what)};
  };
  std::vector<Entry> beside;
  for (const Entry& other : entry.entries) {
    if (&other == &key) continue;
    beside.emplace_back(other).key = guess_word(other.key, keys_beside_chaos_mesh);
    if (beside.back().key.empty()) {
      refuse(other, "is not a key beside a Chaos Mesh file; expected name, at, after, when, latest, optional, duration or until_recovered");
    }
  }
  if (std::error_code error; !std::filesystem::is_regular_file(file, error)) {
    refuse(key, in_quotes(key.value.text) + " is not a file; expected a Chaos Mesh file, relative to the scenario's folder");
  }
  std::optional<TimeSpan> duration;
  if (const auto written = std::ranges::find(beside, "duration", &Entry::key); written != beside.end()) {
    duration = guess_time_span(written->value.text).value;
    if (!duration || duration->is_zero()) refuse(*written, "is " + in_quotes(written->value.text) + "; expected a duration such as 30s");
  }
  std::vector<Value> faults;
  for (const Manifest& manifest : read_manifests(file)) {
    const bool is_experiment = runtime::text_at(manifest.object, {"kind"}).ends_with("Chaos");
    for (Json& fault : translate_chaos(manifest, duration)) {
      if (!faults.empty() && !fault.contains("after")) fault["after"] = "0s";
      const auto applies = [is_experiment](const Entry& other) { return is_experiment || other.key != "duration"; };
      std::ranges::copy_if(beside, std::back_inserter(faults.emplace_back(written_at(fault, key.value.position)).entries), applies);
      std::erase_if(
          beside, [](const Entry& other) { return other.key != "optional" && other.key != "duration" && other.key != "until_recovered"; });
    }
  }
  if (faults.empty()) refuse(key, in_quotes(key.value.text) + " has no object; expected a PodChaos or another kind of Chaos Mesh");
  return faults;
}

}  // namespace

std::vector<std::string> expand_chaos_mesh(Value& document, const std::filesystem::path& scenario_folder) {
  constexpr std::string_view faults_key[] = {"faults"};
  const auto list =
      std::ranges::find_if(document.entries, [&faults_key](const Entry& entry) { return !guess_word(entry.key, faults_key).empty(); });
  if (list == document.entries.end() || !list->value.is_list()) return {};
  std::vector<Entry> written = std::exchange(list->value.entries, {});
  std::vector<std::string> files;
  for (std::size_t index = 0; index < written.size(); ++index) {
    std::filesystem::path file;
    if (const Entry* key = chaos_mesh_key(written[index].value)) {
      file = scenario_folder / key->value.text;
      for (Value& fault : faults_of_entry(written[index].value, *key, "faults[" + std::to_string(index) + "]", file)) {
        list->value.entries.push_back({.value = std::move(fault)});
      }
    } else {
      list->value.entries.push_back(std::move(written[index]));
    }
    files.resize(list->value.entries.size(), file.string());
  }
  return files;
}

}  // namespace skidpad::scenario
