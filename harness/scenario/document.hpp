/// @file document.hpp
/// Reads one YAML document as a tree of texts, each with its place in the file.
/// Promise: any bytes give either a tree or one Refusal, in time and memory bounded by the limits below; nothing is
/// converted, so `off`, `030` and repeated keys are seen as they were written.
/// However it was saved or pasted, a file reads as the clean one does: see read_text().
/// Not accepted although YAML: anchors, aliases, tags, directives, several documents, keys that are not text.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "harness/runtime/yaml_tree.hpp"

namespace skidpad::scenario {

using Position = runtime::YamlPosition;
using Value = runtime::YamlValue;
using Entry = runtime::YamlEntry;

/// Where in the pipeline a scenario was refused: a JSON Schema can show only what is wrong with the shape.
enum class Stage { text, shape, sense };

/// The one thing that is told about a bad scenario.
struct Refusal {
  Stage stage = Stage::text;
  Position position;
  std::string path;   ///< "faults[0].target"; "document" for the text as a whole
  std::string what;   ///< "...; expected ..."
};

struct DocumentLimits {
  std::size_t bytes_max = 256 * 1024;
  std::size_t depth_max = 16;
  std::size_t values_max = 10'000;
  std::string_view kind = "scenario";  ///< of document, for errors
};

/// The file as plain text (harness/runtime/plain_text.hpp) with a space for each tab and no-break space, and without characters that have
/// no width. Throws Refusal: for what is no text, and for a tab that indents.
std::string read_text(std::string_view bytes, const DocumentLimits& limits = {});

/// The keys of each map are distinct. Throws Refusal; nothing else.
Value parse_document(std::string_view bytes, const DocumentLimits& limits = {});

/// The place of the value at a path such as "faults[0].target", or of the nearest value around it.
Position locate(const Value& document, std::string_view path);

/// What YAML itself takes a plain scalar for, so that text that is not text is noticed.
enum class PlainType { text, boolean, number, null };
PlainType plain_type(std::string_view plain_scalar);

}  // namespace skidpad::scenario
