/// @file image_source.hpp
/// The key `images` as plain data: what runs in the place of the images that match a pattern.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/language/rules.hpp"

namespace skidpad::scenario {

/// With neither programs nor an archive, it is a stand-in.
struct ImageSource {
  std::optional<std::string> program;
  std::optional<std::string> archive;
  std::optional<std::string> programs;
  std::vector<std::string> args;
  std::optional<bool> replace_args;
  std::map<std::string, std::string> env;
  friend bool operator==(const ImageSource&, const ImageSource&) = default;

  bool is_stand_in() const { return !runs_programs() && !archive; }
  bool runs_programs() const { return program || programs; }
};

/// By pattern.
using Images = std::map<std::string, ImageSource>;

/// Parses `stand_in` or a path. A path with the extension of an archive means an archive.
ImageSource image_source_named(const std::string& text);
/// The reverse; "" if only a map can express the source.
std::string short_form_of(const ImageSource& source);

/// The short form or the map.
struct ImageSourceRule {};
language::TextRule image_pattern_rule();
language::TextRule image_file_rule();
language::TextRule image_word_rule();
language::TextRule image_variable_rule();

template <class Visitor>
void describe(Visitor& visit, ImageSource& it) {
  using namespace language;
  visit.field(Field{"program", Need::optional,
                    "a program or script of this machine: a path from the scenario's folder, or a name on PATH. It replaces the first word "
                    "of the container's `command`, unless that is a shell with `-c`. Beside `programs`, it is only the image's entrypoint"},
              it.program, image_file_rule());
  visit.field(Field{"programs", Need::optional,
                    "a folder of this machine that comes first in the container's PATH. Commands run as written; a program at a path that "
                    "does not exist is looked up in the folder"},
              it.programs, image_file_rule());
  visit.field(
      Field{
          "archive", Need::optional,
          "an OCI or `docker save` archive, plain or with gzip, which crun or runc runs; at most 16 GiB and 1,000,000 files when unpacked"},
      it.archive, image_file_rule());
  visit.field(Field{"args", Need::optional, "arguments that follow the container's own"}, it.args,
              ListRule<TextRule>{image_word_rule(), 0, 100, false});
  visit.field(Field{"replace_args", Need::optional, "whether the container's own `command` and `args` are ignored; false when absent"},
              it.replace_args, Plain{});
  visit.field(
      Field{"env", Need::optional,
            "environment variables, which override the container's. They are recorded with the scenario, so they are no place for secrets"},
      it.env, MapRule<TextRule>{image_variable_rule(), image_word_rule()});
}

}  // namespace skidpad::scenario
