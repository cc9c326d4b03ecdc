#include <charconv>

#include "harness/fault/link_fault.hpp"

namespace skidpad::fault {
namespace {

/// The units of `tc`, in bits.
constexpr std::pair<std::string_view, std::uint64_t> units[] = {{"kbit", 1'000}, {"mbit", 1'000'000}, {"gbit", 1'000'000'000}};

/// 0 if the text is not a rate.
std::uint64_t bytes_per_second(std::string_view text) {
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || number > 99'999 || text.starts_with('0')) return 0;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  for (const auto& [unit, bits] : units) {
    if (text == unit) return number * bits / 8;
  }
  return 0;
}

bool is_rate(std::string_view text) { return bytes_per_second(text) > 0; }

}  // namespace

namespace types {

FaultType bandwidth() {
  std::vector<Key> keys{
      link_direction(),
      Key{"rate", Need::required, "limit for each link, such as 10mbit or 500kbit; of overlapping faults, the lowest applies",
          language::TextRule{"^[1-9][0-9]{0,4}[kmg]bit$", is_rate, "a rate such as 10mbit or 500kbit"}}};
  FaultType type = link_type("bandwidth", "the links' data rate is limited", driver::Capability::limit_bandwidth, std::move(keys),
                             {history::Effect::member_hit, history::Effect::member_slowed, history::Effect::packets_spoiled});
  type.make = type.on_pods.make = [](Order order) {
    client::machines::LinkRule rule{.bytes_per_second_max = bytes_per_second(order.settings.text("rate"))};
    return make_with_rule(std::move(order), std::move(rule));
  };
  return type;
}

}  // namespace types
}  // namespace skidpad::fault
