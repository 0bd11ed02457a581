# StatefulSet: partition for a staged update
#
# Change the image to `nginx:1.28` and apply. Only `shard-2` is updated until you set `partition` to
# 0.

apiVersion: v1
kind: Service
metadata:
  name: shard
spec:
  clusterIP: None
  selector:
    app: shard
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shard
spec:
  replicas: 3
  serviceName: shard
  updateStrategy:
    rollingUpdate:
      partition: 2
  selector:
    matchLabels:
      app: shard
  template:
    metadata:
      labels:
        app: shard
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe:
            httpGet:
              path: /
              port: 80
