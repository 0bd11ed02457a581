# Scheduling gates: hold a pod back
#
# The scheduler skips this pod. Remove the two `schedulingGates` lines and apply.

apiVersion: v1
kind: Pod
metadata:
  name: gated
spec:
  schedulingGates:
    - name: example.com/quota-approved
  containers:
    - name: nginx
      image: nginx:1.27
