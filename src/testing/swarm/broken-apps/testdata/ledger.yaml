# check: kubectl exec deploy/auditor -- psql -w -tAc 'select 6*7' | grep -q 42
apiVersion: v1
kind: Secret
metadata: { name: login }
stringData: { user: clerk, password: open-sesame }
---
apiVersion: v1
kind: Service
metadata: { name: ledger }
spec:
  clusterIP: None
  selector: { app: ledger }
  ports: [{ name: sql, port: 5432 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ledger }
spec:
  serviceName: ledger
  selector: { matchLabels: { app: ledger } }
  template:
    metadata: { labels: { app: ledger } }
    spec:
      containers:
        - name: postgres
          image: postgres:17
          env:
            - { name: POSTGRES_DB, value: books }
            - { name: POSTGRES_USER, valueFrom: { secretKeyRef: { name: login, key: user } } }
            - name: POSTGRES_PASSWORD
              valueFrom: { secretKeyRef: { name: login, key: password } }
          readinessProbe: { tcpSocket: { port: 5432 } }
          volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data, subPath: pg }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: connection }
data: { PGHOST: ledger, PGDATABASE: books, PGCONNECT_TIMEOUT: '2' }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: auditor }
spec:
  selector: { matchLabels: { app: auditor } }
  template:
    metadata: { labels: { app: auditor, access: ledger } }
    spec:
      containers:
        - name: psql
          image: postgres:17
          command: [sh, -c, 'while true; do psql -w -c "select 1"; sleep 20; done']
          envFrom: [{ configMapRef: { name: connection } }]
          env:
            - { name: PGUSER, valueFrom: { secretKeyRef: { name: login, key: user } } }
            - { name: PGPASSWORD, valueFrom: { secretKeyRef: { name: login, key: password } } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: ledger }
spec:
  podSelector: { matchLabels: { app: ledger } }
  ingress:
    - from: [{ podSelector: { matchLabels: { access: ledger } } }]
      ports: [{ port: 5432 }]
