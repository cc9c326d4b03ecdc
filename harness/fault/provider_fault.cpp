#include "harness/fault/provider_fault.hpp"

#include "harness/fault/each_once.hpp"

namespace skidpad::fault {
namespace {

using client::machines::ProviderTrouble;

/// In times that a sound provider takes: 5 minutes with the timers of stock Kubernetes.
constexpr int trial_delays_max = 5;
constexpr Duration trial_time_min = std::chrono::seconds(10);
constexpr int trial_calls_max = 1000;

const std::string the_provider = "provider";

ProviderTrouble added_up(ProviderTrouble a, const ProviderTrouble& b) {
  for (const auto flag : {&ProviderTrouble::lists_nothing, &ProviderTrouble::boots_nothing, &ProviderTrouble::boots_late, &ProviderTrouble::changes_nothing, &ProviderTrouble::creates_nothing, &ProviderTrouble::fails_each_once}) a.*flag = a.*flag || b.*flag;
  a.fails_share += b.fails_share * (1 - a.fails_share);
  a.seed ^= b.seed;
  return a;
}

/// Whether users of the provider fare the same with `other` alone.
bool hides(const ProviderTrouble& other, const ProviderTrouble& own) {
  if (own.lists_nothing) return other.lists_nothing;
  if (own.fails_share > 0 || own.fails_each_once) return other.fails_share >= 1;
  const bool is_of_boots = own.boots_nothing || own.boots_late;
  return other.changes_nothing || (other.creates_nothing && !own.changes_nothing) || (is_of_boots && (other.boots_late || (other.boots_nothing && own.boots_nothing)));
}

class ProviderFault final : public Fault {
 public:
  ProviderFault(Scene scene, ProviderTrouble trouble, client::machines::MachineProviderClientOptions as_user, Duration provision_delay)
      : scene_(scene), trouble_(trouble), user_(scene.driver.runtime(), std::move(as_user)), trial_time_max_(std::max(trial_delays_max * provision_delay, trial_time_min)) {}

  Task<Result<void>> inject() override { return want(trouble_); }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override { return want(ProviderTrouble()); }

  std::string without_effect() const override {
    for (const auto& other : scene_.in_force.provider.on(the_provider, scene_.fault_id)) {
      if (hides(other.value, trouble_)) return "fault " + other.fault + " does as much to the machine provider";
    }
    return "";
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "a user of the provider";
    confirmation.independent = true;
    if (trouble_.lists_nothing) {
      auto listed = co_await user_.list();
      confirmation.confirmed = listed && listed.value().empty();
      confirmation.evidence = listed ? "is told of " + std::to_string(listed.value().size()) + " machines" : listed.error().message;
      co_return confirmation;
    }
    if (trouble_.fails_share > 0 || trouble_.fails_each_once) {
      confirmation.evidence = "got " + std::to_string(trial_calls_max) + " answers in a row";
      if (trouble_.fails_each_once) (void)co_await inject();  // anew: somebody else may have had the first list, and is to have it afterwards
      for (int call = 1; call <= trial_calls_max && !confirmation.confirmed; ++call) {
        const auto listed = co_await user_.list();
        confirmation.confirmed = !listed;
        if (!listed) confirmation.evidence = "call " + std::to_string(call) + ": " + listed.error().message;
      }
      if (trouble_.fails_each_once) (void)co_await inject();
      co_return confirmation;
    }
    client::machines::MachineSpec spec;
    spec.name = trial_machine;
    auto asked = co_await user_.create(std::move(spec));
    auto came = co_await user_.wait_until_running(trial_machine, trial_time_max_);
    auto removed = co_await user_.remove(trial_machine);
    const bool obeyed = asked && removed;
    confirmation.confirmed = !came && obeyed != (trouble_.changes_nothing || trouble_.creates_nothing);
    confirmation.evidence = came ? "got a machine" : asked ? came.error().message : asked.error().message;
    co_return confirmation;
  }

 private:
  Task<Result<void>> want(ProviderTrouble own) {
    Overlaps<ProviderTrouble>& troubles = scene_.in_force.provider;
    const runtime::Mutex::Held held = co_await troubles.lock(the_provider);
    troubles.put(the_provider, scene_.fault_id, own);
    ProviderTrouble all;
    for (const auto& share : troubles.on(the_provider)) all = added_up(all, share.value);
    co_return co_await scene_.driver.machines().set_trouble(all);
  }

