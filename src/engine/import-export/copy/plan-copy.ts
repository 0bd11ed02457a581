// Plans the copy of a real cluster: `README.md` gives the rules.
import type { StatefulSet } from '../../api/generated/apps-v1'
import type { CronJob, Job } from '../../api/generated/batch-v1'
import type {
  Node,
  PersistentVolumeClaim,
  Pod,
  PodSpec,
  Service,
} from '../../api/generated/core-v1'
import type { StorageClass } from '../../api/generated/storage-v1'
import { type KubeObject, keyOf } from '../../api/object'
import { isPodTerminal } from '../../api/workloads/pod-phase'
import type { ApiRequest } from '../../client/request'
import type { LabCommand } from '../../lab/commands/commands'
import type { StandInExit } from '../../lab/commands/stand-ins'
import type { ClusterSpec } from '../../lab/spec/spec'
import { storageDriverOf } from '../../lab/spec/storage-driver'
import { groupKindOf } from '../manifests/group-kind'
import { replicasOf } from './compare-replicas'
import type { PodController } from './controller'
import { copySpec } from './copy-spec'
import { type CopiedWorkload, copyWorkload, rescheduledNote } from './copy-workloads'
import { fitObject } from './fit-object'
import { nodesOfPods, nodesOfWorkloads } from './guessed-nodes'
import { hasStarted, pulledImages } from './health'
import { missingReferences, type PodReferrer } from './missing-references'
import { type CopiedNodes, copyNodes } from './nodes'
import { Notes } from './notes'
import type { CopyOptions, CopyPlan, CopyReport, CopyStep } from './plan'
import { reservationNote, reserveRoom } from './reservations'
import { selectObjects } from './selection'
import { CopiedSnapshot } from './snapshot'
import { copyNamespaces } from './sources'
import { type PodShape, standInCommands, standInNote } from './stand-in-commands'
import { orderSteps } from './steps'
import { copyClaim, fitStorageClass, isBound } from './volumes'
import {
  addMissingControllers,
  controllerKinds,
  groupWorkloads,
  isPod,
  overlappingWorkloads,
  type SourceWorkload,
  templateOf,
} from './workloads'

/** The largest value of a cloud quota. The real account's quotas are unknown. */
const quotaMax = 1_000_000

/** The part of a real cluster that is copied. */
interface Selection {
  readonly snapshot: CopiedSnapshot
  readonly notes: Notes
  readonly nodes: CopiedNodes
  readonly pods: readonly Pod[]
  readonly workloads: readonly SourceWorkload[]
  /** All objects but Nodes, workloads and PersistentVolumes, with stand-ins for missing ones. */
  readonly others: readonly KubeObject[]
}

/**
 * Returns the cluster to boot, the steps that turn it into a copy of these objects, and the report.
 * Malformed objects are reported and left out.
 */
export function planCopy(objects: readonly KubeObject[], options: CopyOptions = {}): CopyPlan {
  const notes = new Notes()
  const snapshot = new CopiedSnapshot(objects, notes)
  const namespaces = chooseNamespaces(snapshot, options, notes)
  const selection = select(snapshot, namespaces, notes)
  const { nodes, workloads, others } = selection
  const all = [...others, ...workloads.map(({ root }) => root)]
  const source = { nodes: snapshot.list<Node>('Node'), listed: nodes.listed, objects: all }
  const spec = copySpec({ ...source, namespaces, base: options.base }, notes)
  const { early, late, standIns } = copyWorkloads(selection)
  const { manifests, disks } = copyOthers(selection, spec)
  const created = [...manifests, ...early]
  const setup = setupSteps(spec, [...standIns, ...disks], manifests)
  const terminating = selection.pods.filter(({ metadata }) => metadata.deletionTimestamp)
  const contents = { setup, lateControllers: late, down: nodes.down, terminating }
  const steps = orderSteps({ ...contents, objects: [...created, ...reserve(selection)] }, snapshot)
  const copied = countKinds(nodes.listed.length, [...created, ...late])
  return {
    spec,
    steps,
    workloads: workloads.map(({ root }) => replicasOf(root)),
    report: { namespaces: [...namespaces], copied, guessed: notes.guessed, leftOut: notes.leftOut },
  }
}

function chooseNamespaces(
  snapshot: CopiedSnapshot,
  options: CopyOptions,
  notes: Notes,
): Set<string> {
  const found = copyNamespaces(snapshot.all)
  const chosen = new Set(options.namespaces ?? found.flatMap((n) => (n.isSystem ? [] : n.name)))
  for (const { name, count } of found) {
    if (!chosen.has(name) && count > 0) notes.leaveOut("These namespaces aren't copied.", name)
  }
  for (const { resource, namespace, reason } of options.unread ?? []) {
    const subject = namespace ? `${resource} in ${namespace}` : resource
    notes.leaveOut(`These couldn't be read: ${reason}`, subject)
  }
  return chosen
}

