apiVersion: v1
kind: Secret
metadata:
  name: {{ include "database.fullname" . }}
  labels: {{- include "database.labels" . | nindent 4 }}
stringData:
  POSTGRES_DB: {{ quote .Values.auth.database }}
  POSTGRES_USER: {{ quote .Values.auth.username }}
  POSTGRES_PASSWORD: {{ required "auth.password must not be empty" .Values.auth.password | quote }}
