# Write a scheduler
#
# The script binds the pods of `packed` to the first node without taints. Change `at(0)` to
# `at(-1)`, run it again, and delete a pod.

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
