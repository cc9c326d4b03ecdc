/// @file template_inputs.hpp
/// The options that go with --template.
#pragma once

#include <string>
#include <vector>

namespace skidpad::cli {

struct TemplateInputs {
  std::vector<std::string> answers;  ///< KEY=VALUE
  std::string answers_file;
  std::vector<std::string> images;  ///< PATTERN=FILE
};

}  // namespace skidpad::cli
