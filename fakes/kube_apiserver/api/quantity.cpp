// Quantities: decimal numbers with SI or binary suffixes, compared and written as k8s.io/apimachinery/pkg/api/resource documents it.
#include "fakes/kube_apiserver/api/schema.hpp"
#include "harness/client/kubernetes/exact_quantity.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using client::exact_quantity::Quantity;
using client::exact_quantity::Suffix;
using client::exact_quantity::Wide;

Quantity parse(std::string_view text) {
  try {
    return client::exact_quantity::parse(text);
  } catch (const std::invalid_argument& error) {
    throw DecodeError(error.what());
  }
}

std::string digits_of(Wide value) {
  if (value == 0) return "0";
  std::string text;
  const bool negative = value < 0;
  if (negative) value = -value;
  for (; value > 0; value /= 10) text.insert(text.begin(), static_cast<char>('0' + static_cast<int>(value % 10)));
  return negative ? "-" + text : text;
}

constexpr Wide one = 1000000000;

std::string canonical(const Quantity& quantity) {
  if (quantity.nano == 0) return "0";
  if (quantity.suffix == Suffix::binary && quantity.nano % one == 0) {
    Wide value = quantity.nano / one;
    if (value >= 1024 || value <= -1024) {
      static constexpr std::string_view names[] = {"", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"};
      int step = 0;
      while (step < 6 && value % 1024 == 0) {
        value /= 1024;
        ++step;
      }
      return digits_of(value) + std::string(names[step]);
    }
    return digits_of(value);
  }
  Wide value = quantity.nano;
  int exponent = -9;
  while (exponent < 18 && value % 1000 == 0) {
    value /= 1000;
    exponent += 3;
  }
  if (quantity.suffix == Suffix::exponent) return digits_of(value) + (exponent == 0 ? "" : "e" + std::to_string(exponent));
  static constexpr std::string_view names[] = {"n", "u", "m", "", "k", "M", "G", "T", "P", "E"};
  return digits_of(value) + std::string(names[(exponent + 9) / 3]);
}

}  // namespace

std::string canonical_quantity(std::string_view text) { return canonical(parse(text)); }

std::string resource_quantity(std::string_view text) {
  Quantity quantity = parse(text);
  constexpr Wide milli = 1000000;
  if (const Wide rest = quantity.nano % milli; rest != 0) quantity.nano += (rest > 0 ? milli : 0) - rest;
  return canonical(quantity);
}

std::string add_quantities(std::string_view a, std::string_view b) {
  const Quantity left = parse(a);
  const Quantity right = parse(b);
  return canonical({left.nano + right.nano, left.nano == 0 ? right.suffix : left.suffix});
}

std::int64_t quantity_milli(std::string_view text) {
  try {
    const Wide nano = parse(text).nano;
    const Wide milli = nano / 1000000 + (nano % 1000000 > 0 ? 1 : 0);
    return milli > INT64_MAX ? INT64_MAX : milli < INT64_MIN ? INT64_MIN : static_cast<std::int64_t>(milli);
  } catch (const DecodeError&) {
    return 0;
  }
}

int compare_quantities(std::string_view a, std::string_view b) {
  const Wide left = parse(a).nano;
  const Wide right = parse(b).nano;
  return left < right ? -1 : left > right ? 1 : 0;
}

}  // namespace skidpad::fakes::kube_apiserver
