# nodeSelector: only nodes with a label
#
# The last document labels `worker-2` with `disktype=ssd`, so all three pods run there.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: picky
spec:
  replicas: 3
  selector:
    matchLabels:
      app: picky
  template:
    metadata:
      labels:
        app: picky
    spec:
      nodeSelector:
        disktype: ssd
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
kind: Node
metadata:
  name: worker-2
  labels:
    disktype: ssd
