/// @file subject_table.hpp
/// The table of subjects, which reads the same in the terminal, the page and JUnit.
#pragma once

#include "reports/own_controllers.hpp"
#include "reports/reports.hpp"

namespace skidpad::reports {

/// Aligned lines; "" if there are no subjects. Rows beyond `rows_max` are only counted, except for the cluster's row.
std::string subject_table_text(const check::Judgement& judgement, std::size_t rows_max = SIZE_MAX);
std::string subject_table_html(const check::Judgement& judgement);

/// The restarts that no fault caused, each with the end of its log.
std::vector<Excerpt> restart_excerpts(const check::Judgement& judgement, const Presentation& presentation);

}  // namespace skidpad::reports
