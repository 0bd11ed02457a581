# Init containers: prepare before the start
#
# Watch the pod go from Init:0/2 to Init:1/2. The server starts after both are done.

apiVersion: v1
kind: Pod
metadata:
  name: prepared
  labels:
    app: prepared
spec:
  initContainers:
    - name: fetch
      image: busybox:1.36
      command: ["sh", "-c", "echo fetching; sleep 8"]
    - name: unpack
      image: busybox:1.36
      command: ["sh", "-c", "echo unpacking; sleep 8"]
  containers:
    - name: nginx
      image: nginx:1.27
