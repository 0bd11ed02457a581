# StatefulSet: a disk for each pod
#
# Each pod adds a line to its page when it starts. Delete `diary-0`, then run `curl localhost` in
# the new one. The old line is still there.

apiVersion: v1
kind: Service
metadata:
  name: diary
spec:
  clusterIP: None
  selector:
    app: diary
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: diary
spec:
  replicas: 2
  serviceName: diary
  selector:
    matchLabels:
      app: diary
  template:
    metadata:
      labels:
        app: diary
    spec:
      initContainers:
        - name: write
          image: busybox:1.36
          command:
            - sh
            - -c
            - echo "$HOSTNAME started at $(date +%T)" >> /data/index.html
          volumeMounts:
            - name: data
              mountPath: /data
      containers:
        - name: nginx
          image: nginx:1.27
          volumeMounts:
            - name: data
              mountPath: /usr/share/nginx/html
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 1Gi
