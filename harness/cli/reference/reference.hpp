/// @file reference.hpp
/// `skidpad reference DIR`: writes the pages of docs/reference from the tables that the program itself uses.
/// Promise: the pages depend on the sources and the bundled scenarios, and not on the machine.
#pragma once

#include <string>

namespace CLI {
class App;
}

namespace skidpad::cli {

struct Installation;

/// Throws UsageError if the folder cannot be written.
int write_reference(const CLI::App& app, const Installation& installation, const std::string& folder);

}  // namespace skidpad::cli
