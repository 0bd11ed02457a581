# Init container: wait for a Service
#
# The web server stays in Init:0/1 until MySQL accepts connections, after about 10 s.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: patron
spec:
  replicas: 1
  selector:
    matchLabels:
      app: patron
  template:
    metadata:
      labels:
        app: patron
    spec:
      initContainers:
        - name: wait
          image: busybox:1.36
          command: ["sh", "-c", "until nc -z -w 2 orders 3306; do echo waiting for MySQL; sleep 2; done"]
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 1
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      containers:
        - name: mysql
          image: mysql:8.4
          env:
            - name: MYSQL_ALLOW_EMPTY_PASSWORD
              value: "1"
          readinessProbe:
            tcpSocket:
              port: 3306
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  selector:
    app: orders
  ports:
    - port: 3306
