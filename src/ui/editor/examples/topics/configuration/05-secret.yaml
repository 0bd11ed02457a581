# Secret: a password for a database
#
# PostgreSQL reads its password from the Secret. Remove the `env` section and it exits right away.

apiVersion: v1
kind: Secret
metadata:
  name: database
stringData:
  password: not-so-secret
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: postgres
spec:
  replicas: 1
  selector:
    matchLabels:
      app: postgres
  template:
    metadata:
      labels:
        app: postgres
    spec:
      containers:
        - name: postgres
          image: postgres:17
          env:
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: database
                  key: password
          readinessProbe:
            exec:
              command: ["pg_isready"]
            periodSeconds: 5
