# sessionAffinity: one client, one pod
#
# Open the log of a `visitor` pod. One pod answers all its requests. Remove `sessionAffinity`, apply
# and compare.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: loyal
spec:
  replicas: 3
  selector:
    matchLabels:
      app: loyal
  template:
    metadata:
      labels:
        app: loyal
    spec:
      containers:
        - name: whoami
          image: traefik/whoami:v1.11
          readinessProbe:
            httpGet:
              path: /health
              port: 80
---
apiVersion: v1
kind: Service
metadata:
  name: loyal
spec:
  sessionAffinity: ClientIP
  selector:
    app: loyal
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: visitor
spec:
  replicas: 2
  selector:
    matchLabels:
      app: visitor
  template:
    metadata:
      labels:
        app: visitor
    spec:
      containers:
        - name: main
          image: busybox:1.36
          command: ["sh", "-c", "while true; do sleep 5; wget -qO- http://loyal | grep Hostname; done"]
