// Finds the fields whose value must match another field. These are an object's references to other objects, and links
// that the object graph doesn't draw, such as from a volume mount to its volume.
import type { Deployment, StatefulSet } from '../../api/generated/apps-v1'
import type { Service } from '../../api/generated/core-v1'
import type { LabelSelector } from '../../api/generated/meta-v1'
import type { NetworkPolicy } from '../../api/generated/networking-v1'
import { type Labels, matchesLabels, selectorRequirements } from '../../api/machinery/selectors'
import type { KubeObject } from '../../api/object'
import type { FieldPath } from '../../lab/diagnosis/diagnosis'
import { typeOf } from './object-type'
import { partFields, valueAt } from './parts'
import { containersAt, predictLabels, templateOf, WORKLOAD_TYPES } from './pod-template'
import { itemsAt, type NameReference, type SelectorReference } from './reference'
import { referencesOf } from './references'

export interface LinkedField {
  readonly object: KubeObject
  readonly path: FieldPath
  /** What has to agree: the field's value, its key, or both, as in a label. */
  readonly part: 'value' | 'key' | 'pair'
}

export interface Agreement {
  readonly field: LinkedField
  /** The fields that `field` could refer to. If `field` is a map of labels, the labels that it could contain. */
  readonly choices: readonly LinkedField[]
  /** The entries of `choices` that `field` refers to with its current value. */
  readonly matches: readonly LinkedField[]
  /** True if the choices refer to `field`, as mounts do to a volume. `field` is then valid even if none matches. */
  readonly isTarget?: true
}

/** Returns the objects of a type in a namespace, which is empty for a cluster-scoped type. */
type ListObjects = (type: string, namespace: string) => readonly KubeObject[]

type Agreements = Iterable<Agreement>

/** Returns a field's key if only that has to agree, and else its value. */
export const wordOf = ({ object, path, part }: LinkedField): unknown =>
  part === 'key' ? path.at(-1) : valueAt(object, path)

const fieldAt = (object: KubeObject, ...path: FieldPath): LinkedField => ({
  object,
  path,
  part: 'value',
})

function agreement(
  field: LinkedField,
  choices: readonly LinkedField[],
  eligible = choices,
): Agreement {
  const word = wordOf(field)
  return { field, choices, matches: word ? eligible.filter((one) => wordOf(one) === word) : [] }
}

export function* agreementsOf(object: KubeObject, list: ListObjects): Agreements {
  const { namespace = '' } = object.metadata
  for (const reference of [...referencesOf(object), ...undrawnReferences(object)]) {
    if (!('selector' in reference)) {
      const candidates = list(reference.type, reference.namespace ?? namespace)
      yield* nameAgreements(object, reference, candidates)
      continue
    }
    const workloads = WORKLOAD_TYPES.flatMap((type) => list(type, namespace))
    yield* selectorAgreements(object, reference.path, workloads)
    if (reference.relation === 'selects')
      yield* targetPortAgreements(object as Service, selectedBy(reference.selector, workloads))
  }
  yield* workloadAgreements(object)
}

type Name = Pick<NameReference, 'type' | 'namespace' | 'name' | 'path' | 'parts'>
type Selector = Pick<SelectorReference, 'relation' | 'selector' | 'path'>

const CLASS_FIELDS = new Map([
  ['Ingress', ['IngressClass', 'ingressClassName'] as const],
  ['Gateway', ['GatewayClass', 'gatewayClassName'] as const],
  ['PersistentVolume', ['StorageClass', 'storageClassName'] as const],
])

function* undrawnReferences(object: KubeObject): Iterable<Name | Selector> {
  const named = (type: string, path: FieldPath, namespace?: string): Name => {
    return { type, namespace, path, name: valueAt(object, path) as string | undefined }
  }
  const type = typeOf(object)
  yield named('Namespace', ['metadata', 'namespace'], '')
  const [classType, classField] = CLASS_FIELDS.get(type) ?? []
  if (classType && classField) yield named(classType, ['spec', classField], '')
  const template = templateOf(object)
  if (template) yield named('PriorityClass', [...template.path, 'spec', 'priorityClassName'], '')
  if (type === 'StatefulSet') yield named('Service', ['spec', 'serviceName'])
  for (const at of claimTemplatePaths(object))
    yield named('StorageClass', [...at, 'spec', 'storageClassName'], '')
  if (type === 'NetworkPolicy') yield* peerSelectors(object as NetworkPolicy)
}

