#include "harness/client/machines/pod_trouble.hpp"

#include <algorithm>
#include <array>

#include "harness/client/machines/json_reader.hpp"
#include "harness/runtime/network.hpp"

namespace skidpad::client::machines {
namespace {

constexpr std::array pod_step_words{"check", "begin", "look", "end"};
constexpr std::array pod_kind_words{"network", "volume_full", "volume_failing", "volume_lost", "slow_syncs", "throttled"};

template <class Enum, class Words>
Enum read_word(JsonReader& reader, const std::string& key, const Words& words) {
  const auto found = std::ranges::find(words, reader.text(key, true));
  if (found == words.end()) reader.refuse(key, std::string("a word such as ") + words.front());
  return static_cast<Enum>(found == words.end() ? 0 : found - words.begin());
}

/// The addresses are validated because they become part of scripts.
std::vector<std::string> read_ipv4_list(JsonReader& reader, const std::string& key) {
  std::vector<std::string> addresses = reader.text_list(key);
  if (!std::ranges::all_of(addresses, runtime::is_ipv4)) reader.refuse(key, "IPv4 addresses");
  return addresses;
}

}  // namespace

Json to_json(const PodTroubleRequest& request) {
  const PodTrouble& it = request.trouble;
  Json json{{"step", pod_step_words.at(static_cast<std::size_t>(request.step))},
            {"id", it.id},
            {"kind", pod_kind_words.at(static_cast<std::size_t>(it.kind))},
            {"volume", it.volume},
            {"pids", it.pids},
            {"sync_delay", runtime::format_go_duration(it.sync_delay)},
            {"load", std::to_string(it.load.numerator) + "/" + std::to_string(it.load.denominator)}};
  if (it.kind != PodTrouble::Kind::network) return json;
  json["rule"] = to_json(LinkChange{{"pod", "peers"}, it.rule});
  json["address"] = it.packets.address;
  json["inbound"] = it.packets.inbound;
  json["peers"] = it.packets.peers;
  json["spared"] = it.packets.spared;
  json["port"] = it.packets.port;
  return json;
}

Result<PodTroubleRequest> pod_trouble_request_from_json(const Json& json) {
  JsonReader reader(json, "");
  PodTroubleRequest request{.step = read_word<PodTroubleStep>(reader, "step", pod_step_words)};
  PodTrouble& it = request.trouble;
  it.id = reader.text("id", true);
  it.kind = read_word<PodTrouble::Kind>(reader, "kind", pod_kind_words);
  it.volume = reader.text("volume");
  for (const Json& pid : reader.list("pids")) {
    if (pid.is_number_integer()) it.pids.push_back(pid.get<std::int64_t>());
    else reader.refuse("pids", "numbers");
  }
  it.sync_delay = reader.duration("sync_delay");
  TRY(it.load, parse_ratio(reader.text("load", true)));
  if (it.kind == PodTrouble::Kind::network) {
    TRY(const auto changes, link_changes_from_json(reader.value("rule"), "rule"));
    it.rule = changes.front().rule;
    it.packets = {.address = reader.text("address", true),
                  .inbound = reader.boolean("inbound", false),
                  .peers = read_ipv4_list(reader, "peers"),
                  .spared = read_ipv4_list(reader, "spared"),
                  .port = static_cast<std::uint16_t>(reader.integer("port", 0, 0, UINT16_MAX))};
    if (!runtime::is_ipv4(it.packets.address)) reader.refuse("address", "an IPv4 address");
  }
  TRY(reader.finish());
  return request;
}

}  // namespace skidpad::client::machines
