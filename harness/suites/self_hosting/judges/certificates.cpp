// API servers and etcd members get new certificates before 80 % of the old ones' lives are over, and no handshake with them fails.
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

std::string percent(double share) { return std::to_string(static_cast<int>(share * 100)) + " %"; }

Findings judge_certificates(const Observed& run) {
  Findings found;
  std::map<std::string, const CertificateShown*> shown, valid;  ///< the last by server, and the last without an error
  std::size_t renewals = 0;
  double oldest = 0;
  const auto leave = [&](const CertificateShown& it, Duration now) {
    const Charge charge{it.error.empty() ? "too_old" : "handshake", it.subject, it.node};
    if (!it.error.empty()) return found.lasted(charge, {it.time, now}, 0s, "a handshake with " + it.subject + " failed: " + it.error);
    const double share = (runtime::seconds(now) - static_cast<double>(it.begins)) / static_cast<double>(it.ends - it.begins);
    oldest = std::max(oldest, share);
    if (share > 0.8) found.at(charge, now, it.subject + " still presented a certificate after " + percent(share) + " of its lifetime");
  };
  for (const CertificateShown* const now : run.all<CertificateShown>()) {
    if (const CertificateShown* const before = std::exchange(shown[now->subject], now)) leave(*before, now->time);
    const CertificateShown* const before = now->error.empty() ? std::exchange(valid[now->subject], now) : nullptr;
    renewals += before != nullptr && (before->begins != now->begins || before->ends != now->ends);
  }
  for (const auto& [server, certificate] : shown) leave(*certificate, run.end);
  if (renewals == 0) {
    return found.cannot_tell(shown.empty() ? "no TLS handshake was attempted" : "no server was seen to renew its certificate");
  }
  return found.held(counted(renewals, "certificate") + " renewed by " + counted(valid.size(), "server") + ", each before " +
                    percent(oldest + 0.01) + " of its lifetime, and no handshake failed");
}

}  // namespace

const GuaranteeType guarantee::certificates_renewed{
    .name = "certificates_renewed",
    .claim = "API servers and etcd members renewed their certificates in time, and no TLS handshake failed",
    .details = "Reads `certificate`. The run is unknown if no certificate was renewed.",
    .judged = Judged::when_asked,
    .needs = Requirement::certificates_that_end,
    .judge = judge_certificates};

}  // namespace skidpad::suites::self_hosting
