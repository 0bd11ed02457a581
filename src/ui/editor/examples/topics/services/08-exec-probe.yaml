# Liveness probe: run a command
#
# After 30 s, `/tmp/healthy` is gone and the command fails. The third failure restarts the
# container.

apiVersion: v1
kind: Pod
metadata:
  name: forgetful
  labels:
    app: forgetful
spec:
  terminationGracePeriodSeconds: 5
  containers:
    - name: main
      image: busybox:1.36
      command: ["sh", "-c", "touch /tmp/healthy; sleep 30; rm /tmp/healthy; sleep 600"]
      livenessProbe:
        exec:
          command: ["cat", "/tmp/healthy"]
        initialDelaySeconds: 5
        periodSeconds: 5
