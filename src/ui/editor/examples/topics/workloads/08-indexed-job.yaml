# Indexed Job: numbered parts of the work
#
# Each pod gets its own number, 0 to 3, in its name and in `JOB_COMPLETION_INDEX`.

apiVersion: batch/v1
kind: Job
metadata:
  name: parts
spec:
  completions: 4
  parallelism: 4
  completionMode: Indexed
  template:
    metadata:
      labels:
        app: parts
    spec:
      restartPolicy: Never
      containers:
        - name: work
          image: busybox:1.36
          command: ["sh", "-c", "echo part $JOB_COMPLETION_INDEX; sleep 5"]
