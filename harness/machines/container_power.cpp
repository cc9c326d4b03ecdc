#include "harness/machines/container_power.hpp"

namespace skidpad::machines {

namespace {

constexpr const char* holder_functions = R"SH(engine=$1 container=$2 address=$3 label=skidpad.keeps-address
field() { "$engine" container inspect --format "$2" "$1"; }
# Docker 29 prints an address that is missing as `invalid IP`.
networks() { field "$1" "{{range \$name, \$_ := .NetworkSettings.Networks}}$2{{println}}{{end}}" | sed 's/\(--ip6=\)\{0,1\}invalid IP//g'; }
has_address() { networks "$1" '{{.IPAddress}}' | grep -qxF "$address"; }
is_podman() { "$engine" -v | grep -q ^podman; }
is_pinned() { networks "$container" '{{with .IPAMConfig}}{{.IPv4Address}}{{end}}' 2>/dev/null | grep -qxF "$address"; }
holders() { "$engine" ps --all --quiet --filter "$@"; }
remove() { [ $# -eq 0 ] || "$engine" rm --force --volumes "$@"; }
number() (IFS=. && set -- $1 && echo $(($1 << 24 | $2 << 16 | $3 << 8 | $4)))
# Docker assigns the lowest free address of each family.
hold() {
  set -- $(field "$container" '{{.HostConfig.NetworkMode}} {{.Image}} {{index .Config.Labels "io.x-k8s.kind.cluster"}}')
  for attempt in $(seq 32); do
    holder=$("$engine" run --detach --label "$label=$container" ${3:+--label "io.x-k8s.kind.cluster=$3"} --stop-signal KILL --network "$1" \
      --cap-add NET_ADMIN --entrypoint /bin/sh "$2" -c 'ip link set eth0 down; exec sleep infinity') || return
    [ "$(number "$(networks "$holder" '{{.IPAddress}}')")" -lt "$(number "$address")" ] || return 0
  done
  echo "32 or more addresses below $address are free; expected a network that was created with --subnet" >&2
  return 1
}
)SH";

constexpr const char* container_off_script =
    R"SH(set -- $(networks "$container" '{{.IPAddress}} {{$name}} --ip={{.IPAddress}} {{with .GlobalIPv6Address}}--ip6={{.}}{{end}} {{range .Aliases}}--alias={{.}} {{end}}' | grep "^$address ")
[ $# -gt 0 ] || { echo "$container does not run with the address $address" >&2; exit 1; }
network=$2
shift 2
"$engine" kill "$container" && "$engine" wait "$container" || exit
if is_podman; then
  "$engine" container cleanup "$container" || exit
elif ! "$engine" network connect "$@" "$network" "$container" 2>/dev/null; then
  # While the container is connected, Docker only checks the addresses. It refuses them on a network whose subnet it chose itself.
  if is_pinned; then echo pinned; else hold; fi
  exit
fi
"$engine" network disconnect "$network" "$container" && "$engine" network connect "$@" "$network" "$container" && echo pinned)SH";

constexpr const char* container_on_script = R"SH(start() {
  # The power-off may have been killed while the container was disconnected.
  [ -n "$(networks "$container" '{{$name}}')" ] || "$engine" network connect "--ip=$address" "$(field "$container" '{{.HostConfig.NetworkMode}}')" "$container" || return
  if ! is_pinned && ! is_podman; then
    hold || return
    # Nodes that lost power together may have started each other's holders.
    for holder in $(holders "label=$label"); do
      ! has_address "$holder" || remove "$holder"
    done
  fi
  "$engine" start "$container" || return
  has_address "$container" && return
  echo "$container did not get its address $address back; another container may have it" >&2
  "$engine" kill "$container"
  return 1
}
code=0
if [ "$(field "$container" '{{.State.Running}}')" = false ]; then
  # Twice, because a lower address can become free at the wrong moment.
  start || start || code=1
fi
own=$(holders "label=$label=$container") && remove $own && exit "$code")SH";

// Holders of earlier releases do not name their node.
constexpr const char* find_holders_script = R"SH(found=$(holders "label=$label=$container") || exit
for network in $(networks "$container" '{{$name}}'); do
  for holder in $(holders "label=$label" --filter "network=$network"); do
    owner=$(field "$holder" "{{index .Config.Labels \"$label\"}}") && [ -z "$owner" ] && found="$found $holder"
  done
done
)SH";

std::string script_of(ContainerStep step) {
  switch (step) {
    case ContainerStep::power_off: return container_off_script;
    case ContainerStep::power_on: return container_on_script;
    case ContainerStep::list_holders: return std::string(find_holders_script) + R"SH(for holder in $found; do echo "$holder"; done)SH";
    case ContainerStep::remove_holders: return std::string(find_holders_script) + "remove $found";
  }
  return "exit 1";
}

}  // namespace

std::vector<std::string> container_command(ContainerStep step, const ContainerAccess& access, const std::string& address) {
  return {"/bin/sh", "-c", holder_functions + script_of(step), "skidpad", access.engine, access.container, address};
}

bool says_address_is_pinned(std::string_view printed) { return printed == "pinned\n" || printed.ends_with("\npinned\n"); }

}  // namespace skidpad::machines
