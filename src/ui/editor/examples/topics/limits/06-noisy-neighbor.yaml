# A noisy neighbor: what a CPU request protects
#
# Send a request to each Service. `noisy` uses all CPUs of their worker, so `best-effort` is about
# ten times as slow as `reserved`. Then uncomment the limit, and apply again.
#
# Visitors per second: 0

apiVersion: apps/v1
kind: Deployment
metadata:
  name: noisy
spec:
  replicas: 1
  selector:
    matchLabels:
      app: noisy
  template:
    metadata:
      labels:
        app: noisy
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: reserved
      containers:
        - name: stress
          image: polinux/stress
          command: ["stress", "--cpu", "8"]
          resources:
            # limits: { cpu: "1" }
            requests:
              cpu: "1"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: best-effort
spec:
  replicas: 1
  selector:
    matchLabels:
      app: best-effort
  template:
    metadata:
      labels:
        app: best-effort
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: reserved
      containers:
        - name: php
          image: registry.k8s.io/hpa-example
          ports:
            - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: best-effort
spec:
  selector:
    app: best-effort
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: reserved
spec:
  replicas: 1
  selector:
    matchLabels:
      app: reserved
  template:
    metadata:
      labels:
        app: reserved
    spec:
      containers:
        - name: php
          image: registry.k8s.io/hpa-example
          ports:
            - containerPort: 80
          resources:
            requests:
              cpu: 500m
---
apiVersion: v1
kind: Service
metadata:
  name: reserved
spec:
  selector:
    app: reserved
  ports:
    - port: 80
