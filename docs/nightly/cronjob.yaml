# Every night on a Kubernetes cluster: the matrix, the trend over all nights, and both in a browser.
#     kubectl apply -f cronjob.yaml
#     kubectl -n skidpad create job --from=cronjob/nightly first        # start the first one now
#     kubectl -n skidpad port-forward deployment/nights 8080            # then open http://localhost:8080
# The Dockerfile builds the image. To test each day's build, push it under one tag such as `nightly`, which is why imagePullPolicy is Always.
# On a cluster of `skidpad up`, use the image skidpad/skidpad:1, and first create a ReadWriteOnce hostPath PersistentVolume of 20Gi.
apiVersion: v1
kind: Namespace
metadata:
  name: skidpad
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: nightly
  namespace: skidpad
data:
  nightly.yaml: |
    releases: [v1.31.14, v1.32.13, v1.33.12]
    scenarios: [conformance, controllers]
    drivers: [sim]
    seeds: 1-3
    retries: 1
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: nights
  namespace: skidpad
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 20Gi
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: nightly
  namespace: skidpad
spec:
  schedule: "17 1 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 28800
      template:
        spec:
          restartPolicy: Never
          affinity:  # most volumes can be used on one node at a time
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      app: nights
          containers:
            - name: matrix
              image: skidpad:nightly
              imagePullPolicy: Always
              command: [/bin/sh, -c]
              args:
                - |
                  # Named after the job, so that a replacement pod continues the same night.
                  earlier() { ls -t /nights/*/night.json 2>/dev/null | grep -v "/$JOB/"; }
                  # Make room first: keep the results of 90 earlier nights, and the run directories of 7.
                  earlier | sed 1,90d | while read -r old; do rm -rf "${old%/night.json}"; done
                  earlier | sed 1,7d | while read -r old; do rm -rf "${old%/night.json}/runs"; done
                  before=$(earlier | head -n 1)
                  skidpad matrix /etc/skidpad/nightly.yaml --out "/nights/$JOB" ${before:+--before "${before%/night.json}"}
                  code=$?
                  skidpad trend /nights --out /nights/trend.html --openmetrics /nights/metrics.txt
                  # Exit codes 1 to 3 are verdicts, which the reports show: the job itself has done its work.
                  [ "$code" -le 3 ]
              env:
                - name: JOB
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.labels['batch.kubernetes.io/job-name']
              resources:
                requests:
                  cpu: "1"
                  memory: 4Gi
              volumeMounts:
                - name: nights
                  mountPath: /nights
                - name: matrix
                  mountPath: /etc/skidpad
          volumes:
            - name: nights
              persistentVolumeClaim:
                claimName: nights
            - name: matrix
              configMap:
                name: nightly
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nights
  namespace: skidpad
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: nights
  template:
    metadata:
      labels:
        app: nights
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
    spec:
      containers:
        - name: serve
          image: skidpad:nightly
          command: [skidpad, serve, /nights, --listen, "0.0.0.0:8080"]
          ports:
            - containerPort: 8080
          readinessProbe:
            httpGet:
              path: /
              port: 8080
          volumeMounts:
            - name: nights
              mountPath: /nights
              readOnly: true
      volumes:
        - name: nights
          persistentVolumeClaim:
            claimName: nights
