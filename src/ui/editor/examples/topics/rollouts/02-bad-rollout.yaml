# Failed rollout and rollback
#
# Change the tag to `no-such-tag` and apply. The old pods keep serving. Click the Deployment
# `careful` and roll back.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: careful
spec:
  replicas: 3
  progressDeadlineSeconds: 60
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app: careful
  template:
    metadata:
      labels:
        app: careful
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: 80
---
apiVersion: v1
kind: Service
metadata:
  name: careful
spec:
  selector:
    app: careful
  ports:
    - port: 80
