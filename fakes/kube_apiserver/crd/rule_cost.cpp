#include "fakes/kube_apiserver/crd/rule_cost.hpp"

#include <cmath>

#include "fakes/kube_apiserver/crd/schema_bounds.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using client::cel::Node;
using client::cel::NodeKind;
using runtime::find;

constexpr std::uint64_t no_limit = UINT64_MAX;
constexpr std::uint64_t rule_cost_limit = 10'000'000;
constexpr std::uint64_t schema_cost_limit = 100'000'000;
constexpr double per_character = 0.1;
constexpr double per_pattern_character = 0.25;
constexpr std::uint64_t named_pattern_length = 128;
constexpr std::uint64_t address_bytes_max = 16;
constexpr std::uint64_t new_list_cost = 10;
constexpr std::uint64_t new_map_cost = 30;

/// Characters of a text, items of a list, members of a map.
struct Size {
  std::uint64_t min = 0;
  std::uint64_t max = no_limit;
};

std::uint64_t scaled(std::uint64_t count, double factor) {
  const double product = std::ceil(static_cast<double>(count) * factor);
  return product >= static_cast<double>(no_limit) ? no_limit : static_cast<std::uint64_t>(product);
}

std::uint64_t times_rounded_up(std::uint64_t length, std::uint64_t part_length) { return (length + part_length - 1) / part_length; }

/// Bounds the length of a string after replacing `from` with `to`.
Size size_after_replacing(const Size& text, const Size& from, const Size& to) {
  Size made{0, 0};
  if (from.min == 0) {
    made.max = capped_sum(capped_product(capped_sum(text.max, 1), to.max), text.max);
  } else {
    made.max = to.max <= from.min ? text.max : capped_product(times_rounded_up(text.max, from.min), to.max);
  }
  if (from.max == 0) {
    made.min = (text.min + 1) * to.min + text.min;
  } else {
    made.min = from.max <= to.min ? text.min : times_rounded_up(text.min, from.max) * to.min;
  }
  return made;
}

class CostEstimation {
 public:
  explicit CostEstimation(const RuleTypes& types) : types_(types) {}

  struct Estimate {
    std::uint64_t cost = 0;
    std::optional<Size> size;       ///< set if the expression itself determines it
    std::vector<std::string> path;  ///< from a variable into its schema
  };
  struct Names {
    const std::string& name;
    std::vector<std::string> path;
    const Names* outer;
  };

  Estimate of(const Node& node, const Names* names) const {
    switch (node.kind) {
      case NodeKind::literal: return {0, Size{length_of(node.value), length_of(node.value)}, {}};
      case NodeKind::identifier: {
        for (; names != nullptr; names = names->outer) {
          if (names->name == node.name) return {1, {}, names->path};
        }
        return {1, {}, {node.name}};
      }
      case NodeKind::select: {
        Estimate object = of(node.parts[0], names);
        if (node.optional) return {object.cost + 1, {}, {}};
        const std::string& type = types_.type_of(node.parts[0]);
        if (type == "object" || type == "map") object.cost = capped_sum(object.cost, 1);
        object.path.push_back(node.name);
        return {object.cost, {}, std::move(object.path)};
      }
      case NodeKind::present: return {of(node.parts[0], names).cost, {}, {}};
      case NodeKind::index: {
        Estimate container = of(node.parts[0], names);
        container.path.emplace_back("@items");
        return {capped_sum(capped_sum(container.cost, of(node.parts[1], names).cost), 1),
                {},
                node.optional ? std::vector<std::string>() : std::move(container.path)};
      }
      case NodeKind::list: return {sum_of(node, names, new_list_cost), Size{node.parts.size(), node.parts.size()}, {}};
      case NodeKind::map: return {sum_of(node, names, new_map_cost), Size{node.parts.size() / 2, node.parts.size() / 2}, {}};
      case NodeKind::both:
      case NodeKind::either: return {sum_of(node, names, 0), {}, {}};
      case NodeKind::ternary: return choice(node, names);
      case NodeKind::comprehension: return comprehension(node, names);
      case NodeKind::call:
      case NodeKind::method: return call(node, names);
    }
    return {};
  }

