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

struct Page {
  std::string file;
  Markdown content;
  std::string_view terms_title{};  ///< what the rows of its tables are, if the index lists them
};
/// Links to the sections of each page, and to its entries in alphabetical order.
Markdown index_page(const std::vector<Page>& pages);

}  // namespace skidpad::cli::reference
