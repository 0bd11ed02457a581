# Headless Service: pod addresses without a proxy
#
# This Service has no IP address. Its name resolves to the addresses of all ready pods.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: peers
spec:
  replicas: 3
  selector:
    matchLabels:
      app: peers
  template:
    metadata:
      labels:
        app: peers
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
  name: peers
spec:
  clusterIP: None
  selector:
    app: peers
  ports:
    - port: 80