 private:
  static std::uint64_t length_of(const Json& literal) {
    if (!literal.is_string()) return 1;
    const std::string& text = literal.get_ref<const std::string&>();
    return static_cast<std::uint64_t>(
        std::count_if(text.begin(), text.end(), [](char c) { return (static_cast<unsigned char>(c) & 0xc0) != 0x80; }));
  }

  std::uint64_t sum_of(const Node& node, const Names* names, std::uint64_t start) const {
    for (const Node& part : node.parts) start = capped_sum(start, of(part, names).cost);
    return start;
  }

  /// The size that the schema allows for the values at a path. Like the real compiler, this treats the first step as the variable, even if
  /// the path starts inside an expression.
  std::optional<Size> size_at(const std::vector<std::string>& path) const {
    if (path.empty()) return std::nullopt;
    const auto bounds = bounds_of(schema_at_path(path));
    return bounds ? std::optional<Size>(Size{0, bounds->elements_max}) : std::nullopt;
  }

  Size size_of(const Node& node, const Estimate& estimate) const {
    if (estimate.size) return *estimate.size;
    if (const auto known = size_at(estimate.path)) return *known;
    const std::string& type = types_.type_of(node);
    return type == "int" || type == "uint" || type == "double" || type == "bool" || types_.is_time(node) ? Size{1, 1} : Size{};
  }

  Estimate choice(const Node& node, const Names* names) const {
    const Estimate condition = of(node.parts[0], names), one = of(node.parts[1], names), other = of(node.parts[2], names);
    const Size size_one = size_of(node.parts[1], one), size_other = size_of(node.parts[2], other);
    return {capped_sum(condition.cost, std::max(one.cost, other.cost)),
            Size{std::min(size_one.min, size_other.min), std::max(size_one.max, size_other.max)},
            {}};
  }

  /// Macros expand to loops, whose own steps add to the cost.
  Estimate comprehension(const Node& node, const Names* names) const {
    Estimate range = of(node.parts[0], names);
    const Size count = size_of(node.parts[0], range);
    const std::string& type = types_.type_of(node.parts[0]);
    std::vector<std::string> path;
    if (type == "list" || type == "map") {
      path = std::move(range.path);
      path.emplace_back(type == "list" ? "@items" : "@keys");
    }
    const Names inner{node.variable, std::move(path), names};
    const std::uint64_t body = of(node.parts[1], &inner).cost;
    if (node.name == "optMap") return {capped_sum(capped_sum(range.cost, body), 2), {}, {}};
    std::uint64_t step = 0, once = 1;
    if (node.name == "all") {
      step = capped_sum(body, 3);
    } else if (node.name == "exists") {
      step = capped_sum(body, 4);
    } else if (node.name == "exists_one") {
      step = capped_sum(body, 2);
      once = 2;
    } else {
      once += new_list_cost;
      const bool chosen = node.name == "filter" || node.parts.size() > 2;
      const std::uint64_t item = node.name == "filter" ? 1 : node.parts.size() > 2 ? of(node.parts[2], &inner).cost : body;
      step = capped_sum(capped_sum(item, new_list_cost + 2), chosen ? body : 0);
    }
    return {capped_sum(capped_sum(range.cost, once), capped_product(count.max, step)), count, {}};
  }

  Estimate call(const Node& node, const Names* names) const {
    std::vector<Estimate> parts;
    std::vector<Size> sizes;
    std::uint64_t sum = 0;
    const bool library = node.kind == NodeKind::method && node.parts[0].kind == NodeKind::identifier && types_.is_library(node.parts[0]);
    for (const Node& part : node.parts) {
      parts.push_back(of(part, names));
      sizes.push_back(size_of(part, parts.back()));
      if (!library || parts.size() > 1) sum = capped_sum(sum, parts.back().cost);
    }
    if (library) sizes.erase(sizes.begin());
    Estimate made;
    if (node.kind == NodeKind::call) {
      made = function(node, sizes);
    } else if (library) {
      made = library_function(node, sizes);
    } else {
      made = method(node, sizes, parts[0].path);
    }
    made.cost = capped_sum(made.cost, sum);
    return made;
  }

