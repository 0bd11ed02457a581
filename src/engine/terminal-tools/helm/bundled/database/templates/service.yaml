apiVersion: v1
kind: Service
metadata:
  name: {{ include "database.fullname" . }}
  labels: {{- include "database.labels" . | nindent 4 }}
spec:
  # Headless: the name resolves to the pod's own address.
  clusterIP: None
  selector: {{- include "database.selectorLabels" . | nindent 4 }}
  ports:
    - name: postgres
      port: 5432
