#include "harness/scenario/secrets/secret_values.hpp"

#include <re2/re2.h>

#include <sstream>

#include "harness/client/kubernetes/object.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/json_text.hpp"

namespace skidpad::scenario {
namespace {

constexpr std::size_t credential_bytes_min = 4, data_value_bytes_min = 8, secret_line_bytes_min = 16;

bool key_suggests_credential(const std::string& key) {
  static const RE2 credential("(?i)pass|pw|secret|token|key|cookie|auth|cred");
  return RE2::PartialMatch(key, credential);
}

bool names_password(const std::string& name) {
  static const RE2 certain(R"((?i).*(password|passwd|passphrase|(^|[._-])(pass|pwd)|(api|secret_?access)[._-]?key))");
  static const RE2 without_value("--(no|skip|ask)-.*");
  return RE2::FullMatch(name, certain) && !RE2::FullMatch(name, without_value);
}

bool is_placeholder(const std::string& value) {
  static const RE2 placeholder(R"((?i)true|false|null|none|enabled|disabled|\$[({]?\w+[)}]?|digest:.*)");
  return RE2::FullMatch(value, placeholder);
}

/// The password of a URL, and settings such as `--password=VALUE`, `--password VALUE` or `password: VALUE`.
void add_credentials_of_text(const std::string& text, NameLike name_like, std::set<std::string>& found) {
  static const RE2 in_url(R"(://[^/:@\s]*:([^/@\s]{4,})@)");
  static const RE2 setting(R"re(([\w.-]+)["']?[ \t]*[=:][ \t]*["']?([^\s"',;&{]+))re");
  static const RE2 in_data_source(R"([\w.-]+:([^@\s]{4,})@(?:tcp|unix)\()");
  static const RE2 in_header_value(R"(^(?:Bearer|Basic) ([\w.~+/-]+[0-9A-Z][\w.~+/-]{6,}=*)(?:$|["'\n]))");
  static const RE2 in_named_header(R"((?i:authorization: *(?:bearer|basic)) ([\w.~+/-]{8,}=*)(?:$|["'\r\n]))");
  static const RE2 flag(R"re((?:^|\s)(--?[\w.-]+)[ \t]+["']?([^\s"',;&{|<>\\-][^\s"',;&]*))re");
  if (text.find_first_of("=: ") == std::string::npos) return;
  std::string name, value;
  for (const RE2* const pattern : {&in_url, &in_data_source, &in_header_value, &in_named_header}) {
    for (re2::StringPiece rest(text); RE2::FindAndConsume(&rest, *pattern, &value);) {
      if (!value.starts_with('$') && !value.starts_with("//")) found.insert(value);
    }
  }
  for (const RE2* const pattern : {&setting, &flag}) {
    for (re2::StringPiece rest(text); RE2::FindAndConsume(&rest, *pattern, &name, &value);) {
      if (is_credential(name, value, name_like)) found.insert(value);
    }
  }
}

void add_credentials(const Json& value, NameLike name_like, std::set<std::string>& found) {
  if (value.is_string()) add_credentials_of_text(value.get<std::string>(), name_like, found);
  if (!value.is_structured()) return;
  const std::string variable = runtime::text_at(value, {"value"});
  if (is_credential(runtime::text_at(value, {"name"}), variable, name_like)) found.insert(variable);
  if (const std::string key = runtime::text_at(value, {"key"}); names_password(key) && is_credential(key, variable)) found.insert(variable);
  for (std::size_t i = 1; value.is_array() && i < value.size(); ++i) {
    const std::string flag = runtime::text_at(value[i - 1], {}), argument = runtime::text_at(value[i], {});
    const bool takes_argument = flag.starts_with('-') && flag.find('=') == std::string::npos && !argument.starts_with('-');
    if (takes_argument && is_credential(flag, argument, name_like)) found.insert(argument);
  }
  for (const auto& member : value.items()) {
    if (member.key() == "managedFields" || member.key() == "openAPIV3Schema") continue;
    found.merge(credentials_in_field(member.key(), member.value(), name_like));
    add_credentials(member.value(), name_like, found);
  }
}

void add_data_value(const Json& secret, const std::string& key, const std::string& value, std::set<std::string>& found) {
  add_credentials_of_text(value, NameLike::hidden, found);
  const bool has_lines = value.find('\n') < value.find_last_not_of("\r\n");
  const std::size_t value_bytes_min = key_suggests_credential(key) ? credential_bytes_min : data_value_bytes_min;
  bool is_certificate = false;
  std::istringstream lines(value);
  for (std::string line; std::getline(lines, line);) {
    line.erase(line.find_last_not_of(" \t\r") + 1);
    line.erase(0, line.find_first_not_of(" \t"));
    if (line.starts_with("-----")) is_certificate = line.starts_with("-----BEGIN CERTIFICATE");
    const bool is_one_word = line.find_first_of(" \t:=[{<") == std::string::npos;  // so not a line of a configuration file
    std::size_t bytes_min = is_one_word ? data_value_bytes_min : secret_line_bytes_min;
    if (!has_lines) bytes_min = value_bytes_min;
    if (line.starts_with("-----") || is_certificate || line.size() < bytes_min || is_placeholder(line)) continue;
    const bool is_its_name = !key_suggests_credential(key) && client::key_of(secret).find(line) != std::string::npos;
    if (!is_its_name && !is_public_word(secret, key, line)) found.insert(line);
  }
}

}  // namespace

bool is_credential(const std::string& name, const std::string& value, NameLike name_like) {
  static const RE2 possible(R"((?i).*(secret|token|credentials|[._-]key|(secret|access|private|license)key))");
  static const RE2 reference(R"([a-z]+([._-]+[a-z]+[0-9]?|-[0-9]{1,2})*|[A-Z_]+|(/|\./).*)");
  static const RE2 object_name("[a-z0-9]+([./-][a-z0-9]+)+");
  if (value.size() < credential_bytes_min) return false;
  if (names_password(name)) return !is_placeholder(value);
  if (!RE2::FullMatch(name, possible) || RE2::FullMatch(value, reference) || is_placeholder(value)) return false;
  return name_like == NameLike::hidden || !RE2::FullMatch(value, object_name);
}

std::set<std::string> credentials_in_field(const std::string& name, const Json& value, NameLike name_like) {
  std::set<std::string> found;
  if (value.is_string() && is_credential(name, value.get<std::string>(), name_like)) found.insert(value.get<std::string>());
  const std::string singular = value.is_array() && name.ends_with('s') ? name.substr(0, name.size() - 1) : name;
  if (value.is_string() || !names_password(singular)) return found;
  for (const Json& one : value.is_array() ? value : Json::array({value})) {
    const Json& plain = one.is_object() ? runtime::find(one, {"value"}) : one;
    const std::string text = plain.is_number_integer() ? plain.dump() : runtime::text_at(plain, {});
    if (is_credential(singular, text)) found.insert(text);
  }
  return found;
}

bool is_public_word(const Json& secret, const std::string& key, const std::string& value) {
  static const RE2 word("[a-z]+([.-][a-z]+)*"), description("(?i)(.*[._-])?(type|provider|engine|host|hostname|namespace|dbname)");
  if (!RE2::FullMatch(value, word) || key_suggests_credential(key)) return false;
  const auto is_recorded_in = [&](const char* field) {
    return runtime::json_text(runtime::find(secret, {"metadata", field})).find(value) != std::string::npos;
  };
  return RE2::FullMatch(key, description) || is_recorded_in("labels") || is_recorded_in("ownerReferences");
}

std::set<std::string> secret_values_in(const Json& object, NameLike name_like) {
  std::set<std::string> found;
  const bool is_secret = runtime::text_at(object, {"kind"}).ends_with("Secret");
  add_credentials(is_secret ? runtime::find(object, {"spec"}) : object, name_like, found);
  for (const std::string& credential : std::set(found)) {  // such as a private key, which is printed line by line
    if (credential.find('\n') != std::string::npos) add_data_value(object, "secret", credential, found);
  }
  if (!is_secret) return found;
  for (const auto& [key, value] : runtime::list_at(object, {"data"}).items()) {
    const std::string encoded = runtime::text_at(value, {});
    add_data_value(object, key, runtime::base64_decoded(encoded, runtime::Base64::lenient).value_or(encoded), found);
  }
  for (const auto& [key, value] : runtime::list_at(object, {"stringData"}).items()) {
    add_data_value(object, key, runtime::text_at(value, {}), found);
  }
  return found;
}

}  // namespace skidpad::scenario
