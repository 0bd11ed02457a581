# Scale a Deployment up and down
#
# Change `replicas` to 6 and apply, then to 1. The Service keeps up with the pods.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: crowd
spec:
  replicas: 2
  selector:
    matchLabels:
      app: crowd
  template:
    metadata:
      labels:
        app: crowd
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
  name: crowd
spec:
  selector:
    app: crowd
  ports:
    - port: 80
