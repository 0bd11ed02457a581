// The workloads of `cause-chains.ts`: one of each kind that rolls out, and one that only faults change.
import { apiVersionOf, type KubeObject, type ResourceRef } from '#engine/api/object'
import {
  CRONJOBS,
  DAEMONSETS,
  DEPLOYMENTS,
  JOBS,
  REPLICATIONCONTROLLERS,
  STATEFULSETS,
} from '#engine/api/resources'

interface Workload {
  readonly ref: ResourceRef
  readonly name: string
  readonly object: KubeObject
}

/** Pods tolerate a lost node for only 5 s, so that evictions fit into a short run. */
const tolerations = ['not-ready', 'unreachable'].map((condition) => ({
  key: `node.kubernetes.io/${condition}`,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: 5,
}))

function template(app: string, sleepSeconds?: number): object {
  const program =
    sleepSeconds === undefined
      ? { image: 'nginx:1.27' }
      : { image: 'busybox:1.36', command: ['sleep', String(sleepSeconds)] }
  return {
    metadata: { labels: { app } },
    spec: {
      containers: [{ name: 'main', ...program, resources: { requests: { cpu: '100m' } } }],
      terminationGracePeriodSeconds: 2,
      tolerations,
      ...(sleepSeconds !== undefined && { restartPolicy: 'Never' }),
    },
  }
}

function workload(ref: ResourceRef, name: string, spec: object): Workload {
  const object = { apiVersion: apiVersionOf(ref), kind: ref.kind, metadata: { name }, spec }
  return { ref, name, object }
}

const server = (ref: ResourceRef, name: string, spec: object = {}): Workload =>
  workload(ref, name, {
    selector: { matchLabels: { app: name } },
    template: template(name),
    ...spec,
  })

export const rollingWorkloads: readonly Workload[] = [
  server(DEPLOYMENTS, 'web', { replicas: 3 }),
  server(DEPLOYMENTS, 'shop', { replicas: 2, strategy: { type: 'Recreate' } }),
  server(STATEFULSETS, 'db', { replicas: 2 }),
  server(DAEMONSETS, 'agent'),
]

const steady: readonly Workload[] = [
  server(DEPLOYMENTS, 'steady-web', { replicas: 4 }),
  server(STATEFULSETS, 'steady-db', { replicas: 2 }),
  server(DAEMONSETS, 'steady-daemon'),
  server(REPLICATIONCONTROLLERS, 'steady-legacy', {
    replicas: 2,
    selector: { app: 'steady-legacy' },
  }),
  workload(JOBS, 'steady-job', {
    parallelism: 2,
    backoffLimit: 100,
    template: template('steady-job', 3600),
  }),
]

/** The names of the workloads whose pods are created only at first, or to replace a lost pod. */
export const steadyWorkloads: ReadonlySet<string> = new Set(steady.map(({ name }) => name))

export const workloads: readonly Workload[] = [
  ...rollingWorkloads,
  ...steady,
  workload(JOBS, 'batch', {
    completions: 4,
    completionMode: 'Indexed',
    template: template('batch', 20),
  }),
  workload(CRONJOBS, 'report', {
    schedule: '*/2 * * * *',
    jobTemplate: { spec: { template: template('report', 1) } },
  }),
]

export const priorityClass = {
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name: 'urgent' },
  value: 1000,
}

/** Builds a pod that fits on `node` only if the scheduler preempts most of its pods. */
export function preemptor(name: string, node: string): object {
  const container = { name: 'main', image: 'nginx:1.27', resources: { requests: { cpu: '1600m' } } }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: {
      priorityClassName: priorityClass.metadata.name,
      nodeSelector: { 'kubernetes.io/hostname': node },
      containers: [container],
    },
  }
}
