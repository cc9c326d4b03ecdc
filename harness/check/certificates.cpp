#include "harness/check/certificates.hpp"

#include <map>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using runtime::Duration;
using runtime::integer_at;
using runtime::text_at;

constexpr double share_max = 0.8;

struct Shown {
  std::int64_t begins = 0;
  std::int64_t ends = 0;
  friend bool operator==(const Shown&, const Shown&) = default;

  double share_over(Duration now) const { return (runtime::seconds(now) - static_cast<double>(begins)) / static_cast<double>(ends - begins); }
};

std::string percent(double share) { return std::to_string(static_cast<int>(share * 100)) + " %"; }

}  // namespace

ConductResult check_certificates_renewed(const history::RunRecord& record) {
  ConductResult result;
  std::map<std::string, std::optional<Shown>> shown;  ///< by server; none while its handshakes fail
  std::map<std::string, Shown> last;
  std::size_t renewals = 0;
  double oldest = 0;
  bool was_steady = false, faulty = false;
  const auto leave = [&](const std::string& server, Duration now) {
    const auto& certificate = shown[server];
    if (!certificate) return;
    const double share = certificate->share_over(now);
    oldest = std::max(oldest, share);
    if (share > share_max) result.evidence.push_back("at " + describe(now) + " " + server + " still showed a certificate of whose life " + percent(share) + " were over");
  };
  const Duration end = begin_of_cleanup(record);
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    faulty = faulty || event.kind == history::event_kind::fault_injected;
    was_steady = was_steady || (event.kind == history::event_kind::phase && event.subject == "faults");
    // Kubelets show us no certificate. One whose own was not renewed falls silent.
    const bool is_silent = event.kind == history::event_kind::object && event.subject.starts_with("Node/") && text_at(event.fields, {"ready"}) == "Unknown";
    if (is_silent && was_steady && !faulty) result.evidence.push_back("at " + describe(event.time) + " " + event.subject + " fell silent before any fault");
    if (event.kind != certificate_event) continue;
    leave(event.subject, event.time);
    if (const std::string error = text_at(event.fields, {"error"}); !error.empty()) {
      shown[event.subject].reset();
      if (!faulty) result.evidence.push_back("at " + describe(event.time) + " a handshake with " + event.subject + " failed: " + error);
      continue;
    }
    const Shown now{integer_at(event.fields, {"begins"}), integer_at(event.fields, {"ends"})};
    const auto before = last.find(event.subject);
    if (before != last.end() && before->second != now) ++renewals;
    shown[event.subject] = last[event.subject] = now;
  }
  for (const auto& [server, certificate] : shown) leave(server, end);
  if (!result.evidence.empty()) {
    result.verdict = Verdict::fail;
    result.reason = result.evidence.front();
  } else if (renewals == 0) {
    result.verdict = Verdict::unknown;
    result.reason = shown.empty() ? "nobody made handshakes" : "no server was seen to renew its certificate";
  } else {
    result.verdict = Verdict::pass;
    result.reason = counted(renewals, "certificate") + " renewed by " + counted(last.size(), "server") + ", each before " + percent(oldest + 0.01) + " of its life, and no handshake failed over it";
  }
  return result;
}

const GuaranteeType guarantee::certificates_renewed{
    .name = "certificates_renewed",
    .claim = "API servers and etcd members got new certificates in time, and no handshake failed over it",
    .meaning = "API servers and etcd members get new certificates in time, and no handshake fails over it",
    .judged = Judged::when_asked,
    .needs = Requirement::certificates_that_end,
    .judge = of_record<check_certificates_renewed>};

}  // namespace skidpad::check
