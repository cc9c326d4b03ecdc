#include "harness/fault/link_fault.hpp"

#include "harness/fault/pod_network_fault.hpp"
#include "harness/fault/pod_trouble_fault.hpp"

namespace skidpad::fault {
namespace {

using client::machines::LinkName;
using client::machines::LinkRule;
using namespace std::chrono_literals;

class LinkFault final : public Fault {
 public:
  LinkFault(Scene scene, LinkFaultOptions options, std::vector<TargetMachine> targets, std::vector<TargetMachine> others)
      : scene_(scene), options_(std::move(options)) {
    for (const TargetMachine& target : targets) {
      for (const TargetMachine& other : others) {
        if (target.name == other.name) continue;
        if (options_.outbound) links_.push_back(LinkName{target.name, other.name});
        if (options_.inbound) links_.push_back(LinkName{other.name, target.name});
      }
    }
  }

  /// Only nodes that are reached by commands need time for it. inject() meets the same errors.
  Task<void> prepare() override {
    if (scene_.driver.existing() == nullptr) co_return;
    auto as_wanted = scene_.in_force.links;
    (void)co_await scene_.driver.machines().prepare_links(as_wanted.change(options_.id, links_, options_.rule));
  }

  Task<Result<void>> inject() override {
    auto before = co_await affected();
    if (!before) co_return before.error();
    affected_before_ = std::move(before.value());
    const runtime::Mutex::Held held = co_await scene_.in_force.changing_links.lock();
    auto changes = scene_.in_force.links.change(options_.id, links_, options_.rule);
    was_hidden_ = !without_effect().empty();
    co_return co_await scene_.driver.machines().change_links(std::move(changes));
  }

  std::string without_effect() const override {
    std::string other;
    for (const LinkName& link : links_) {
      other = scene_.in_force.links.hidden_by(options_.id, link);
      if (other.empty()) break;
    }
    return other.empty() ? "" : "fault " + other + " does as much to the same links";
  }

  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    // A machine that is gone has no links any more, and the provider refuses changes that name one.
    auto listed = co_await scene_.driver.machines().list();
    if (!listed) co_return listed.error();
    std::set<std::string> there;
    for (const auto& machine : listed.value()) there.insert(machine.spec.name);
    const runtime::Mutex::Held held = co_await scene_.in_force.changing_links.lock();
    auto changes = scene_.in_force.links.change(options_.id, links_, LinkRule());
    std::erase_if(changes, [&](const auto& change) { return !there.contains(change.link.from) || !there.contains(change.link.to); });
    if (changes.empty()) co_return runtime::success();
    co_return co_await scene_.driver.machines().change_links(std::move(changes));
  }

  /// Programs talk all the time, so a fault that is there is soon felt by some frame: on an idle machine by the kubelet's next
  /// heartbeat, after 10 s at most with the timers of real clusters.
  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "switch counters";
    confirmation.independent = true;  // a rule was set; that frames met it is counted where they pass
    for (int look = 0; look < 240; ++look) {
      auto now = co_await affected();
      if (now && std::exchange(was_hidden_, false)) affected_before_ = now.value();  // those were another fault's
      if (const std::uint64_t frames = now ? felt_since_before(now.value()) : 0; frames > 0) {
        confirmation.confirmed = true;
        confirmation.evidence = std::to_string(frames) + " frames on " + std::to_string(links_.size()) + " links";
        co_return confirmation;
      }
      co_await scene_.driver.runtime().sleep_for(50ms);
    }
    confirmation.evidence = "no frame was affected within 12 s";
    co_return confirmation;
  }

 private:
  using Frames = std::map<LinkName, std::uint64_t>;

  std::uint64_t felt_since_before(const Frames& now) {
    std::uint64_t sum = 0;
    for (const auto& [link, frames] : now) {
      if (scene_.in_force.links.hidden_by(options_.id, link).empty()) sum += frames - std::min(frames, affected_before_[link]);
    }
    return sum;
  }

  /// Frames of these links that this kind of rule touched so far.
  Task<Result<Frames>> affected() {
    auto listed = co_await scene_.driver.machines().links();
    if (!listed) co_return listed.error();
    Frames frames;
    for (const auto& status : listed.value()) {
      if (std::find(links_.begin(), links_.end(), status.link) == links_.end()) continue;
      const auto& counters = status.counters;
      std::uint64_t& sum = frames[status.link];
      if (options_.rule.cut) sum += counters.dropped_by_cut;
      if (options_.rule.loss.numerator > 0) sum += counters.lost;
      if (options_.rule.duplicate.numerator > 0) sum += counters.duplicated;
      if (options_.rule.reorder.numerator > 0) sum += counters.reordered;
      if (options_.rule.delay > 0ns || options_.rule.jitter > 0ns) sum += counters.delayed;
      if (options_.rule.bytes_per_second_max > 0) sum += counters.limited;
    }
    co_return frames;
  }

