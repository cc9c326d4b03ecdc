/// @file scratch_folder.hpp
/// A private temporary folder that exists for as long as a command needs it.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <string>

#include "harness/runtime/usage_error.hpp"

namespace skidpad::runtime {

class ScratchFolder {
 public:
  ScratchFolder() : path_(std::filesystem::temp_directory_path() / "skidpad-XXXXXX") {
    if (::mkdtemp(path_.data()) == nullptr) {
      throw UsageError(path_ + ": cannot be made; expected a folder in TMPDIR or /tmp that can be written");
    }
  }
  ~ScratchFolder() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  ScratchFolder(const ScratchFolder&) = delete;
  ScratchFolder& operator=(const ScratchFolder&) = delete;
  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

}  // namespace skidpad::runtime
