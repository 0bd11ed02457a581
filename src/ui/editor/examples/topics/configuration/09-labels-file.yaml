# Downward API volume: labels as a file
#
# Change `team` to `blue` and apply. The pod's log shows it within about a minute.

apiVersion: v1
kind: Pod
metadata:
  name: labeled
  labels:
    app: labeled
    team: red
spec:
  volumes:
    - name: about
      downwardAPI:
        items:
          - path: labels
            fieldRef:
              fieldPath: metadata.labels
  containers:
    - name: main
      image: busybox:1.36
      command: ["sh", "-c", "while true; do grep team /about/labels; sleep 10; done"]
      volumeMounts:
        - name: about
          mountPath: /about
