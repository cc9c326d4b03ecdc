# The guestbook keeps serving, apart from short gaps, while one of its nodes is off.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {"example.com/guestbook*": ../bin/guestbook}
install: [./manifests.yaml]
faults:
  - {kind: power_off, target: {pods: "app=guestbook", namespace: guestbook, count: 1}, duration: "2x node_monitor_grace_period"}
probes:
  - {name: home, kind: http, service: guestbook, contains: Welcome}
  - {name: sign, kind: http, service: guestbook, path: /entries, method: POST, body: Hello}
  - {name: size, kind: metrics, selector: "app=guestbook", query: "guestbook_size_bytes > 0"}
expect:
  downtime_max: {home: "1x node_monitor_grace_period + 10s"}
