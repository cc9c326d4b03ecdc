#include "harness/check/history_file.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>

#include "harness/check/edn.hpp"
#include "harness/history/codec.hpp"
#include "harness/history/data_events.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::check {
namespace {

using history::Operation;
using history::Outcome;
using Form = HistoryFile::Form;

constexpr std::array<std::string_view, 4> event_types{"invoke", "ok", "fail", "info"};

/// A process calls, or has its answer.
struct LogEvent {
  std::size_t line = 0;
  std::string process;
  std::string type;
  std::string name;   ///< read, write, cas; get, put, append
  EdnValue key;
  EdnValue value;
};

/// What a message quotes of the file.
std::string on_one_line(std::string text, std::size_t size_max) {
  text.resize(std::min(text.size(), size_max));
  std::replace_if(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; }, '?');
  return text;
}

/// Puts the calls and answers of a log together, and refuses what cannot have happened.
class EventReader {
 public:
  explicit EventReader(std::string_view file) : file_(file) { history_.has_keys = false; }

  void add(LogEvent event) {
    line_ = event.line;
    for (std::string* word : {&event.process, &event.type, &event.name}) *word = plain_word(*word);
    if (event.process.empty()) refuse("process", "is missing");
    if (event.process == "nemesis") return;
    history_.lines.push_back(line_);
    const runtime::Duration time(history_.lines.size());
    choose_form(event.name);
    const auto open = open_.find(event.process);
    if (event.type == "invoke") {
      if (open != open_.end()) refuse("process", event.process + " calls again before it has its answer");
      open_[event.process] = history_.operations.size();
      history_.operations.push_back(called(event, time));
      return;
    }
    if (std::find(event_types.begin(), event_types.end(), event.type) == event_types.end())
      refuse("type", "'" + event.type + "' is unknown; expected invoke, ok, fail or info");
    if (open == open_.end()) refuse("process", event.process + " has an answer but called nothing");
    const std::size_t index = open->second;
    Operation& operation = history_.operations[index];
    if (operation.operation != operation_of(event.name)) refuse("operation", "'" + event.name + "' answers a " + operation.operation);
    open_.erase(open);
    if (event.type == "info") return;  // it may take effect at any later time, or never
    operation.returned = time;
    operation.outcome = event.type == "ok" ? Outcome::ok : Outcome::failed;
    if (event.type == "fail" && operation.operation == "cas") history_.failed_cas.push_back(index);
    if (event.type == "ok" && operation.operation == "get") observe(operation, event);
  }

  HistoryFile history() && { return std::move(history_); }

 private:
  [[noreturn]] void refuse(const std::string& field, const std::string& what) const {
    throw UsageError(file_ + ":" + std::to_string(line_) + ": " + field + ": " + on_one_line(what, 300));
  }

  /// " Invoke " is invoke.
  static std::string plain_word(const std::string& text) {
    const std::size_t begin = std::min(text.find_first_not_of(' '), text.size());
    std::string word = text.substr(begin, text.find_last_not_of(' ') + 1 - begin);
    for (char& c : word)
      if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    return word;
  }

  static std::string operation_of(const std::string& name) { return name == "read" ? "get" : name == "write" ? "put" : name; }

  /// By the first operation; all others are of the same form.
  void choose_form(const std::string& name) {
    const bool on_register = name == "read" || name == "write" || name == "cas", on_map = name == "get" || name == "put" || name == "append";
    if (history_.operations.empty()) history_.form = on_map ? Form::map_log : Form::register_log;
    if (history_.form == Form::register_log && !on_register) refuse("operation", "'" + name + "' is unknown; expected read, write or cas");
    if (history_.form == Form::map_log && !on_map) refuse("operation", "'" + name + "' is unknown; expected get, put or append");
  }

