# Generated from its addon.cpp: health-checker has containers checked from up to three hosts, and recreates the unhealthy ones.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: scalepolicies.skidpad.dev}
spec:
  group: skidpad.dev
  names: {kind: ScalePolicy, listKind: ScalePolicyList, plural: scalepolicies, singular: scalepolicy}
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - {jsonPath: .status.target, name: Target, type: string}
        - {jsonPath: .spec.min, name: Min, type: integer}
        - {jsonPath: .spec.max, name: Max, type: integer}
        - {jsonPath: .spec.increment, name: Increment, type: integer}
        - {jsonPath: .status.replicas, name: Replicas, type: integer}
        - {jsonPath: .status.healthy, name: Healthy, type: integer}
        - {jsonPath: .status.state, name: State, type: string}
        - {jsonPath: .metadata.creationTimestamp, name: Age, type: date}
      name: v1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                increment: {default: 1, description: "Pods added at once, whenever all pods are healthy.", maximum: 10000, minimum: 1, type: integer}
                max: {description: "Pods to grow to, as far as hosts are eligible.", maximum: 10000, minimum: 1, type: integer}
                min: {description: "Pods to start with, whatever their health.", maximum: 10000, minimum: 1, type: integer}
                target:
                  description: The workload, in the policy's namespace.
                  properties:
                    kind: {enum: [Deployment, StatefulSet], type: string}
                    name: {maxLength: 253, pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$", type: string}
                  required: [kind, name]
                  type: object
              required: [target, min, max]
              type: object
              x-kubernetes-validations: [{message: max must be at least min, rule: self.max >= self.min}]
            status: {default: {observedGeneration: 0}, type: object, x-kubernetes-preserve-unknown-fields: true}
          required: [spec]
          type: object
      served: true
      storage: true
      subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: healthchecks.skidpad.dev}
spec:
  group: skidpad.dev
  names: {kind: HealthCheck, listKind: HealthCheckList, plural: healthchecks, shortNames: [hc], singular: healthcheck}
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - {jsonPath: .status.state, name: State, priority: 0, type: string}
        - {jsonPath: .status.requested, name: Requested, priority: 0, type: integer}
        - {jsonPath: .status.healthy, name: Healthy, priority: 0, type: integer}
        - {jsonPath: .status.unhealthy, name: Unhealthy, priority: 0, type: integer}
        - {jsonPath: .spec.strategy, name: Strategy, priority: 0, type: string}
        - {jsonPath: .status.reporters, name: Reporters, priority: 0, type: string}
        - {jsonPath: .metadata.creationTimestamp, name: Age, priority: 0, type: date}
        - {jsonPath: .status.quorum, name: Quorum, priority: 1, type: integer}
        - {jsonPath: .status.replacements, name: Replacements, priority: 1, type: integer}
        - {jsonPath: .status.message, name: Message, priority: 1, type: string}
      name: v1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                container:
                  description: The container to recreate. By default the one that declares the port, or else the first.
                  maxLength: 63
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                  type: string
                healthyThreshold: {description: Successes in a row after which a reporter says up; 2 by default., maximum: 1000, minimum: 1, type: integer}
                hostService:
                  description: Checks this service of the Nodes that the selector selects. Only in kube-system.
                  maxLength: 16
                  pattern: ^kubelet$
                  type: string
                initializingTimeout:
                  description: Milliseconds for which a new member may fail; 60000 by default.
                  maximum: 86400000
                  minimum: 0
                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                  x-kubernetes-int-or-string: true
                  x-kubernetes-validations:
                    - message: must be from 0 to 86400000 milliseconds
                      rule: type(self) == int || (duration(self) >= duration('0ms') && duration(self) <= duration('86400000ms'))
                interval:
                  description: Milliseconds between checks; 2000 by default.
                  maximum: 86400000
                  minimum: 100
                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                  x-kubernetes-int-or-string: true
                  x-kubernetes-validations:
                    - message: must be from 100 to 86400000 milliseconds
                      rule: type(self) == int || (duration(self) >= duration('100ms') && duration(self) <= duration('86400000ms'))
                loopback: {description: "Checks 127.0.0.1, from the member's own host alone. Only in kube-system.", type: boolean}
                port: {description: The port to check., maximum: 65535, minimum: 1, type: integer}
                quorum:
                  description: With recreateOnQuorum, how many other members must be healthy. By default a majority of the scale.
                  maximum: 100000
                  minimum: 1
                  type: integer
                reinitializingTimeout:
                  description: Milliseconds for which a restarted member may fail; 60000 by default.
                  maximum: 86400000
                  minimum: 0
                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                  x-kubernetes-int-or-string: true
                  x-kubernetes-validations:
                    - message: must be from 0 to 86400000 milliseconds
                      rule: type(self) == int || (duration(self) >= duration('0ms') && duration(self) <= duration('86400000ms'))
                requestLine:
                  description: Such as GET /healthz HTTP/1.0. Without it, the check only opens a TCP connection.
                  maxLength: 2048
                  pattern: ^([A-Z]{1,20} +"?[/*][!#-~]{0,1000}"?( +"?HTTP/1\.[01]"?)?)?$
                  type: string
                responseTimeout:
                  description: Milliseconds after which a check fails; 2000 by default.
                  maximum: 86400000
                  minimum: 1
                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                  x-kubernetes-int-or-string: true
                  x-kubernetes-validations:
                    - message: must be from 1 to 86400000 milliseconds
                      rule: type(self) == int || (duration(self) >= duration('1ms') && duration(self) <= duration('86400000ms'))
                retainIP: {description: Never replaces a member by a new pod while its Node is Ready., type: boolean}
                scale:
                  description: How many members there should be. By default what their workloads request.
                  maximum: 100000
                  minimum: 1
                  type: integer
                selector:
                  description: The pods to check.
                  properties:
                    matchExpressions:
                      items:
                        properties:
                          key: {type: string}
                          operator: {enum: [In, NotIn, Exists, DoesNotExist], type: string}
                          values: {items: {type: string}, type: array}
                        required: [key, operator]
                        type: object
                      type: array
                    matchLabels: {additionalProperties: {type: string}, type: object}
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                strategy:
                  default: recreate
                  description: "What happens to an unhealthy member: none, recreate (the default) or recreateOnQuorum."
                  maxLength: 32
                  pattern: ^(none|recreate|recreateOnQuorum)$
                  type: string
                tls: {description: "Connects with TLS, without verifying the certificate.", type: boolean}
                unhealthyThreshold: {description: Failures in a row after which a reporter says down; 3 by default., maximum: 1000, minimum: 1, type: integer}
                workload:
                  description: Selects the annotated pods of this workload. Set by the controller.
                  maxLength: 320
                  pattern: ^[A-Za-z0-9]+/[!-~]+$
                  type: string
              required: [port]
              type: object
              x-kubernetes-validations:
                - {message: either selector or workload is required, rule: has(self.selector) != has(self.workload)}
                - {message: quorum needs the strategy recreateOnQuorum, rule: "!has(self.quorum) || self.strategy != 'recreate'"}
                - {message: quorum must not be above the scale, rule: "!has(self.quorum) || !has(self.scale) || self.quorum <= self.scale"}
            status: {type: object, x-kubernetes-preserve-unknown-fields: true}
          required: [spec]
          type: object
      served: true
      storage: true
      subresources: {status: {}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: health-checker, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "skidpad:health-checker"}
