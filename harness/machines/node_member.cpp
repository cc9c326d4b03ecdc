#include "harness/machines/node_member.hpp"

#include "harness/machines/node_command.hpp"

namespace skidpad::machines {

namespace {

// etcd's data may be copied only after its last write.
const std::string awaiting_functions = R"SH(etcd_runs() {
  for path in /proc/[0-9]*/comm; do
    { read -r name <"$path"; } 2>/dev/null && [ "$name" = etcd ] && return 0
  done
  return 1
}
await_end_of_etcd() {
  tries=90
  while etcd_runs; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || { echo 'etcd does not end' >&2; return 1; }
    sleep 1
  done
}
)SH";

// The kubelet runs the member from a manifest. During the fault, the original manifest is kept beside the manifests folder.
const std::string kubeadm_script = awaiting_functions + R"SH(etcd_data=/var/lib/etcd/member
manifest=/etc/kubernetes/manifests/etcd.yaml resting=/etc/kubernetes/skidpad-etcd.yaml new=/etc/kubernetes/skidpad-etcd.new
etcd_stop() {
  if [ -e "$resting" ]; then rm -f "$manifest"; elif [ -e "$manifest" ]; then mv "$manifest" "$resting"; fi
  await_end_of_etcd
}
etcd_settle() { [ ! -e "$resting" ] || mv "$resting" "$manifest"; }
etcd_start() { etcd_settle; }
etcd_member() {
  from=$manifest
  [ ! -e "$resting" ] || from=$resting
  echo "$(sed -n 's/^ *- --name=//p' "$from")=$(sed -n 's/^ *- --initial-advertise-peer-urls=//p' "$from")"
}
# With other flags than it had: $1 and what follows, each before --data-dir.
start_with() {
  grep -v -e ' --initial-cluster=' -e ' --initial-cluster-state=' "$resting" | while IFS= read -r line; do
    case $line in
      *"- --data-dir="*) for added; do printf '%s- %s\n' "${line%%-*}" "$added"; done ;;
    esac
    printf '%s\n' "$line"
  done >"$new" && mv "$new" "$manifest" || return 1
  # The kubelet first deletes the old mirror pod, and would wait minutes for an API server that has no etcd.
  renew_api_servers KILL
}
etcd_reset() { start_with --force-new-cluster=true "--initial-cluster=$(etcd_member)"; }
etcd_join() { start_with "--initial-cluster=$1" --initial-cluster-state=existing; }
)SH";

// k3s and RKE2 have the same server, with a different name and port. The flags in its systemd unit override any configuration file. A node
// that once joined a server names that server in its unit or in a file, so it would refuse a reset and join no other server. Therefore
// skidpad's flags come last.
const std::string rancher_functions = awaiting_functions + R"SH(etcd_data=/var/lib/rancher/$product/server/db/etcd
dropped=/run/systemd/system/$unit.service.d/99-skidpad.conf
own_command() {
  systemctl cat "$unit" | while read line; do
    case $line in ExecStart=?*) echo "${line#ExecStart=}" ;; esac
  done | tail -n 1
}
etcd_stop() {
  systemctl stop "$unit" || return 1
  [ "$product" = rke2 ] || return 0
  # RKE2's is a container, which outlives the server.
  for path in /proc/[0-9]*; do
    { read -r name <"$path/comm"; } 2>/dev/null && [ "$name" = etcd ] && kill "${path#/proc/}"
  done
  await_end_of_etcd
}
etcd_start() { systemctl start --no-block "$unit"; }
etcd_member() { :; }
etcd_reset() { eval "$(own_command) --cluster-reset --server=" </dev/null >&2 && etcd_start; }
etcd_join() {
  mkdir -p "${dropped%/*}" || return 1
  joining="$(own_command) --server=https://$2:$port --token-file=/var/lib/rancher/$product/server/token"
  printf '[Service]\nExecStart=\nExecStart=%s\n' "$joining" >"$dropped" && systemctl daemon-reload && etcd_start
}
etcd_settle() {
  [ -e "$dropped" ] || return 0
  rm -f "$dropped"
  rmdir "${dropped%/*}" 2>/dev/null
  systemctl daemon-reload
}
)SH";

// API servers have cached the newer data, and would withhold changes from watchers, so they are restarted. Those inside a k3s server
// restart with that server.
constexpr const char* renew_api_servers = R"SH(renew_api_servers() {
  for path in /proc/[0-9]*; do
    { read -r name <"$path/comm"; } 2>/dev/null && [ "$name" = kube-apiserver ] && kill -s "${1:-TERM}" "${path#/proc/}"
  done
  return 0
}
)SH";

std::string beginning(const std::string& functions, const std::string& run_id) {
  return functions + "\n" + renew_api_servers + "aside=$etcd_data.skidpad-" + run_id +
         " went_on=" + shell_quoted(guarded_directories(run_id).kept + "/cluster-went-on") + "\n";
}

}  // namespace

const char* distribution_script(std::string_view distribution) {
  static const std::string k3s = std::string("product=k3s unit=k3s port=6443\n") + rancher_functions;
  static const std::string rke2 = std::string("product=rke2 unit=rke2-server port=9345\n") + rancher_functions;
  if (distribution == "kubeadm") return kubeadm_script.c_str();
  if (distribution == "k3s") return k3s.c_str();
  if (distribution == "rke2") return rke2.c_str();
  return nullptr;
}

NodeFault member_fault(MemberStep step, const std::string& functions, const std::string& run_id) {
  ASSERT(step == MemberStep::lose || step == MemberStep::reset);
  NodeFault fault;
  fault.name = member_name;
  fault.title = step == MemberStep::lose ? "the etcd member lost" : "the etcd member a cluster of its own";
  fault.kept = true;
  fault.undo = beginning(functions, run_id) + R"SH(if [ -e "$went_on" ]; then
  rm -rf "$aside" "$went_on"
elif [ -e "$aside" ]; then
  etcd_stop && rm -rf "$etcd_data" && mv "$aside" "$etcd_data" && etcd_settle && etcd_start && renew_api_servers || exit 1
else
  etcd_settle && etcd_start
fi)SH";
  fault.action = beginning(functions, run_id);
  if (step == MemberStep::lose) fault.action += "etcd_member\netcd_stop && mv \"$etcd_data\" \"$aside\"";
  else fault.action += "etcd_stop && cp -a \"$etcd_data\" \"$aside.new\" && mv \"$aside.new\" \"$aside\" && etcd_reset";
  return fault;
}

std::string member_script(const MemberChange& change, const std::string& functions, const std::string& run_id) {
  const std::string begin = beginning(functions, run_id);
  switch (change.step) {
    case MemberStep::join: return begin + "etcd_join " + shell_quoted(change.initial_cluster) + " " + shell_quoted(change.survivor);
    case MemberStep::settle: return begin + "etcd_settle";
    case MemberStep::keep: return begin + ": >\"$went_on\" && renew_api_servers";
    case MemberStep::lose:
    case MemberStep::reset:
    case MemberStep::give_back: break;
  }
  return "exit 1";
}

}  // namespace skidpad::machines
