# check: kubectl exec deploy/archive -- curl -sf -m 2 http://localhost/ | grep -q minutes
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: papers }
spec:
  storageClassName: standard
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: v1
kind: Secret
metadata: { name: minutes }
stringData: { latest: The minutes of the meeting. }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: archive }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: archive } }
  template:
    metadata: { labels: { app: archive } }
    spec:
      initContainers:
        - name: publish
          image: busybox:1.36
          command: [cp, /in/minutes.txt, /out/index.html]
          volumeMounts:
            - { name: minutes, mountPath: /in }
            - { name: papers, mountPath: /out }
      containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe: { httpGet: { path: /, port: 80 } }
          volumeMounts: [{ name: papers, mountPath: /usr/share/nginx/html }]
      volumes:
        - { name: papers, persistentVolumeClaim: { claimName: papers } }
        - name: minutes
          secret: { secretName: minutes, items: [{ key: latest, path: minutes.txt }] }
