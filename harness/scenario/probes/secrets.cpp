#include "harness/scenario/probes/secrets.hpp"

#include <filesystem>
#include <fstream>

#include "harness/runtime/base64.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/own_environment.hpp"
#include "harness/scenario/secrets/secret_mask.hpp"

namespace skidpad::scenario {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;

namespace {

constexpr std::size_t secret_bytes_max = 64 << 10, secret_piece_bytes = 8, redacted_bytes_max = 400;

}  // namespace

Result<std::string> read_probe_file(const std::string& path, std::size_t bytes_max) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (!error && size > bytes_max) {
    return Error(ErrorCode::io, path + " has " + std::to_string(size) + " bytes; expected at most " + std::to_string(bytes_max));
  }
  std::string bytes(error ? 0 : size, '\0');
  if (error || !std::ifstream(path, std::ios::binary).read(bytes.data(), std::ssize(bytes))) {
    return Error(ErrorCode::io, path + " cannot be read; expected a regular file");
  }
  bytes = runtime::word_of(std::move(bytes));
  if (bytes.empty() || bytes.find('\0') != std::string::npos) return Error(ErrorCode::io, path + " is empty or binary; expected text");
  return bytes;
}

Result<std::string> read_secret(const SecretSource& source) {
  if (source.file) return read_probe_file(*source.file, secret_bytes_max);
  const std::string& name = source.env.value();
  std::string value = runtime::word_of(runtime::own_environment()[name]);
  if (!value.empty()) return value;
  const bool may_be_the_secret = std::ranges::any_of(name, [](char letter) { return letter >= 'a' && letter <= 'z'; });
  return Error(ErrorCode::io,
               "the environment variable " + (may_be_the_secret ? "" : name + " ") + "is not set, or empty; expected the secret in it");
}

void Redactor::add_form(const std::string& form) {
  const std::size_t length = std::min(form.size(), secret_piece_bytes);
  for (std::size_t at = 0; length > 0 && at + length <= form.size(); ++at) pieces_.insert(form.substr(at, length));
}

void Redactor::add(const std::string& secret) {
  if (secret.empty() || !known_.insert(secret).second) return;
  for (const std::string& form : forms_of_secret(secret)) add_form(form);
  for (const std::string& part : base64_parts_of(secret)) {
    add_form(runtime::base64_encode(part));
    add_form(runtime::base64_url_encode(part));
  }
}

Result<std::string> Redactor::read(const SecretSource& source) {
  TRY(std::string secret, read_secret(source));
  add(secret);
  return secret;
}

std::string Redactor::redact(std::string_view text) const {
  std::string shown;
  std::size_t at = 0, hidden_until = 0;
  for (bool was_hidden = false; at < text.size() && at < secret_bytes_max && shown.size() < redacted_bytes_max; ++at) {
    for (std::size_t length = 1; length <= secret_piece_bytes && at + length <= text.size(); ++length) {
      if (pieces_.contains(std::string(text.substr(at, length)))) hidden_until = std::max(hidden_until, at + length);
    }
    if (at >= hidden_until) shown += text[at];
    else if (!was_hidden) shown += "[secret]";
    was_hidden = at < hidden_until;
  }
  return runtime::printable(shown) + (at < text.size() ? "..." : "");
}

}  // namespace skidpad::scenario
