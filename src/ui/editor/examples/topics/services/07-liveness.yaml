# Liveness probe: restart an unhealthy server
#
# After 10 s the health check returns 500. Three failures in a row restart the container.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: ailing
spec:
  replicas: 1
  selector:
    matchLabels:
      app: ailing
  template:
    metadata:
      labels:
        app: ailing
    spec:
      containers:
        - name: server
          image: registry.k8s.io/e2e-test-images/agnhost:2.53
          args: ["liveness"]
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 3
            failureThreshold: 3
