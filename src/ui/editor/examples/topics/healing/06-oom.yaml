# OOMKilled: more memory than the limit
#
# Click the pod. It needs 150 MB with a limit of 100 MiB, so it's killed with exit code 137.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: greedy
spec:
  replicas: 1
  selector:
    matchLabels:
      app: greedy
  template:
    metadata:
      labels:
        app: greedy
    spec:
      containers:
        - name: stress
          image: polinux/stress
          command: ["stress"]
          args: ["--vm", "1", "--vm-bytes", "150M", "--vm-hang", "1"]
          resources:
            requests:
              memory: 50Mi
            limits:
              memory: 100Mi