rules:
  - {apiGroups: [skidpad.dev], resources: [healthchecks], verbs: [get, list, watch, create, update, delete]}
  - {apiGroups: [skidpad.dev], resources: [healthchecks/status], verbs: [update]}
  - {apiGroups: [""], resources: [pods], verbs: [list, watch, delete]}
  - {apiGroups: [""], resources: [nodes], verbs: [list, watch]}
  - {apiGroups: [apps], resources: [deployments, statefulsets, daemonsets], verbs: [list, watch]}
  - {apiGroups: [etcd.database.coreos.com], resources: [etcdclusters], verbs: [list, watch]}
  - {apiGroups: [skidpad.dev], resources: [scalepolicies], verbs: [list, watch]}
  - {apiGroups: [skidpad.dev], resources: [scalepolicies/status], verbs: [update]}
  - {apiGroups: [apps], resources: [deployments/scale, statefulsets/scale], verbs: [update]}
  - {apiGroups: [""], resources: [pods], verbs: [patch]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "skidpad:health-checker"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "skidpad:health-checker"}
subjects: [{kind: ServiceAccount, name: health-checker, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: "skidpad:health-checker", namespace: kube-system}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}
  - {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch, create, update, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: "skidpad:health-checker", namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "skidpad:health-checker"}
subjects: [{kind: ServiceAccount, name: health-checker, namespace: kube-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {labels: {app: health-checker}, name: health-checker, namespace: kube-system}
spec:
  replicas: 2
  selector: {matchLabels: {app: health-checker}}
  template:
    metadata: {labels: {app: health-checker}}
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution: [{preference: {matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}, weight: 100}]
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm: {labelSelector: {matchLabels: {app: health-checker}}, topologyKey: kubernetes.io/hostname}
              weight: 100
      containers:
        - command:
            - health-checker
            - --bind-address=$(POD_IP)
            - --metrics-port=9110
            - --ping-interval=5s
            - --leader-elect=true
            - --leader-elect-lease-duration=15s
            - --leader-elect-renew-deadline=10s
            - --leader-elect-retry-period=2s
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          image: skidpad
          name: health-checker
          ports: [{containerPort: 9110, name: metrics}]
          readinessProbe: {httpGet: {path: /readyz, port: 9110}, periodSeconds: 1}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}
          volumeMounts: [{mountPath: /tmp, name: temporary}]
      priorityClassName: system-cluster-critical
      securityContext: {runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: health-checker
      tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
      volumes: [{emptyDir: {}, name: temporary}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: health-agent, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: "skidpad:health-agent", namespace: kube-system}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [events], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: "skidpad:health-agent", namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "skidpad:health-agent"}
subjects: [{kind: ServiceAccount, name: health-agent, namespace: kube-system}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {labels: {app: health-agent}, name: health-agent, namespace: kube-system}
spec:
  selector: {matchLabels: {app: health-agent}}
  template:
    metadata: {labels: {app: health-agent}}
    spec:
      containers:
        - command:
            - health-agent
            - --node-name=$(NODE_NAME)
            - --node-address=$(HOST_IP)
            - --state-dir=/var/lib/health-agent
            - --container-log-dir=/host/runtime
          env:
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: HOST_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
          image: skidpad
          name: health-agent
          readinessProbe: {httpGet: {path: /readyz, port: 9142}, periodSeconds: 2}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {add: [KILL], drop: [ALL]}, readOnlyRootFilesystem: true}
          volumeMounts:
            - {mountPath: /var/lib/health-agent, name: state}
            - {mountPath: /host/runtime, name: runtime, readOnly: true}
            - {mountPath: /tmp, name: temporary}
      hostNetwork: true
      hostPID: true
      priorityClassName: system-node-critical
      securityContext: {seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: health-agent
      tolerations: [{operator: Exists}]
      volumes: [{emptyDir: {}, name: state}, {hostPath: {path: /var/log/containers}, name: runtime}, {emptyDir: {}, name: temporary}]
