#include "harness/check/tolerances.hpp"

#include "harness/check/describe.hpp"

namespace skidpad::check {

Duration checkpoint_seen_late(const Observed& run) {
  return std::max<Duration>(checkpoint_poll(run.timers) / 2, std::chrono::milliseconds(run.has_real_api_server() ? 1500 : 500));
}

std::vector<Tolerance> tolerances() {
  return {
      {"slow_answer", "1 s, or the probe's limit, down to 250 ms", "A faster answer is not downtime."},
      {"usual_latency", "the slowest answer before the faults, and at most twice the median",
       "Added to `slow_answer` for your probes, whose normal speed skidpad does not know."},
      {"time_to_look", "`2x healer_poll_interval + 5s`", "A controller reconciles once in each poll interval, and may wait for an answer."},
      {"checkpoint_seen_late", "half a checkpointer's poll; at least 500 ms, or 1.5 s with real API servers",
       "A busy machine delays each poll."},
      {"outage_noticed_after", describe(outage_noticed_after), "A shorter outage needs no explanation. It still counts against a limit."},
      {"heard_late_max", describe(heard_late_max), "skidpad may learn of one change so much later than of another."},
      {"real_api_server_start_max", describe(real_api_server_start_max), "From the start of a real API server to its first answer."},
      {"healer_event_delay", describe(healer_event_delay), "From the node healer's last read of the nodes to its Event."},
      {"healer_call_delay", describe(healer_call_delay), "From your healer's last read of the nodes to its first call."},
      {"healer_last_steps", describe(healer_last_steps), "A rebooted node may be Ready so long before your healer has finished with it."},
      {"node_return_delay", describe(node_return_delay), "Until the node healer knows that a node is back."},
      {"status_watch_delay", describe(status_watch_delay), "Between the watches of the ClusterVersion and of the components' pods."},
      {"pod_watch_delay", describe(pod_watch_delay), "Between the watches of a component's workload and of its pods."},
      {"api_catching_up", describe(api_catching_up), "The API may show a killed container so late after it, or etcd, lacked a server."},
      {"endpoints_delay", describe(endpoints_delay), "Until a change of a Service's endpoints has reached every node."},
      {"etcd_watch_failover", describe(etcd_watch_failover), "A watch of etcd may hang on a lost machine, and then try others."},
      {"event_retry_delay", describe(event_retry_delay), "An Event that the API server did not accept is sent again after 10 s."},
      {"defragmentation_poll", describe(defragmentation_poll), "skidpad polls the members, and the etcd operator records whole seconds."},
      {"leader_exit_time", describe(leader_exit_time), "A process needs this to exit, while its other threads still write."},
      {"watch_jitter", describe(watch_jitter), "Two changes of a health status may reach skidpad so much closer together than they were."},
      {"data_pace_jitter", describe(data_pace_jitter),
       "Writes to your data store may pause so much longer than usual without a gap, unless `data.gap_max` is shorter."},
      {"data_write_near", describe(data_write_near), "A write that was acknowledged so close to a fault has put it to the test."},
  };
}

}  // namespace skidpad::check
