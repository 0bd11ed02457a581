{{- /* "helm test" creates this pod, and passes if wget exits with 0. */}}
{{- $service := include "<CHARTNAME>.fullname" . -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ $service }}-test-connection
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
  annotations:
    "helm.sh/hook": test
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox
      command: [wget]
      args: ["{{ $service }}:{{ .Values.service.port }}"]
