import type { Example } from './example'
import { deployment, documents, NGINX } from './manifest-text'

const topic = 'Scheduling'

const requests = (cpu: string) => `
- name: nginx
  image: nginx:1.27
  resources:
    requests:
      cpu: "${cpu}"
`

export const scheduling: readonly Example[] = [
  {
    id: 'requests',
    topic,
    title: 'Resource requests fill the nodes',
    watch: 'Each pod requests one CPU. The bars on the workers show requests, not actual use.',
    yaml: deployment({ name: 'filler', replicas: 6, containers: requests('1') }),
  },
  {
    id: 'too-big',
    topic,
    title: "Pending: a pod that doesn't fit on any node",
    watch: 'Click the pod. The scheduler lists why each node was ruled out.',
    yaml: deployment({ name: 'big', replicas: 1, containers: requests('64') }),
  },
  {
    id: 'node-selector',
    topic,
    title: 'nodeSelector: only nodes with a label',
    watch: 'The last document labels `worker-2` with `disktype=ssd`, so all three pods run there.',
    yaml: documents(
      deployment({
        name: 'picky',
        replicas: 3,
        containers: NGINX,
        pod: `
nodeSelector:
  disktype: ssd
`,
      }),
      `apiVersion: v1
kind: Node
metadata:
  name: worker-2
  labels:
    disktype: ssd
`,
    ),
  },
  {
    id: 'node-affinity',
    topic,
    title: 'Node affinity: required and preferred zones',
    watch:
      'Zones `a` and `b` are allowed and `b` is preferred, so the pods go to `b`. Zone `c` stays empty.',
    yaml: deployment({
      name: 'local',
      replicas: 4,
      containers: NGINX,
      pod: `
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
        - matchExpressions:
            - key: topology.kubernetes.io/zone
              operator: In
              values: [a, b]
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        preference:
          matchExpressions:
            - key: topology.kubernetes.io/zone
              operator: In
              values: [b]
`,
    }),
  },
  {
    id: 'pod-affinity',
    topic,
    title: 'Pod affinity: run next to the database',
    watch: 'The `cache` pods run on the same node as the database.',
    yaml: documents(
      deployment({
        name: 'database',
        replicas: 1,
        containers: `
- name: redis
  image: redis:7
`,
      }),
      deployment({
        name: 'cache',
        replicas: 2,
        containers: NGINX,
        pod: `
affinity:
  podAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels:
            app: database
        topologyKey: kubernetes.io/hostname
`,
      }),
    ),
  },
  {
    id: 'anti-affinity',
    topic,
    title: 'Pod anti-affinity: one pod per node',
    watch:
      'There are four pods for three workers, so one stays Pending. Add a worker to make room.',
    yaml: deployment({
      name: 'loner',
      replicas: 4,
      containers: NGINX,
      pod: `
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels:
            app: loner
        topologyKey: kubernetes.io/hostname
`,
    }),
  },
  {
    id: 'spread',
    topic,
    title: 'Topology spread: even across zones',
    watch: 'Each zone gets two of the six pods. `maxSkew: 1` allows a difference of one at most.',
    yaml: deployment({
      name: 'even',
      replicas: 6,
      containers: NGINX,
      pod: `
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: DoNotSchedule
    labelSelector:
      matchLabels:
        app: even
`,
    }),
  },
  {
    id: 'taint',
    topic,
    title: 'Taints and tolerations',
    watch: '`worker-3` has a taint. Only pods with a matching toleration can run there.',
    yaml: documents(
      `apiVersion: v1
kind: Node
metadata:
  name: worker-3
spec:
  taints:
    - key: dedicated
      value: research
      effect: NoSchedule
`,
      deployment({ name: 'ordinary', replicas: 4, containers: NGINX }),
      deployment({
        name: 'research',
        replicas: 2,
        containers: NGINX,
        pod: `
nodeSelector:
  kubernetes.io/hostname: worker-3
tolerations:
  - key: dedicated
    operator: Equal
    value: research
    effect: NoSchedule
`,
      }),
    ),
  },
  {
    id: 'priority',
    topic,
    title: 'Priority and preemption',
    watch:
      'Low-priority pods fill every worker. Change `replicas` of `urgent` to 1 and apply. A small pod is evicted to make room.',
    yaml: documents(
      `apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: urgent
value: 1000
description: May take the place of others.
`,
      deployment({ name: 'small', replicas: 9, containers: requests('1200m') }),
      deployment({
        name: 'urgent',
        replicas: 0,
        pod: 'priorityClassName: urgent',
        containers: requests('1500m'),
      }),
    ),
  },
  {
    id: 'gate',
    topic,
    title: 'Scheduling gates: hold a pod back',
    watch: 'The scheduler skips this pod. Remove the two `schedulingGates` lines and apply.',
    yaml: `apiVersion: v1
kind: Pod
metadata:
  name: gated
spec:
  schedulingGates:
    - name: example.com/quota-approved
  containers:
    - name: nginx
      image: nginx:1.27
`,
  },
]
