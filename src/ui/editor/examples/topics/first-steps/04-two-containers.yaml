# Two containers in one pod
#
# Click the pod. Its containers share one IP address, and it's ready only when both are.

apiVersion: v1
kind: Pod
metadata:
  name: pair
  labels:
    app: pair
spec:
  containers:
    - name: nginx
      image: nginx:1.27
      readinessProbe:
        httpGet:
          path: /
          port: 80
    - name: companion
      image: busybox:1.36
      command: ["sh", "-c", "while true; do echo still here; sleep 30; done"]
