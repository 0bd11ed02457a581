# A container that ignores SIGTERM
#
# Delete the pod. It keeps running for its grace period of 20 s and is then killed.

apiVersion: v1
kind: Pod
metadata:
  name: deaf
spec:
  terminationGracePeriodSeconds: 20
  containers:
    - name: main
      image: busybox:1.36
      command: ["sh", "-c", "sleep 100000"]
