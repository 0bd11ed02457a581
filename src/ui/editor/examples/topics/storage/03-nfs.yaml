# ReadWriteMany: files shared over NFS
#
# Three pods on different workers write to one volume. Open a shell in any of them, and run `ls
# /shared`.

apiVersion: v1
kind: PersistentVolume
metadata:
  name: shared
spec:
  capacity:
    storage: 10Gi
  accessModes: ["ReadWriteMany"]
  nfs:
    server: 192.168.0.2
    path: /exports/vol1
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: shared
spec:
  storageClassName: ""
  accessModes: ["ReadWriteMany"]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: writer
spec:
  replicas: 3
  selector:
    matchLabels:
      app: writer
  template:
    metadata:
      labels:
        app: writer
    spec:
      volumes:
        - name: shared
          persistentVolumeClaim:
            claimName: shared
      containers:
        - name: writer
          image: busybox:1.36
          command: ["sh", "-c", "date > /shared/$HOSTNAME; exec sleep infinity"]
          volumeMounts:
            - name: shared
              mountPath: /shared
