#!/bin/sh
# Stands in for the Envoy of kind's load balancer, which no package has: HAProxy, with the servers and the health checks that kind writes for Envoy.
set -eu
servers=/home/envoy/cds.yaml
until grep -q ' address: [^ ]' "$servers"; do sleep 0.2; done
{
  cat <<'CONFIG'
resolvers engine
  parse-resolv-conf
  hold nx 1s
defaults
  timeout connect 250ms
  timeout check 3s
  timeout client 1h
  timeout server 1h
  retries 0
listen api
  bind :6443
  option httpchk GET /healthz
  default-server check check-ssl verify none inter 2s fall 2 rise 1 resolvers engine resolve-prefer ipv4 init-addr libc,none
CONFIG
  sed -n 's/.* address: \([^ ]*\)$/  server \1 \1:6443/p' "$servers"
} >/tmp/haproxy.cfg
exec haproxy -db -n 2000 -f /tmp/haproxy.cfg
