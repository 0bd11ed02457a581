# Sidecar: an init container that keeps running
#
# Click the pod. With `restartPolicy: Always`, the init container keeps running next to the server.

apiVersion: v1
kind: Pod
metadata:
  name: escorted
  labels:
    app: escorted
spec:
  initContainers:
    - name: proxy
      image: busybox:1.36
      restartPolicy: Always
      command: ["sh", "-c", "while true; do sleep 60; done"]
  containers:
    - name: nginx
      image: nginx:1.27
