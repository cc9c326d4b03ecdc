#include "harness/calls/choice.hpp"

#include <algorithm>
#include <utility>

namespace skidpad::calls {
namespace {

/// Seeds that users have stored depend on this text.
std::string kind_for_dice(const Call& call) { return call.verb + " " + call.resource + "/" + call.subresource; }

}  // namespace

bool Choice::takes(const Call& call, bool is_named, runtime::Instant now) {
  if (options_.each_once) return takes_once(call, is_named, now);
  return is_named && (options_.share >= 1 || dice_.hits(kind_for_dice(call), options_.share)) && count(call);
}

bool Choice::count(const Call& call) {
  const bool is_hit = takes_next();
  ++untold_.drawn;
  if (is_hit) ++untold_.hit[call.action()];
  return is_hit;
}

bool Choice::takes_once(const Call& call, bool is_named, runtime::Instant now) {
  const EachOnce& how = *options_.each_once;
  const std::string kind = kind_for_dice(call), content = how.content(call);
  const std::string read = how.reads_again && !call.is_write() ? kind + call.name + content : "";
  if (!read.empty() && read == missed_read_) spared_until_ = now;
  runtime::CallDice& known = read.empty() ? dice_ : reads_;
  // A caller that ignores an error continues at once. A second error would make it retry everything, and hide that it ignored the first.
  const bool is_drawn = is_named && now >= spared_until_ && known.hits_once(kind, content, how.takes_effect);
  if (is_drawn && count(call)) {
    missed_read_ = read;
    spared_until_ = now + (read.empty() ? runtime::Duration(std::chrono::milliseconds(50)) : std::chrono::seconds(30));
    return true;
  }
  if (is_drawn) known.spare_last(kind);
  if (how.reads_again && call.is_write() && steps_.hits_once(kind, content, true)) reads_ = runtime::CallDice();
  return false;
}

Choice::Tally Choice::settle(std::int64_t drawn_before) {
  counted_ = std::max(drawn_before, counted_) + untold_.drawn;  // the last tally may have been lost on its way
  return std::exchange(untold_, {});
}

}  // namespace skidpad::calls