  Scene scene_;
  LinkFaultOptions options_;
  std::vector<LinkName> links_;
  Frames affected_before_;
  bool was_hidden_ = false;
};

}  // namespace

std::unique_ptr<Fault> make_link_fault(Scene scene, LinkFaultOptions options, std::vector<TargetMachine> targets, std::vector<TargetMachine> others) {
  return std::make_unique<LinkFault>(scene, std::move(options), std::move(targets), std::move(others));
}

Key link_direction() { return {"direction", Need::optional, "direction of the traffic, seen from the target", language::ChoiceRule{{"both", "inbound", "outbound"}}, std::string("both")}; }

std::unique_ptr<Fault> make_with_rule(Order order, client::machines::LinkRule rule) {
  const std::string seen = order.settings.text("direction");
  if (order.pods_now) return make_pod_network_fault(order, {rule, seen != "outbound", seen != "inbound"});
  LinkFaultOptions options{std::move(order.id), std::move(rule), seen != "outbound", seen != "inbound"};
  return make_link_fault(order.scene, std::move(options), std::move(order.targets), std::move(order.others));
}

FaultType link_type(std::string_view word, std::string_view about, driver::Capability needs, std::vector<Key> keys, history::Effects effects) {
  FaultType type;
  type.word = word;
  type.about = about;
  type.witness = "the packet counters of the links";
  type.takes_links = true;
  type.lasts = Lasts::always_for_a_time;
  type.keys = std::move(keys);
  type.keys.push_back(pod_scope());
  type.on_pods.falls_back = any_pod;
  type.needs = needs;
  type.effects = effects;
  return type;
}

namespace {

const Key direction = link_direction();
const Key chance{"chance", Need::required, "probability for each packet. Overlapping faults are independent: 50% and 20% give 60%", language::ShareRule{}};

std::optional<Objection> check_jitter(const Circumstances& it) {
  const auto delay = it.settings.span("delay"), jitter = it.settings.span("jitter");
  if (!jitter || !it.longer(*jitter, *delay)) return std::nullopt;
  return Objection{"jitter", "is longer than the delay; expected at most " + language::to_text(*delay)};
}

}  // namespace

namespace types {

FaultType partition() {
  FaultType type = link_type("partition", "no packet passes between the target and `from`", driver::Capability::cut_links, {direction},
                             {history::Effect::node_silent, history::Effect::member_hit});
  type.make = type.on_pods.make = [](Order order) { return make_with_rule(std::move(order), {.cut = true}); };
  return type;
}

FaultType packet_loss() {
  FaultType type = link_type("packet_loss", "each packet is dropped with a certain probability", driver::Capability::lose_packets, {direction, chance}, {history::Effect::member_hit, history::Effect::packets_spoiled});
  type.make = type.on_pods.make = [](Order order) {
    client::machines::LinkRule rule{.loss = *order.settings.share("chance")};
    return make_with_rule(std::move(order), std::move(rule));
  };
  return type;
}

FaultType packet_delay() {
  std::vector<Key> keys{direction, Key{"delay", Need::required, "added to each packet's latency; overlapping delays add up", language::SpanRule{}},
                        Key{"jitter", Need::optional, "random variation of the delay, up to this much more or less", language::SpanRule{}}};
  FaultType type = link_type("packet_delay", "each packet is delayed", driver::Capability::delay_packets, std::move(keys),
                             {history::Effect::member_hit, history::Effect::member_slowed, history::Effect::packets_spoiled});
  type.object = check_jitter;
  type.make = type.on_pods.make = [](Order order) {
    client::machines::LinkRule rule{.delay = order.resolved(*order.settings.span("delay"))};
    if (const auto jitter = order.settings.span("jitter")) rule.jitter = order.resolved(*jitter);
    return make_with_rule(std::move(order), std::move(rule));
  };
  return type;
}

FaultType packet_duplication() {
  FaultType type = link_type("packet_duplication", "each packet is duplicated with a certain probability", driver::Capability::disorder_packets, {direction, chance}, {history::Effect::member_hit, history::Effect::packets_spoiled});
  type.make = type.on_pods.make = [](Order order) {
    client::machines::LinkRule rule{.duplicate = *order.settings.share("chance")};
    return make_with_rule(std::move(order), std::move(rule));
  };
  return type;
}

FaultType packet_reordering() {
  FaultType type = link_type("packet_reordering", "each packet is overtaken by the next with a certain probability", driver::Capability::disorder_packets, {direction, chance}, {history::Effect::member_hit, history::Effect::packets_spoiled});
  type.details = "On `process` such a packet is held back for up to 5 ms, so slower traffic stays in order.";
  type.make = type.on_pods.make = [](Order order) {
    client::machines::LinkRule rule{.reorder = *order.settings.share("chance")};
    return make_with_rule(std::move(order), std::move(rule));
  };
  return type;
}

}  // namespace types

}  // namespace skidpad::fault
