// Objects as a real cluster's API returns them, for the tests of captions and stories.
import type { Event, Pod } from '../../api/generated/core-v1'
import { formatTime } from '../../api/machinery/time'
import type { KubeObject } from '../../api/object'
import { type Micros, seconds } from '../../sim/time'

/** Returns the time `second` seconds after a fixed moment, in microseconds since the Unix epoch. */
export const at = (second: number): Micros => seconds(1_800_000_000 + second)
export const stamp = (second: number): string => formatTime(at(second))

const apiVersions: { readonly [kind: string]: string } = {
  Deployment: 'apps/v1',
  ReplicaSet: 'apps/v1',
  Lease: 'coordination.k8s.io/v1',
}

interface Fields {
  readonly owner?: KubeObject
  /** The second of the creation. The default is 0. */
  readonly created?: number
  readonly metadata?: object
  readonly spec?: object
  readonly status?: object
}

let lastVersion = 0

/** Returns a new version of an object. Its UID is its name, and its namespace `shop` by default. */
export function objectOf(kind: string, name: string, fields: Fields = {}): KubeObject {
  const { owner, created = 0, metadata, ...content } = fields
  const ownerReferences = owner && [
    {
      apiVersion: owner.apiVersion ?? '',
      kind: owner.kind ?? '',
      name: owner.metadata.name,
      uid: owner.metadata.name,
      controller: true,
    },
  ]
  return {
    apiVersion: apiVersions[kind] ?? 'v1',
    kind,
    metadata: {
      name,
      namespace: kind === 'Node' ? undefined : 'shop',
      uid: name,
      resourceVersion: String(++lastVersion),
      creationTimestamp: stamp(created),
      ownerReferences,
      ...metadata,
    },
    ...content,
  }
}

const podSpec = { containers: [{ name: 'main', image: 'shop:1' }] }

export function podOf(name: string, fields: Fields = {}): Pod {
  const spec = { ...podSpec, nodeName: 'node-a', ...fields.spec }
  return objectOf('Pod', name, { status: {}, ...fields, spec }) as Pod
}

/** Returns a Deployment or ReplicaSet whose `replicas` pods are all available. */
export function workloadOf(
  kind: string,
  name: string,
  fields: Fields & { readonly replicas: number },
): KubeObject {
  const { replicas, ...rest } = fields
  const status = { replicas, availableReplicas: replicas, updatedReplicas: replicas }
  return objectOf(kind, name, { status, ...rest, spec: { replicas, template: { spec: podSpec } } })
}

export function eventOf(
  { kind, metadata }: KubeObject,
  second: number,
  fields: Partial<Event>,
): Event {
  const { name, namespace, uid } = metadata
  const involvedObject = { kind, name, namespace, uid }
  const event = { involvedObject, firstTimestamp: stamp(second), lastTimestamp: stamp(second) }
  return { ...objectOf('Event', `${name}.${second}`), ...event, ...fields } as Event
}
