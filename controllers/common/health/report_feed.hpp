/// @file report_feed.hpp
/// Pulls the reports of one agent, and refuses those that are replayed or speak for another host (behaviour H5).
/// Promise: neither clocks nor disks take part. Sequence numbers order the reports of one epoch, and a new epoch must repeat the request's
/// nonce. Limit: plain HTTP. The sender is whoever listens at the Node's address.
#pragma once

#include "controllers/common/health/protocol.hpp"
#include "harness/runtime/http/http_client.hpp"

namespace skidpad::controllers::health {

/// Error::reason of a refused report. Its code is `invalid`.
inline constexpr char malformed_report[] = "MalformedReport";
inline constexpr char wrong_agent[] = "WrongAgent";
inline constexpr char missing_sequence[] = "MissingSequence";
inline constexpr char stale_report[] = "StaleReport";

/// Replaces `last` with the report, or leaves it as it is. INIT never replaces what is known about the same instance.
/// @param last  the previous report; its host is the one that was asked
/// @param nonce  the nonce of the request
runtime::Result<void> accept_report(AgentReport& last, AgentReport report, const std::string& nonce);

class ReportFeed {
 public:
  ReportFeed(runtime::Runtime& runtime, std::string host, runtime::Endpoint agent);

  /// One long poll, which is also a ping: the agent answers when it has news, or after `wait`. One call at a time; pause after a failure.
  /// @param timeout  of the whole request; longer than `wait`
  /// @return         whether findings or recreations have changed
  runtime::Task<runtime::Result<bool>> pull(runtime::Duration wait, runtime::Duration timeout);

  const AgentReport& last() const { return last_; }
  /// INIT unless the agent has reported on this very instance.
  ProbeFinding finding(const TargetKey& target, const std::string& instance) const;

 private:
  runtime::Runtime& runtime_;
  runtime::HttpClient http_;
  AgentReport last_;
};

}  // namespace skidpad::controllers::health
