/// @file gated.hpp
/// Something that is to be published: a Helm chart, a catalog template or a plain folder. `skidpad gate` uses only this interface.
#pragma once

#include <iosfwd>
#include <memory>

#include "harness/cli/gate/gate_command.hpp"

namespace skidpad::cli {

class Gated {
 public:
  virtual ~Gated() = default;

  /// With the digest that its runs carry.
  virtual const gate::Template& files() const = 0;
  /// The findings that reject it without a run. If there are any, the methods below must not be called.
  virtual std::vector<gate::Finding> mistakes() const = 0;
  virtual const gate::PolicyScope& scope() const = 0;
  /// The options of `skidpad run` that make a run evidence for it.
  virtual std::vector<std::string> run_arguments(const gate::Cell& cell) const = 0;
  /// Whether other runs are pointless until this one has passed.
  virtual bool comes_first(const gate::Cell& /*cell*/) const { return false; }
  /// Whether the run mostly waits, so that others can run beside it.
  virtual bool shares_host(const gate::Cell& /*cell*/) const { return false; }

  /// Adds the findings in the runs that only this type can see, which may worsen the decision. The methods below report on that decision.
  virtual void conclude(const gate::ExpectedRuns& expected, gate::Decision& decision) = 0;
  virtual void print_account(std::ostream& out) const = 0;
  virtual Json account_as_json() const = 0;
  /// Called just before the statement is signed.
  virtual void complete(gate::Statement& statement) const = 0;
};

/// Throws UsageError.
std::unique_ptr<Gated> gated_template(const Installation& installation, const GateCommand& command);
/// Fills in the policy and the results that the command leaves out. Throws UsageError.
std::unique_ptr<Gated> gated_chart(const Installation& installation, GateCommand& command);

}  // namespace skidpad::cli
