import type { Example } from './example'
import { deployment, documents, NGINX, service } from './manifest-text'

const topic = 'Rollouts'

function trackDeployment(name: string, replicas: number, track: string, image: string): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}-${track}
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: ${name}
      track: ${track}
  template:
    metadata:
      labels:
        app: ${name}
        track: ${track}
    spec:
      containers:
        - name: nginx
          image: ${image}
          readinessProbe:
            httpGet:
              path: /
              port: 80
`
}

export const rollouts: readonly Example[] = [
  {
    id: 'rollout',
    topic,
    title: 'Rolling update: maxSurge and maxUnavailable',
    watch:
      'Change the image to `nginx:1.28` and apply. At least five of the six pods stay available.',
    yaml: documents(
      deployment({
        name: 'shop',
        replicas: 6,
        spec: `
strategy:
  type: RollingUpdate
  rollingUpdate:
    maxSurge: 1
    maxUnavailable: 1
`,
        containers: NGINX,
      }),
      service('shop'),
    ),
  },
  {
    id: 'bad-rollout',
    topic,
    title: 'Failed rollout and rollback',
    watch:
      'Change the tag to `no-such-tag` and apply. The old pods keep serving. Click the Deployment `careful` and roll back.',
    yaml: documents(
      deployment({
        name: 'careful',
        replicas: 3,
        spec: `
progressDeadlineSeconds: 60
strategy:
  rollingUpdate:
    maxSurge: 1
    maxUnavailable: 0
`,
        containers: NGINX,
      }),
      service('careful'),
    ),
  },
  {
    id: 'recreate',
    topic,
    title: 'Recreate: stop all old pods first',
    watch: 'Change the image to `nginx:1.28` and apply. For a moment, no pod is running.',
    yaml: deployment({
      name: 'single',
      replicas: 3,
      spec: `
strategy:
  type: Recreate
`,
      containers: NGINX,
    }),
  },
  {
    id: 'min-ready',
    topic,
    title: 'minReadySeconds: a slower, safer rollout',
    watch:
      'Change the image to `nginx:1.28`, apply and click Fast. A new pod must be ready for 15 s before an old one goes.',
    yaml: deployment({
      name: 'patient',
      replicas: 3,
      spec: 'minReadySeconds: 15',
      containers: NGINX,
    }),
  },
  {
    id: 'blue-green',
    topic,
    title: 'Blue-green deployment',
    watch:
      'The Service selects `blue`. Change its selector to `green` and apply. All requests switch at once.',
    yaml: documents(
      trackDeployment('stage', 3, 'blue', 'nginx:1.27'),
      trackDeployment('stage', 3, 'green', 'nginx:1.28'),
      `apiVersion: v1
kind: Service
metadata:
  name: stage
spec:
  selector:
    app: stage
    track: blue
  ports:
    - port: 80
`,
    ),
  },
  {
    id: 'canary',
    topic,
    title: 'Canary deployment',
    watch: 'Click the Service and send requests. About one in five goes to the canary.',
    yaml: documents(
      trackDeployment('mine', 4, 'stable', 'nginx:1.27'),
      trackDeployment('mine', 1, 'canary', 'nginx:1.28'),
      service('mine'),
    ),
  },
]
