# Job: activeDeadlineSeconds and cleanup
#
# After 20 s the Job fails with DeadlineExceeded. It's deleted 30 s later.

apiVersion: batch/v1
kind: Job
metadata:
  name: endless
spec:
  activeDeadlineSeconds: 20
  ttlSecondsAfterFinished: 30
  template:
    metadata:
      labels:
        app: endless
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - name: work
          image: busybox:1.36
          command: ["sh", "-c", "while true; do echo still working; sleep 5; done"]
