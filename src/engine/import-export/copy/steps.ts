// The order of a copy's steps.
import type { Deployment } from '../../api/generated/apps-v1'
import type { Pod } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import type { ApiRequest } from '../../client/request'
import type { LabCommand } from '../../lab/commands/commands'
import { inApplyOrder } from '../manifests/apply-order'
import { without } from '../manifests/fields'
import { groupKindOf, groupOf } from '../manifests/group-kind'
import type { CopyStep } from './plan'
import { allContainersOf } from './pod-spec'
import { type CopiedSnapshot, definitionKind } from './snapshot'
import { controllerKinds, isPod } from './workloads'

export interface CopyContents {
  /** The commands and requests that precede all objects. */
  readonly setup: readonly CopyStep[]
  readonly objects: readonly KubeObject[]
  /** The controllers that create their own pods, after the others have adopted theirs. */
  readonly lateControllers: readonly KubeObject[]
  readonly down: ReadonlySet<string>
  /** The pods that are Terminating on the machines that are down. */
  readonly terminating: readonly KubeObject[]
}

const enforceLabel = 'pod-security.kubernetes.io/enforce'
/** The time for controllers to react to a step: to establish a CRD or bind a claim, for example. */
const reactionTime = '2s'
/** The time for pods to start on a machine before it is powered off. */
const startTime = '20s'
/** Longer than the node lifecycle controller's `--node-monitor-grace-period` of 50 s. */
const notReadyTime = '60s'
/** The controller manager's `--kube-api-qps`, which limits how fast pods are adopted. */
const adoptionsPerSecond = 20
const stallTimeoutSecondsMin = 60
const probeSecondsMax = 1_800

const advance = (by: string): CopyStep => ({
  type: 'commands',
  commands: [{ type: 'advance', by }],
})

type Stage = 'first' | 'config' | 'bound' | 'guards' | 'controllers' | 'last'

function stageOf(object: KubeObject): Stage {
  const kind = groupKindOf(object)
  if (kind === 'Namespace' || kind === definitionKind || kind === 'ServiceAccount') {
    return 'first'
  }
  if (kind === 'ResourceQuota' || kind === 'LimitRange') return 'guards'
  if (isPod(object)) return object.spec.nodeName ? 'bound' : 'controllers'
  if (controllerKinds.includes(kind)) return 'controllers'
  // The webhook of ingress-nginx refuses Ingresses until its pod has started.
  if (kind === 'Ingress.networking.k8s.io') return 'last'
  return groupOf(object) === 'batch' || groupOf(object) === 'autoscaling' ? 'last' : 'config'
}

/**
 * Orders the steps. Pods precede their controllers, which would otherwise create others. Quotas,
 * LimitRanges and Pod Security levels follow the pods, which may be older than they are, and
 * precede the controllers, whose missing replicas they may be refusing.
 */
export function orderSteps(contents: CopyContents, snapshot: CopiedSnapshot): readonly CopyStep[] {
  const { setup, objects, lateControllers } = contents
  const inStage = (stage: Stage) => objects.filter((object) => stageOf(object) === stage)
  const create = (list: readonly KubeObject[]) => createSteps(list, snapshot)
  const lateNamespaces = new Set(lateControllers.map(({ metadata }) => metadata.namespace))
  const guards = (isLate: boolean): readonly CopyStep[] => {
    const isDue = (namespace: string | undefined) => lateNamespaces.has(namespace) === isLate
    const namespaces = inStage('first').filter(({ kind }) => kind === 'Namespace')
    const requests = namespaces.filter(({ metadata }) => isDue(metadata.name)).flatMap(enforceLevel)
    const limits = inStage('guards').filter(({ metadata }) => isDue(metadata.namespace))
    return [...create(limits), { type: 'requests', requests }]
  }
  const wait: CopyStep = { type: 'await', stallTimeoutSeconds: stallTimeoutOf(contents) }
  const controllers = inStage('controllers')
  return [
    ...setup,
    ...create(inStage('first').map(withoutLevel)),
    ...create(inStage('config')),
    ...create(inStage('bound')),
    ...powerOffSteps(contents, snapshot),
    ...create(controllers.filter(isPod)),
    ...guards(false),
    ...create(controllers.filter((object) => !isPod(object))),
    wait,
    ...(lateControllers.length > 0
      ? [
          ...create(lateControllers.map(unpaused)),
          wait,
          pause(lateControllers, snapshot),
          ...guards(true),
        ]
      : []),
    ...create(inStage('last')),
  ]
}

