apiVersion: v1
kind: Pod
metadata:
  name: {{ include "web.fullname" . }}-test
  annotations:
    # Only "helm test" creates this pod. The test passes if wget exits with 0.
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox:1.37
      command: [wget, -qO-, "{{ include "web.fullname" . }}:{{ .Values.service.port }}"]
