// Maps a manifest's fields to the pictures that show what they do, such as `spec.replicas` to the controller's
// close-up. The manifest editor, a lesson's `line` and the causes of the diagnosis all use this table.

import type { PodSpec, Volume } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import type { FieldPath } from '../../lab/diagnosis/diagnosis'
import type { CloseUpParts, PicturePart, WiresPart } from '../../lab/lessons/mark'
import { fieldOf } from '../../std/plain-object'
import { typeOf } from './object-type'
import { templateOf } from './pod-template'

interface Parts extends CloseUpParts {
  readonly wires: WiresPart
  readonly permissions: 'rules' | 'roleRef' | 'subjects'
}

/** A part to highlight in a close-up, in the App view's lines for a routing or policy rule, or in RBAC permissions. */
export type FieldPicture<Kind extends keyof Parts = keyof Parts> = {
  [kind in Kind]: { readonly kind: kind; readonly mark: PicturePart<Parts[kind]> }
}[Kind]

/**
 * Maps a field, and all fields below it, to a part of a picture. In `path`, `a|b` matches either key, and `*` matches
 * any key or index, which becomes `PicturePart.item`. In each table, the first row that matches is used.
 */
type Row<Kind extends keyof Parts = keyof Parts> = {
  [kind in Kind]: readonly [path: string, kind: kind, part: Parts[kind]]
}[Kind]

/** Returns a row for each of `parts`, for fields that are named like their part. The name replaces `@` in `path`. */
function fields<Kind extends keyof Parts>(
  path: string,
  kind: Kind,
  parts: readonly Parts[Kind][],
): readonly Row<Kind>[] {
  return parts.map((part): Row<Kind> => [path.replace('@', part), kind, part])
}

/** The rows for a container's fields. For mounts of claims, ConfigMaps and Secrets, see `volumePicture`. */
const containerRows: readonly Row[] = [
  ['image|imagePullPolicy', 'pod', 'image'],
  ['command|args', 'pod', 'command'],
  ...fields('@', 'pod', ['startupProbe', 'livenessProbe', 'readinessProbe']),
  ...fields('@', 'pod', ['lifecycle', 'restartPolicy']),
  ['resources.limits', 'pod', 'limits'],
  ['resources.requests.*', 'scheduler', 'requests'],
  ['resources.requests', 'scheduler', 'requests'],
  ['ports.*', 'service', 'containerPort'],
  ['ports', 'service', 'containerPort'],
  ...fields('@.*', 'configuration', ['env', 'envFrom']),
  ...fields('@', 'configuration', ['env', 'envFrom']),
  ['volumeMounts.*', 'pod', 'volume'],
]

const podRows: readonly Row[] = [
  ...fields('@', 'pod', ['initContainers', 'restartPolicy']),
  ['terminationGracePeriodSeconds', 'pod', 'lifecycle'],
  ...fields('@', 'scheduler', ['nodeSelector', 'affinity', 'tolerations']),
  ...fields('@', 'scheduler', ['topologySpreadConstraints', 'priorityClassName']),
  ['volumes.*', 'pod', 'volume'],
]

const jobFields = ['completions', 'parallelism', 'backoffLimit'] as const
const replicas: Row = ['spec.replicas', 'controller', 'replicas']
const selector: Row = ['spec.selector', 'labels', 'selector']
const updateStrategy: Row = ['spec.updateStrategy', 'controller', 'updateStrategy']
const dataRows: readonly Row[] = [
  ['data|stringData|binaryData.*', 'configuration', 'data'],
  ['data|stringData|binaryData', 'configuration', 'data'],
  ['immutable', 'configuration', 'immutable'],
]
const routeRows: readonly Row[] = [
  ['spec.rules.*', 'wires', 'rules'],
  ['spec.rules', 'wires', 'rules'],
]
const peerRows = fields('spec.ingress|egress.*.@.*.podSelector', 'labels', ['from', 'to'])
const roleRows: readonly Row[] = [['rules', 'permissions', 'rules']]
const bindingRows = fields('@', 'permissions', ['roleRef', 'subjects'])