  Scene scene_;
  ProviderTrouble trouble_;
  client::machines::MachineProviderClient user_;
  Duration trial_time_max_;
};

}  // namespace

std::unique_ptr<Fault> make_provider_fault(Scene scene, ProviderTrouble trouble, client::machines::MachineProviderClientOptions as_user, Duration provision_delay) {
  return std::make_unique<ProviderFault>(scene, trouble, std::move(as_user), provision_delay);
}

namespace {

client::machines::MachineProviderClientOptions as_a_user(const Order& order) {
  cluster::ClusterSpec spec = order.spec;
  order.scene.driver.prepare(spec);
  client::machines::MachineProviderClientOptions options;
  options.server = spec.provider;
  options.token = spec.provider_token;
  return options;
}

}  // namespace

namespace types {

FaultType machines_unlisted() {
  return {.word = "machines_unlisted",
          .about = "the machine provider lists no machines, although all keep running",
          .witness = "a test call to the machine provider",
          .lasts = Lasts::always_for_a_time,
          .needs = driver::Capability::replace_machines,
          .effects = {history::Effect::provider_failing},
          .make = [](Order order) { return make_provider_fault(order.scene, {.lists_nothing = true}, as_a_user(order), order.spec.timers.machine_provision_delay); }};
}

FaultType no_new_machines() {
  return {.word = "no_new_machines",
          .about = "new machines do not come up; existing ones keep running",
          .witness = "a test call to the machine provider",
          .lasts = Lasts::always_for_a_time,
          .needs = driver::Capability::replace_machines,
          .effects = {history::Effect::machines_delayed},
          .make = [](Order order) { return make_provider_fault(order.scene, {.boots_nothing = true}, as_a_user(order), order.spec.timers.machine_provision_delay); }};
}

FaultType machines_late() {
  return {.word = "machines_late",
          .about = "new machines come up only after the fault",
          .witness = "a test call to the machine provider",
          .lasts = Lasts::always_for_a_time,
          .needs = driver::Capability::replace_machines,
          .effects = {history::Effect::machines_delayed},
          .make = [](Order order) { return make_provider_fault(order.scene, {.boots_late = true}, as_a_user(order), order.spec.timers.machine_provision_delay); }};
}

FaultType machines_locked() {
  return {.word = "machines_locked",
          .about = "the machine provider refuses to create or delete machines",
          .witness = "a test call to the machine provider",
          .lasts = Lasts::always_for_a_time,
          .needs = driver::Capability::replace_machines,
          .effects = {history::Effect::machines_locked, history::Effect::provider_failing},
          .make = [](Order order) { return make_provider_fault(order.scene, {.changes_nothing = true}, as_a_user(order), order.spec.timers.machine_provision_delay); }};
}

FaultType machines_sold_out() {
  return {.word = "machines_sold_out",
          .about = "the machine provider refuses to create machines, and does everything else",
          .witness = "a test call to the machine provider",
          .lasts = Lasts::always_for_a_time,
          .needs = driver::Capability::replace_machines,
          .effects = {history::Effect::provider_failing, history::Effect::machines_sold_out},
          .make = [](Order order) { return make_provider_fault(order.scene, {.creates_nothing = true}, as_a_user(order), order.spec.timers.machine_provision_delay); }};
}

FaultType machines_unreliable() {
  return {.word = "machines_unreliable",
          .about = "calls to the machine provider fail; mutating calls time out, and half of those still take effect",
          .details = "Overlapping probabilities are independent: 50% and 20% give 60%.",
          .witness = "a test call to the machine provider",
          .lasts = Lasts::always_for_a_time,
          .keys = {language::Key{"chance", language::Need::optional, "probability that a call fails", language::ShareRule{}, runtime::Ratio{1, 1}}, each_once_key()},
          .needs = driver::Capability::replace_machines,
          .effects = {history::Effect::provider_failing},
          .object = has_chance_and_each_once,
          .make = [](Order order) {
            const runtime::Ratio chance = order.settings.share("chance").value_or(runtime::Ratio{1, 1});
            const bool each_once = order.settings.flag("each_once");
            const ProviderTrouble trouble{.fails_share = each_once ? 0 : double(chance.numerator) / double(chance.denominator), .seed = order.seed, .fails_each_once = each_once};
            return make_provider_fault(order.scene, trouble, as_a_user(order), order.spec.timers.machine_provision_delay);
          }};
}

}  // namespace types

}  // namespace skidpad::fault
