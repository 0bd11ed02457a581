# Priority and preemption
#
# Low-priority pods fill every worker. Change `replicas` of `urgent` to 1 and apply. A small pod is
# evicted to make room.

apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: urgent
value: 1000
description: May take the place of others.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: small
spec:
  replicas: 9
  selector:
    matchLabels:
      app: small
  template:
    metadata:
      labels:
        app: small
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          resources:
            requests:
              cpu: "1200m"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: urgent
spec:
  replicas: 0
  selector:
    matchLabels:
      app: urgent
  template:
    metadata:
      labels:
        app: urgent
    spec:
      priorityClassName: urgent
      containers:
        - name: nginx
          image: nginx:1.27
          resources:
            requests:
              cpu: "1500m"
