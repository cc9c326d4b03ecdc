apiVersion: v1
kind: Namespace
metadata: {name: websites}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: websites}
spec:
  replicas: 2
  selector: {matchLabels: {app: website-operator}}
  template:
    metadata: {labels: {app: website-operator}}
    spec:
      serviceAccountName: operator
      terminationGracePeriodSeconds: 5
      containers:
        - name: manager
          image: example.com/website-operator:v1
          ports: [{name: metrics, containerPort: 8080}]
          readinessProbe: {httpGet: {port: 8081, path: /readyz}, periodSeconds: 1}
