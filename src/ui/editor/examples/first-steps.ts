import type { Example } from './example'
import { firstExample } from './first'
import { deployment, documents, NGINX, service } from './manifest-text'
import { twoTiers } from './two-tiers'

const topic = 'First steps'

export const firstSteps: readonly Example[] = [
  firstExample,
  twoTiers,
  {
    id: 'pod',
    topic,
    title: 'A single pod without a controller',
    watch: "Delete the pod. It isn't replaced, because no controller owns it.",
    yaml: `apiVersion: v1
kind: Pod
metadata:
  name: alone
  labels:
    app: alone
spec:
  containers:
    - name: nginx
      image: nginx:1.27
      ports:
        - containerPort: 80
`,
  },
  {
    id: 'two-containers',
    topic,
    title: 'Two containers in one pod',
    watch: "Click the pod. Its containers share one IP address, and it's ready only when both are.",
    yaml: `apiVersion: v1
kind: Pod
metadata:
  name: pair
  labels:
    app: pair
spec:
  containers:
    - name: nginx
      image: nginx:1.27
      readinessProbe:
        httpGet:
          path: /
          port: 80
    - name: companion
      image: busybox:1.36
      command: ["sh", "-c", "while true; do echo still here; sleep 30; done"]
`,
  },
  {
    id: 'init',
    topic,
    title: 'Init containers: prepare before the start',
    watch: 'Watch the pod go from Init:0/2 to Init:1/2. The server starts after both are done.',
    yaml: `apiVersion: v1
kind: Pod
metadata:
  name: prepared
  labels:
    app: prepared
spec:
  initContainers:
    - name: fetch
      image: busybox:1.36
      command: ["sh", "-c", "echo fetching; sleep 8"]
    - name: unpack
      image: busybox:1.36
      command: ["sh", "-c", "echo unpacking; sleep 8"]
  containers:
    - name: nginx
      image: nginx:1.27
`,
  },
  {
    id: 'sidecar',
    topic,
    title: 'Sidecar: an init container that keeps running',
    watch:
      'Click the pod. With `restartPolicy: Always`, the init container keeps running next to the server.',
    yaml: `apiVersion: v1
kind: Pod
metadata:
  name: escorted
  labels:
    app: escorted
spec:
  initContainers:
    - name: proxy
      image: busybox:1.36
      restartPolicy: Always
      command: ["sh", "-c", "while true; do sleep 60; done"]
  containers:
    - name: nginx
      image: nginx:1.27
`,
  },
  {
    id: 'once',
    topic,
    title: 'A pod that runs to completion',
    watch: "The container exits with code 0, so the pod is Succeeded and isn't restarted.",
    yaml: `apiVersion: v1
kind: Pod
metadata:
  name: greeting
spec:
  restartPolicy: Never
  containers:
    - name: hello
      image: hello-world
`,
  },
  {
    id: 'namespace',
    topic,
    title: 'Namespace: create and delete one',
    watch:
      'Click “namespace/team-a created” and delete it. It stays Terminating until everything in it is gone.',
    yaml: documents(
      `apiVersion: v1
kind: Namespace
metadata:
  name: team-a
`,
      deployment({ name: 'web', namespace: 'team-a', replicas: 2, containers: NGINX }),
    ),
  },
  {
    id: 'scale',
    topic,
    title: 'Scale a Deployment up and down',
    watch: 'Change `replicas` to 6 and apply, then to 1. The Service keeps up with the pods.',
    yaml: documents(
      deployment({ name: 'crowd', replicas: 2, containers: NGINX }),
      service('crowd'),
    ),
  },
]
