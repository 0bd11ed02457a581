# Blue-green deployment
#
# The Service selects `blue`. Change its selector to `green` and apply. All requests switch at once.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: stage-blue
spec:
  replicas: 3
  selector:
    matchLabels:
      app: stage
      track: blue
  template:
    metadata:
      labels:
        app: stage
        track: blue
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
  name: stage-green
spec:
  replicas: 3
  selector:
    matchLabels:
      app: stage
      track: green
  template:
    metadata:
      labels:
        app: stage
        track: green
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
  name: stage
spec:
  selector:
    app: stage
    track: blue
  ports:
    - port: 80
