error: fuse-above-whole.input.yaml:13:20: controllers.node_healer.max_unhealthy: "140%" is more than 100%; expected a whole number from 0 to 500, or a share such as "40%" or "2/5"
