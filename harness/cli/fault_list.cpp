#include "harness/cli/fault_list.hpp"

#include <algorithm>
#include <ostream>

#include "harness/driver/adopted/adopted_driver.hpp"
#include "harness/driver/process/process_driver.hpp"
#include "harness/driver/sim/sim_driver.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::cli {
namespace {

using driver::Capability;
using driver::Prospect;
using driver::adopted::AdoptedDriver;

/// A driver, as far as faults are concerned.
struct Home {
  const char* driver;
  Prospect (*prospect)(Capability);
  bool is_adopted;
};

constexpr Home homes[] = {
    {"sim", driver::sim::SimDriver::prospect, false},
    {"process", driver::process::ProcessDriver::prospect, false},
    {"kind", [](Capability capability) { return AdoptedDriver::prospect(capability, AdoptedDriver::Nodes::containers); }, true},
    {"remote", [](Capability capability) { return AdoptedDriver::prospect(capability, AdoptedDriver::Nodes::machines); }, true},
};

FaultSupport support_of(const fault::FaultType& type, const Home& home) {
  FaultSupport cell{std::string(type.word), home.driver, Support::yes, {}};
  const auto never = [&cell](std::string_view why) {
    cell.support = Support::no;
    cell.reasons = {std::string(why)};
    return cell;
  };
  const auto depend = [&cell](std::string_view on) {
    cell.support = Support::depends;
    cell.reasons.emplace_back(on);
  };
  if (home.is_adopted && type.self_hosted_only) return never("the control plane of an existing cluster is treated as static pods");
  const bool has_proxy = type.takes_process && type.needs_our == "kube-apiserver";
  if (home.is_adopted && has_proxy) depend("the process is one of `controllers.own`");
  else if (home.is_adopted && !type.needs_our.empty()) return never(type.needs_our_because);
  const bool cuts_power_instead = home.is_adopted && type.effects.has(history::Effect::machine_gone);
  if (cuts_power_instead) depend("the run installs a healer; otherwise only workers, which are powered off instead");
  if (type.needs) {
    const Prospect prospect = home.prospect(cuts_power_instead ? Capability::power_machines : *type.needs);
    const bool works_on_pods = type.on_pods.needs_only_real_pods && home.prospect(Capability::own_programs).kind != Prospect::Kind::no;
    if (prospect.kind == Prospect::Kind::no && !works_on_pods) return never(prospect.why);
    if (prospect.kind == Prospect::Kind::no) depend("the target selects pods, because " + prospect.why);
    if (prospect.kind == Prospect::Kind::depends) depend(works_on_pods ? "the target selects pods, or " + prospect.why : prospect.why);
  }
  if (!type.needs_our.empty() && home.driver == std::string_view("process")) {
    depend("the " + std::string(type.needs_our) + " is skidpad's own" +
           (has_proxy ? ", or the process is a controller behind skidpad's proxy" : ""));
  }
  if (!type.needs_in_cluster.empty()) depend("the cluster has " + std::string(type.needs_in_cluster));
  return cell;
}

/// Faults for which the same drivers have the same reason.
struct Group {
  Support support;
  std::string reason;
  std::string drivers;
  std::vector<std::string> faults;
};

std::vector<Group> groups_of(const std::vector<FaultSupport>& cells) {
  std::vector<Group> groups;
  for (std::size_t row = 0; row < cells.size(); row += std::size(homes)) {
    std::vector<Group> of_row;
    for (std::size_t column = 0; column < std::size(homes); ++column) {
      const FaultSupport& cell = cells[row + column];
      for (const std::string& reason : cell.reasons) {
        const auto known = std::find_if(of_row.begin(), of_row.end(),
                                        [&](const Group& group) { return group.support == cell.support && group.reason == reason; });
        if (known != of_row.end()) known->drivers += ", " + cell.driver;
        else of_row.push_back({cell.support, reason, cell.driver, {cell.fault}});
      }
    }
    for (Group& group : of_row) {
      const auto known = std::find_if(groups.begin(), groups.end(), [&](const Group& other) {
        return other.support == group.support && other.reason == group.reason && other.drivers == group.drivers;
      });
      if (known != groups.end()) known->faults.push_back(group.faults.front());
      else groups.push_back(std::move(group));
    }
  }
  return groups;
}

std::string padded(std::string_view text, std::size_t width) {
  return std::string(text) + std::string(width - std::min(width, text.size()), ' ');
}

}  // namespace

std::string_view word_of(Support support) { return support == Support::yes ? "yes" : support == Support::no ? "no" : "if"; }

std::vector<FaultSupport> fault_support() {
  std::vector<FaultSupport> cells;
  for (const fault::FaultType& type : fault::fault_types()) {
    for (const Home& home : homes) cells.push_back(support_of(type, home));
  }
  return cells;
}

int list_faults(std::ostream& out) {
  const std::vector<FaultSupport> cells = fault_support();
  constexpr std::size_t fault_width = 24, driver_width = 9;
  std::string head = padded("FAULT", fault_width);
  for (const Home& home : homes) {
    std::string name = home.driver;
    std::transform(name.begin(), name.end(), name.begin(), [](char c) { return static_cast<char>(c - 'a' + 'A'); });
    head += padded(name, driver_width);
  }
  out << head << "WHAT IT IS\n";
  for (std::size_t row = 0; row < cells.size(); row += std::size(homes)) {
    out << padded(cells[row].fault, fault_width);
    for (std::size_t column = 0; column < std::size(homes); ++column) out << padded(word_of(cells[row + column].support), driver_width);
    out << fault::find_fault_type(cells[row].fault)->about << "\n";
  }
  const std::vector<Group> groups = groups_of(cells);
  for (const auto& [support, title] : {std::pair(Support::depends, "if: only where"), std::pair(Support::no, "no: because")}) {
    out << "\n" << title << "\n";
    for (const Group& group : groups) {
      if (group.support == support) {
        out << "  " << group.reason << " (" << group.drivers << ")\n      " << runtime::joined(group.faults, ", ") << "\n";
      }
    }
  }
  return 0;
}

}  // namespace skidpad::cli
