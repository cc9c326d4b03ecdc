.catalog:
  name: Kubernetes
  version: v1.34.3
  description: Three etcd members and three API servers
  upgrade_from: '>=1.33.0'
  questions:
    - {variable: CONSTRAINT_TYPE, label: Plane isolation, type: enum, options: [none, required], default: none, required: true}
    - {variable: MAX_PODS, label: Pods per node, type: int, min: 10, default: 100, required: true}

etcd:
  scale: 3
  retain_ip: true
  health_check:
    port: 2381
    request_line: GET /health HTTP/1.0
    interval: 2000
    response_timeout: 2000
    healthy_threshold: 2
    unhealthy_threshold: 3
    initializing_timeout: 60000
    strategy: recreateOnQuorum
    recreate_on_quorum_strategy_config:
      quorum: 2

# These three serve only TLS, so their checks have no request line.
kubernetes:
  scale: 3
  retain_ip: true
  health_check:
    port: 6443
    interval: 2000
    response_timeout: 2000
    healthy_threshold: 2
    unhealthy_threshold: 3
    initializing_timeout: 60000

controller-manager:
  scale: 3
  health_check:
    port: 10257
    interval: 2000
    response_timeout: 2000
    healthy_threshold: 2
    unhealthy_threshold: 3
    initializing_timeout: 60000

scheduler:
  scale: 3
  health_check:
    port: 10259
    interval: 2000
    response_timeout: 2000
    healthy_threshold: 2
    unhealthy_threshold: 3
    initializing_timeout: 60000

kubelet:
  health_check:
    port: 10248
    request_line: GET /healthz HTTP/1.0
    interval: 2000
    response_timeout: 2000
    healthy_threshold: 2
    unhealthy_threshold: 3
    initializing_timeout: 60000
    strategy: none

proxy:
  health_check:
    port: 10256
    request_line: GET /healthz HTTP/1.0
    interval: 2000
    response_timeout: 2000
    healthy_threshold: 2
    unhealthy_threshold: 3
    initializing_timeout: 60000
