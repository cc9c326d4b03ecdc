/// @file list_reader.hpp
/// Parses list responses. A client that polls mostly gets the same objects under a new resourceVersion: for pods, a few hundred kilobytes
/// each time, with one new object.
/// Promise: objects whose text has not changed since the last response to the same request are not parsed again, and keep their pointers.
#pragma once

#include <array>

#include "harness/client/kubernetes/object.hpp"
#include "harness/client/kubernetes/resource_type.hpp"

namespace skidpad::client {

struct ObjectList {
  ObjectList() {}
  std::vector<ObjectPointer> items;    ///< apiVersion and kind filled in
  std::string resource_version;
  std::string continue_token;          ///< "" on the last page
};

class ListReader {
 public:
  /// @param target  path and query of the request
  runtime::Result<ObjectList> read(const ResourceType& type, const std::string& target, std::string_view answer);

 private:
  struct Part {
    std::size_t begin = 0, size = 0;  ///< of an object's text in items_text
  };
  struct Known {
    std::string target;
    std::string items_text;
    std::vector<Part> parts;
    std::vector<ObjectPointer> items;
  };
  static bool read_changes(const ResourceType& type, std::string_view items_text, Known& known);

  std::array<Known, 12> known_;  ///< newest first; sized for a controller that lists the pods of each of its workloads in turn
};

}  // namespace skidpad::client
