# Environment variables that use others
#
# Open the pod's log. `$(HOST)` and `$(PORT)` are filled in, and `$$(PORT)` stays as it's written.

apiVersion: v1
kind: Pod
metadata:
  name: caller
spec:
  restartPolicy: Never
  containers:
    - name: main
      image: busybox:1.36
      command: ["printenv"]
      args: ["ADDRESS", "TEMPLATE"]
      env:
        - name: HOST
          value: shop.example.com
        - name: PORT
          value: "8080"
        - name: ADDRESS
          value: http://$(HOST):$(PORT)/
        - name: TEMPLATE
          value: port $$(PORT)
