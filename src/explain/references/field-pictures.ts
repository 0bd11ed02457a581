// The table from a manifest's fields to the pictures that show what they do. The editor's signs, a
// lesson's `line` and the causes of the diagnosis all read it.

import type { PodSpec, Volume } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import type { FieldPath } from '../../lab/diagnosis/diagnosis'
import type { CloseUp, Mark } from '../../lab/lessons/stage-direction'
import { fieldOf } from '../../std/plain-object'
import { typeOf } from './object-type'
import { templateOf } from './pod-template'

/** A close-up, the wires of a rule in App, or a subject's permissions in Details. */
export interface FieldPicture {
  readonly kind: CloseUp['kind'] | 'wires' | 'permissions'
  readonly mark: Mark
}

/**
 * A path and all below it. `a|b` matches either key, and `*` any key or index. The mark's part is the
 * last key that isn't a `*`, unless the row names another. Its item is the last `*`.
 */
type Row = readonly [path: string, kind: FieldPicture['kind'] | 'volume', part?: string]

/** In each table, the first row that matches counts. `volume` leaves the picture to a volume's type. */
const containerRows: readonly Row[] = [
  ['image|imagePullPolicy', 'pod', 'image'],
  ['command|args', 'pod', 'command'],
  ['startupProbe|livenessProbe|readinessProbe|lifecycle|restartPolicy', 'pod'],
  ['resources.limits', 'pod'],
  ['resources.requests.*', 'scheduler'],
  ['resources.requests', 'scheduler'],
  ['ports.*', 'service', 'containerPort'],
  ['ports', 'service', 'containerPort'],
  ['env|envFrom.*', 'configuration'],
  ['env|envFrom', 'configuration'],
  ['volumeMounts.*', 'volume'],
]

const podRows: readonly Row[] = [
  ['initContainers|restartPolicy', 'pod'],
  ['terminationGracePeriodSeconds', 'pod', 'lifecycle'],
  ['nodeSelector|affinity|tolerations|topologySpreadConstraints', 'scheduler'],
  ['priorityClassName', 'scheduler'],
  ['volumes.*', 'volume'],
]

const jobFields = 'completions|parallelism|backoffLimit'
const replicas: Row = ['spec.replicas', 'controller']
const updateStrategy: Row = ['spec.updateStrategy', 'controller', 'strategy']
const dataRows: readonly Row[] = [
  ['data|stringData|binaryData.*', 'configuration', 'data'],
  ['data|stringData|binaryData', 'configuration', 'data'],
  ['immutable', 'configuration'],
]
const routeRows: readonly Row[] = [
  ['spec.rules.*', 'wires'],
  ['spec.rules', 'wires'],
]
const roleRows: readonly Row[] = [['rules', 'permissions']]
const bindingRows: readonly Row[] = [['roleRef|subjects', 'permissions']]

const rowsByKind = new Map(
  Object.entries<readonly Row[]>({
    Deployment: [replicas, ['spec.strategy', 'controller']],
    ReplicaSet: [replicas],
    ReplicationController: [replicas],
    StatefulSet: [
      replicas,
      updateStrategy,
      ['spec.volumeClaimTemplates.*', 'claim'],
      ['spec.volumeClaimTemplates|persistentVolumeClaimRetentionPolicy', 'claim'],
    ],
    DaemonSet: [updateStrategy],
    Job: [[`spec.${jobFields}`, 'controller']],
    CronJob: [
      ['spec.schedule|suspend|concurrencyPolicy', 'controller'],
      ['spec.successfulJobsHistoryLimit|failedJobsHistoryLimit', 'controller'],
      [`spec.jobTemplate.spec.${jobFields}`, 'controller'],
    ],
    HorizontalPodAutoscaler: [
      ['spec.minReplicas|maxReplicas|metrics', 'controller'],
      ['spec.targetCPUUtilizationPercentage', 'controller', 'metrics'],
    ],
    PodDisruptionBudget: [['spec.minAvailable|maxUnavailable', 'controller']],
    Service: [
      ['spec.selector|type|clusterIP|externalName', 'service'],
      ['spec.ports.*.port|targetPort|nodePort', 'service'],
      ['spec.ports', 'service'],
    ],
    ConfigMap: dataRows,
    Secret: dataRows,
    PersistentVolumeClaim: [['spec.resources|accessModes|storageClassName|volumeName', 'claim']],
    PersistentVolume: [['spec.capacity|accessModes|persistentVolumeReclaimPolicy', 'claim']],
    Ingress: [
      ['spec.rules.*.http.paths.*', 'wires'],
      ...routeRows,
      ['spec.defaultBackend', 'wires'],
    ],
    HTTPRoute: routeRows,
    GRPCRoute: routeRows,
    NetworkPolicy: [
      ['spec.ingress|egress.*', 'wires'],
      ['spec.ingress|egress|podSelector|policyTypes', 'wires'],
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

/** Returns an item's name if it has one, so that a mark survives a change of the list's order. */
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

type Match = { readonly kind: Row[1]; readonly mark: Mark }

/** `path` is relative to `root`. Undefined if no row matches. */
function match(rows: readonly Row[], root: unknown, path: FieldPath): Match | undefined {
  for (const [pattern, kind, ownPart] of rows) {
    const steps = pattern.split('.')
    const matches = (step: string, at: number) =>
      at < path.length && (step === '*' || step.split('|').includes(`${path[at]}`))
    if (!steps.every(matches)) continue
    const part = ownPart ?? `${path[steps.findLastIndex((step) => step !== '*')]}`
    const items = steps.flatMap((step, at) => {
      if (step !== '*') return []
      return itemOf(`${path[at - 1]}`, path[at]!, path.slice(0, at + 1).reduce(childOf, root))
    })
    return { kind, mark: items[0] ? { part, item: items.join('.') } : { part } }
  }
  return undefined
}

/** A StatefulSet's mount can name a claim template, which has no entry in `volumes`. */
function volumePicture(workload: KubeObject, spec: PodSpec, mark: Mark): FieldPicture | undefined {
  const volume: Volume | undefined = listOf(spec.volumes).find((one) => one?.name === mark.item)
  const own = { ...mark, part: 'volume' }
  if (!volume) return workload.kind === 'StatefulSet' ? { kind: 'claim', mark: own } : undefined
  if (volume.persistentVolumeClaim ?? volume.ephemeral) return { kind: 'claim', mark: own }
  const hasKeys = listOf(volume.projected?.sources).some((one) => one?.configMap ?? one?.secret)
  return { kind: volume.configMap || volume.secret || hasKeys ? 'configuration' : 'pod', mark: own }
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
    (container && match(containerRows, container, inContainer)) ?? match(podRows, spec, path)
  if (!found) return undefined
  const mark = container ? { ...found.mark, container: container.name } : found.mark
  return found.kind === 'volume' ? volumePicture(workload, spec, mark) : { kind: found.kind, mark }
}

/** Returns the picture of a field, or of its nearest parent that has one. Undefined if none has. */
export function pictureOf(object: KubeObject, path: FieldPath): FieldPicture | undefined {
  const template = templateOf(object)
  const specPath = [...(template?.path ?? []), 'spec']
  if (template?.spec && specPath.every((key, at) => key === path[at]))
    return podPicture(object, template.spec, path.slice(specPath.length))
  return match(rowsByKind.get(typeOf(object)) ?? [], object, path) as FieldPicture | undefined
}
