import type { Example } from './example'
import { deployment, documents, NGINX, service } from './manifest-text'

const topic = 'Services and probes'

export const services: readonly Example[] = [
  {
    id: 'node-port',
    topic,
    title: 'NodePort: reach a Service from outside',
    watch: 'Every node answers on port 30080, wherever the pods run.',
    yaml: documents(
      deployment({ name: 'shown', replicas: 2, containers: NGINX }),
      `apiVersion: v1
kind: Service
metadata:
  name: shown
spec:
  type: NodePort
  selector:
    app: shown
  ports:
    - port: 80
      nodePort: 30080
`,
    ),
  },
  {
    id: 'headless',
    topic,
    title: 'Headless Service: pod addresses without a proxy',
    watch: 'This Service has no IP address. Its name resolves to the addresses of all ready pods.',
    yaml: documents(
      deployment({ name: 'peers', replicas: 3, containers: NGINX }),
      service('peers', 'clusterIP: None'),
    ),
  },
  {
    id: 'session-affinity',
    topic,
    title: 'sessionAffinity: one client, one pod',
    watch:
      'Open the log of a `visitor` pod. One pod answers all its requests. Remove `sessionAffinity`, apply and compare.',
    yaml: documents(
      deployment({
        name: 'loyal',
        replicas: 3,
        containers: `
- name: whoami
  image: traefik/whoami:v1.11
  readinessProbe:
    httpGet:
      path: /health
      port: 80
`,
      }),
      service('loyal', 'sessionAffinity: ClientIP'),
      deployment({
        name: 'visitor',
        replicas: 2,
        containers: `
- name: main
  image: busybox:1.36
  command: ["sh", "-c", "while true; do sleep 5; wget -qO- http://loyal | grep Hostname; done"]
`,
      }),
    ),
  },
  {
    id: 'network-policy',
    topic,
    title: 'NetworkPolicy: only some pods may connect',
    watch:
      "Requests from `guest` time out, those from `friend` don't. To see why, choose “Test a connection…” in the menu of `guest`.",
    yaml: documents(
      deployment({ name: 'vault', replicas: 1, containers: NGINX }),
      service('vault'),
      `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: vault
spec:
  podSelector:
    matchLabels:
      app: vault
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: friend
      ports:
        - port: 80
`,
      ...['friend', 'guest'].map((name) =>
        deployment({
          name,
          replicas: 1,
          containers: `
- name: main
  image: busybox:1.36
  command: ["sh", "-c", "while true; do sleep 5; wget -T 2 -qO- http://vault | grep title; done"]
`,
        }),
      ),
    ),
  },
  {
    id: 'wrong-selector',
    topic,
    title: 'A Service with the wrong selector',
    watch:
      'The Service selects `app=shop`, but its pods are labeled `app=store`. Fix the selector and apply.',
    yaml: documents(
      deployment({ name: 'store', replicas: 2, containers: NGINX }),
      service('store').replace('app: store', 'app: shop'),
    ),
  },
  {
    id: 'not-ready',
    topic,
    title: 'Readiness probe: running but not ready',
    watch:
      "The probe requests a page that doesn't exist, so the Service doesn't send these pods any requests.",
    yaml: documents(
      deployment({
        name: 'shy',
        replicas: 2,
        containers: `
- name: nginx
  image: nginx:1.27
  readinessProbe:
    httpGet:
      path: /no-such-page
      port: 80
`,
      }),
      service('shy'),
    ),
  },
  {
    id: 'liveness',
    topic,
    title: 'Liveness probe: restart an unhealthy server',
    watch:
      'After 10 s the health check returns 500. Three failures in a row restart the container.',
    yaml: deployment({
      name: 'ailing',
      replicas: 1,
      containers: `
- name: server
  image: registry.k8s.io/e2e-test-images/agnhost:2.53
  args: ["liveness"]
  livenessProbe:
    httpGet:
      path: /healthz
      port: 8080
    periodSeconds: 3
    failureThreshold: 3
`,
    }),
  },
  {
    id: 'exec-probe',
    topic,
    title: 'Liveness probe: run a command',
    watch:
      'After 30 s, `/tmp/healthy` is gone and the command fails. The third failure restarts the container.',
    yaml: `apiVersion: v1
kind: Pod
metadata:
  name: forgetful
  labels:
    app: forgetful
spec:
  terminationGracePeriodSeconds: 5
  containers:
    - name: main
      image: busybox:1.36
      command: ["sh", "-c", "touch /tmp/healthy; sleep 30; rm /tmp/healthy; sleep 600"]
      livenessProbe:
        exec:
          command: ["cat", "/tmp/healthy"]
        initialDelaySeconds: 5
        periodSeconds: 5
`,
  },
  {
    id: 'startup',
    topic,
    title: 'Startup probe: time for a slow start',
    watch: 'MySQL takes 8 s to start. The liveness probe waits until the startup probe succeeds.',
    yaml: deployment({
      name: 'slow-start',
      replicas: 1,
      containers: `
- name: mysql
  image: mysql:8.4
  env:
    - name: MYSQL_ALLOW_EMPTY_PASSWORD
      value: "1"
  startupProbe:
    tcpSocket:
      port: 3306
    periodSeconds: 2
    failureThreshold: 15
  livenessProbe:
    tcpSocket:
      port: 3306
    periodSeconds: 2
    failureThreshold: 1
`,
    }),
  },
  {
    id: 'impatient',
    topic,
    title: "A liveness probe that's too strict",
    watch: "The same database without a startup probe. It's restarted before it's up.",
    yaml: deployment({
      name: 'impatient',
      replicas: 1,
      containers: `
- name: mysql
  image: mysql:8.4
  env:
    - name: MYSQL_ALLOW_EMPTY_PASSWORD
      value: "1"
  livenessProbe:
    tcpSocket:
      port: 3306
    periodSeconds: 2
    failureThreshold: 2
    terminationGracePeriodSeconds: 2
`,
    }),
  },
  {
    id: 'post-start',
    topic,
    title: 'postStart hook: prepare a container',
    watch: 'Click the Service and send requests. The hook wrote a page of its own for each pod.',
    yaml: documents(
      deployment({
        name: 'signed',
        replicas: 2,
        containers: `${NGINX}  lifecycle:
    postStart:
      exec:
        command: ["sh", "-c", "echo Hello from $HOSTNAME > /usr/share/nginx/html/index.html"]
`,
      }),
      service('signed'),
    ),
  },
]
