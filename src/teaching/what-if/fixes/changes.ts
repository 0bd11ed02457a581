// What each change does to a workload's manifest, or to its live object.

import type { Deployment } from '#engine/api/generated/apps-v1'
import type { Container, PodSpec } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { dataDirectoryOf } from '#engine/lab/calls/data-directory'
import { formatList } from '#engine/lab/explanations/words'
import { groupBy } from '#engine/std/group-by'
import { withField } from '#engine/std/plain-object'
import type { FieldEdit } from '#manifest/additions/addition'
import { budget, claim, portCheck } from '#manifest/additions/builders'
import { append, plain } from '#manifest/additions/draft'
import { workloadOf } from '#manifest/additions/workload'
import { mountDisk } from '#manifest/additions/workload/disk'
import type { ManifestChange, ReportManifest, TestedWorkload } from '../report'

export interface Edits {
  readonly fields: readonly FieldEdit[]
  /** Objects to create beside the workload. */
  readonly objects?: readonly KubeObject[]
}

const preStopSeconds = 10
/** Kubernetes' default. A shorter grace period grows by the sleep, so that the program keeps its time. */
const graceSecondsDefault = 30
const tolerationSeconds = 30
const podPath = ['spec', 'template', 'spec']

/** Returns the container that listens on a port, as far as the manifest shows. */
export function containerAt({ containers }: PodSpec, port: number | undefined): Container {
  const declares = ({ ports = [] }: Container) => ports.some((one) => one.containerPort === port)
  return containers.find(declares) ?? (containers[0] as Container)
}

/** Returns the manifest that a change edits. */
export const targetOf = ({ kind }: ManifestChange, workload: TestedWorkload): ReportManifest =>
  (kind === 'min replicas' ? workload.autoscaler : workload.manifest) as ReportManifest

/** Makes a workload's changes. Returns each changed manifest, and the objects to create beside it. */
export function applyChanges(changes: readonly ManifestChange[], workload: TestedWorkload) {
  return [...groupBy(changes, (change) => targetOf(change, workload))].map(([manifest, own]) => {
    let after = manifest.object
    const added: KubeObject[] = []
    for (const change of own) {
      const { fields, objects = [] } = editsOf(change, after)
      for (const { path, value } of fields) after = withField(after, path, value) as KubeObject
      added.push(...objects)
    }
    return { manifest, after, added }
  })
}

const set = (path: FieldEdit['path'], value: unknown): Edits => ({ fields: [{ path, value }] })

const strategies = {
  recreate: { type: 'Recreate' },
  'no surge': { type: 'RollingUpdate', rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
  surge: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
}

/** `object` is the change's target. */
export function editsOf({ kind, value }: ManifestChange, object: KubeObject): Edits {
  if (kind === 'min replicas') return set(['spec', 'minReplicas'], value)
  const { selector, template } = (object as Deployment).spec
  const pod = template.spec as PodSpec
  const { name, namespace } = object.metadata
  const metadata = (own: string) => ({ name: own, ...(namespace && { namespace }) })
  const inContainer = (container: Container) => [
    ...podPath,
    'containers',
    pod.containers.indexOf(container),
  ]
  switch (kind) {
    case 'replicas':
      return set(['spec', 'replicas'], value)
    case 'recreate':
    case 'no surge':
    case 'surge':
      return set(['spec', 'strategy'], strategies[kind])
    case 'spread':
    case 'zone spread': {
      const constraint = {
        maxSkew: 1,
        topologyKey: kind === 'spread' ? 'kubernetes.io/hostname' : 'topology.kubernetes.io/zone',
        whenUnsatisfiable: 'ScheduleAnyway',
        labelSelector: selector,
        ...(object.kind === 'Deployment' && { matchLabelKeys: ['pod-template-hash'] }),
      }
      const path = [...podPath, 'topologySpreadConstraints']
      return { fields: append(path, pod.topologySpreadConstraints, constraint) }
    }
    case 'probe':
      return set([...inContainer(containerAt(pod, value)), 'readinessProbe'], {
        ...portCheck(value),
        periodSeconds: 2,
      })
    case 'pre-stop':
      return { fields: preStopEdits(pod, inContainer(containerAt(pod, value))) }
    case 'toleration': {
      const key = 'node.kubernetes.io/unreachable'
      const toleration = { key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds }
      return { fields: append([...podPath, 'tolerations'], pod.tolerations, toleration) }
    }
    case 'budget':
      return { fields: [], objects: [plain(budget(metadata(name), selector))] }
    case 'volume': {
      const added = metadata(`${name}-data`)
      const workload = dataDirectoryOf(pod) && workloadOf(object)
      const fields = workload ? mountDisk(workload, added.name).edits : []
      return plain({ fields, objects: [claim(added)] })
    }
  }
}

function preStopEdits(pod: PodSpec, container: FieldEdit['path']): readonly FieldEdit[] {
  const grace = pod.terminationGracePeriodSeconds ?? graceSecondsDefault
  const value = { sleep: { seconds: preStopSeconds } }
  const sleep = { path: [...container, 'lifecycle', 'preStop'], value }
  const path = [...podPath, 'terminationGracePeriodSeconds']
  return grace < graceSecondsDefault ? [sleep, { path, value: grace + preStopSeconds }] : [sleep]
}

function changeText({ kind, value }: ManifestChange): string {
  return {
    replicas: `${value} replicas`,
    'min replicas': `minReplicas: ${value}`,
    spread: 'spreading over workers',
    'zone spread': 'spreading over zones',
    probe: 'a readiness probe',
    'pre-stop': 'a preStop sleep',
    budget: 'a disruption budget',
    toleration: `a toleration of ${tolerationSeconds} s for an unreachable Node`,
    volume: 'a PersistentVolumeClaim for its data',
    recreate: 'the strategy Recreate',
    'no surge': 'a rollout with maxSurge: 0',
    surge: 'a rolling update with maxUnavailable: 0',
  }[kind]
}

/** Describes changes as a sentence without its period: `Give web 2 replicas and a readiness probe`. */
export const changesText = (changes: readonly ManifestChange[], { name }: TestedWorkload): string =>
  `Give ${name} ${formatList(changes.map(changeText))}`

/** Leaves out the changes that two fixes share. */
export const distinctChanges = (changes: readonly ManifestChange[]): readonly ManifestChange[] => [
  ...new Map(changes.map((one) => [`${one.workload} ${one.kind}`, one])).values(),
]
