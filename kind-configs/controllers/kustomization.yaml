# skidpad's controllers that need no machine provider, for any cluster:
#     kubectl apply -k kind-configs/controllers
# The image is that of the Dockerfile; put yours in its place here, or with `kustomize edit set image skidpad=registry.example/skidpad:0.2.0`.
#
# The other files here need a machine provider with the API of harness/machines/machine_provider.hpp. Add them to `resources`, and give each a Secret:
#     provider, provider-token                        the provider's ADDRESS:PORT and bearer token
#     worker-template.json                            a new worker: {"labels": {"role": "worker"}}
#     templates.json                                  each control-plane machine: [{"name": "cp-1", "labels": {"role": "control-plane", "etcd": "true"}}]
#     etcd-ca.crt, etcd-client.crt, etcd-client.key   a client of the cluster's etcd
# The version operator's image needs the cluster's Kubernetes release as its tag.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: kube-system
resources:
  - etcd-operator.yaml
  - pod-spreader.yaml
images:
  - name: skidpad
    newName: skidpad
    newTag: 0.2.0
# The operator gives its own image to the pods that it makes.
replacements:
  - source: {kind: Deployment, name: etcd-operator, fieldPath: "spec.template.spec.containers.[name=etcd-operator].image"}
    targets:
      - select: {kind: Deployment, name: etcd-operator}
        fieldPaths: ["spec.template.spec.containers.[name=etcd-operator].env.[name=OPERATOR_IMAGE].value"]
