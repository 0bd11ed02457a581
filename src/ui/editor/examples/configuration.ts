import type { Example } from './example'
import { deployment, documents, NGINX, service } from './manifest-text'

const topic = 'Configuration'

export const configuration: readonly Example[] = [
  {
    id: 'config-map',
    topic,
    title: 'ConfigMap: settings as environment variables',
    watch:
      "Change `COLOR` and apply. The pod's log shows the old value until its container restarts.",
    yaml: documents(
      `apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  COLOR: blue
  SIZE: large
`,
      deployment({
        name: 'painter',
        replicas: 1,
        containers: `
- name: main
  image: busybox:1.36
  command: ["sh", "-c", "while true; do echo painting $COLOR and $SIZE; sleep 30; done"]
  envFrom:
    - configMapRef:
        name: settings
`,
      }),
    ),
  },
  {
    id: 'config-file',
    topic,
    title: 'ConfigMap: a web page as a file',
    watch: 'Click the Service and send a request. The answer is the text in the ConfigMap.',
    yaml: documents(
      `apiVersion: v1
kind: ConfigMap
metadata:
  name: page
data:
  index.html: |
    Hello from a ConfigMap
`,
      deployment({
        name: 'site',
        replicas: 2,
        pod: `
volumes:
  - name: page
    configMap:
      name: page
`,
        containers: `${NGINX}  volumeMounts:
    - name: page
      mountPath: /usr/share/nginx/html
`,
      }),
      service('site'),
    ),
  },
  {
    id: 'config-update',
    topic,
    title: 'ConfigMap update: files change, variables stay',
    watch:
      "Change `calm` to `busy` and apply. In the pod's log, only the mounted folder follows, within about a minute.",
    yaml: `apiVersion: v1
kind: ConfigMap
metadata:
  name: moods
data:
  mood: calm
---
apiVersion: v1
kind: Pod
metadata:
  name: moody
spec:
  volumes:
    - name: moods
      configMap:
        name: moods
  containers:
    - name: main
      image: busybox:1.36
      command:
        - sh
        - -c
        - |
          while true; do
            echo "folder: $(cat /moods/mood), subPath: $(cat /mood), variable: $MOOD"
            sleep 10
          done
      env:
        - name: MOOD
          valueFrom:
            configMapKeyRef:
              name: moods
              key: mood
      volumeMounts:
        - name: moods
          mountPath: /moods
        - name: moods
          mountPath: /mood
          subPath: mood
`,
  },
  {
    id: 'missing-config',
    topic,
    title: 'CreateContainerConfigError: a missing ConfigMap',
    watch:
      'Remove the `#` from the last lines and apply. The container starts once the ConfigMap exists.',
    yaml: `${deployment({
      name: 'waiting',
      replicas: 1,
      containers: `
- name: nginx
  image: nginx:1.27
  env:
    - name: MODE
      valueFrom:
        configMapKeyRef:
          name: absent
          key: mode
`,
    })}
# ---
# apiVersion: v1
# kind: ConfigMap
# metadata:
#   name: absent
# data:
#   mode: calm
`,
  },
  {
    id: 'secret',
    topic,
    title: 'Secret: a password for a database',
    watch:
      'PostgreSQL reads its password from the Secret. Remove the `env` section and it exits right away.',
    yaml: documents(
      `apiVersion: v1
kind: Secret
metadata:
  name: database
stringData:
  password: not-so-secret
`,
      deployment({
        name: 'postgres',
        replicas: 1,
        containers: `
- name: postgres
  image: postgres:17
  env:
    - name: POSTGRES_PASSWORD
      valueFrom:
        secretKeyRef:
          name: database
          key: password
  readinessProbe:
    exec:
      command: ["pg_isready"]
    periodSeconds: 5
`,
      }),
    ),
  },
  {
    id: 'projected',
    topic,
    title: 'Projected volume: several sources in one folder',
    watch:
      "Open the pod's log. One folder has files from a ConfigMap, a Secret and the pod's own metadata.",
    yaml: `apiVersion: v1
kind: ConfigMap
metadata:
  name: colors
data:
  color: green
---
apiVersion: v1
kind: Secret
metadata:
  name: keys
stringData:
  key: open-sesame
---
apiVersion: v1
kind: Pod
metadata:
  name: collector
spec:
  restartPolicy: Never
  volumes:
    - name: all
      projected:
        sources:
          - configMap:
              name: colors
          - secret:
              name: keys
          - downwardAPI:
              items:
                - path: name
                  fieldRef:
                    fieldPath: metadata.name
  containers:
    - name: main
      image: busybox:1.36
      command: ["sh", "-c", "grep . /all/*"]
      volumeMounts:
        - name: all
          mountPath: /all
`,
  },
  {
    id: 'dependent-variables',
    topic,
    title: 'Environment variables that use others',
    watch:
      "Open the pod's log. `$(HOST)` and `$(PORT)` are filled in, and `$$(PORT)` stays as it's written.",
    yaml: `apiVersion: v1
kind: Pod
metadata:
  name: caller
spec:
  restartPolicy: Never
  containers:
    - name: main
      image: busybox:1.36
      command: ["printenv"]
      args: ["ADDRESS", "TEMPLATE"]
      env:
        - name: HOST
          value: shop.example.com
        - name: PORT
          value: "8080"
        - name: ADDRESS
          value: http://$(HOST):$(PORT)/
        - name: TEMPLATE
          value: port $$(PORT)
`,
  },
  {
    id: 'downward',
    topic,
    title: "Downward API: a pod's own name and node",
    watch: "Open a pod's log. It prints its own name, node and IP address.",
    yaml: deployment({
      name: 'aware',
      replicas: 2,
      containers: `
- name: main
  image: busybox:1.36
  command: ["sh", "-c", "while true; do echo I am $POD on $NODE at $ADDRESS; sleep 30; done"]
  env:
    - name: POD
      valueFrom:
        fieldRef:
          fieldPath: metadata.name
    - name: NODE
      valueFrom:
        fieldRef:
          fieldPath: spec.nodeName
    - name: ADDRESS
      valueFrom:
        fieldRef:
          fieldPath: status.podIP
`,
    }),
  },
  {
    id: 'labels-file',
    topic,
    title: 'Downward API volume: labels as a file',
    watch: "Change `team` to `blue` and apply. The pod's log shows it within about a minute.",
    yaml: `apiVersion: v1
kind: Pod
metadata:
  name: labeled
  labels:
    app: labeled
    team: red
spec:
  volumes:
    - name: about
      downwardAPI:
        items:
          - path: labels
            fieldRef:
              fieldPath: metadata.labels
  containers:
    - name: main
      image: busybox:1.36
      command: ["sh", "-c", "while true; do grep team /about/labels; sleep 10; done"]
      volumeMounts:
        - name: about
          mountPath: /about
`,
  },
]
