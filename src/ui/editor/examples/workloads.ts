import type { Example } from './example'
import { deployment, documents, NGINX, service } from './manifest-text'

const topic = 'Workloads'

export const workloads: readonly Example[] = [
  {
    id: 'daemon-set',
    topic,
    title: 'DaemonSet: one pod per node',
    watch: 'Every worker gets a pod. Add a worker, and it gets one too.',
    yaml: `apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
spec:
  selector:
    matchLabels:
      app: agent
  template:
    metadata:
      labels:
        app: agent
    spec:
      containers:
        - name: agent
          image: busybox:1.36
          command: ["sh", "-c", "while true; do echo watching this node; sleep 30; done"]
`,
  },
  {
    id: 'node-logs',
    topic,
    title: 'DaemonSet: read the logs of every node',
    watch:
      'With its toleration, the agent also runs on masters. Its log lists the pods on its node.',
    yaml: `apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: log-agent
spec:
  selector:
    matchLabels:
      app: log-agent
  template:
    metadata:
      labels:
        app: log-agent
    spec:
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
          effect: NoSchedule
      volumes:
        - name: logs
          hostPath:
            path: /var/log/pods
      containers:
        - name: agent
          image: busybox:1.36
          command: ["sh", "-c", "while true; do ls /logs; sleep 30; done"]
          volumeMounts:
            - name: logs
              mountPath: /logs
              readOnly: true
`,
  },
  {
    id: 'stateful-set',
    topic,
    title: 'StatefulSet: stable pod names',
    watch:
      '`db-0`, `db-1` and `db-2` start one by one. Delete one, and its replacement gets the same name.',
    yaml: `apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  clusterIP: None
  selector:
    app: db
  ports:
    - port: 6379
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  replicas: 3
  serviceName: db
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
        - name: redis
          image: redis:7
          ports:
            - containerPort: 6379
          readinessProbe:
            tcpSocket:
              port: 6379
`,
  },
  {
    id: 'replicated',
    topic,
    title: 'StatefulSet: a Redis primary with replicas',
    watch:
      '`redis-0` is the primary. Set a key there with `redis-cli`, and read it from `redis-2`.',
    yaml: `apiVersion: v1
kind: Service
metadata:
  name: redis
spec:
  clusterIP: None
  selector:
    app: redis
  ports:
    - port: 6379
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  replicas: 3
  serviceName: redis
  selector:
    matchLabels:
      app: redis
  template:
    metadata:
      labels:
        app: redis
    spec:
      containers:
        - name: redis
          image: redis:7
          command:
            - sh
            - -c
            - |
              if [ "$HOSTNAME" = redis-0 ]; then
                exec redis-server
              fi
              exec redis-server --replicaof redis-0.redis 6379
          readinessProbe:
            exec:
              command: ["redis-cli", "ping"]
`,
  },
  {
    id: 'partition',
    topic,
    title: 'StatefulSet: partition for a staged update',
    watch:
      'Change the image to `nginx:1.28` and apply. Only `shard-2` is updated until you set `partition` to 0.',
    yaml: `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shard
spec:
  replicas: 3
  serviceName: shard
  updateStrategy:
    rollingUpdate:
      partition: 2
  selector:
    matchLabels:
      app: shard
  template:
    metadata:
      labels:
        app: shard
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe:
            httpGet:
              path: /
              port: 80
`,
  },
  {
    id: 'job',
    topic,
    title: 'Job: run to completion',
    watch:
      'The Job needs six successful pods and runs two at a time. Finished pods stay until you delete the Job.',
    yaml: `apiVersion: batch/v1
kind: Job
metadata:
  name: count
spec:
  completions: 6
  parallelism: 2
  template:
    metadata:
      labels:
        app: count
    spec:
      restartPolicy: Never
      containers:
        - name: work
          image: busybox:1.36
          command: ["sh", "-c", "echo counting; sleep 10; echo done"]
`,
  },
  {
    id: 'pi',
    topic,
    title: 'Job: compute pi to 2000 digits',
    watch: "Wait until the Job is complete, then open its pod's log.",
    yaml: `apiVersion: batch/v1
kind: Job
metadata:
  name: pi
spec:
  backoffLimit: 4
  template:
    metadata:
      labels:
        app: pi
    spec:
      restartPolicy: Never
      containers:
        - name: pi
          image: perl:5.40
          command: ["perl", "-Mbignum=bpi", "-wle", "print bpi(2000)"]
`,
  },
  {
    id: 'indexed-job',
    topic,
    title: 'Indexed Job: numbered parts of the work',
    watch: 'Each pod gets its own number, 0 to 3, in its name and in `JOB_COMPLETION_INDEX`.',
    yaml: `apiVersion: batch/v1
kind: Job
metadata:
  name: parts
spec:
  completions: 4
  parallelism: 4
  completionMode: Indexed
  template:
    metadata:
      labels:
        app: parts
    spec:
      restartPolicy: Never
      containers:
        - name: work
          image: busybox:1.36
          command: ["sh", "-c", "echo part $JOB_COMPLETION_INDEX; sleep 5"]
`,
  },
  {
    id: 'failing-job',
    topic,
    title: 'Job: backoffLimit stops the retries',
    watch: 'Choose the speed Fast. After two retries the Job fails with BackoffLimitExceeded.',
    yaml: `apiVersion: batch/v1
kind: Job
metadata:
  name: hopeless
spec:
  backoffLimit: 2
  template:
    metadata:
      labels:
        app: hopeless
    spec:
      restartPolicy: Never
      containers:
        - name: work
          image: busybox:1.36
          command: ["sh", "-c", "sleep 3; exit 1"]
`,
  },
  {
    id: 'job-deadline',
    topic,
    title: 'Job: activeDeadlineSeconds and cleanup',
    watch: "After 20 s the Job fails with DeadlineExceeded. It's deleted 30 s later.",
    yaml: `apiVersion: batch/v1
kind: Job
metadata:
  name: endless
spec:
  activeDeadlineSeconds: 20
  ttlSecondsAfterFinished: 30
  template:
    metadata:
      labels:
        app: endless
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - name: work
          image: busybox:1.36
          command: ["sh", "-c", "while true; do echo still working; sleep 5; done"]
`,
  },
  {
    id: 'cron-job',
    topic,
    title: 'CronJob: run on a schedule',
    watch:
      'Press 3 for 60× speed. A new Job starts every minute, and the last three successful ones are kept.',
    yaml: `apiVersion: batch/v1
kind: CronJob
metadata:
  name: tick
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      template:
        metadata:
          labels:
            app: tick
        spec:
          restartPolicy: Never
          containers:
            - name: work
              image: busybox:1.36
              command: ["sh", "-c", "date; sleep 5"]
`,
  },
  {
    id: 'cron-forbid',
    topic,
    title: 'CronJob: concurrencyPolicy Forbid',
    watch: 'Press 3 for 60× speed. Each run takes 90 s, so every other minute is skipped.',
    yaml: `apiVersion: batch/v1
kind: CronJob
metadata:
  name: thorough
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 10
  jobTemplate:
    spec:
      template:
        metadata:
          labels:
            app: thorough
        spec:
          restartPolicy: Never
          containers:
            - name: backup
              image: busybox:1.36
              command: ["sh", "-c", "echo backing up; sleep 90; echo done"]
`,
  },
  {
    id: 'pdb',
    topic,
    title: 'PodDisruptionBudget: drain without downtime',
    watch: 'Drain a worker. Its pods leave one by one, so that five of the six stay available.',
    yaml: documents(
      deployment({ name: 'guarded', replicas: 6, containers: NGINX }),
      service('guarded'),
      `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: guarded
spec:
  minAvailable: 5
  selector:
    matchLabels:
      app: guarded
`,
    ),
  },
]
