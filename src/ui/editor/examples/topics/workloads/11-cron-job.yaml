# CronJob: run on a schedule
#
# Press 3 for 60× speed. A new Job starts every minute, and the last three successful ones are kept.

apiVersion: batch/v1
kind: CronJob
metadata:
  name: tick
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      template:
        metadata:
          labels:
            app: tick
        spec:
          restartPolicy: Never
          containers:
            - name: work
              image: busybox:1.36
              command: ["sh", "-c", "date; sleep 5"]
