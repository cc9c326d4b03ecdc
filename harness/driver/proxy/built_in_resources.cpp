#include "harness/driver/proxy/built_in_resources.hpp"

#include "fakes/kube_apiserver/api/resource_table.hpp"

namespace skidpad::driver::proxy {

bool is_built_in_resource(std::string_view resource, std::string_view subresource) {
  return std::ranges::any_of(fakes::kube_apiserver::built_in_resources(), [&](const auto& known) {
    return (known.plural == resource || known.group_resource() == resource) &&
           (subresource.empty() || known.subresource(subresource) != nullptr);
  });
}

}  // namespace skidpad::driver::proxy
