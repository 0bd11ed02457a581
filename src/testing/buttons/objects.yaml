# One object of each kind that has its own actions. The test gives them to two namespaces.
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { terminationGracePeriodSeconds: 1, containers: [{ name: web, image: "nginx:1.27" }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  replicas: 2
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Delete }
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{ name: db, image: "redis:7", volumeMounts: [{ name: rows, mountPath: /data }] }]
  volumeClaimTemplates:
    - metadata: { name: rows }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent }
spec:
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec: { nodeSelector: { none: "true" }, containers: [{ name: agent, image: "nginx:1.27" }] }
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: spare }
spec:
  replicas: 0
  selector: { matchLabels: { app: spare } }
  template:
    metadata: { labels: { app: spare } }
    spec: { terminationGracePeriodSeconds: 1, containers: [{ name: spare, image: "nginx:1.27" }] }
---
apiVersion: batch/v1
kind: Job
metadata: { name: once }
spec:
  suspend: true
  template:
    spec: { restartPolicy: Never, containers: [{ name: once, image: busybox }] }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: yearly }
spec:
  schedule: 0 0 29 2 *
  jobTemplate:
    spec:
      template:
        spec: { restartPolicy: Never, containers: [{ name: yearly, image: busybox }] }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Pod
metadata: { name: reader, labels: { app: reader } }
spec:
  terminationGracePeriodSeconds: 1
  containers: [{ name: reader, image: "nginx:1.27" }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec: { defaultBackend: { service: { name: web, port: { number: 80 } } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: idle }
spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: missing } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: settings }
data: { color: blue }
---
apiVersion: v1
kind: Secret
metadata: { name: login }
stringData: { password: example }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: robot }
---
apiVersion: example.com/v1
kind: Note
metadata: { name: todo }
