apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "web.fullname" . }}
  labels: {{- include "web.labels" . | nindent 4 }}
data:
  index.html: |
    {{- required "message must not be empty" .Values.message | toString | nindent 4 }}
