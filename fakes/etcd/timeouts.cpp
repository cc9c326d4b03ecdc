#include "fakes/etcd/timeouts.hpp"

#include <algorithm>

#include "harness/runtime/json.hpp"

namespace skidpad::fakes::etcd {
namespace {

constexpr runtime::Duration timeouts_remembered = std::chrono::seconds(15);
constexpr std::string_view calls_that_time_out[] = {"/v3/cluster/member/add",
                                                    "/v3/cluster/member/remove",
                                                    "/v3/cluster/member/promote",
                                                    "/v3/cluster/member/update",
                                                    "/v3/maintenance/transfer-leadership",
                                                    "/v3/maintenance/defragment",
                                                    "/v3/maintenance/snapshot",
                                                    "/v3/kv/compaction"};

}  // namespace

bool Timeouts::take(const runtime::HttpRequest& order) {
  const auto body = runtime::parse_json(order.body);
  if (order.method != "PUT" || !body) return false;
  const std::int64_t numerator = runtime::integer_at(body.value(), {"numerator"}),
                     denominator = runtime::integer_at(body.value(), {"denominator"});
  if (numerator < 0 || denominator < std::max<std::int64_t>(numerator, 1)) return false;
  chance_ = {static_cast<std::uint64_t>(numerator), static_cast<std::uint64_t>(denominator)};
  if (const auto seed = static_cast<std::uint32_t>(runtime::integer_at(body.value(), {"seed"})); seed != dice_.seed()) {
    dice_ = runtime::CallDice(seed);
  }
  is_each_once_ = runtime::bool_at(body.value(), {"each_once"});
  until_ = runtime_.now() + timeouts_remembered;
  return true;
}

Timeouts::Fate Timeouts::draw(std::string_view call) {
  if (runtime_.now() >= until_ ||
      std::find(std::begin(calls_that_time_out), std::end(calls_that_time_out), call) == std::end(calls_that_time_out)) {
    return Fate::answered;
  }
  if (is_each_once_) return dice_.hits_once(std::string(call), "") ? Fate::undone : Fate::answered;
  runtime::Random& random = dice_.of(std::string(call));
  if (!random.chance(chance_)) return Fate::answered;
  return random.chance({1, 2}) ? Fate::undone : Fate::unanswered;
}

}  // namespace skidpad::fakes::etcd
