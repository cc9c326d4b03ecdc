# See node_image.bash. The masked units would change the kernel, which is the host's, or only take time.
ARG BASE
FROM $BASE
ENV container=docker PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
STOPSIGNAL SIGRTMIN+3
ENTRYPOINT ["/usr/local/bin/boot-node"]
COPY programs /usr/bin
COPY node /
ARG RELEASE
ARG PAUSE
RUN printf %s "$RELEASE" >/kind/version \
 && sed -i "s|@PAUSE@|$PAUSE|" /etc/containerd/config.toml \
 && mkdir -p /etc/kubernetes/manifests /etc/cni/net.d /lib/modules \
 && rm -f /etc/machine-id /var/lib/dbus/machine-id \
 && systemctl enable containerd kubelet pod-network local-volumes \
 && systemctl mask systemd-sysctl systemd-modules-load modprobe@ systemd-binfmt proc-sys-fs-binfmt_misc.automount systemd-udevd systemd-pstore \
      systemd-journald-audit.socket systemd-remount-fs sys-kernel-config.mount sys-kernel-debug.mount sys-kernel-tracing.mount dev-hugepages.mount \
      sys-fs-fuse-connections.mount systemd-logind getty.target timers.target haproxy nftables cni-dhcp.service cni-dhcp.socket
