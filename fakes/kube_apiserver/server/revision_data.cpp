#include "fakes/kube_apiserver/server/revision_data.hpp"

#include "fakes/kube_apiserver/api/conversion.hpp"
#include "fakes/kube_apiserver/server/yaml_body.hpp"
#include "harness/runtime/json_text.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::text_at;

bool is_blank(char sign) { return sign == ' ' || sign == '\n' || sign == '\t' || sign == '\r'; }

std::size_t end_of_text(std::string_view json, std::size_t quote) {
  for (++quote; quote < json.size() && json[quote] != '"'; ++quote) {
    if (json[quote] == '\\') ++quote;
  }
  return std::min(quote + 1, json.size());
}

/// The raw text of a member of the outermost object.
std::string_view member_text(std::string_view json, std::string_view member) {
  int depth = 0;
  std::string_view name;
  std::size_t start = std::string_view::npos;
  for (std::size_t i = 0; i < json.size(); ++i) {
    const char sign = json[i];
    if (sign == '"') {
      const std::size_t end = end_of_text(json, i);
      if (depth == 1 && start == std::string_view::npos) name = json.substr(i + 1, end - i - 2);
      i = end - 1;
    } else if (sign == ':' && depth == 1 && name == member && start == std::string_view::npos) {
      start = i + 1;
    } else if (depth == 1 && (sign == ',' || sign == '}') && start != std::string_view::npos) {
      while (is_blank(json[start])) ++start;
      while (is_blank(json[i - 1])) --i;
      return json.substr(start, i - start);
    } else if (sign == '{' || sign == '[') {
      ++depth;
    } else if (sign == '}' || sign == ']') {
      --depth;
    }
  }
  return {};
}

/// Removes spaces and escapes HTML characters, as Go does when it writes raw JSON.
std::string compact(std::string_view json) {
  std::string text;
  for (std::size_t i = 0; i < json.size(); ++i) {
    if (is_blank(json[i])) continue;
    const std::size_t end = json[i] == '"' ? end_of_text(json, i) : i + 1;
    for (; i < end; ++i) {
      const char sign = json[i];
      text += sign == '<' ? "\\u003c" : sign == '>' ? "\\u003e" : sign == '&' ? "\\u0026" : std::string(1, sign);
    }
    --i;
  }
  return text;
}

/// The text that Go writes for a decoded value, with sorted keys.
std::string usual_text(Json value) {
  make_whole(value);
  std::string text;
  runtime::append_json(text, value);
  return compact(text);
}

std::string stored_text(const Json& stored) {
  const std::string text = text_at(stored, {data_text});
  return text.empty() ? usual_text(runtime::find(stored, {"data"})) : text;
}

/// The text that a request would write for data whose value it does not change.
std::string text_by(const Request& request, const Json& object, const std::string& before) {
  const std::string_view type = request.http.headers.get("Content-Type");
  if (request.http.method == "PATCH") {
    const bool holds_text = type.starts_with("application/merge-patch") || type.starts_with("application/json-patch");
    return holds_text ? compact(before) : usual_text(runtime::find(object, {"data"}));
  }
  const MediaType form = body_type(type);
  if (form == MediaType::json) return std::string(member_text(request.http.body, "data"));
  // A protobuf client got its text from this server.
  return form == MediaType::protobuf ? before : usual_text(runtime::find(object, {"data"}));
}

/// An apply that changes nothing writes the stored text again.
bool is_same_but_for_owners(Json object, Json stored) {
  for (Json* each : {&object, &stored}) {
    each->erase(data_text);
    (*each)["metadata"].erase("managedFields");
  }
  return object == stored;
}

}  // namespace

void note_data_text(Json& object, const Request& request) {
  if (!is_revision(*request.resource) || !object.contains("data")) return;
  const std::string usual = usual_text(object["data"]);
  if (std::string text = text_by(request, object, usual); !text.empty() && text != usual) object[data_text] = std::move(text);
}

void keep_data_text(Json& object, const Json& stored) {
  if (const Json& text = runtime::find(stored, {data_text}); !text.is_null()) object[data_text] = text;
}

bool rewrites_data(const Request& request, const Json& object, const Json& stored) {
  if (!is_revision(*request.resource) || runtime::find(object, {"data"}) != runtime::find(stored, {"data"})) return false;
  const std::string before = stored_text(stored);
  return text_by(request, object, before) != before && (!request.applying || !is_same_but_for_owners(object, stored));
}

void show_data_as_sent(const Request& request, std::string& body, const Json& stored) {
  const std::string text = is_revision(*request.resource) ? text_at(stored, {data_text}) : "";
  if (text.empty()) return;
  std::string ours = "\"data\":";
  runtime::append_json(ours, stored.at("data"));
  const std::size_t at = body.find(ours);
  if (at != std::string::npos) body.replace(at + 7, ours.size() - 7, compact(text));
}

}  // namespace skidpad::fakes::kube_apiserver
