# ResourceQuota: a namespace with room for three pods
#
# Two of the five pods are missing. Click the Deployment to see “exceeded quota”.

apiVersion: v1
kind: Namespace
metadata:
  name: small-team
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: few-pods
  namespace: small-team
spec:
  hard:
    pods: "3"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: eager
  namespace: small-team
spec:
  replicas: 5
  selector:
    matchLabels:
      app: eager
  template:
    metadata:
      labels:
        app: eager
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
