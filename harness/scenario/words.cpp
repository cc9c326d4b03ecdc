/// The words of the language for each enumeration, with the sentence the reference shows.
#include <array>

#include "harness/scenario/words.hpp"

namespace skidpad::scenario {
namespace {

constexpr std::array driver_words{
    Word<DriverName>{DriverName::sim, "sim", "simulated, in virtual time"},
    Word<DriverName>{DriverName::process, "process", "processes on this machine, with real etcd"},
    Word<DriverName>{DriverName::kind, "kind", "a kind cluster"},
    Word<DriverName>{DriverName::remote, "remote", "an existing cluster"},
};
constexpr std::array profile_words{
    Word<ProfileName>{ProfileName::kubernetes, "kubernetes", "the defaults of real clusters"},
    Word<ProfileName>{ProfileName::fast, "fast", "the same ratios, about twenty times quicker"},
    Word<ProfileName>{ProfileName::sparse, "sparse", "like `fast`, with fewer heartbeats: for many runs on the simulator"},
    Word<ProfileName>{ProfileName::eased, "eased", "like `fast`, with longer timeouts: for real binaries, or a busy machine"},
    Word<ProfileName>{ProfileName::kind, "kind", "as short as real nodes can keep on two cores: the default for a new kind cluster"},
    Word<ProfileName>{ProfileName::crowded, "crowded", "rare heartbeats, long Leases and quick restarts, for many clusters on few cores: the default for a trial on `process`"},
};
constexpr std::array hosting_words{
    Word<Hosting>{Hosting::static_pods, "static_pods", "the kubelet runs it from files, as kubeadm does"},
    Word<Hosting>{Hosting::self_hosted, "self_hosted", "it runs as pods of its own API, with a checkpointer on every control-plane node"},
};
constexpr std::array image_words{
    Word<WorkloadImage>{WorkloadImage::echo, "echo", "HTTP server that answers with the request"},
    Word<WorkloadImage>{WorkloadImage::kv, "kv", "HTTP key-value store"},
};
constexpr std::array origin_words{
    Word<Origin>{Origin::outside, "outside", "from this machine, by the Service's node port"},
    Word<Origin>{Origin::pod, "pod", "from a pod in the cluster, by the Service's name"},
};
constexpr std::array traffic_words{
    Word<TrafficKind>{TrafficKind::http, "http", "GET on a Service of the workload"},
    Word<TrafficKind>{TrafficKind::kv, "kv", "reads, writes and compare-and-swaps of keys on a Service whose image is kv"},
    Word<TrafficKind>{TrafficKind::api, "api", "reads, writes and compare-and-swaps of objects through the API"},
    Word<TrafficKind>{TrafficKind::etcd, "etcd", "reads and writes of keys in the cluster of the etcd operator, or in the cluster's own etcd where there is none"},
};
constexpr std::array creation_words{
    Word<Creation>{Creation::bootstrap, "bootstrap", "the temporary API server has come up"},
    Word<Creation>{Creation::pivot, "pivot", "the first self-hosted API server runs beside the temporary one"},
    Word<Creation>{Creation::etcd_moved, "etcd_moved", "the first member of etcd has been removed from the list of members; needs etcd_in_pods"},
};

constexpr std::array mishap_words{
    Word<MishapKind>{MishapKind::failing, "failing", "the call has no effect, and ends with an error of the server or the disk"},
    Word<MishapKind>{MishapKind::timed_out, "timed_out", "the call has no effect, and is never answered"},
    Word<MishapKind>{MishapKind::answer_lost, "answer_lost", "the call takes effect, and the connection breaks before the answer, or the disk reports an error"},
    Word<MishapKind>{MishapKind::killed, "killed", "the call takes effect, and the controller dies before it reads the answer"},
    Word<MishapKind>{MishapKind::frozen, "frozen", "the call takes effect, and the controller reads the answer only after `duration`"},
    Word<MishapKind>{MishapKind::clock_jump, "clock_jump", "from the answer on, the controller's clock is ten minutes ahead for `duration`"},
};

constexpr std::array probe_words{
    Word<ProbeKind>{ProbeKind::http, "http", "a request to a Service or a URL, over a new connection"},
    Word<ProbeKind>{ProbeKind::api_read, "api_read", "a read through the API's balancer"},
    Word<ProbeKind>{ProbeKind::api_write, "api_write", "a write through the API's balancer"},
    Word<ProbeKind>{ProbeKind::tcp, "tcp", "a connection to each ready endpoint of a Service in turn, or to a host"},
    Word<ProbeKind>{ProbeKind::dns, "dns", "a pod looks up a name in the cluster's DNS"},
    Word<ProbeKind>{ProbeKind::command, "command", "a program of this machine, which must exit with 0; not on `sim`"},
    Word<ProbeKind>{ProbeKind::promql, "promql", "a query to your Prometheus; not on `sim`"},
    Word<ProbeKind>{ProbeKind::metrics, "metrics", "a comparison on the metrics that pods serve"},
};

}  // namespace

std::span<const Word<DriverName>> words(DriverName) { return driver_words; }
std::span<const Word<ProfileName>> words(ProfileName) { return profile_words; }
std::span<const Word<Hosting>> words(Hosting) { return hosting_words; }
std::span<const Word<WorkloadImage>> words(WorkloadImage) { return image_words; }
std::span<const Word<TrafficKind>> words(TrafficKind) { return traffic_words; }
std::span<const Word<Origin>> words(Origin) { return origin_words; }
std::span<const Word<FaultKind>> words(FaultKind) {
  static const std::vector<Word<FaultKind>> all = [] {
    std::vector<Word<FaultKind>> words;
    for (const fault::FaultType& type : fault::fault_types()) words.push_back({FaultKind{&type}, type.word, type.about});
    return words;
  }();
  return all;
}
std::span<const Word<MishapKind>> words(MishapKind) { return mishap_words; }
std::span<const Word<Creation>> words(Creation) { return creation_words; }
std::span<const Word<ProbeKind>> words(ProbeKind) { return probe_words; }

std::string in_words(const Mishap& mishap) {
  return std::string(to_word(mishap.how)) + " at call " + std::to_string(mishap.skip + 1) + " of " + mishap.process + " to " + mishap.call + (mishap.at ? " after " + to_text(*mishap.at) : "") + (mishap.duration ? ", for " + to_text(*mishap.duration) : "");
}

FaultKind fault_kind(std::string_view word) {
  const fault::FaultType* type = fault::find_fault_type(word);
  ASSERT(type != nullptr);
  return {type};
}

}  // namespace skidpad::scenario
