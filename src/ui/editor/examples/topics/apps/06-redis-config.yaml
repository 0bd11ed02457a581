# Redis configured by a ConfigMap
#
# Open a shell in the pod and run `redis-cli config get maxmemory`. It prints 2097152.

apiVersion: v1
kind: ConfigMap
metadata:
  name: redis
data:
  redis.conf: |
    maxmemory 2mb
    maxmemory-policy allkeys-lru
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: small-cache
spec:
  replicas: 1
  selector:
    matchLabels:
      app: small-cache
  template:
    metadata:
      labels:
        app: small-cache
    spec:
      volumes:
        - name: config
          configMap:
            name: redis
      containers:
        - name: redis
          image: redis:7
          command: ["redis-server", "/config/redis.conf"]
          ports:
            - containerPort: 6379
          volumeMounts:
            - name: config
              mountPath: /config
