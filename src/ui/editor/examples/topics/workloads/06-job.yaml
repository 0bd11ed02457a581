# Job: run to completion
#
# The Job needs six successful pods and runs two at a time. Finished pods stay until you delete the
# Job.

apiVersion: batch/v1
kind: Job
metadata:
  name: count
spec:
  completions: 6
  parallelism: 2
  template:
    metadata:
      labels:
        app: count
    spec:
      restartPolicy: Never
      containers:
        - name: work
          image: busybox:1.36
          command: ["sh", "-c", "echo counting; sleep 10; echo done"]
