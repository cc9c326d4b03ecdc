// Whatever the bytes, a chart's package is refused with its name, or has a name, a version and only paths inside itself.
// Instrumented: harness/scenario/charts/chart_package.cpp
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/charts/chart_package.hpp"

namespace skidpad::scenario {

SKIDPAD_FUZZ(chart_package, {"name: shop\nversion: 1.4.0-rc.1+b\n",
                             runtime::write_tar({{"shop/Chart.yaml", "name: shop\nversion: v1.10"}, {"shop/templates/a.yaml", ""}})}) {
  bool is_read = false;
  for (const std::string& bytes : {std::string(input), runtime::write_tar({{"shop/Chart.yaml", std::string(input)}})}) {
    try {
      const ChartPackage package = parse_package(bytes, "shop.tgz");
      fuzzing::expect(package.identity.package_name().find('/') == std::string::npos, package.identity.package_name());
      fuzzing::expect(!is_earlier_version(package.identity.version, package.identity.version), package.identity.version);
      for (const auto& [path, text] : package.files) fuzzing::expect(!path.starts_with("../") && !path.starts_with('/'), path);
      is_read = true;
    } catch (const UsageError& error) {
      fuzzing::expect(std::string_view(error.what()).starts_with("shop.tgz:"), error.what());
    }
  }
  return is_read;
}

}  // namespace skidpad::scenario
