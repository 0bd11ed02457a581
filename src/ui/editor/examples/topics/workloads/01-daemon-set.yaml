# DaemonSet: one pod per node
#
# Every worker gets a pod. Add a worker, and it gets one too.

apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
spec:
  selector:
    matchLabels:
      app: agent
  template:
    metadata:
      labels:
        app: agent
    spec:
      containers:
        - name: agent
          image: busybox:1.36
          command: ["sh", "-c", "while true; do echo watching this node; sleep 30; done"]
