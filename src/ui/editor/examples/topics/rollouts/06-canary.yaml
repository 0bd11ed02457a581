# Canary deployment
#
# Compare the requests that the pods get. About one in five goes to the canary.
# Choose “Open in browser” on the Service, and “Keep reloading” shows which pod answers.
#
# Visitors per second: 10

apiVersion: apps/v1
kind: Deployment
metadata:
  name: mine-stable
spec:
  replicas: 4
  selector:
    matchLabels:
      app: mine
      track: stable
  template:
    metadata:
      labels:
        app: mine
        track: stable
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe:
            httpGet:
              path: /
              port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mine-canary
spec:
  replicas: 1
  selector:
    matchLabels:
      app: mine
      track: canary
  template:
    metadata:
      labels:
        app: mine
        track: canary
    spec:
      containers:
        - name: nginx
          image: nginx:1.28
          readinessProbe:
            httpGet:
              path: /
              port: 80
---
apiVersion: v1
kind: Service
metadata:
  name: mine
spec:
  type: NodePort
  selector:
    app: mine
  ports:
    - port: 80
