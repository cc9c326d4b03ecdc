{{- /* The database keeps its first password, so an upgrade must keep it too. */ -}}
{{- $stored := lookup "v1" "Secret" .Release.Namespace .Release.Name }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
data:
  PASSWORD: {{ if $stored }}{{ $stored.data.PASSWORD }}{{ else }}{{ randAlphaNum 24 | b64enc }}{{ end }}
