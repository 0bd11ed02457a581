apiVersion: apps/v1
kind: Deployment
metadata: { name: queue }
spec:
  selector: { matchLabels: { app: queue } }
  template:
    metadata: { labels: { app: queue } }
    spec:
      containers: [{ name: redis, image: 'redis:7', ports: [{ containerPort: 6379 }] }]
---
apiVersion: v1
kind: Service
metadata: { name: queue }
spec:
  selector: { app: queue }
  ports: [{ port: 6379, targetPort: 6379 }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: queue }
data: { host: queue }
---
apiVersion: batch/v1
kind: Job
metadata: { name: fill }
spec:
  backoffLimit: 4
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: fill
          image: redis:7
          command: [sh, -c, 'sleep 20; redis-cli -h $QUEUE set orders 0']
          env: [{ name: QUEUE, valueFrom: { configMapKeyRef: { name: queue, key: host } } }]
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: count }
spec:
  schedule: '* * * * *'
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: count
              image: redis:7
              command: [sh, -c, 'redis-cli -h $QUEUE incr orders']
              env: [{ name: QUEUE, value: queue }]
