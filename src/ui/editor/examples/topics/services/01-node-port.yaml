# NodePort: reach a Service from outside
#
# Every node answers on port 30080, wherever the pods run.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: shown
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shown
  template:
    metadata:
      labels:
        app: shown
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
  name: shown
spec:
  type: NodePort
  selector:
    app: shown
  ports:
    - port: 80
      nodePort: 30080
