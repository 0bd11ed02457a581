# StatefulSet: a Redis primary with replicas
#
# `redis-0` is the primary. Set a key there with `redis-cli`, and read it from `redis-2`.

apiVersion: v1
kind: Service
metadata:
  name: redis
spec:
  clusterIP: None
  selector:
    app: redis
  ports:
    - port: 6379
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  replicas: 3
  serviceName: redis
  selector:
    matchLabels:
      app: redis
  template:
    metadata:
      labels:
        app: redis
    spec:
      containers:
        - name: redis
          image: redis:7
          command:
            - sh
            - -c
            - |
              if [ "$HOSTNAME" = redis-0 ]; then
                exec redis-server
              fi
              exec redis-server --replicaof redis-0.redis 6379
          readinessProbe:
            exec:
              command: ["redis-cli", "ping"]
