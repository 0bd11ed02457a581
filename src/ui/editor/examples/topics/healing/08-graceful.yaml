# preStop hook: shut down without losing requests
#
# Delete a pod. It gets no new requests, but has 15 s to finish those it already has.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: polite
spec:
  replicas: 2
  selector:
    matchLabels:
      app: polite
  template:
    metadata:
      labels:
        app: polite
    spec:
      terminationGracePeriodSeconds: 40
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: 80
          lifecycle:
            preStop:
              sleep:
                seconds: 15
---
apiVersion: v1
kind: Service
metadata:
  name: polite
spec:
  selector:
    app: polite
  ports:
    - port: 80
