# CrashLoopBackOff: a container that keeps failing
#
# Choose the speed Fast. The wait before each restart doubles, from 10 s up to 5 min.
# The status is Error at first, and CrashLoopBackOff once a wait outlasts about a minute.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: crash
spec:
  replicas: 1
  selector:
    matchLabels:
      app: crash
  template:
    metadata:
      labels:
        app: crash
    spec:
      containers:
        - name: main
          image: busybox:1.36
          command: ["sh", "-c", "sleep 5; exit 1"]
