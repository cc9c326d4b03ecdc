/// @file pages.hpp
/// The pages of the reference, one source file each.
#pragma once

#include "harness/cli/reference/markdown.hpp"

namespace CLI {
class App;
}

namespace skidpad::cli::reference {

Markdown language_page();
Markdown faults_page();
Markdown guarantees_page();
Markdown behaviours_page(const std::string& scenario_folder);
Markdown commands_page(const CLI::App& app);
Markdown formats_page();

}  // namespace skidpad::cli::reference
