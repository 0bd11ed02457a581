# Recreate: stop all old pods first
#
# Change the image to `nginx:1.28` and apply. For a moment, no pod is running.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: single
spec:
  replicas: 3
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: single
  template:
    metadata:
      labels:
        app: single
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
