# PodDisruptionBudget: drain without downtime
#
# Drain a worker. Its pods leave one by one, so that five of the six stay available.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: guarded
spec:
  replicas: 6
  selector:
    matchLabels:
      app: guarded
  template:
    metadata:
      labels:
        app: guarded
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
  name: guarded
spec:
  selector:
    app: guarded
  ports:
    - port: 80
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: guarded
spec:
  minAvailable: 5
  selector:
    matchLabels:
      app: guarded
