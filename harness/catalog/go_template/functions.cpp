#include "harness/catalog/go_template/functions.hpp"

#include <set>

#include "harness/language/values.hpp"

namespace skidpad::catalog::go_template {

void Arguments::refuse(const std::string& why) const { throw Mistake{0, "calls " + std::string(function_) + ", which " + why}; }

void Arguments::refuse_type(std::size_t at, const std::string& expected) const {
  refuse("takes " + expected + " as value " + std::to_string(at + 1) + "; got " + (at < values_.size() ? values_[at].type() : "none"));
}

const std::string& Arguments::text(std::size_t at) const {
  const std::string* text = at < values_.size() ? values_[at].as<std::string>() : nullptr;
  if (text == nullptr) refuse_type(at, "a text");
  return *text;
}

std::int64_t Arguments::integer(std::size_t at) const {
  const Integer* number = at < values_.size() ? values_[at].as<Integer>() : nullptr;
  if (number == nullptr || number->is_int64) refuse_type(at, "an int");
  return number->number;
}

Map& Arguments::map(std::size_t at) const {
  Map* map = at < values_.size() ? values_[at].map() : nullptr;
  if (map == nullptr || map->type != "map[string]interface {}") refuse_type(at, "a dict");
  return *map;
}

void Arguments::expect(std::size_t least, std::size_t most) const {
  if (size() >= least && (most == 0 ? true : size() <= most)) return;
  const std::string count = most == least ? std::to_string(least) : "at least " + std::to_string(least);
  refuse("takes " + count + (count == "1" ? " value" : " values") + "; got " + std::to_string(size()));
}

Function find_function(std::string_view name) {
  static const std::set<std::string_view> unrepeatable{
      "now",       "date",      "date_in_zone", "date_modify", "htmlDate", "htmlDateInZone", "dateInZone",   "dateModify", "randAlphaNum",
      "randAlpha", "randAscii", "randNumeric",  "uuidv4",      "env",      "expandenv",      "genPrivateKey"};
  for (const Functions* functions : {&standard_functions(), &text_functions(), &data_functions()}) {
    if (const auto found = functions->find(name); found != functions->end()) return found->second;
  }
  if (unrepeatable.contains(name)) {
    throw Mistake{0, "calls " + std::string(name) +
                         ", whose result changes from one call to the next; a template has to give the same for equal answers"};
  }
  std::vector<std::string_view> known{"and", "or"};
  for (const Functions* functions : {&standard_functions(), &text_functions(), &data_functions()}) {
    for (const auto& [each, function] : *functions) known.push_back(each);
  }
  const std::string_view meant = language::nearest(name, known);
  throw Mistake{
      0, "calls " + std::string(name) + ", a function that there is not" + (meant.empty() ? "" : "; is " + std::string(meant) + " meant?")};
}

}  // namespace skidpad::catalog::go_template
