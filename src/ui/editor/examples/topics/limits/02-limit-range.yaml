# LimitRange: default requests and limits
#
# The Deployment has no `resources` section. Its pod gets the LimitRange's defaults.

apiVersion: v1
kind: LimitRange
metadata:
  name: defaults
spec:
  limits:
    - type: Container
      defaultRequest:
        cpu: 100m
        memory: 64Mi
      default:
        cpu: 500m
        memory: 128Mi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: modest
spec:
  replicas: 1
  selector:
    matchLabels:
      app: modest
  template:
    metadata:
      labels:
        app: modest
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
