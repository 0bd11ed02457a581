// The manifests of a workload's controllers and pods. The pods keep their names and Nodes, and
// their controllers adopt them, as after a restore from a backup.
import type { DaemonSet, ReplicaSet, StatefulSet } from '../../api/generated/apps-v1'
import type { Pod, PodSpec, PodTemplateSpec } from '../../api/generated/core-v1'
import { podTemplateDefaults } from '../../api/kinds/pod/defaults'
import { findCondition } from '../../api/machinery/conditions'
import { controllerOf, type KubeObject } from '../../api/object'
import type { StandInExit } from '../../lab/commands/stand-ins'
import { sortedJson } from '../../std/go-text'
import { templateHash } from '../../std/hash'
import { omitUndefined } from '../../std/plain-object'
import { replicasOf } from './compare-replicas'
import type { PodController } from './controller'
import { cleanManifest } from './fit-object'
import { faultNotes, faultOf, type PodFault, unreadyGate } from './health'
import { machineNameOf } from './nodes'
import type { Notes } from './notes'
import { allContainersOf, fitPodSpec, withFilesystem } from './pod-spec'
import { isPod, type SourceWorkload, templateOf } from './workloads'

const revisionLabel = 'controller-revision-hash'
const revisionAnnotation = 'deployment.kubernetes.io/revision'

export interface WorkloadContext {
  readonly notes: Notes
  readonly machines: ReadonlySet<string>
  readonly down: ReadonlySet<string>
  readonly pulledImages: ReadonlySet<string>
  /** Whether the scheduler must place a pod, because only then are its volumes provisioned. */
  needsScheduler(pod: Pod): boolean
}

export interface CopiedWorkload {
  /** The ReplicaSets of a Deployment, and then the workload's own controller. */
  readonly controllers: readonly KubeObject[]
  readonly pods: readonly Pod[]
  readonly exits: readonly StandInExit[]
  readonly missingImages: readonly string[]
}

type Faults = ReadonlyMap<Pod, PodFault | undefined>

export function copyWorkload(workload: SourceWorkload, context: WorkloadContext): CopiedWorkload {
  const { root, replicaSets, pods } = workload
  const { notes, down, pulledImages } = context
  const report = (text: string) => notes.guess(text, root)
  const working = pods.filter(({ spec }) => !down.has(machineNameOf(spec.nodeName ?? '')))
  const faults: Faults = new Map(working.map((pod) => [pod, faultOf(pod, pulledImages)]))
  for (const fault of faults.values()) if (fault) report(faultNotes[fault.type])
  const gated = unreadyTemplates(workload, faults, report)
  const controllers = (isPod(root) ? [] : [...replicaSets, root]).map((controller) => {
    // The report mentions only the templates that are in use.
    const fitted = fitPodSpec(podSpecOf(controller), controller === root ? report : () => {})
    const spec = gated.has(templateKeyOf(controller)) ? withGate(fitted) : fitted
    return controllerManifest(controller, { ...templateOf(controller), spec })
  })
  if (root.kind === 'StatefulSet' || root.kind === 'DaemonSet') {
    notes.leaveOut('The earlier revisions of StatefulSets and DaemonSets are left out.')
  }
  if (isPod(root) && controllerOf(root)) {
    report(
      "The controllers of these pods don't run here. Nothing replaces the pods, and a drain needs --force.",
    )
  }
  if (hasInjectedContainers(workload)) {
    report('A webhook adds containers to the pods of these workloads. New pods here lack them.')
  }
  const copies = pods.map((pod) => {
    const copy = podManifest(pod, context, report)
    const spec = faults.get(pod)?.type === 'unready' ? withGate(copy.spec) : copy.spec
    return withRevision({ ...copy, spec }, root, controllers.at(-1))
  })
  return {
    controllers,
    pods: copies,
    exits: exitsOf(faults),
    missingImages: [...faults.values()].flatMap((f) => (f?.type === 'pull' ? f.image : [])),
  }
}

const podSpecOf = (controller: PodController): PodSpec => templateOf(controller).spec as PodSpec

function hasInjectedContainers({ root, replicaSets, pods }: SourceWorkload): boolean {
  if (isPod(root)) return false
  const declared = [root, ...replicaSets].map(podSpecOf).flatMap(allContainersOf)
  const names = new Set(declared.map(({ name }) => name))
  return pods.some(({ spec }) => allContainersOf(spec).some(({ name }) => !names.has(name)))
}

/** A key that is the same for a Deployment and its current ReplicaSet. */
function templateKeyOf(controller: PodController): string {
  const { metadata, spec } = templateOf(controller)
  const labels = { ...metadata?.labels, 'pod-template-hash': '' }
  return sortedJson({ labels, annotations: metadata?.annotations ?? {}, spec })
}

