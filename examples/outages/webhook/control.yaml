# PASS: the webhook leaves out its own namespace, so its pod is replaced.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {"example.com/webhook*": ../../bin/webhook}
install:
  - ./server.yaml
  - object:
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: policy}
      webhooks:
        - name: pods.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          timeoutSeconds: 2
          clientConfig: {service: {namespace: policy, name: webhook}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
          namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, policy]}]}
steady_state: {objects: [{kind: Deployment, namespace: policy, name: webhook}]}
faults:
  - {kind: power_off, target: {pods: "app=webhook", namespace: policy}}
deadline: "1x node_monitor_grace_period + 1x toleration + 15s"