  Operation called(const LogEvent& event, runtime::Duration time) {
    Operation operation;
    operation.client = "process " + event.process;
    operation.operation = operation_of(event.name);
    operation.call = time;
    EdnValue value = event.value;
    if (history_.form == Form::map_log) {
      if (event.key.kind == EdnValue::Kind::nil) refuse("key", "is missing");
      operation.key = to_text(event.key);
      history_.has_keys = true;
    } else {
      take_key(operation, value);
    }
    if (operation.operation == "cas") {
      if (!value.is_pair()) refuse("value", "'" + on_one_line(to_text(value), 80) + "' is none of a cas; expected [old new]");
      if (value.items[0].kind != EdnValue::Kind::nil) operation.compare = to_text(value.items[0]);
      operation.value = to_text(value.items[1]);
    } else if (operation.operation != "get") {
      if (value.kind == EdnValue::Kind::nil) refuse("value", "is missing");
      operation.value = to_text(value);
    }
    return operation;
  }

  /// A register a key is written `[key value]`, and `[key [old new]]`.
  void take_key(Operation& operation, EdnValue& value) {
    const bool has_key = value.is_pair() && (operation.operation != "cas" || value.items[1].is_pair());
    if (history_.operations.empty()) history_.has_keys = has_key;
    if (has_key != history_.has_keys)
      refuse("value", "'" + on_one_line(to_text(value), 80) + "' has " + (has_key ? "a" : "no") + " key, unlike those before it; expected [key value] everywhere or nowhere");
    if (!has_key) return;
    operation.key = to_text(value.items[0]);
    EdnValue inner = std::move(value.items[1]);
    value = std::move(inner);
  }

  void observe(Operation& operation, const LogEvent& event) const {
    const EdnValue* value = &event.value;
    if (history_.form == Form::register_log && history_.has_keys) {
      if (!value->is_pair() || to_text(value->items[0]) != operation.key) refuse("value", "'" + to_text(*value).substr(0, 80) + "' is not of the key " + operation.key + " that was asked for");
      value = &value->items[1];
    }
    if (value->kind != EdnValue::Kind::nil) operation.observed = to_text(*value);
  }

  std::string file_;
  std::size_t line_ = 0;
  HistoryFile history_;
  std::map<std::string, std::size_t> open_;  ///< process -> its operation without an answer
};

bool is_space(char c) { return c == ' ' || c == '\t'; }

/// Takes the next word off the line.
std::string_view take_word(std::string_view& line) {
  while (!line.empty() && is_space(line.front())) line.remove_prefix(1);
  const std::string_view word = line.substr(0, std::min(line.find_first_of(" \t"), line.size()));
  line.remove_prefix(word.size());
  return word;
}

/// "INFO  jepsen.util - 3 :invoke :cas [1 2]": the process stands before the type, whatever comes before it. A line of the log that tells
/// something else has a level and no such pair.
std::optional<LogEvent> event_of_line(std::string_view line, std::string_view file, std::size_t number) {
  LogEvent event{.line = number};
  std::string_view before;
  bool has_level = false;
  for (std::string_view rest = line; !rest.empty();) {
    const std::string_view word = take_word(rest);
    const bool follows_process = !before.empty() && (before == ":nemesis" || before.find_first_not_of("0123456789") == std::string_view::npos);
    if (word.starts_with(':') && follows_process) {
      event.process = before.starts_with(':') ? before.substr(1) : before;
      event.type = word.substr(1);
      EdnReader values(rest, file, number);
      EdnValue name;
      if (values.next(name)) event.name = to_text(name);
      values.next(event.value);
      return event;
    }
    has_level = has_level || word == "INFO" || word == "WARN" || word == "ERROR" || word == "DEBUG";
    before = word;
  }
  if (before.empty() || has_level) return std::nullopt;
  return event;  // refused, for it names no process
}

HistoryFile read_lines(std::string_view text, std::string_view file) {
  EventReader reader(file);
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    if (auto event = event_of_line(text.substr(0, end), file, number)) reader.add(std::move(*event));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return std::move(reader).history();
}

HistoryFile read_maps(std::string_view text, std::string_view file) {
  EventReader reader(file);
  EdnReader values(text, file);
  for (EdnValue value; values.next_inside_lists(value);) {
    if (value.kind != EdnValue::Kind::map) throw UsageError(std::string(file) + ":" + std::to_string(value.line) + ": document: '" + on_one_line(to_text(value), 80) + "' is not an event; expected a map with :process, :type, :f and :value");
    const auto word = [&value](std::string_view key) { return value.at(key).kind == EdnValue::Kind::nil ? std::string() : to_text(value.at(key)); };
    reader.add(LogEvent{value.line, word("process"), word("type"), word("f"), value.at("key"), value.at("value")});
  }
  return std::move(reader).history();
}

