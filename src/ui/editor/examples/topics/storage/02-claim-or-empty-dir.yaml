# PersistentVolumeClaim or emptyDir
#
# Run `psql -U postgres -c 'create database shop'` in both pods, then delete them. Only the new
# `durable` pod still has it.

apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: durable
spec:
  accessModes: ["ReadWriteOnce"]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: durable
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: durable
  template:
    metadata:
      labels:
        app: durable
    spec:
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: durable
      containers:
        - name: postgres
          image: postgres:17
          env:
            - name: POSTGRES_PASSWORD
              value: change-me
            # A new disk has lost+found, and initdb needs an empty directory.
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
          volumeMounts:
            - name: data
              mountPath: /var/lib/postgresql/data
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: scratch
spec:
  replicas: 1
  selector:
    matchLabels:
      app: scratch
  template:
    metadata:
      labels:
        app: scratch
    spec:
      volumes:
        - name: data
          emptyDir: {}
      containers:
        - name: postgres
          image: postgres:17
          env:
            - name: POSTGRES_PASSWORD
              value: change-me
          volumeMounts:
            - name: data
              mountPath: /var/lib/postgresql/data
