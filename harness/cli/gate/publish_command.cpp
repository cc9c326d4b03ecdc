#include "harness/cli/gate/publish_command.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>

#include "harness/catalog/template_version.hpp"
#include "harness/cli/gate/signing.hpp"
#include "harness/cli/gate/verify_command.hpp"
#include "harness/gate/catalog_folder.hpp"
#include "harness/gate/envelope.hpp"
#include "harness/gate/files.hpp"
#include "harness/gate/statement.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/real_disk.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

using gate::PublishedVersion;

int refuse_publication(std::string_view name, const std::string& why) {
  std::cout << "refused  " << name << ": " << runtime::printable(why) << "\n\nnothing is published" << std::endl;
  return 1;
}

/// The verdict that a version has; "" for none.
std::string verdict_in(const PublishedVersion& version) {
  const std::string file = version.directory + "/" + gate::statement_file;
  return std::filesystem::exists(file) ? gate::read_bytes(file) : "";
}

/// Returns the epoch for a verdict that cannot be read.
runtime::WallTime judged_at(const std::string& envelope) {
  const auto statement = gate::read_statement(envelope);
  if (!statement) return {};
  const auto read = gate::statement_from_json(statement.value());
  return read ? read.value().judged_at : runtime::WallTime();
}

/// Compares versions as clusters do: v1.13.0 and v1.13.00 are the same.
bool is_same_version(const std::string& one, const std::string& other) {
  return !one.empty() && !other.empty() && !catalog::is_newer(one, other) && !catalog::is_newer(other, one);
}

/// The version as catalogs read it, whichever of its files states it.
std::string version_of(const PublishedVersion& published) {
  runtime::RealDisk disk;
  const std::filesystem::path folder = std::filesystem::absolute(published.directory);
  return catalog::read_template_version(disk, folder.parent_path(), folder.filename()).version;
}

int tell_published(const std::string& text) {
  std::cout << "\n";
  runtime::print_line(std::cout, text);
  return 0;
}

/// Handles the case that the catalog already has exactly these files.
int publish_again(const gate::CatalogFolder& folder, const PublishedVersion& there, const gate::Statement& statement,
                  const std::string& envelope) {
  const std::string before = verdict_in(there), until = runtime::format_rfc3339(statement.expires);
  if (before == envelope) {
    return tell_published("published  " + there.directory + " has these files and this verdict already, until " + until);
  }
  if (judged_at(before) > statement.judged_at) {
    return refuse_publication("replayed", there.directory + " holds these files with a newer verdict");
  }
  folder.put(there, gate::statement_file, envelope);
  return tell_published("renewed  " + there.directory + ", which has the same files: its verdict now holds until " + until);
}

}  // namespace

int publish(const Installation& installation, const CatalogCommand& command) {
  const Candidate candidate = read_candidate(command.evidence.subject);
  const gate::Template& subject = candidate.files;
  if (candidate.is_plain_folder()) {
    return refuse_publication("template_mistake", subject.directory + ": has no rancher-compose.yml, so no catalog can hold it");
  }
  if (!candidate.mistakes.empty()) return refuse_publication("template_mistake", candidate.mistakes.front());
  const gate::CatalogFolder folder(command.catalog, command.name, subject.title);
  const std::string envelope = gate::read_bytes(command.evidence.statement);
  GateCommand evidence = command.evidence;
  evidence.catalog = folder.directory();
  const std::optional<Verified> verified = verify_statement(installation, evidence, candidate);
  if (!verified) {
    std::cout << "\nnothing is published" << std::endl;
    return 1;
  }
  if (gate::read_bytes(command.evidence.statement) != envelope) {
    return refuse_publication("statement_changed", command.evidence.statement + " was changed while it was verified");
  }
  if (verified->is_of_other_release) {
    return refuse_publication("other_release",
                              "the template is about " + candidate.release +
                                  ", and the policy names no other release; expected a new verdict, with runs of that release");
  }
  if (!verified->untested_origins.empty()) {
    return refuse_publication("untested_upgrade",
                              "clusters of " + verified->untested_origins.front() +
                                  " would be offered this version; expected a new verdict, from `skidpad gate` with this --catalog");
  }
  if (const std::string withdrawn = folder.find_withdrawn(subject.digest); !withdrawn.empty()) {
    return refuse_publication("withdrawn",
                              "these files were published as " + withdrawn + " and withdrawn; expected a version that fixes the problem");
  }
  const std::vector<PublishedVersion> versions = folder.versions();
  for (const PublishedVersion& there : versions) {
    if (there.digest == subject.digest) return publish_again(folder, there, verified->statement, envelope);
  }
  for (const PublishedVersion& there : versions) {
    // A withdrawn version's name stays taken. Otherwise clusters that run it would no longer be warned.
    if (is_same_version(candidate.version, version_of(there))) {
      return refuse_publication("version_taken", there.directory + " is " + candidate.version +
                                                     " already, with other files; expected a new version in the .catalog block");
    }
  }
  return tell_published("published  " + folder.add(subject, envelope) + ": " + subject.name + ", until " +
                        runtime::format_rfc3339(verified->statement.expires));
}

int withdraw(const CatalogCommand& command) {
  const gate::PrivateKey key = signing_key(command.key, "--key");
  const gate::CatalogFolder catalog(command.catalog, command.name, "");
  const PublishedVersion version = catalog.find(command.version);
  if (version.is_withdrawn) throw UsageError("--version: " + version.directory + " is withdrawn already");
  catalog.put(version, gate::withdrawal_file, gate::to_file({command.reason, wall_now()}, version, key));
  std::cout << "withdrawn  " << runtime::printable(version.directory) << ": " << runtime::printable(version.name) << std::endl;
  return 0;
}

}  // namespace skidpad::cli