function select(
  snapshot: CopiedSnapshot,
  namespaces: ReadonlySet<string>,
  notes: Notes,
): Selection {
  const real = copyNodes(snapshot.list<Node>('Node'), notes)
  const selected = selectObjects({ snapshot, namespaces, down: real.down, notes })
  const pods = selected.filter(isPod)
  const isController = (object: KubeObject) => controllerKinds.includes(groupKindOf(object))
  if (pods.length > 0) notes.guess('Pods keep their names and Nodes. All IP addresses are new.')
  const rebuilt = addMissingControllers(snapshot, pods, notes)
  const controllers = [...selected.filter(isController), ...rebuilt] as PodController[]
  const workloads = groupWorkloads(snapshot, controllers, pods)
  if (workloads.length > 0) notes.guess(standInNote)
  const rest = selected.filter((object) => !isPod(object) && !isController(object))
  const namespaceObjects = [...namespaces].map(
    (name) =>
      snapshot.find('Namespace', name) ?? {
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name },
      },
  )
  const standIns = missingReferences(podUses(workloads, rest), snapshot, notes)
  const nodes = real.listed.length > 0 ? real : guessNodes(snapshot, workloads, notes)
  const others = [...namespaceObjects, ...rest, ...standIns]
  return { snapshot, notes, nodes, pods, workloads, others }
}

function guessNodes(
  snapshot: CopiedSnapshot,
  workloads: readonly SourceWorkload[],
  notes: Notes,
): CopiedNodes {
  const named = nodesOfPods(snapshot.list<Pod>('Pod').filter((pod) => !isPodTerminal(pod)))
  const { listed } = copyNodes(named, notes)
  const guessed = listed.length > 0 ? 'sizes, zones and labels' : 'number, sizes, zones and labels'
  notes.guess(`The source has no Nodes. Their ${guessed} are made up so that the pods fit.`)
  if (listed.length > 0) return { listed, down: new Set() }
  const fitted = copyNodes(nodesOfWorkloads(workloads), notes)
  return fitted.listed.length > 0 ? fitted : copyNodes(nodesOfWorkloads([]), notes)
}

/** The pod specs of Jobs and CronJobs. */
function jobShapes(objects: readonly KubeObject[]): readonly PodShape[] {
  return objects.flatMap((object) => {
    const kind = groupKindOf(object)
    if (kind !== 'Job.batch' && kind !== 'CronJob.batch') return []
    const job = kind === 'Job.batch' ? (object as Job) : (object as CronJob).spec.jobTemplate
    const { namespace = '' } = object.metadata
    return { namespace, labels: undefined, spec: job.spec?.template.spec as PodSpec }
  })
}

/** The pods, and the templates of the workloads whose pods the source lacks. */
function podUses(
  workloads: readonly SourceWorkload[],
  others: readonly KubeObject[],
): PodReferrer[] {
  const claimTemplatesOf = (root: KubeObject) => (root as StatefulSet).spec.volumeClaimTemplates
  const ofPods = workloads.flatMap(({ root, pods }) =>
    pods.map((pod) => {
      const { namespace = '' } = pod.metadata
      const use = { namespace, spec: pod.spec, claimTemplates: claimTemplatesOf(root) }
      return { ...use, hasStarted: hasStarted(pod) || !pod.status?.phase }
    }),
  )
  const ofTemplates = workloads.flatMap(({ root, pods }) => {
    if (isPod(root) || pods.length > 0) return []
    const { namespace, ready, desired } = replicasOf(root)
    const spec = templateOf(root).spec as PodSpec
    const use = { namespace, spec, claimTemplates: claimTemplatesOf(root) }
    return { ...use, hasStarted: ready !== 0 || desired === 0, isReplicated: desired > 1 }
  })
  const ofJobs = jobShapes(others).map((shape) => ({ ...shape, hasStarted: true }))
  return [...ofPods, ...ofTemplates, ...ofJobs]
}

interface CopiedWorkloads {
  /** The pods, and the controllers that adopt them. */
  readonly early: readonly KubeObject[]
  /** The controllers that create their own pods. */
  readonly late: readonly KubeObject[]
  readonly standIns: readonly LabCommand[]
}

