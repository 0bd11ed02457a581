# ConfigMap update: files change, variables stay
#
# Change `calm` to `busy` and apply. In the pod's log, only the mounted folder follows, within about
# a minute.

apiVersion: v1
kind: ConfigMap
metadata:
  name: moods
data:
  mood: calm
---
apiVersion: v1
kind: Pod
metadata:
  name: moody
spec:
  volumes:
    - name: moods
      configMap:
        name: moods
  containers:
    - name: main
      image: busybox:1.36
      command:
        - sh
        - -c
        - |
          while true; do
            echo "folder: $(cat /moods/mood), subPath: $(cat /mood), variable: $MOOD"
            sleep 10
          done
      env:
        - name: MOOD
          valueFrom:
            configMapKeyRef:
              name: moods
              key: mood
      volumeMounts:
        - name: moods
          mountPath: /moods
        - name: moods
          mountPath: /mood
          subPath: mood