const rowsByKind = new Map(
  Object.entries<readonly Row[]>({
    Deployment: [replicas, selector, ['spec.strategy', 'controller', 'strategy']],
    ReplicaSet: [replicas, selector],
    ReplicationController: [replicas, selector],
    StatefulSet: [
      replicas,
      selector,
      updateStrategy,
      ['spec.volumeClaimTemplates.*', 'claim', 'volumeClaimTemplates'],
      ...fields('spec.@', 'claim', [
        'volumeClaimTemplates',
        'persistentVolumeClaimRetentionPolicy',
      ]),
    ],
    DaemonSet: [selector, updateStrategy],
    Job: [selector, ...fields('spec.@', 'controller', jobFields)],
    CronJob: [
      ...fields('spec.@', 'controller', ['schedule', 'suspend', 'concurrencyPolicy']),
      ...fields('spec.@', 'controller', ['successfulJobsHistoryLimit', 'failedJobsHistoryLimit']),
      ...fields('spec.jobTemplate.spec.@', 'controller', jobFields),
    ],
    HorizontalPodAutoscaler: [
      ...fields('spec.@', 'controller', ['minReplicas', 'maxReplicas', 'metrics']),
      ['spec.targetCPUUtilizationPercentage', 'controller', 'metrics'],
    ],
    PodDisruptionBudget: [
      selector,
      ...fields('spec.@', 'controller', ['minAvailable', 'maxUnavailable']),
    ],
    Service: [
      selector,
      ...fields('spec.ports.*.@', 'service', ['port', 'targetPort', 'nodePort']),
      ['spec.ports.*', 'service', 'ports'],
      ...fields('spec.@', 'service', ['type', 'clusterIP', 'externalName', 'ports']),
    ],
    ConfigMap: dataRows,
    Secret: dataRows,
    PersistentVolumeClaim: [
      ...fields('spec.@', 'claim', ['resources', 'accessModes']),
      ...fields('spec.@', 'claim', ['storageClassName', 'volumeName']),
    ],
    PersistentVolume: [
      ...fields('spec.@', 'claim', ['capacity', 'accessModes']),
      ['spec.persistentVolumeReclaimPolicy', 'claim', 'persistentVolumeReclaimPolicy'],
    ],
    Ingress: [
      ['spec.rules.*.http.paths.*', 'wires', 'paths'],
      ...routeRows,
      ['spec.defaultBackend', 'wires', 'defaultBackend'],
    ],
    HTTPRoute: routeRows,
    GRPCRoute: routeRows,
    NetworkPolicy: [
      ['spec.podSelector', 'labels', 'selector'],
      ...fields('spec.@.*', 'wires', ['ingress', 'egress']),
      ...fields('spec.@', 'wires', ['ingress', 'egress', 'policyTypes']),
    ],
    Role: roleRows,
    ClusterRole: roleRows,
    RoleBinding: bindingRows,
    ClusterRoleBinding: bindingRows,
  }),
)

/** A lesson's file can have a list of the wrong type, on purpose. */
const listOf = <T>(list: readonly T[] | undefined): readonly (T | undefined)[] =>
  Array.isArray(list) ? list : []

const childOf = (parent: unknown, key: string | number): unknown =>
  Array.isArray(parent) ? parent[Number(key)] : fieldOf(parent, `${key}`)

/** Identifies a list item by its name or port if possible, so that reordering the list highlights the same item. */
function itemOf(list: string, key: string | number, value: unknown): string {
  if (typeof key === 'string') return key
  if (list === 'ports') {
    const number = fieldOf(value, 'containerPort') ?? fieldOf(value, 'port') ?? key
    const protocol = fieldOf(value, 'protocol') ?? 'TCP'
    return protocol === 'TCP' ? `${number}` : `${number}/${protocol}`
  }
  const name = fieldOf(value, 'name') ?? fieldOf(fieldOf(value, 'metadata'), 'name')
  return String(list === 'rules' ? key : (name ?? key))
}

