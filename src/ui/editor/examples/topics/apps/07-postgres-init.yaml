# PostgreSQL with tables from a ConfigMap
#
# PostgreSQL runs the script at its first start. Open a shell and run `psql -U postgres -c "SELECT *
# FROM books"`.

apiVersion: v1
kind: ConfigMap
metadata:
  name: tables
data:
  books.sql: |
    CREATE TABLE books (id integer PRIMARY KEY, title text);
    INSERT INTO books VALUES (1, 'Dune'), (2, 'Emma');
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: library
spec:
  replicas: 1
  selector:
    matchLabels:
      app: library
  template:
    metadata:
      labels:
        app: library
    spec:
      volumes:
        - name: tables
          configMap:
            name: tables
      containers:
        - name: postgres
          image: postgres:17
          env:
            - name: POSTGRES_PASSWORD
              value: change-me
          readinessProbe:
            exec:
              command: ["pg_isready"]
            periodSeconds: 5
          volumeMounts:
            - name: tables
              mountPath: /docker-entrypoint-initdb.d
