import type { Example } from './example'
import { deployment, documents, NGINX, service } from './manifest-text'

const topic = 'Multi-container pods'

export const containers: readonly Example[] = [
  {
    id: 'shared-files',
    topic,
    title: 'emptyDir: two containers share files',
    watch:
      'One container writes the time to a page every 5 s. Click the Service and send a request to read it.',
    yaml: documents(
      deployment({
        name: 'clock',
        replicas: 1,
        pod: `
volumes:
  - name: pages
    emptyDir: {}
`,
        containers: `${NGINX}  volumeMounts:
    - name: pages
      mountPath: /usr/share/nginx/html
- name: writer
  image: busybox:1.36
  command: ["sh", "-c", "while true; do date > /pages/index.html; sleep 5; done"]
  volumeMounts:
    - name: pages
      mountPath: /pages
`,
      }),
      service('clock'),
    ),
  },
  {
    id: 'log-sidecar',
    topic,
    title: 'Log sidecars: print what an app writes to files',
    watch:
      "The container `shop` writes its logs to two files. Open the pod's logs. Each sidecar prints one file.",
    yaml: `apiVersion: v1
kind: Pod
metadata:
  name: talkative
  labels:
    app: talkative
spec:
  volumes:
    - name: logs
      emptyDir: {}
  containers:
    - name: shop
      image: busybox:1.36
      command:
        - sh
        - -c
        - |
          touch /logs/orders.log /logs/errors.log
          n=0
          while true; do
            n=$((n + 1))
            echo "order $n is paid" >> /logs/orders.log
            [ $((n % 3)) = 0 ] && echo "order $n is late" >> /logs/errors.log
            sleep 5
          done
      volumeMounts:
        - name: logs
          mountPath: /logs
    - name: orders
      image: busybox:1.36
      command: ["tail", "-n", "+1", "-F", "/logs/orders.log"]
      volumeMounts:
        - name: logs
          mountPath: /logs
    - name: errors
      image: busybox:1.36
      command: ["tail", "-n", "+1", "-F", "/logs/errors.log"]
      volumeMounts:
        - name: logs
          mountPath: /logs
`,
  },
  {
    id: 'wait-for-service',
    topic,
    title: 'Init container: wait for a Service',
    watch: 'The web server stays in Init:0/1 until MySQL accepts connections, after about 10 s.',
    yaml: documents(
      deployment({
        name: 'patron',
        replicas: 1,
        pod: `
initContainers:
  - name: wait
    image: busybox:1.36
    command: ["sh", "-c", "until nc -z orders 3306; do echo waiting for MySQL; sleep 2; done"]
`,
        containers: NGINX,
      }),
      deployment({
        name: 'orders',
        replicas: 1,
        containers: `
- name: mysql
  image: mysql:8.4
  env:
    - name: MYSQL_ALLOW_EMPTY_PASSWORD
      value: "1"
  readinessProbe:
    tcpSocket:
      port: 3306
    periodSeconds: 2
`,
      }),
      `apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  selector:
    app: orders
  ports:
    - port: 3306
`,
    ),
  },
  {
    id: 'job-sidecar',
    topic,
    title: 'Job with a sidecar that never ends',
    watch:
      'The Job fetches a page from its sidecar and completes. Only then is the sidecar stopped.',
    yaml: `apiVersion: batch/v1
kind: Job
metadata:
  name: visit
spec:
  template:
    metadata:
      labels:
        app: visit
    spec:
      restartPolicy: Never
      initContainers:
        - name: server
          image: nginx:1.27
          restartPolicy: Always
          startupProbe:
            httpGet:
              path: /
              port: 80
            periodSeconds: 1
      containers:
        - name: visitor
          image: busybox:1.36
          command: ["wget", "-qO-", "http://localhost/"]
`,
  },
]
