/// @file catalog_report.hpp
/// What `skidpad catalog` prints: tables and lists for people. Each function returns the exit code.
#pragma once

#include <iosfwd>

#include "harness/catalog/offers.hpp"
#include "harness/catalog/verdict.hpp"

namespace skidpad::cli {

int print_templates(const catalog::Catalog& catalog, std::ostream& out);
int print_versions(const catalog::Template& source, std::ostream& out);
int print_version(const catalog::TemplateVersion& version, std::ostream& out);
/// Includes problems that show only once a template is rendered. Returns 1 if there is a mistake.
int print_problems(const catalog::Catalog& catalog, std::ostream& out);
int print_offers(const std::vector<catalog::Offer>& offers, std::ostream& out);

}  // namespace skidpad::cli
