#include "harness/scenario/data/data_checks.hpp"

#include <re2/re2.h>

#include <fstream>

#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/selectors/selection.hpp"
#include "harness/workload/data/store_protocol.hpp"

namespace skidpad::scenario {
namespace {

constexpr std::array data_model_words{
    Word<DataModel>{DataModel::set, "set", "`add` of unique values, and a `read` of all of them from each replica"},
    Word<DataModel>{DataModel::plain_register, "register", "`read` and `write` of a few keys, which must be linearizable"},
    Word<DataModel>{DataModel::cas_register, "cas_register", "the same with `cas`, a compare-and-swap"},
};

std::string data_file_key(std::size_t index) { return "data.files[" + std::to_string(index) + "]"; }

bool changes_with(const std::string& command, const workload::StoreRequest& request) {
  return workload::fill_in(command, request) != workload::fill_in(command, {});
}

std::optional<Problem> check_data_commands(const DataSpec& it) {
  if (it.program && (it.add || it.read)) {
    return Problem{it.add ? "data.add" : "data.read", "contradicts `program`; expected one of the two forms"};
  }
  if (it.program) return std::nullopt;
  if (!it.add || !it.read) {
    return Problem{"data", std::string("has no ") + (it.add ? "`read`" : "`add`") + "; expected `add` and `read`, or `program`"};
  }
  if (!it.is_set()) return Problem{"data.model", "needs a long-lived client; expected `program` instead of `add` and `read`"};
  if (!changes_with(it.add->command, {.value = 1})) {
    return Problem{"data.add", "does not name the value; expected {value} in it, without a $ before it"};
  }
  if (changes_with(*it.read, {.value = 1})) return Problem{"data.read", "names {value}; expected a command that prints all values"};
  if (it.clients && it.replicas && !changes_with(*it.read, {.pod = {"a", "b"}})) {
    return Problem{"data.read", "is the same for every replica; expected {pod} or {ip} in it, or no `replicas`"};
  }
  if (!it.add->acknowledged) return std::nullopt;
  const RE2 pattern(*it.add->acknowledged, RE2::Quiet);
  if (it.add->acknowledged->empty()) {
    return Problem{"data.add.acknowledged", "is empty, so it checks nothing; expected a pattern such as \"^OK$\""};
  }
  if (!pattern.ok()) return Problem{"data.add.acknowledged", "does not compile: " + in_quotes(pattern.error()) + "; expected RE2 syntax"};
  return std::nullopt;
}

std::optional<Problem> check_data_limits(const DataSpec& it) {
  const std::pair<const char*, bool> of_a_set[] = {{"lost_max", it.lost_max.has_value()},
                                                   {"lost_within", it.lost_within.has_value()},
                                                   {"duplicates", it.duplicates.has_value()},
                                                   {"settle", it.settle.has_value()}};
  for (const auto& [key, is_written] : of_a_set) {
    if (is_written && !it.is_set()) return Problem{std::string("data.") + key, "has no effect on registers; expected it with `model: set`"};
  }
  return std::nullopt;
}

}  // namespace

std::span<const Word<DataModel>> words(DataModel) { return data_model_words; }

std::optional<Problem> find_problem_with_data(const Scenario& scenario) {
  if (!scenario.data) return std::nullopt;
  const DataSpec& it = *scenario.data;
  if (auto found = check_data_commands(it)) return found;
  if (!it.replicas && !it.clients) {
    return Problem{"data", "does not say where its commands run; expected `replicas` or `clients`, such as {pods: \"app=db\"}"};
  }
  for (const auto& [key, pods] : {std::pair("data.replicas", &it.replicas), std::pair("data.clients", &it.clients)}) {
    if (auto found = *pods ? check_label_selector((*pods)->pods, std::string(key) + ".pods") : std::nullopt) return found;
  }
  if (it.clients && it.replicas && it.replicas->container) {
    return Problem{"data.replicas.container", "has no effect; expected it under `clients`"};
  }
  return check_data_limits(it);
}

void add_data_files(Scenario& scenario, std::vector<NamedFile>& files) {
  if (!scenario.data) return;
  for (std::size_t i = 0; std::string & file : scenario.data->files) files.push_back({data_file_key(i++), &file, FileUse::data});
}

void check_data_files(const Scenario& scenario) {
  constexpr std::uintmax_t bytes_max = 64 << 20;
  if (!scenario.data) return;
  std::set<std::string> names;
  for (std::size_t i = 0; const std::filesystem::path file : scenario.data->files) {
    const auto refuse = [&](const std::string& what) {
      throw UsageError(scenario_error(scenario, data_file_key(i), file.string() + " " + what));
    };
    if (!names.insert(file.filename()).second) refuse("has the name of another; expected each name once, as they share a folder");
    if (std::filesystem::file_size(file) > bytes_max) refuse("is too large; expected at most 64 MiB");
    std::string head(256, '\0');
    std::ifstream(file, std::ios::binary).read(head.data(), std::ssize(head));
    if (head.starts_with("#!") && head.find('\r') < head.find('\n')) {
      refuse("has Windows line ends (CRLF); expected a script saved with LF");
    }
    if (head.starts_with("\xEF\xBB\xBF#!")) refuse("begins with a byte order mark; expected a script whose first two bytes are #!");
    ++i;
  }
}

}  // namespace skidpad::scenario