  Estimate function(const Node& node, const std::vector<Size>& sizes) const {
    const std::string& name = node.name;
    if (sizes.size() == 2) {
      const std::string &left = types_.type_of(node.parts[0]), &right = types_.type_of(node.parts[1]);
      const auto may_be_text = [](const std::string& type) { return type == "string" || type == "other" || type == "dyn"; };
      const std::uint64_t smaller = scaled(std::min(sizes[0].max, sizes[1].max), per_character);
      if (name == "==" || name == "!=") return {smaller, {}, {}};
      if (types_.is_time(node.parts[0]) || types_.is_time(node.parts[1])) return {1, {}, {}};
      if (name[0] == '<' || name[0] == '>') {
        return {may_be_text(left) && may_be_text(right) ? std::max<std::uint64_t>(smaller, 1) : 1, {}, {}};
      }
      if (name == "in") return {types_.type_of(node.parts[1]) == "map" ? 1 : sizes[1].max, {}, {}};
      if (name == "+") {
        const Size joined{sizes[0].min + sizes[1].min, capped_sum(sizes[0].max, sizes[1].max)};
        const bool text = may_be_text(left) && may_be_text(right);
        const bool lists = left == "list" || right == "list";
        return {text ? scaled(joined.max, per_character) : 1, text || lists ? std::optional<Size>(joined) : std::nullopt, {}};
      }
    }
    // A value of unknown type may be bytes, and converting bytes to a string does not make them longer.
    if (name == "string" && sizes.size() == 1 && types_.type_of(node.parts[0]) == "dyn") {
      return {std::max<std::uint64_t>(scaled(sizes[0].max, per_character), 1), Size{sizes[0].min / 4, sizes[0].max}, {}};
    }
    for (const char* reader : {"url", "ip", "isIP", "cidr", "isCIDR", "quantity", "isQuantity"}) {
      if (name == reader && !sizes.empty()) {
        return {scaled(sizes[0].max, per_character), name == "url" ? std::optional<Size>(sizes[0]) : std::nullopt, {}};
      }
    }
    return {1, {}, {}};
  }

  static Estimate library_function(const Node& node, const std::vector<Size>& sizes) {
    if (node.parts[0].name == "ip" && !sizes.empty()) return {scaled(sizes[0].max, 2 * per_character), {}, {}};
    if (node.parts[0].name != "sets" || sizes.size() != 2) return {1, {}, {}};
    const std::uint64_t pairs = capped_product(sizes[0].max, sizes[1].max);
    return {capped_sum(node.name == "equivalent" ? capped_product(pairs, 2) : pairs, 1), {}, {}};
  }

  /// @param path  of the target
  Estimate method(const Node& node, const std::vector<Size>& sizes, std::vector<std::string> path) const {
    const std::string& name = node.name;
    const Size& text = sizes[0];
    const std::uint64_t one_pass = scaled(text.max, per_character);
    const std::uint64_t two_passes = scaled(text.max, 2 * per_character);
    const auto is = [&](std::initializer_list<std::string_view> names) {
      return std::find(names.begin(), names.end(), name) != names.end();
    };
    if (is({"lowerAscii", "upperAscii", "substring", "trim"})) return {one_pass, text, {}};
    if (is({"isSorted", "sum", "max", "min", "indexOf", "lastIndexOf", "join"})) {
      if (types_.type_of(node.parts[0]) == "string") return {one_pass, {}, {}};
      if (!path.empty()) path.emplace_back("@items");
      const Size item = size_at(path).value_or(Size{});
      if (name == "join") return joined(text, item, sizes.size() > 1 ? sizes[1] : Size{0, 0});
      const bool texts = types_.holds_texts(node.parts[0]);
      return {capped_product(text.max, texts ? capped_sum(1, scaled(item.max, per_character)) : 1), {}, {}};
    }
    if (name == "split") {
      const bool limited = sizes.size() > 2 && node.parts[2].value.is_number_integer();
      return {two_passes, Size{0, limited ? node.parts[2].value.get<std::uint64_t>() : text.max}, {}};
    }
    if (sizes.size() < 2) return {1, {}, {}};
    const std::uint64_t given = scaled(sizes[1].max, per_character);
    if (is({"startsWith", "endsWith"})) return {given, {}, {}};
    if (name == "contains") return {capped_product(one_pass, given), {}, {}};
    if (is({"matches", "find", "findAll"})) {
      const std::uint64_t cost =
          capped_product(scaled(capped_sum(text.max, 1), per_character), scaled(sizes[1].max, per_pattern_character));
      return {cost, name == "matches" ? std::nullopt : std::optional<Size>(Size{0, text.max}), {}};
    }
    if (name == "replace" && sizes.size() > 2) return {two_passes, size_after_replacing(text, sizes[1], sizes[2]), {}};
    if (name == "validate") return {scaled(given, static_cast<double>(named_pattern_length) * per_pattern_character), {}, {}};
    if (is({"containsIP", "containsCIDR"})) {
      const std::uint64_t masked = name == "containsCIDR" ? scaled(address_bytes_max, per_character) + 1 : 0;
      return {
          capped_sum(scaled(2 * address_bytes_max, per_character) + masked, types_.type_of(node.parts[1]) == "string" ? given : 0), {}, {}};
    }
    return {1, {}, {}};
  }

