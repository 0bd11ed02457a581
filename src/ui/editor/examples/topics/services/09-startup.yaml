# Startup probe: time for a slow start
#
# MySQL takes 8 s to start. The liveness probe waits until the startup probe succeeds.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: slow-start
spec:
  replicas: 1
  selector:
    matchLabels:
      app: slow-start
  template:
    metadata:
      labels:
        app: slow-start
    spec:
      containers:
        - name: mysql
          image: mysql:8.4
          env:
            - name: MYSQL_ALLOW_EMPTY_PASSWORD
              value: "1"
          startupProbe:
            tcpSocket:
              port: 3306
            periodSeconds: 2
            failureThreshold: 15
          livenessProbe:
            tcpSocket:
              port: 3306
            periodSeconds: 2
            failureThreshold: 1
