# Job: backoffLimit stops the retries
#
# Choose the speed Fast. After two retries the Job fails with BackoffLimitExceeded.

apiVersion: batch/v1
kind: Job
metadata:
  name: hopeless
spec:
  backoffLimit: 2
  template:
    metadata:
      labels:
        app: hopeless
    spec:
      restartPolicy: Never
      containers:
        - name: work
          image: busybox:1.36
          command: ["sh", "-c", "sleep 3; exit 1"]
