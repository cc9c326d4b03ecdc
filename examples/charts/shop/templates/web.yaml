apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-web
spec:
  replicas: {{ .Values.web.replicas }}
  selector:
    matchLabels: {app: {{ .Release.Name }}-web}
  template:
    metadata:
      labels: {app: {{ .Release.Name }}-web, version: {{ .Chart.AppVersion | quote }}}
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: {{ .Release.Name }}-web}
      containers:
        - name: web
          image: {{ .Values.web.image }}:{{ .Chart.AppVersion }}
          envFrom: [{secretRef: {name: {{ .Release.Name }}}}]
          readinessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 1}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-web
spec:
  selector: {app: {{ .Release.Name }}-web}
  ports: [{port: 80, targetPort: 8080}]
