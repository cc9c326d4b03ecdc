/// @file own_file.hpp
/// Finds the file that this program's code comes from. That is usually /proc/self/exe. But in the release archive the link points to the
/// dynamic loader (packaging/launcher.cpp), and it is missing where /proc is not mounted.
#pragma once

#include <sys/auxv.h>
#include <unistd.h>

#include <filesystem>
#include <string>

namespace skidpad::runtime {

/// Whether the kernel started the dynamic loader as a program, which then loaded this one.
inline bool is_started_by_loader() { return ::getauxval(AT_BASE) == 0; }

/// For reading the file or its attributes. To start skidpad again, use cli::Installation::executable.
inline const std::string& own_file() {
  static const std::string file = [] {
    if (!is_started_by_loader() && ::access("/proc/self/exe", F_OK) == 0) return std::string("/proc/self/exe");
    return std::filesystem::absolute(reinterpret_cast<const char*>(::getauxval(AT_EXECFN))).string();
  }();
  return file;
}

}  // namespace skidpad::runtime
