// The healthy app of the diagnosis' checks. Its pod uses many fields, so that a diagnosis has many
// wrong ones to choose from.
import type { KubeObject } from '#engine/api/object'
import { objectsOf } from '../../scenario/manifest'

export const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'Pod'] as const
export type SwarmWorkloadKind = (typeof workloadKinds)[number]

const everyContainer = {
  env: [
    { name: 'MODE', valueFrom: { configMapKeyRef: { name: 'settings', key: 'mode' } } },
    { name: 'TOKEN', valueFrom: { secretKeyRef: { name: 'credentials', key: 'token' } } },
  ],
  envFrom: [{ configMapRef: { name: 'settings' } }, { secretRef: { name: 'credentials' } }],
  resources: { requests: { cpu: '10m' }, limits: { memory: '128Mi' } },
}

const podSpec = {
  serviceAccountName: 'app',
  initContainers: [{ name: 'init', image: 'busybox:1.36', command: ['true'], ...everyContainer }],
  containers: [
    {
      name: 'web',
      image: 'nginx:1.27',
      ports: [{ name: 'http', containerPort: 80 }],
      readinessProbe: { httpGet: { path: '/', port: 'http' } },
      volumeMounts: [
        { name: 'settings', mountPath: '/etc/settings' },
        { name: 'credentials', mountPath: '/etc/credentials' },
      ],
      ...everyContainer,
    },
    { name: 'cache', image: 'redis:7', ...everyContainer },
  ],
  volumes: [
    { name: 'settings', configMap: { name: 'settings', items: [{ key: 'mode', path: 'mode' }] } },
    { name: 'credentials', secret: { secretName: 'credentials' } },
  ],
}

export function workload(kind: SwarmWorkloadKind, name: string): KubeObject {
  const labels = { app: name }
  const template = { metadata: { labels }, spec: podSpec }
  const selected = { selector: { matchLabels: labels }, template }
  const [apiVersion, spec] = (
    {
      Deployment: ['apps/v1', { replicas: 1, ...selected }],
      StatefulSet: ['apps/v1', { replicas: 1, serviceName: name, ...selected }],
      DaemonSet: ['apps/v1', selected],
      Job: [
        'batch/v1',
        { template: { ...template, spec: { ...podSpec, restartPolicy: 'Never' } } },
      ],
      Pod: ['v1', podSpec],
    } as const
  )[kind]
  return { apiVersion, kind, metadata: { name, labels }, spec } as KubeObject
}

/** What every pod of `workload` refers to, and the Service of the workload `web`. */
export const baseObjects: readonly KubeObject[] = objectsOf(`
{ apiVersion: v1, kind: ServiceAccount, metadata: { name: app } }
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { mode: live } }
---
{ apiVersion: v1, kind: Secret, metadata: { name: credentials }, data: { token: YWJj } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ name: http, port: 80, targetPort: 80 }] }`)

export const claimSpec = {
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
}

/** The objects that only some mistakes need. */
export const optionalObjects: readonly KubeObject[] = objectsOf(`
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: ${JSON.stringify(claimSpec)}
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: budget }
spec: { hard: { requests.cpu: '1', limits.memory: 2Gi, pods: '5' } }
---
apiVersion: v1
kind: LimitRange
metadata: { name: bounds }
spec: { limits: [{ type: Container, min: { cpu: 5m }, max: { memory: 256Mi } }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  ingressClassName: nginx
  rules:
    - http:
        paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: web }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
  maxReplicas: 2
  metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 500 } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: caller, labels: { app: caller }, annotations: { kubarium.io/calls: 'web:80' } }
spec: { serviceAccountName: app, containers: [{ name: main, image: 'acme/caller:1' }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: in }
spec:
  podSelector: { matchLabels: { app: web } }
  ingress: [{ from: [{ podSelector: { matchLabels: { app: caller } } }], ports: [{ port: 80 }] }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: out }
spec:
  podSelector: { matchLabels: { app: caller } }
  policyTypes: [Egress]
  egress:
    - to: [{ podSelector: { matchLabels: { app: web } } }]
    - ports: [{ port: 53, protocol: UDP }]`)
