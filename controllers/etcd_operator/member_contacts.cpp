#include "controllers/etcd_operator/member_contacts.hpp"

namespace skidpad::controllers::etcd_operator {

using client::EtcdClient;

namespace {

std::optional<std::uint64_t> value_in(const std::string& metrics, const std::string& name) {
  const std::size_t found = metrics.find("\n" + name + " ");
  if (found == std::string::npos) return std::nullopt;
  return static_cast<std::uint64_t>(std::strtod(metrics.c_str() + found + name.size() + 2, nullptr));
}

}  // namespace

EtcdClient& MemberContacts::client(const runtime::Endpoint& at) {
  auto& client = clients_[at];
  if (!client) client = std::make_unique<EtcdClient>(runtime_, options(at, probe_timeout_));
  return *client;
}

client::EtcdClientOptions MemberContacts::options(runtime::Endpoint at, Duration request_timeout) const {
  client::EtcdClientOptions options;
  options.endpoints = {std::move(at)};
  options.connect_timeout = probe_timeout_ / 3;
  options.request_timeout = request_timeout;
  options.tls = tls_;
  return options;
}

void MemberContacts::show_certificate(runtime::TlsClientOptions tls) {
  const bool same = tls_ && tls_->certificate_pem == tls.certificate_pem && tls_->ca_pem == tls.ca_pem;
  if (!same) clients_.clear();
  tls_ = std::move(tls);
}

void MemberContacts::keep_only(const std::set<std::string>& addresses) {
  std::erase_if(clients_, [&](const auto& entry) { return !addresses.contains(entry.first.address); });
}

Task<MemberAnswer> MemberContacts::ask(runtime::Endpoint at, std::uint16_t metrics_port, bool hopeless) {
  EtcdClient& etcd = client(at);
  MemberAnswer answer;
  auto status = co_await etcd.status(at);
  if (status) {
    answer.answers = true;
    answer.status = std::move(status.value());
    if (hopeless && answer.status.leader == MemberId{}) co_return answer;
    client::RangeRequest request = client::RangeRequest::one("health");
    request.serializable = answer.status.is_learner;
    auto read = co_await etcd.range(std::move(request));
    answer.serializable = answer.status.is_learner && read.has_value();
    answer.linearizable = !answer.status.is_learner && read.has_value();
  } else {
    // A member that was restarted without a quorum serves no client, but its metrics tell how far its log goes.
    runtime::Endpoint metrics{at.address, metrics_port};
    const std::string text = co_await metrics_of(std::move(metrics));
    // Use the applied index: at startup, etcd applies everything that it knew to be committed. etcd_server_proposals_committed_total stays
    // 0 in this state with --pre-vote, the default since 3.5.
    const auto applied = value_in(text, "etcd_server_proposals_applied_total");
    answer.answers = applied.has_value();
    answer.status.raft_index = applied.value_or(0);
    answer.status.is_learner = value_in(text, "etcd_server_is_learner") == 1U;
  }
  co_return answer;
}

Task<std::string> MemberContacts::metrics_of(runtime::Endpoint metrics) {
  runtime::HttpClientOptions options;
  options.servers = {std::move(metrics)};
  options.connect_timeout = probe_timeout_ / 3;
  options.request_timeout = probe_timeout_;
  runtime::HttpClient http(runtime_, std::move(options));
  runtime::HttpRequest request;
  request.target = "/metrics";
  auto answer = co_await http.request(std::move(request));
  if (!answer || answer.value().status != 200) co_return std::string();
  co_return std::move(answer.value().body);
}

}  // namespace skidpad::controllers::etcd_operator
