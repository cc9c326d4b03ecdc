# The controller manager's own provisioner for tests. A volume is a folder in /tmp of the pod's node, and does not survive a restart of that node.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: kubernetes.io/host-path
