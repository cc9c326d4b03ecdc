apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-test
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: test
      image: {{ .Values.web.image }}:{{ .Chart.AppVersion }}
      args: [check, "http://{{ .Release.Name }}-web"]