/** One step for each kind, because a kind may depend on earlier ones. */
function createSteps(
  objects: readonly KubeObject[],
  snapshot: CopiedSnapshot,
): readonly CopyStep[] {
  const byKind = new Map<string, KubeObject[]>()
  for (const object of inApplyOrder(objects)) {
    const sameKind = byKind.get(groupKindOf(object)) ?? []
    sameKind.push(object)
    byKind.set(groupKindOf(object), sameKind)
  }
  const steps = [...byKind.values()].flatMap((list): CopyStep[] => {
    const creations = list.map((object) => ({ path: snapshot.collectionOf(object), object }))
    const step: CopyStep = { type: 'create', creations }
    // A Deployment that doesn't find its ReplicaSets in the cache creates another.
    return list[0]?.kind === 'ReplicaSet' ? [step, advance(reactionTime)] : [step]
  })
  return steps.length > 0 ? [...steps, advance(reactionTime)] : []
}

const isPaused = (object: KubeObject): boolean => (object as Deployment).spec.paused === true

/** A paused Deployment creates no ReplicaSet, so one that has none is paused after its rollout. */
function unpaused(object: KubeObject): KubeObject {
  const deployment = object as Deployment
  const running: Deployment = { ...deployment, spec: { ...deployment.spec, paused: false } }
  return isPaused(object) ? running : object
}

function pause(controllers: readonly KubeObject[], snapshot: CopiedSnapshot): CopyStep {
  const requests = controllers
    .filter(isPaused)
    .map((object) => mergePatch(snapshot.collectionOf(object), object, { spec: { paused: true } }))
  return { type: 'requests', requests }
}

export const mergePatch = (collection: string, object: KubeObject, body: object): ApiRequest => ({
  method: 'PATCH',
  path: `${collection}/${object.metadata.name}`,
  contentType: 'application/merge-patch+json',
  body,
})

function withoutLevel(object: KubeObject): KubeObject {
  const { labels, ...metadata } = object.metadata
  if (object.kind !== 'Namespace' || !labels?.[enforceLabel]) return object
  const rest = without(labels, (key) => key === enforceLabel) as typeof labels | undefined
  return { ...object, metadata: { ...metadata, labels: rest ?? {} } }
}

function enforceLevel(namespace: KubeObject): ApiRequest | readonly [] {
  const level = namespace.metadata.labels?.[enforceLabel]
  const patch = { metadata: { labels: { [enforceLabel]: level } } }
  return level ? mergePatch('/api/v1/namespaces', namespace, patch) : []
}

function powerOffSteps({ down, terminating }: CopyContents, snapshot: CopiedSnapshot): CopyStep[] {
  if (down.size === 0) return []
  const commands = [...down].map((machine): LabCommand => ({ type: 'powerOff', machine }))
  const requests = terminating.map((pod): ApiRequest => {
    return { method: 'DELETE', path: `${snapshot.collectionOf(pod)}/${pod.metadata.name}` }
  })
  return [
    advance(startTime),
    { type: 'commands', commands },
    advance(notReadyTime),
    { type: 'requests', requests },
  ]
}

/** The longest time for which the ready replicas may not change although pods are starting. */
function stallTimeoutOf({ objects, lateControllers }: CopyContents): number {
  const specs = [...objects, ...lateControllers].flatMap((object) => {
    if (isPod(object)) return object.spec
    if (!controllerKinds.includes(groupKindOf(object))) return []
    return (object as unknown as { spec: { template: Pod } }).spec.template.spec
  })
  const probeSeconds = specs
    .flatMap(allContainersOf)
    .flatMap(({ startupProbe, readinessProbe }) => [startupProbe ?? {}, readinessProbe ?? {}])
    .map(({ initialDelaySeconds = 0, periodSeconds = 10, successThreshold = 1 }) => {
      return initialDelaySeconds + periodSeconds * successThreshold
    })
    .reduce((a, b) => Math.max(a, b), 0)
  const adoptionSeconds = Math.ceil(specs.length / adoptionsPerSecond)
  return stallTimeoutSecondsMin + adoptionSeconds + Math.min(probeSecondsMax, 2 * probeSeconds)
}