/** Yields the selectors of a policy's peers in its own namespace. */
function* peerSelectors({ spec }: NetworkPolicy): Iterable<Selector> {
  const peers = [
    ...itemsAt(spec?.ingress, 'spec', 'ingress').map(([{ from }, at]) =>
      itemsAt(from, ...at, 'from'),
    ),
    ...itemsAt(spec?.egress, 'spec', 'egress').map(([{ to }, at]) => itemsAt(to, ...at, 'to')),
  ]
  for (const [{ podSelector: selector, namespaceSelector }, at] of peers.flat()) {
    if (selector && !namespaceSelector)
      yield { relation: 'isolates', selector, path: [...at, 'podSelector'] }
  }
}

function claimTemplatePaths(object: KubeObject): readonly FieldPath[] {
  const claims = (object as StatefulSet).spec?.volumeClaimTemplates
  return itemsAt(claims, 'spec', 'volumeClaimTemplates').map(([, path]) => path)
}

function* nameAgreements(
  object: KubeObject,
  { name, path, parts = [] }: Name,
  candidates: readonly KubeObject[],
): Agreements {
  const names = candidates.map((one) => fieldAt(one, 'metadata', 'name'))
  yield agreement(fieldAt(object, ...path), names)
  // The user may type the key before the object's name. Without a name, the keys of all candidates are choices.
  const targets = candidates.filter(({ metadata }) => !name || metadata.name === name)
  for (const { noun, value, path: at } of parts) {
    const part = noun === 'key' ? 'key' : 'value'
    const choices = targets
      .flatMap((target) =>
        partFields(target, noun).map((path): LinkedField => ({ object: target, path, part })),
      )
      .filter((choice) => typeof wordOf(choice) === typeof value)
    yield agreement(fieldAt(object, ...at), choices, name ? choices : [])
  }
}

function selectedBy(
  selector: LabelSelector,
  workloads: readonly KubeObject[],
): readonly KubeObject[] {
  const requirements = selectorRequirements(selector)
  if (!requirements) return []
  return workloads.filter((one) =>
    predictLabels(one).some((labels) => matchesLabels(requirements, labels)),
  )
}

function labelsAt(object: KubeObject, map: FieldPath): readonly LinkedField[] {
  const keys = Object.keys(valueAt(object, map) ?? {})
  return keys.map((key) => ({ object, path: [...map, key], part: 'pair' }))
}

const podLabelsPath = (workload: KubeObject): FieldPath => [
  ...(templateOf(workload)?.path ?? []),
  'metadata',
  'labels',
]

const withKey = (labels: readonly LinkedField[], key: unknown) =>
  labels.filter(({ path }) => path.at(-1) === key)

/** Whether an object's selector is a map of labels, without `matchLabels`. */
const hasPlainSelector = (object: KubeObject) =>
  ['Service', 'ReplicationController'].includes(typeOf(object))

const matchLabelsPath = (object: KubeObject, selector: FieldPath): FieldPath =>
  hasPlainSelector(object) ? selector : [...selector, 'matchLabels']

function* labelAgreements(
  map: LinkedField,
  choices: readonly LinkedField[],
  eligible: readonly LinkedField[],
): Agreements {
  yield { field: map, choices, matches: [] }
  for (const label of labelsAt(map.object, map.path)) {
    const key = label.path.at(-1)
    yield agreement(label, withKey(choices, key), withKey(eligible, key))
  }
}

