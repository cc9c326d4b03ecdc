# Three pods on two nodes bind the same ports. Each is Ready while it reaches all the others, a Service and the API.
apiVersion: v1
kind: Service
metadata: {name: peers}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: peer}, ports: [{name: http, port: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: any-peer}
spec: {publishNotReadyAddresses: true, selector: {app: peer}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: peer}
spec:
  serviceName: peers
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: peer}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  template:
    metadata: {labels: {app: peer}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 1000, fsGroup: 2000}
      initContainers:
        - name: count-starts
          image: shell
          args: [-ec, "printf x >>/data/starts; sync /data/starts; cat /data/starts >/dev/termination-log"]
          volumeMounts: [{name: data, mountPath: /data, subPath: inner}]
      containers:
        - {name: public, image: server, args: [--address=0.0.0.0, --port=8080], readinessProbe: {httpGet: {port: 8080, path: /readyz}}}
        - {name: private, image: server, args: [--address=127.0.0.1, --port=81]}
        - name: client
          image: shell
          args: [-c, "exec sleep infinity"]
          readinessProbe:
            periodSeconds: 1
            timeoutSeconds: 3
            exec:
              command:
                - /bin/bash
                - -exc
                - |
                  answers() { exec 3<>/dev/tcp/$1; printf 'GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n' >&3; grep -q "$2" <&3; }
                  answers 127.0.0.1/81 "$(uname -n)"
                  for pod in peer-{0..2}; do answers $pod.peers/8080 $pod; done
                  answers any-peer/80 peer-
                  RES_OPTIONS=use-vc getent ahostsv4 any-peer
                  : <>/dev/tcp/kubernetes.default/443
                  ! (: <>/dev/tcp/127.0.0.1/7443)  # the node's
