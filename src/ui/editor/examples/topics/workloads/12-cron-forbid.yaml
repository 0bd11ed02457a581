# CronJob: concurrencyPolicy Forbid
#
# Press 3 for 60× speed. Each run takes 90 s, so every other minute is skipped.

apiVersion: batch/v1
kind: CronJob
metadata:
  name: thorough
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 10
  jobTemplate:
    spec:
      template:
        metadata:
          labels:
            app: thorough
        spec:
          restartPolicy: Never
          containers:
            - name: backup
              image: busybox:1.36
              command: ["sh", "-c", "echo backing up; sleep 90; echo done"]
