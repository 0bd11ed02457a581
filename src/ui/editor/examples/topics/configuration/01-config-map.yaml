# ConfigMap: settings as environment variables
#
# Change `COLOR` and apply. The pod's log shows the old value until its container restarts.

apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  COLOR: blue
  SIZE: large
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: painter
spec:
  replicas: 1
  selector:
    matchLabels:
      app: painter
  template:
    metadata:
      labels:
        app: painter
    spec:
      containers:
        - name: main
          image: busybox:1.36
          command: ["sh", "-c", "while true; do echo painting $COLOR and $SIZE; sleep 30; done"]
          envFrom:
            - configMapRef:
                name: settings
