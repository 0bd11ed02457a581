# Readiness probe: running but not ready
#
# The probe requests a page that doesn't exist, so the Service doesn't send these pods any requests.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: shy
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shy
  template:
    metadata:
      labels:
        app: shy
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe:
            httpGet:
              path: /no-such-page
              port: 80
---
apiVersion: v1
kind: Service
metadata:
  name: shy
spec:
  selector:
    app: shy
  ports:
    - port: 80
