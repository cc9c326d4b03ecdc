/// @file user_kubeconfig.hpp
/// The user's kubeconfig as kubectl reads it: one file, or several that are separated by colons, as in $KUBECONFIG.
/// Promise: the first file that sets `current-context`, or defines a name, wins. Missing and empty entries of a list are skipped.
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::driver::adopted {

/// The files of a list. A file that exists counts as one, even if its name has a colon.
std::vector<std::string> kubeconfig_files(const std::string& list);
/// The same list with absolute paths.
std::string absolute_kubeconfig(const std::string& list);

/// A kubeconfig with one context, which is current, and its cluster and user. All paths in it are absolute; other fields are unchanged.
/// @param context  "" = the current one
runtime::Result<Json> read_context(runtime::Disk& disk, const std::string& list, std::string context);

}  // namespace skidpad::driver::adopted
