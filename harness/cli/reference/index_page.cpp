#include <algorithm>

#include "harness/cli/reference/markdown.hpp"
#include "harness/cli/reference/pages.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::cli::reference {
namespace {

std::string links_to(const std::string& file, std::vector<std::string> titles) {
  for (std::string& title : titles) title = "[" + title + "](" + file + "#" + anchor_of(title) + ")";
  return runtime::joined(titles, ", ");
}

std::string links_to_terms(const Page& page) {
  std::vector<std::string> links;
  for (const auto& [term, section] : page.content.terms()) {
    const std::string label = page.content.terms().count(term) == 1 ? term : term + " in " + section;
    const std::string link = "[" + label + "](" + page.file + "#" + anchor_of(section) + ")";
    if (links.empty() || links.back() != link) links.push_back(link);
  }
  return runtime::joined(links, ", ");
}

}  // namespace

Markdown index_page(const std::vector<Page>& pages) {
  Markdown index;
  index.heading(1, "Reference");
  index.paragraph("Each page describes what applies to any cluster first, and then what applies to skidpad's bundled controllers.");
  for (const Page& page : pages) {
    index.heading(2, "[" + page.content.titles(1).front() + "](" + page.file + ")");
    index.item("Sections", links_to(page.file, page.content.titles(2)));
    std::vector<std::string> entries = page.content.titles(3);
    std::ranges::sort(entries, {}, anchor_of);
    index.item("A to Z", links_to(page.file, std::move(entries)));
    if (!page.terms_title.empty()) index.item(page.terms_title, links_to_terms(page));
  }
  return index;
}

}  // namespace skidpad::cli::reference