function copyWorkloads(selection: Selection): CopiedWorkloads {
  const { snapshot, notes, nodes, workloads, others } = selection
  const claims = others.filter((object) => groupKindOf(object) === 'PersistentVolumeClaim')
  const bound = new Set((claims as PersistentVolumeClaim[]).filter(isBound).map(keyOf))
  const context = {
    notes,
    machines: new Set(nodes.listed.map(({ name }) => name)),
    down: nodes.down,
    pulledImages: pulledImages(snapshot.list<Pod>('Pod')),
    needsScheduler: ({ metadata, spec }: Pod) =>
      (spec.volumes ?? []).some(
        ({ ephemeral, persistentVolumeClaim: claim }) =>
          ephemeral || (claim && !bound.has(`${metadata.namespace}/${claim.claimName}`)),
      ),
  }
  const overlapping = overlappingWorkloads(workloads)
  const hasPods = snapshot.list('Pod').length > 0
  const [early, late]: [KubeObject[][], KubeObject[]] = [[], []]
  const copies = workloads.map((workload) => {
    const copy = copyWorkload(workload, context)
    const { ready = 1, desired } = replicasOf(workload.root)
    const lacksPods = workload.pods.length === 0 && (ready > 0 || !hasPods)
    if (lacksPods || overlapping.has(workload)) {
      if (ready + desired > 0) notes.guess(rescheduledNote, workload.root)
      late.push(...copy.controllers.slice(-1))
    } else early.push([...copy.pods, ...copy.controllers])
    return copy
  })
  return { early: early.flat(), late, standIns: standInsOf(copies, others) }
}

function standInsOf(
  copies: readonly CopiedWorkload[],
  others: readonly KubeObject[],
): LabCommand[] {
  const shapes = [...jobShapes(others)]
  const exits = new Map<string, StandInExit[]>()
  for (const { controllers, pods, exits: own } of copies) {
    const { namespace = '' } = (controllers[0] ?? (pods[0] as Pod)).metadata
    exits.set(namespace, [...(exits.get(namespace) ?? []), ...own])
    for (const { metadata, spec } of (controllers as PodController[]).map(templateOf)) {
      shapes.push({ namespace, labels: metadata?.labels, spec: spec as PodSpec })
    }
    for (const { metadata, spec } of pods) {
      const longRunningPod =
        (spec.restartPolicy ?? 'Always') === 'Always' ? undefined : metadata.name
      shapes.push({ namespace, labels: metadata.labels, spec, longRunningPod })
    }
  }
  const services = others.filter((object) => groupKindOf(object) === 'Service') as Service[]
  const missingImages = new Set(copies.flatMap((copy) => copy.missingImages))
  return [...standInCommands(shapes, services, { exits, missingImages })]
}

function copyOthers(
  { snapshot, notes, pods, others }: Selection,
  spec: ClusterSpec,
): { readonly manifests: readonly KubeObject[]; readonly disks: readonly LabCommand[] } {
  const context = { snapshot, spec, pods, notes }
  const copies = others.map((object) => {
    const kind = groupKindOf(object)
    if (kind === 'PersistentVolumeClaim') return copyClaim(object as PersistentVolumeClaim, context)
    const isClass = kind === 'StorageClass.storage.k8s.io'
    const fit = isClass
      ? fitStorageClass(object as StorageClass, context)
      : fitObject(object, notes)
    return { objects: [fit], disk: undefined }
  })
  const disks = copies.flatMap(({ disk }) => disk ?? [])
  return {
    manifests: copies.flatMap(({ objects }) => objects),
    disks: disks.length > 0 ? [{ type: 'addDisks', disks }] : [],
  }
}

function reserve({ snapshot, notes, nodes, pods }: Selection): readonly KubeObject[] {
  const copied = new Set(pods)
  const all = snapshot.list<Pod>('Pod')
  // A Job's pods and terminating pods are about to free their room.
  const uncopied = all.filter(
    (pod) =>
      !copied.has(pod) &&
      !isPodTerminal(pod) &&
      !pod.metadata.deletionTimestamp &&
      !pod.metadata.ownerReferences?.some(({ kind }) => kind === 'Job'),
  )
  const reservations = reserveRoom(uncopied, new Set(nodes.listed.map(({ name }) => name)))
  if (reservations.length > 0) notes.guess(reservationNote)
  if (!all.some(({ metadata }) => metadata.namespace === 'kube-system')) {
    notes.leaveOut('The source has no pods of kube-system, so Nodes may have more room here.')
  }
  return reservations
}

function setupSteps(
  spec: ClusterSpec,
  commands: readonly LabCommand[],
  manifests: readonly KubeObject[],
): readonly CopyStep[] {
  const quotas = (spec.provider === 'cloud' ? (['loadBalancers', 'diskGib'] as const) : []).map(
    (quota): LabCommand => ({ type: 'setCloudQuota', quota, max: quotaMax }),
  )
  // The real classes replace the simulator's, which would be a second default.
  const path = `/apis/storage.k8s.io/v1/storageclasses/${storageDriverOf(spec).className}`
  const hasClasses = manifests.some(({ kind }) => kind === 'StorageClass')
  const requests: ApiRequest[] = hasClasses ? [{ method: 'DELETE', path }] : []
  return [
    { type: 'commands', commands: [...quotas, ...commands] },
    { type: 'requests', requests },
  ]
}

function countKinds(nodes: number, objects: readonly KubeObject[]): CopyReport['copied'] {
  const counts = new Map([['Node', nodes]])
  for (const { kind = '' } of objects) counts.set(kind, (counts.get(kind) ?? 0) + 1)
  return [...counts].map(([kind, count]) => ({ kind, count }))
}