  static Estimate joined(const Size& list, const Size& item, const Size& separator) {
    const Size made{
        list.min * item.min + separator.min * (std::max<std::uint64_t>(list.min, 1) - 1),
        capped_sum(capped_product(list.max, item.max), capped_product(separator.max, std::max<std::uint64_t>(list.max, 1) - 1))};
    return {scaled(made.max, per_character), made, {}};
  }

  const Json& schema_at_path(const std::vector<std::string>& path) const {
    static const Json key = {{"type", "string"}, {"maxLength", 0}};  // as the real compiler sizes map keys
    const Json* schema = &types_.schema();
    for (std::size_t i = 1; i < path.size(); ++i) {
      if (path[i] == "@keys") return key;
      schema = path[i] == "@items" ? &find(*schema, {find(*schema, {"items"}).is_object() ? "items" : "additionalProperties"})
                                   : &find(*schema, {"properties", path[i]});
    }
    return *schema;
  }

  const RuleTypes& types_;
};

std::string over_budget(const std::string& subject, std::uint64_t cost, std::uint64_t limit) {
  const double factor = static_cast<double>(cost) / static_cast<double>(limit);
  char times[32];
  std::snprintf(times, sizeof times, factor < 1.5 ? "%fx" : "%.1fx", factor);  // 1.0x would say nothing
  return subject + " exceeds budget by factor of " + (factor > 100 ? "more than 100x" : times) +
         " (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)";
}

}  // namespace

std::uint64_t capped_sum(std::uint64_t a, std::uint64_t b) { return a > no_limit - b ? no_limit : a + b; }
std::uint64_t capped_product(std::uint64_t a, std::uint64_t b) { return b != 0 && a > no_limit / b ? no_limit : a * b; }

std::uint64_t rule_cost_max(const Node& rule, const RuleTypes& types) { return CostEstimation(types).of(rule, nullptr).cost; }

void RuleBudget::charge(const std::string& path, std::uint64_t cost, const std::string& subject, FieldErrors& errors) {
  if (cost > rule_cost_limit) errors.push_back(forbidden_value(path, over_budget(subject, cost, rule_cost_limit)));
  total_ = capped_sum(total_, cost);
  if (cost < schema_cost_limit / 100) return;
  dearest_.push_back({path, cost});
  std::stable_sort(dearest_.begin(), dearest_.end(), [](const Charge& a, const Charge& b) { return a.cost > b.cost; });
  constexpr std::size_t named_max = 4;
  if (dearest_.size() > named_max) dearest_.pop_back();
}

void RuleBudget::settle(const std::string& path, FieldErrors& errors) const {
  if (total_ <= schema_cost_limit) return;
  for (const Charge& each : dearest_) {
    errors.push_back(
        forbidden_value(each.path, "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"));
  }
  errors.push_back(forbidden_value(
      path, over_budget("x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema", total_, schema_cost_limit)));
}

}  // namespace skidpad::fakes::kube_apiserver
