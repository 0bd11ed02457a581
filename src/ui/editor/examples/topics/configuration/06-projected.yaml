# Projected volume: several sources in one folder
#
# Open the pod's log. One folder has files from a ConfigMap, a Secret and the pod's own metadata.

apiVersion: v1
kind: ConfigMap
metadata:
  name: colors
data:
  color: green
---
apiVersion: v1
kind: Secret
metadata:
  name: keys
stringData:
  key: open-sesame
---
apiVersion: v1
kind: Pod
metadata:
  name: collector
spec:
  restartPolicy: Never
  volumes:
    - name: all
      projected:
        sources:
          - configMap:
              name: colors
          - secret:
              name: keys
          - downwardAPI:
              items:
                - path: name
                  fieldRef:
                    fieldPath: metadata.name
  containers:
    - name: main
      image: busybox:1.36
      command: ["sh", "-c", "grep . /all/*"]
      volumeMounts:
        - name: all
          mountPath: /all