const withGate = (spec: PodSpec): PodSpec => ({
  ...spec,
  readinessGates: [{ conditionType: unreadyGate }],
})

/** Whether a quota or a Pod Security level, which the copy has too, refuses a controller's pods. */
const isRefusedByPolicy = (controller: PodController): boolean =>
  /quota|PodSecurity/.test(findCondition(controller as ReplicaSet, 'ReplicaFailure')?.message ?? '')

/** Returns the keys of the templates whose every pod is unready, as a replacement would be too. */
function unreadyTemplates(
  { root, replicaSets, pods }: SourceWorkload,
  faults: Faults,
  report: (text: string) => void,
): ReadonlySet<string> {
  if (isPod(root)) return new Set()
  const { desired, ready = desired } = replicasOf(root)
  if (pods.length === 0 && ready < desired && !isRefusedByPolicy(root)) {
    const outcome = ready === 0 ? `The readiness gate ${unreadyGate} keeps them unready here.` : ''
    const text = "The source doesn't show why these workloads have unready replicas."
    report(`${text} ${outcome || 'They may all be ready here.'}`)
    return new Set(ready === 0 ? [templateKeyOf(root)] : [])
  }
  const unready = [root, ...replicaSets].filter(({ kind, metadata }) => {
    const own = [...faults].filter(([pod]) => {
      const owner = controllerOf(pod)
      return owner?.kind === kind && owner?.name === metadata.name
    })
    return own.length > 0 && own.every(([, fault]) => fault?.type === 'unready')
  })
  return new Set(unready.map(templateKeyOf))
}

/** Returns the crashes. If all pods of a controller crash, so do those that replace them. */
function exitsOf(faults: Faults): readonly StandInExit[] {
  const prefixOf = (pod: Pod) => controllerOf(pod) && `${controllerOf(pod)?.name}-`
  const healthy = new Set([...faults].flatMap(([pod, fault]) => (fault ? [] : prefixOf(pod))))
  const exits = new Map<string, StandInExit>()
  for (const [crashing, fault] of faults) {
    if (fault?.type !== 'crash') continue
    const prefix = prefixOf(crashing)
    const pod = prefix && !healthy.has(prefix) ? prefix : crashing.metadata.name
    const { container, image, exitCode } = fault
    exits.set(`${pod} ${container} ${image}`, { pod, container, image, exitCode })
  }
  return [...exits.values()]
}

function controllerManifest(controller: PodController, template: PodTemplateSpec): KubeObject {
  const manifest = cleanManifest(controller) as PodController
  const claims = (manifest as StatefulSet).spec.volumeClaimTemplates?.map(withFilesystem)
  const revision = controller.metadata.annotations?.[revisionAnnotation]
  const annotations = { ...manifest.metadata.annotations, [revisionAnnotation]: revision ?? '' }
  return {
    ...manifest,
    metadata: revision ? { ...manifest.metadata, annotations } : manifest.metadata,
    spec: { ...manifest.spec, template, ...(claims && { volumeClaimTemplates: claims }) },
  } as PodController
}

function podManifest(pod: Pod, context: WorkloadContext, report: (text: string) => void): Pod {
  const manifest = cleanManifest(pod) as Pod
  const machine = pod.spec.nodeName && machineNameOf(pod.spec.nodeName)
  const isPlaced = machine && context.machines.has(machine) && !context.needsScheduler(pod)
  if (machine && !isPlaced) report(rescheduledNote)
  const spec = omitUndefined({
    ...fitPodSpec(manifest.spec, report),
    nodeName: isPlaced ? machine : undefined,
  })
  return { ...manifest, spec } as unknown as Pod
}

export const rescheduledNote =
  'The scheduler chooses the Nodes of these workloads, so they may differ from the real ones.'

/**
 * Gives an up-to-date pod of a StatefulSet or DaemonSet the revision that the simulator computes
 * for the template. The real hash differs, and would start a rolling update.
 */
function withRevision(pod: Pod, real: PodController | Pod, copy: KubeObject | undefined): Pod {
  if (real.kind !== 'StatefulSet' && real.kind !== 'DaemonSet') return pod
  const { labels = {} } = pod.metadata
  const [actual, latest] =
    real.kind === 'StatefulSet'
      ? [labels[revisionLabel], (real as StatefulSet).status?.updateRevision]
      : [labels['pod-template-generation'], templateGenerationOf(real as DaemonSet)]
  if (actual && latest && actual !== latest) return pod
  const hash = templateHash(podTemplateDefaults(templateOf(copy as PodController)))
  const revision = real.kind === 'StatefulSet' ? `${real.metadata.name}-${hash}` : hash
  return { ...pod, metadata: { ...pod.metadata, labels: { ...labels, [revisionLabel]: revision } } }
}

const templateGenerationOf = ({ metadata }: DaemonSet): string | undefined =>
  metadata.annotations?.['deprecated.daemonset.template.generation']
