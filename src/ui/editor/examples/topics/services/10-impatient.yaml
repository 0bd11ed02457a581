# A liveness probe that's too strict
#
# The same database without a startup probe. It's restarted before it's up.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: impatient
spec:
  replicas: 1
  selector:
    matchLabels:
      app: impatient
  template:
    metadata:
      labels:
        app: impatient
    spec:
      containers:
        - name: mysql
          image: mysql:8.4
          env:
            - name: MYSQL_ALLOW_EMPTY_PASSWORD
              value: "1"
          livenessProbe:
            tcpSocket:
              port: 3306
            periodSeconds: 2
            failureThreshold: 2
            terminationGracePeriodSeconds: 2
