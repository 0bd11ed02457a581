# Downward API: a pod's own name and node
#
# Open a pod's log. It prints its own name, node and IP address.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: aware
spec:
  replicas: 2
  selector:
    matchLabels:
      app: aware
  template:
    metadata:
      labels:
        app: aware
    spec:
      containers:
        - name: main
          image: busybox:1.36
          command: ["sh", "-c", "while true; do echo I am $POD on $NODE at $ADDRESS; sleep 30; done"]
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: NODE
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
