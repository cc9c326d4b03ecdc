#include "harness/operators/running/secret_parts.hpp"

#include <openssl/evp.h>
#include <re2/re2.h>

#include <ranges>

#include "harness/check/short_digest.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::operators {
namespace {

bool is_readable_text(const std::string& plain) {
  constexpr std::size_t bytes_max = 64UL * 1024;
  static const RE2 text(R"([\t\n\r\PC]*)");
  return plain.size() <= bytes_max && plain.find("-----BEGIN ") == std::string::npos && RE2::FullMatch(plain, text);
}

/// Masks passwords in URLs, and values after a name such as "password" or "token".
std::string without_passwords(std::string text) {
  static const RE2 in_url(R"((://[^:/@\s]*:)\S*@)"), named(R"re((?i)((?:passw(?:or)?d|pwd|token|secret|key)"? ?[=:] ?"?)[^\s;&"]+)re");
  RE2::GlobalReplace(&text, in_url, R"(\1#@)");
  RE2::GlobalReplace(&text, named, R"(\1#)");
  return text;
}

/// Decodes every word that may be base64, as in a header for basic authentication.
std::string decoded_words(const std::string& text) {
  static const RE2 word(R"(([A-Za-z0-9+/]{11,}={0,2}))");
  std::string all;
  re2::StringPiece rest(text);
  for (std::string one; RE2::FindAndConsume(&rest, word, &one);) {
    all += runtime::base64_decoded(one, runtime::Base64::lenient).value_or("") + "\n";
  }
  return all;
}

void add_digests_of_lines(const std::string& text, Json& digests) {
  for (const auto line : std::views::split(text, '\n')) {
    if (!line.empty()) digests.push_back(check::short_digest_of(without_addresses_and_times({line.begin(), line.end()})));
  }
}

/// In hexadecimal and in base64. A host in FIPS mode lacks MD5.
std::vector<std::string> hashes_of(const std::string& value) {
  std::vector<std::string> all;
  for (const EVP_MD* const algorithm : {::EVP_md5(), ::EVP_sha1(), ::EVP_sha256(), ::EVP_sha512()}) {
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned size = 0;
    if (::EVP_Digest(value.data(), value.size(), digest.data(), &size, algorithm, nullptr) != 1) continue;
    const std::string bytes(digest.begin(), digest.begin() + size);
    all.insert(all.end(), {runtime::to_hex(bytes), runtime::base64_encode(bytes)});
  }
  return all;
}

/// A Unix time looks like a numeric password, so it counts only after a name that suggests a time.
Json times_in(const std::string& text) {
  static const RE2 time(R"(\b(2\d{3}-\d\d-\d\d[T ]\d\d:\d\d:\d\d)[.\d]*(Z| ?[-+]\d\d:?\d\d)?)");
  Json all;
  re2::StringPiece rest(text);
  for (std::string local, zone; RE2::FindAndConsume(&rest, time, &local, &zone);) all.push_back(local + zone);
  static const RE2 unix_time(
      R"re((?:(?i:\bexp|expir[a-z]*|until|after|time|timestamp|date|[-_]at)|At)"? ?[=:] ?"?([12]\d{9})(?:\d{3})?\b)re");
  rest = text;
  for (std::string seconds; RE2::FindAndConsume(&rest, unix_time, &seconds);) {
    all.push_back(runtime::format_rfc3339(runtime::WallTime(std::chrono::seconds(std::stoll(seconds)))));
  }
  return all;
}

}  // namespace

std::string plain_secret_value(const Json& encoded) {
  std::string plain = runtime::base64_decoded(runtime::text_at(encoded, {}), runtime::Base64::lenient).value_or("");
  if (plain.ends_with('\n')) plain.pop_back();
  return plain;
}

std::string without_addresses_and_times(std::string text) {
  static const RE2 varying(R"(\b\d{1,3}(\.\d{1,3}){3}\b|\b2\d{3}-\d\d-\d\d[T ][\d:.]+|\b[12]\d{9}(\d{3})*\b)", RE2::Latin1);
  RE2::GlobalReplace(&text, varying, "#");
  return text;
}

void SecretParts::add(const Json& secret) {
  constexpr std::size_t bytes_min = 8, values_max = 1000;  // each value is searched for in all the others
  for (const Json& encoded : runtime::list_at(secret, {"data"})) {
    std::string plain = plain_secret_value(encoded);
    if (plain.size() >= bytes_min && values_.size() < values_max && is_readable_text(plain)) values_[plain] = hashes_of(plain);
  }
}

Json SecretParts::of(const Json& secret) const {
  Json all = Json::object();
  for (const auto& [key, encoded] : runtime::list_at(secret, {"data"}).items()) {
    const std::string plain = plain_secret_value(encoded);
    Json& parts = all[key];
    parts["value"] = check::short_digest_of(plain);
    if (!is_readable_text(plain)) continue;
    std::string rest = plain;
    const std::string decoded = decoded_words(plain);
    const auto is_part = [&plain](const std::string& hash) { return plain.find(hash) != std::string::npos; };
    for (const auto& [other, hashes] : values_) {
      if (std::ranges::any_of(hashes, is_part) || decoded.find(other) != std::string::npos) {
        parts["derives"].push_back(check::short_digest_of(other));
      }
      if (other == plain || plain.find(other) == std::string::npos) continue;
      parts["contains"].push_back(check::short_digest_of(other));
      RE2::GlobalReplace(&rest, RE2::QuoteMeta(other), "#");
    }
    if (plain.find('\n') != std::string::npos) add_digests_of_lines(plain, parts["lines"]);
    if (Json times = times_in(key + "=" + plain); !times.empty()) parts["times"] = std::move(times);
    if (rest = without_passwords(rest); rest != plain) add_digests_of_lines(rest, parts["rest"]);
  }
  return all;
}

}  // namespace skidpad::operators
