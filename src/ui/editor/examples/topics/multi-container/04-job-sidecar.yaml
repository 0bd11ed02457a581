# Job with a sidecar that never ends
#
# The Job fetches a page from its sidecar and completes. Only then is the sidecar stopped.

apiVersion: batch/v1
kind: Job
metadata:
  name: visit
spec:
  template:
    metadata:
      labels:
        app: visit
    spec:
      restartPolicy: Never
      initContainers:
        - name: server
          image: nginx:1.27
          restartPolicy: Always
          startupProbe:
            httpGet:
              path: /
              port: 80
            periodSeconds: 1
      containers:
        - name: visitor
          image: busybox:1.36
          command: ["wget", "-qO-", "http://localhost/"]