/** Links a selector to pod labels. A label is among the `matches` only if the whole selector matches its pods. */
function* selectorAgreements(
  object: KubeObject,
  path: FieldPath,
  workloads: readonly KubeObject[],
): Agreements {
  const written = valueAt(object, path) ?? {}
  const selector: LabelSelector = hasPlainSelector(object)
    ? { matchLabels: written as Labels }
    : written
  const labelsOf = (workload: KubeObject) => labelsAt(workload, podLabelsPath(workload))
  const choices = workloads.flatMap(labelsOf)
  const selected = selectedBy(selector, workloads).flatMap(labelsOf)
  yield* labelAgreements(fieldAt(object, ...matchLabelsPath(object, path)), choices, selected)
  const keysOf = (labels: readonly LinkedField[]) =>
    labels.map((one): LinkedField => ({ ...one, part: 'key' }))
  for (const [{ key, values }, at] of itemsAt(
    selector.matchExpressions,
    ...path,
    'matchExpressions',
  )) {
    yield agreement(fieldAt(object, ...at, 'key'), keysOf(choices), keysOf(selected))
    for (const [, item] of itemsAt(values, ...at, 'values'))
      yield agreement(fieldAt(object, ...item), withKey(choices, key), withKey(selected, key))
  }
}

function* targetPortAgreements(service: Service, workloads: readonly KubeObject[]): Agreements {
  const ports = workloads.flatMap((one) => partFields(one, 'port').map((at) => fieldAt(one, ...at)))
  const protocolOf = ({ object, path }: LinkedField) =>
    valueAt(object, path.with(-1, 'protocol')) || 'TCP'
  for (const [{ targetPort }, at] of itemsAt(service.spec?.ports, 'spec', 'ports')) {
    // `targetPort` defaults to `port`, which is always a number.
    const field = fieldAt(service, ...at, targetPort ? 'targetPort' : 'port')
    const choices = ports.filter(
      (one) => protocolOf(one) === protocolOf(field) && (targetPort || one.path.at(-1) !== 'name'),
    )
    yield agreement(field, choices)
  }
}

const PROBES = ['startupProbe', 'livenessProbe', 'readinessProbe']
const PROBE_ACTIONS = ['httpGet', 'tcpSocket', 'grpc']

/** Yields the links within a workload: selector and pod labels, mounts and volumes (both ways), probes and ports. */
function* workloadAgreements(object: KubeObject): Agreements {
  const template = templateOf(object)
  if (!template) return
  if ((object as Deployment).spec?.selector) {
    yield* selectorAgreements(object, ['spec', 'selector'], [object])
    const wanted = labelsAt(object, matchLabelsPath(object, ['spec', 'selector']))
    for (const label of labelAgreements(fieldAt(object, ...podLabelsPath(object)), wanted, []))
      yield { ...label, isTarget: true }
  }
  const namesIn = (list: readonly unknown[] | undefined, ...path: FieldPath) =>
    itemsAt(list, ...path).map(([, at]) => fieldAt(object, ...at, 'name'))
  const volumes = [
    ...namesIn(template.spec?.volumes, ...template.path, 'spec', 'volumes'),
    ...claimTemplatePaths(object).map((at) => fieldAt(object, ...at, 'metadata', 'name')),
  ]
  const mounts = containersAt(object).flatMap(([{ volumeMounts, volumeDevices }, at]) => [
    ...namesIn(volumeMounts, ...at, 'volumeMounts'),
    ...namesIn(volumeDevices, ...at, 'volumeDevices'),
  ])
  for (const mount of mounts) yield agreement(mount, volumes)
  for (const volume of volumes) yield { ...agreement(volume, mounts, []), isTarget: true }
  for (const [container, at] of containersAt(object)) {
    const ports = itemsAt(container.ports, ...at, 'ports').flatMap(([, port]) => [
      fieldAt(object, ...port, 'name'),
      fieldAt(object, ...port, 'containerPort'),
    ])
    for (const probe of PROBES.filter((name) => name in container)) {
      for (const action of PROBE_ACTIONS)
        yield agreement(fieldAt(object, ...at, probe, action, 'port'), ports)
    }
  }
}
