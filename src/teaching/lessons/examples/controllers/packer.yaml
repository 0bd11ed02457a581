apiVersion: apps/v1
kind: Deployment
metadata:
  name: packed
spec:
  replicas: 3
  selector:
    matchLabels:
      app: packed
  template:
    metadata:
      labels:
        app: packed
    spec:
      schedulerName: packer
      containers:
        - name: nginx
          image: nginx:1.27