/** `path` is relative to `root`. Undefined if no row matches. */
function match<Kind extends keyof Parts>(
  rows: readonly Row<Kind>[],
  root: unknown,
  path: FieldPath,
): FieldPicture<Kind> | undefined {
  for (const [pattern, kind, part] of rows) {
    const steps = pattern.split('.')
    const matches = (step: string, at: number) =>
      at < path.length && (step === '*' || step.split('|').includes(`${path[at]}`))
    if (!steps.every(matches)) continue
    const items = steps.flatMap((step, at) => {
      if (step !== '*') return []
      return itemOf(`${path[at - 1]}`, path[at]!, path.slice(0, at + 1).reduce(childOf, root))
    })
    return { kind, mark: items[0] ? { part, item: items.join('.') } : { part } }
  }
  return undefined
}

/** A StatefulSet's mount can name a claim template, which has no entry in `volumes`. */
function volumePicture(
  workload: KubeObject,
  spec: PodSpec,
  mark: PicturePart,
): FieldPicture | undefined {
  const volume: Volume | undefined = listOf(spec.volumes).find((one) => one?.name === mark.item)
  const own = { ...mark, part: 'volume' } as const
  if (!volume) return workload.kind === 'StatefulSet' ? { kind: 'claim', mark: own } : undefined
  if (volume.persistentVolumeClaim ?? volume.ephemeral) return { kind: 'claim', mark: own }
  const hasKeys = listOf(volume.projected?.sources).some((one) => one?.configMap ?? one?.secret)
  return { kind: volume.configMap || volume.secret || hasKeys ? 'configuration' : 'pod', mark: own }
}

function withMark<Picture extends FieldPicture>(
  picture: Picture,
  more: Omit<PicturePart, 'part'>,
): Picture {
  return { ...picture, mark: { ...picture.mark, ...more } }
}

/** `path` is relative to a pod's spec. */
function podPicture(
  workload: KubeObject,
  spec: PodSpec,
  path: FieldPath,
): FieldPicture | undefined {
  const [list, index, ...inContainer] = path
  const isList = list === 'containers' || list === 'initContainers'
  const container = isList && typeof index === 'number' ? spec[list]?.[index] : undefined
  const found =
    (container && match<keyof Parts>(containerRows, container, inContainer)) ??
    match<keyof Parts>(podRows, spec, path)
  if (!found) return undefined
  const picture = container ? withMark(found, { container: container.name }) : found
  if (picture.mark.part !== 'volume') return picture
  const mountPath = fieldOf(
    inContainer.slice(0, 2).reduce<unknown>(childOf, container),
    'mountPath',
  )
  const mount = typeof mountPath === 'string' && { mountPath: mountPath.replace(/\/+$/, '') }
  return volumePicture(workload, spec, { ...picture.mark, ...mount })
}

/** Undefined for a policy's peer with a `namespaceSelector`, because the close-up of labels shows one namespace. */
function peerPicture(policy: KubeObject, path: FieldPath): FieldPicture | undefined {
  const picture = match(peerRows, policy, path)
  const peer =
    picture && path.slice(0, path.indexOf('podSelector')).reduce<unknown>(childOf, policy)
  return fieldOf(peer, 'namespaceSelector') ? undefined : picture
}

/** Returns the picture of a field, or of its nearest parent that has one. Undefined if none has. */
export function pictureOf(object: KubeObject, path: FieldPath): FieldPicture | undefined {
  const template = templateOf(object)
  const isInTemplate = (...keys: FieldPath) =>
    template && [...template.path, ...keys].every((key, at) => key === path[at])
  if (isInTemplate('metadata', 'labels')) return { kind: 'labels', mark: { part: 'labels' } }
  if (template?.spec && isInTemplate('spec'))
    return podPicture(object, template.spec, path.slice(template.path.length + 1))
  const type = typeOf(object)
  const peer = type === 'NetworkPolicy' ? peerPicture(object, path) : undefined
  return peer ?? match<keyof Parts>(rowsByKind.get(type) ?? [], object, path)
}
