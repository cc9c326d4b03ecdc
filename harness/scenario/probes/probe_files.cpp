#include "harness/scenario/probes/probe_files.hpp"

#include <unistd.h>

#include <fstream>

#include "harness/runtime/real/path_search.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/probes/probe_fields.hpp"
#include "harness/scenario/probes/secrets.hpp"

namespace skidpad::scenario {
namespace {

/// False for a name on PATH, and for a whole command line.
bool is_probe_program_file(const Scenario& scenario, const std::string& word) {
  std::error_code error;
  if (word.find(' ') != std::string::npos && scenario.loaded.files &&
      !std::filesystem::exists(scenario.loaded.files->folder / word, error)) {
    return false;
  }
  return word.find('/') != std::string::npos;
}

std::string trouble_with_probe_program(const std::string& path) {
  if (::access(path.c_str(), X_OK) != 0) return path + " is not executable; expected `chmod +x` on it";
  std::string head(256, '\0');
  std::ifstream(path, std::ios::binary).read(head.data(), std::ssize(head));
  if (head.starts_with("\177ELF")) return "";
  if (!head.starts_with("#!")) {
    return path + " is neither a program nor a script; expected a first line such as #!/bin/sh, without a byte order mark";
  }
  return head.find('\r') < head.find('\n') ? path + " has Windows line ends (CRLF); expected a script saved with LF" : "";
}

std::string trouble_with_probe_command(const Scenario& scenario, const std::string& word) {
  if (is_probe_program_file(scenario, word)) return trouble_with_probe_program(word);
  if (word.empty() || word.find(' ') != std::string::npos) {
    return "names no program, and no shell splits it into words; expected a list such as [./check.sh, --quick] or [sh, -c, \"LINE\"]";
  }
  if (!runtime::find_on_path(word).empty()) return "";
  return word + " is not in PATH; expected a program there, or a path such as ./" + word;
}

runtime::Result<std::string> read_probe_pem(const std::optional<std::string>& path, const std::string& label) {
  constexpr std::size_t bytes_max = 4 << 20;
  if (!path) return std::string();
  TRY(const std::string text, read_probe_file(*path, bytes_max));
  const bool is_whole = text.find(label + "-----") != text.rfind(label + "-----");
  if (!is_whole || text.find("ENCRYPTED") != std::string::npos) {
    return runtime::Error(runtime::ErrorCode::io, *path + " cannot be used; expected a whole " + label + " in PEM, without a passphrase");
  }
  return text + "\n";
}

}  // namespace

void add_probe_files(Scenario& scenario, std::vector<NamedFile>& files) {
  for (const auto& keyed : keyed_probes(scenario)) {
    Probe& probe = *keyed.second;
    const std::string prefix = keyed.first + ".";
    const auto add = [&](const std::string& key, std::optional<std::string>& path, FileUse use) {
      if (path) files.push_back({prefix + key, &*path, use});
    };
    if (!probe.command.empty() && is_probe_program_file(scenario, probe.command.front())) {
      files.push_back({prefix + "command", &probe.command.front(), FileUse::program});
    }
    for (const auto& [key, source] : secrets_of(probe)) add(key + ".file", source->file, FileUse::secret);
    if (!probe.tls) continue;
    add("tls.ca", probe.tls->ca, FileUse::data);
    add("tls.certificate", probe.tls->certificate, FileUse::secret);  // often in one file with its key
    add("tls.key", probe.tls->key, FileUse::secret);
  }
}

void check_probe_files(const Scenario& scenario) {
  for (const auto& [key, probe] : keyed_probes(scenario)) {
    const std::string trouble = probe->command.empty() ? "" : trouble_with_probe_command(scenario, probe->command.front());
    if (!trouble.empty()) throw UsageError(scenario_error(scenario, key + ".command", trouble));
    if (const auto tls = read_probe_tls(probe->tls.value_or(ProbeTls())); !tls) {
      throw UsageError(scenario_error(scenario, key + ".tls", tls.error().message));
    }
  }
}

std::optional<Problem> find_unusable_secret(const Scenario& scenario) {
  for (const auto& [of_probe, probe] : keyed_probes(scenario)) {
    for (const auto& [key, source] : secrets_of(*probe)) {
      const auto secret = read_secret(*source);
      if (!secret) return Problem{of_probe + "." + key, secret.error().message};
      if (!key.starts_with("secret_env.") && !probe_keys::one_line().matches(secret.value())) {
        return Problem{of_probe + "." + key, "the secret has a line break or a control character; expected one line of UTF-8"};
      }
    }
  }
  return std::nullopt;
}

runtime::Result<runtime::TlsClientOptions> read_probe_tls(const ProbeTls& tls) {
  runtime::TlsClientOptions options;
  TRY(options.ca_pem, read_probe_pem(tls.ca, "CERTIFICATE"));
  TRY(options.certificate_pem, read_probe_pem(tls.certificate, "CERTIFICATE"));
  TRY(options.key_pem, read_probe_pem(tls.key, "PRIVATE KEY"));
  options.server_name = tls.server_name.value_or("");
  options.insecure = tls.insecure;
  return options;
}

}  // namespace skidpad::scenario
