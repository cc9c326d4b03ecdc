#!/bin/sh
# coredns.sh -conf FILE: kubeadm turns the cache off for the cluster's names, with an option that conda-forge's CoreDNS lacks. Run without a cache.
sed '/^ *cache .*{/,/}/d' "$2" >/dev/shm/Corefile
exec /usr/local/bin/coredns -conf /dev/shm/Corefile
