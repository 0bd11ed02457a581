# securityContext: runAsUser and fsGroup
#
# Open the pod's log. The container runs as user 1000, and its new file belongs to group 2000.

apiVersion: v1
kind: Pod
metadata:
  name: guest
spec:
  restartPolicy: Never
  securityContext:
    runAsUser: 1000
    runAsGroup: 3000
    fsGroup: 2000
  volumes:
    - name: data
      emptyDir: {}
  containers:
    - name: main
      image: busybox:1.36
      command: ["sh", "-c", "id; touch /data/note; ls -ln /data"]
      volumeMounts:
        - name: data
          mountPath: /data