/// An editor may leave the newline out after the last line; a recorder that was killed leaves half a line, which is dropped.
HistoryFile read_own(std::string text, std::string_view file) {
  const std::size_t last = text.rfind('\n') + 1;
  if (last < text.size() && runtime::parse_json(std::string_view(text).substr(last), 200)) text += '\n';
  HistoryFile history;
  const std::vector<Operation> all = history::decode_history(text, file).items;
  if (const auto data = std::ranges::find_if(all, history::is_about_data); data != all.end()) {
    const auto line = 1 + std::ranges::count(std::string_view(text).substr(0, text.find(data->operation)), '\n');
    throw UsageError(std::string(file) + ":" + std::to_string(line) + ": op: " + runtime::printable(data->operation) + " is judged with the rest of its run; expected the run's directory");
  }
  history.operations = key_value_operations(all);
  return history;
}

/// "line 12" of a file; "event 12" where all stand on one line.
TellTime place_in_file(const std::vector<std::size_t>& lines) {
  if (lines.empty()) return {};
  const bool one_line = lines.front() == lines.back();
  return [&lines, one_line](runtime::Duration time) {
    const auto event = static_cast<std::size_t>(time.count());
    return one_line ? "event " + std::to_string(event) : "line " + std::to_string(lines.at(event - 1));
  };
}

enum class Layout { lines, maps, own };

/// By the first brace, before which there are only blanks, comments and what opens a list.
Layout layout_of(std::string_view text) {
  std::size_t at = 0;
  for (; at < text.size(); ++at) {
    if (text[at] == ';' || text.substr(at).starts_with("//")) at = std::min(text.find('\n', at), text.size() - 1);
    else if (std::string_view(" \t\n,[(").find(text[at]) == std::string_view::npos) break;
  }
  if (at == text.size() || (text[at] != '{' && text[at] != '#')) return Layout::lines;
  const std::string_view first = text.substr(at, text.find('}', at) - at);
  return first.find("\"op\"") != std::string_view::npos || first.find("\"call\"") != std::string_view::npos ? Layout::own : Layout::maps;
}

}  // namespace

HistoryFile read_history_file(std::string text, std::string_view file) {
  if (const auto bad = runtime::make_plain_text(text)) throw UsageError(std::string(file) + ":" + std::to_string(bad->line) + ": document: " + bad->what);
  const Layout layout = layout_of(text);
  HistoryFile history = layout == Layout::own ? read_own(std::move(text), file) : layout == Layout::maps ? read_maps(text, file) : read_lines(text, file);
  if (history.operations.empty()) throw UsageError(std::string(file) + ": no operation on keys; expected a log of Jepsen or Porcupine, or skidpad's history.jsonl");
  return history;
}

LinearizabilityResult check_history(const HistoryFile& history, FailedCas failed_cas) {
  LinearizabilityOptions options;
  options.tell_time = place_in_file(history.lines);
  if (history.form == Form::map_log) options.absent_reads = AbsentReads::as_empty_text;
  const auto check = [&](const std::vector<Operation>& operations) { return history.has_keys ? check_map(operations, options) : check_register(operations, options); };
  std::vector<Operation> compared = history.operations;
  for (const std::size_t index : history.failed_cas) {
    compared[index].outcome = Outcome::ok;
    compared[index].applied = false;
  }
  if (failed_cas == FailedCas::mismatch) return check(compared);
  LinearizabilityResult result = check(history.operations);
  if (history.failed_cas.empty() || result.verdict != Verdict::pass) return result;
  const LinearizabilityResult strict = check(compared);
  if (strict.verdict == Verdict::fail)
    result.reason += "; this takes a failed cas for one without effect, for whatever reason. If its comparison did not match instead, " + strict.reason + " (--failed-cas=mismatch)";
  return result;
}

}  // namespace skidpad::check
