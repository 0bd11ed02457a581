# StartError: a command that isn't in the image
#
# Click the pod. The message names the missing program, and the exit code is 128.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: lost
spec:
  replicas: 1
  selector:
    matchLabels:
      app: lost
  template:
    metadata:
      labels:
        app: lost
    spec:
      containers:
        - name: main
          image: registry.k8s.io/pause:3.10
          command: ["/bin/launch-everything"]
