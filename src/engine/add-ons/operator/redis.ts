// The custom resource `Redis`, and the objects that the operator derives from one.
import type { StatefulSet } from '../../api/generated/apps-v1'
import type { Condition } from '../../api/generated/meta-v1'
import { findCondition } from '../../api/machinery/conditions'
import { apiVersionOf, type KubeObject, type ResourceRef } from '../../api/object'

export interface Redis extends KubeObject {
  readonly spec?: { readonly replicas?: number; readonly version?: string }
  readonly status?: {
    readonly replicas?: number
    readonly readyReplicas?: number
    /** The pods' label selector, which the `scale` subresource passes on to autoscalers. */
    readonly selector?: string
    /** The host name of the pod that accepts writes. */
    readonly primary?: string
    readonly conditions?: readonly Condition[]
  }
}

export const REDISES: ResourceRef<Redis> = {
  group: 'cache.example.com',
  version: 'v1',
  resource: 'redises',
  kind: 'Redis',
  namespaced: true,
}

export const operatorName = 'redis-operator'
/** Selects the objects that the operator has created. */
export const managedBySelector = `app.kubernetes.io/managed-by=${operatorName}`

const port = 6379
const defaultVersion = '7'

const replicasOf = ({ spec }: Redis) => spec?.replicas ?? 1
const primaryOf = ({ metadata: { name } }: Redis) => `${name}-0.${name}`
const podLabels = ({ metadata }: Redis) => ({ app: metadata.name })

/** The metadata of an owned object. The owner reference makes the garbage collector delete it too. */
function ownedMetadata(redis: Redis) {
  const { name, namespace, uid } = redis.metadata
  const owner = { apiVersion: apiVersionOf(REDISES), kind: REDISES.kind, name, uid }
  return {
    name,
    namespace,
    labels: { ...podLabels(redis), 'app.kubernetes.io/managed-by': operatorName },
    ownerReferences: [{ ...owner, controller: true, blockOwnerDeletion: true }],
  }
}

/** The headless Service that gives each pod a stable host name. */
export function serviceFor(redis: Redis): object {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: ownedMetadata(redis),
    spec: {
      clusterIP: 'None',
      selector: podLabels(redis),
      ports: [{ name: 'redis', port, protocol: 'TCP' }],
    },
  }
}

/** The StatefulSet, whose first pod is the primary. All other pods replicate it. */
export function statefulSetFor(redis: Redis): object {
  const { name } = redis.metadata
  const script = `[ "$HOSTNAME" = ${name}-0 ] && exec redis-server
exec redis-server --replicaof ${primaryOf(redis)} ${port}`
  const container = {
    name: 'redis',
    image: `redis:${redis.spec?.version ?? defaultVersion}`,
    command: ['sh', '-c', script],
    ports: [{ name: 'redis', containerPort: port, protocol: 'TCP' }],
    readinessProbe: { tcpSocket: { port }, periodSeconds: 2 },
  }
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: ownedMetadata(redis),
    spec: {
      replicas: replicasOf(redis),
      serviceName: name,
      selector: { matchLabels: podLabels(redis) },
      template: { metadata: { labels: podLabels(redis) }, spec: { containers: [container] } },
    },
  }
}

/** The status that reports the StatefulSet's pods. `now` is in RFC 3339 format. */
export function statusFor(redis: Redis, set: StatefulSet, now: string): Redis['status'] {
  const { replicas = 0, readyReplicas = 0, updatedReplicas = 0 } = set.status ?? {}
  const desired = replicasOf(redis)
  const isReady =
    set.status?.observedGeneration === set.metadata.generation &&
    [replicas, readyReplicas, updatedReplicas].every((count) => count === desired)
  const status = isReady ? 'True' : 'False'
  const previous = findCondition(redis, 'Ready')
  const condition: Condition = {
    type: 'Ready',
    status,
    reason: isReady ? 'PodsReady' : 'Progressing',
    message: `${readyReplicas} of ${desired} pods are ready`,
    observedGeneration: redis.metadata.generation,
    lastTransitionTime: previous?.status === status ? previous.lastTransitionTime : now,
  }
  const selector = `app=${redis.metadata.name}`
  return { replicas, readyReplicas, selector, primary: primaryOf(redis), conditions: [condition] }
}
