# A Service with the wrong selector
#
# The Service selects `app=shop`, but its pods are labeled `app=store`. Fix the selector and apply.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: store
spec:
  replicas: 2
  selector:
    matchLabels:
      app: store
  template:
    metadata:
      labels:
        app: store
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
  name: store
spec:
  selector:
    app: shop
  ports:
    - port: 80
