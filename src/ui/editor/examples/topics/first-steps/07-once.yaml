# A pod that runs to completion
#
# The container exits with code 0, so the pod is Succeeded and isn't restarted.

apiVersion: v1
kind: Pod
metadata:
  name: greeting
spec:
  restartPolicy: Never
  containers:
    - name: hello
      image: hello-world
