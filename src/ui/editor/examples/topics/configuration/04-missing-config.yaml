# CreateContainerConfigError: a missing ConfigMap
#
# Remove the `#` from the last lines and apply. The container starts once the ConfigMap exists.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: waiting
spec:
  replicas: 1
  selector:
    matchLabels:
      app: waiting
  template:
    metadata:
      labels:
        app: waiting
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          env:
            - name: MODE
              valueFrom:
                configMapKeyRef:
                  name: absent
                  key: mode

# ---
# apiVersion: v1
# kind: ConfigMap
# metadata:
#   name: absent
# data:
#   mode: calm
