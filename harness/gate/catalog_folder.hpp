/// @file catalog_folder.hpp
/// A folder laid out as Rancher 1.x has catalogs, and the two things the gate does to it: add a version, and withdraw one.
///     infra-templates/NAME/config.yml, NAME/0/, NAME/2/, ...: the number alone says which version is newer
/// Promise: a version appears as a whole or not at all, whenever the program is killed, and no other file of the catalog is touched.
/// Readers find the verdict of a version in verdict.dsse.json and, once it is withdrawn, the reason in withdrawn.json.
#pragma once

#include <string>
#include <vector>

#include "harness/gate/signing_key.hpp"
#include "harness/gate/template_files.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::gate {

struct PublishedVersion {
  unsigned long number = 0;
  std::string directory;
  std::string name;        ///< "v1.12.10-rancher1-1", from its .catalog block; may be empty
  std::string digest;
  bool is_withdrawn = false;
};

class CatalogFolder {
 public:
  /// @param name  the template's name, such as k8s; "": the template whose config.yml has `title`
  /// @param title  the title of a template to publish; if the catalog has no templates yet, add() creates a folder for it
  /// Throws UsageError.
  CatalogFolder(const std::string& catalog, const std::string& name, const std::string& title);

  const std::string& directory() const { return directory_; }
  /// Sorted by number.
  std::vector<PublishedVersion> versions() const;
  /// By number or by name. Throws UsageError.
  PublishedVersion find(const std::string& version) const;
  /// The folder of a withdrawn version with this digest, in any template; "" if there is none.
  std::string find_withdrawn(const std::string& digest) const;

  /// Adds the template's files and the statement under the next version number. Returns the new folder.
  /// Throws UsageError if the copied files do not match the digest.
  std::string add(const Template& subject, const std::string& statement) const;
  /// Writes one of the gate's own files into a version, replacing an older one.
  void put(const PublishedVersion& version, const char* name, const std::string& text) const;

 private:
  std::string directory_;
};

struct Withdrawal {
  std::string reason;
  runtime::WallTime date;
};

/// The text of withdrawn.json: the reason and date in readable form, and again in a signed envelope.
std::string to_file(const Withdrawal& withdrawal, const PublishedVersion& version, const PrivateKey& key);

}  // namespace skidpad::gate
