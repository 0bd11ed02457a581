# A single pod without a controller
#
# Delete the pod. It isn't replaced, because no controller owns it.

apiVersion: v1
kind: Pod
metadata:
  name: alone
  labels:
    app: alone
spec:
  containers:
    - name: nginx
      image: nginx:1.27
      ports:
        - containerPort: 80
