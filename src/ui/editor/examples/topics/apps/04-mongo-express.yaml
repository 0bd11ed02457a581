# Mongo Express with MongoDB
#
# Click the `mongo-express` Service and send a request. The page lists the databases of MongoDB.

apiVersion: v1
kind: Secret
metadata:
  name: mongodb
stringData:
  username: admin
  password: change-me
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mongodb
spec:
  replicas: 1
  selector:
    matchLabels:
      app: mongodb
  template:
    metadata:
      labels:
        app: mongodb
    spec:
      containers:
        - name: mongodb
          image: mongo:8
          env:
            - name: MONGO_INITDB_ROOT_USERNAME
              valueFrom:
                secretKeyRef:
                  name: mongodb
                  key: username
            - name: MONGO_INITDB_ROOT_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: mongodb
                  key: password
          ports:
            - containerPort: 27017
---
apiVersion: v1
kind: Service
metadata:
  name: mongodb
spec:
  selector:
    app: mongodb
  ports:
    - port: 27017
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mongo-express
spec:
  replicas: 1
  selector:
    matchLabels:
      app: mongo-express
  template:
    metadata:
      labels:
        app: mongo-express
    spec:
      containers:
        - name: mongo-express
          image: mongo-express:1
          env:
            - name: USERNAME
              valueFrom:
                secretKeyRef:
                  name: mongodb
                  key: username
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: mongodb
                  key: password
            - name: ME_CONFIG_MONGODB_URL
              value: mongodb://$(USERNAME):$(PASSWORD)@mongodb:27017/
            - name: ME_CONFIG_BASICAUTH
              value: "false"
          ports:
            - containerPort: 8081
---
apiVersion: v1
kind: Service
metadata:
  name: mongo-express
spec:
  selector:
    app: mongo-express
  ports:
    - port: 8081
