# Taints and tolerations
#
# `worker-3` has a taint. Only pods with a matching toleration can run there.

apiVersion: v1
kind: Node
metadata:
  name: worker-3
spec:
  taints:
    - key: dedicated
      value: research
      effect: NoSchedule
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ordinary
spec:
  replicas: 4
  selector:
    matchLabels:
      app: ordinary
  template:
    metadata:
      labels:
        app: ordinary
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
apiVersion: apps/v1
kind: Deployment
metadata:
  name: research
spec:
  replicas: 2
  selector:
    matchLabels:
      app: research
  template:
    metadata:
      labels:
        app: research
    spec:
      nodeSelector:
        kubernetes.io/hostname: worker-3
      tolerations:
        - key: dedicated
          operator: Equal
          value: research
          effect: NoSchedule
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: 80
