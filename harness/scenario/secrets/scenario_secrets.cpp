#include "harness/scenario/secrets/scenario_secrets.hpp"

#include "harness/runtime/base64.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/yaml.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/objects/check_problems.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/probes/secrets.hpp"

namespace skidpad::scenario {
namespace {

/// @param kind  of the object, where the text is a patch for it
void add_inline_secrets(const std::optional<InlineJson>& written, const std::string& kind, std::set<std::string>& secrets) {
  if (!written) return;
  Json value = Json::parse(written->text);
  if (value.is_object() && (kind == "Secret" || kind == "secret" || kind == "secrets")) value["kind"] = "Secret";
  if (!value.is_array()) value = Json::array({std::move(value)});
  for (const Json& object : value) {
    secrets.merge(secret_values_in(object));
    const std::string path = runtime::text_at(object, {"path"}), patched = runtime::text_at(object, {"value"});  // of a JSON patch
    if (is_credential(path.substr(path.rfind('/') + 1), patched)) secrets.insert(patched);
  }
}

void add_secrets_of_file(const std::filesystem::path& file, NameLike name_like, std::set<std::string>& secrets) {
  try {
    for (const Manifest& manifest : read_manifests(file)) secrets.merge(secret_values_in(manifest.object, name_like));
  } catch (const UsageError&) {  // then no run applies it either
    return;
  }
}

/// A failed check quotes what its file expects.
void add_secrets_of_assert_files(Scenario scenario, const std::filesystem::path& folder, NameLike name_like,
                                 std::set<std::string>& secrets) {
  std::vector<NamedFile> files;
  add_assert_files(scenario, files);
  for (const NamedFile& named : files) {
    try {
      const auto documents = runtime::parse_yaml_documents(read_manifest_bytes(folder / *named.path));
      if (!documents) continue;
      for (const Json& document : documents.value()) secrets.merge(secret_values_in(document, name_like));
    } catch (const UsageError&) {  // then no run checks it either
      continue;
    }
  }
}

void add_secrets_of_probe(const Probe& probe, const std::filesystem::path& folder, std::set<std::string>& secrets) {
  for (const auto& [key, named] : secrets_of(probe)) {
    SecretSource source = *named;
    if (source.file) source.file = (folder / *source.file).string();
    const auto secret = read_secret(source);
    if (secret) secrets.insert(secret.value());
    if (secret && key == "password") secrets.insert(runtime::base64_encode(probe.username.value_or("") + ":" + secret.value()));
  }
}

}  // namespace

std::set<std::string> inline_secrets_of(const Scenario& scenario) {
  std::set<std::string> secrets;
  for (const InstallEntry& entry : scenario.install) {
    add_inline_secrets(entry.object, "", secrets);
    add_inline_secrets(entry.objects, "", secrets);
    if (entry.helm) add_inline_secrets(entry.helm->set, "", secrets);
  }
  for (const Fault& fault : scenario.faults) {
    add_inline_secrets(fault.step.manifest, "", secrets);
    add_inline_secrets(fault.step.set, "", secrets);
    add_inline_secrets(fault.step.patch, fault.step.objects ? fault.step.objects->kind : "", secrets);
  }
  return secrets;
}

std::set<std::string> secrets_outside_install(const Scenario& scenario, const std::filesystem::path& folder, NameLike name_like) {
  std::set<std::string> secrets;
  for (const auto& [key, probe] : keyed_probes(scenario)) add_secrets_of_probe(*probe, folder, secrets);
  add_secrets_of_assert_files(scenario, folder, name_like, secrets);
  for (const Fault& fault : scenario.faults) {
    if (fault.step.file) add_secrets_of_file(folder / *fault.step.file, name_like, secrets);
  }
  return secrets;
}

std::set<std::string> secrets_of_scenario(const Scenario& scenario, const std::filesystem::path& folder) {
  std::set<std::string> secrets = inline_secrets_of(scenario);
  secrets.merge(secrets_outside_install(scenario, folder, NameLike::hidden));
  if (scenario.loaded.files) {
    for (const std::vector<Manifest>& entry : scenario.loaded.files->install) {
      for (const Manifest& manifest : entry) secrets.merge(secret_values_in(manifest.object));
    }
    for (const auto& [field, chart] : scenario.loaded.files->charts) {
      for (const Manifest& manifest : chart.manifests) secrets.merge(secret_values_in(manifest.object));
    }
    return secrets;
  }
  for (const InstallEntry& entry : scenario.install) {
    if (entry.file) add_secrets_of_file(folder / *entry.file, NameLike::hidden, secrets);
  }
  return secrets;
}

}  // namespace skidpad::scenario
