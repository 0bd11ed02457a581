# NetworkPolicy: only some pods may connect
#
# Requests from `guest` time out, those from `friend` don't. To see why, choose “Test a connection…”
# in the menu of `guest`.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: vault
spec:
  replicas: 1
  selector:
    matchLabels:
      app: vault
  template:
    metadata:
      labels:
        app: vault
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
---
apiVersion: v1
kind: Service
metadata:
  name: vault
spec:
  selector:
    app: vault
  ports:
    - port: 80
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: vault
spec:
  podSelector:
    matchLabels:
      app: vault
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: friend
      ports:
        - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: friend
spec:
  replicas: 1
  selector:
    matchLabels:
      app: friend
  template:
    metadata:
      labels:
        app: friend
    spec:
      containers:
        - name: main
          image: busybox:1.36
          command: ["sh", "-c", "while true; do sleep 5; wget -T 2 -qO- http://vault | grep title; done"]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: guest
spec:
  replicas: 1
  selector:
    matchLabels:
      app: guest
  template:
    metadata:
      labels:
        app: guest
    spec:
      containers:
        - name: main
          image: busybox:1.36
          command: ["sh", "-c", "while true; do sleep 5; wget -T 2 -qO- http://vault | grep title; done"]
