// A recording is a list of marks in the teacher's run. The actions between them are in its journal.
import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf, type KubeObject, keyOf } from '#engine/api/object'
import type { LabChannel } from '#engine/lab/lab'
import type { RecordedRun } from '#engine/lab/runs/run'
import { lessonSpecOf, presets } from '#engine/lab/spec/presets'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { MachineState, TrafficState } from '#engine/lab/state'
import { jsonEqual } from '#engine/std/json-equal'
import { omitUndefined } from '#engine/std/plain-object'

/** What goals are proposed from. It is plain data, and small enough for `sessionStorage`. */
export interface RecordedState {
  /** The user's objects, and those of the cluster that users often change. */
  readonly objects: readonly KubeObject[]
  /** The user's objects without defaults. Undefined in a mark that an earlier version stored. */
  readonly manifests?: readonly KubeObject[]
  /** The ids of the diagnosis' entries that are `ok`. Undefined in an earlier version's mark. */
  readonly healthy?: readonly string[]
  readonly pods: readonly PodSummary[]
  readonly machines: readonly Pick<MachineState, 'id' | 'role' | 'power' | 'links' | 'since'>[]
  readonly traffic: readonly TrafficState['recent'][]
}

export interface Difference {
  readonly before: RecordedState
  readonly after: RecordedState
}

export interface Goal {
  readonly sentence: string
  readonly check: string
  /** Completes the sentence "Doesn't check …". */
  readonly unchecked: string
  /** The goal's object, as a title that doesn't give the answer away. */
  readonly title?: string
  /** A name for `focus` in `Show`. Undefined if the goal has no place on the stage. */
  readonly focus?: string | undefined
  /** The goal's field. Undefined if it isn't about a single one. */
  readonly field?: string
  /** Whether it is a change that applying an older file would undo. */
  readonly isLasting?: boolean
  /** Whether an earlier step has reached it, and this step must not undo it. */
  readonly isInherited?: boolean
  /** Whether it may hold at the step's start, so that it can't be the only goal. */
  readonly isGuard?: boolean
}

export interface PodSummary {
  readonly metadata: Pick<Pod['metadata'], 'name' | 'namespace' | 'uid' | 'generateName' | 'labels'>
  readonly ownerKind: string | undefined
  readonly node: string | undefined
  readonly address: string | undefined
  readonly restarts: number
}

/** The end of the `Start`, or of a step. */
export interface StepBoundary extends RecordedState {
  /** The number of the journal's inputs before the mark. */
  readonly inputCount: number
  /** Tells the marked run from one that was reset, replaced or rewound. */
  readonly signature: string
}

/** How long the clock runs before a mark, at most. A silent Node becomes NotReady within it. */
export const settleTimeout = '1m'
const clusterKinds = ['Node', 'Deployment', 'DaemonSet', 'Service', 'ConfigMap']

/** Lets the cluster settle, so that the effects of a step don't fall into the next, and marks it. */
export async function markRun(lab: LabChannel): Promise<StepBoundary> {
  await lab.command([{ type: 'settle', within: settleTimeout }])
  const [run, { machines, traffic = [] }, own, written, others, pods, diagnosis] =
    await Promise.all([
      lab.run(),
      lab.state(),
      lab.inspect({ kind: 'userObjects' }),
      lab.inspect({ kind: 'recording' }),
      lab.objects(clusterKinds),
      lab.objects(['Pod']) as Promise<readonly Pod[]>,
      lab.diagnosis(),
    ])
  const live = own?.kind === 'userObjects' ? own.objects.map(({ live }) => live) : []
  const manifests = written?.kind === 'recording' ? written.manifests : []
  const objects = [...live, ...others.filter((object) => !controllerOf(object))]
  const unique = new Map(objects.filter(hasFixedName).map((object) => [idOf(object), object]))
  return {
    inputCount: run.inputs.length,
    signature: signatureOf(run, run.inputs.length),
    objects: Array.from(unique.values(), ({ metadata, ...rest }) => ({
      ...rest,
      metadata: { ...metadata, managedFields: undefined },
    })),
    // These kinds have no defaults to remove, and may be large.
    manifests: manifests.filter(({ kind }) => kind !== 'Secret' && kind !== 'ConfigMap'),
    healthy: diagnosis.entries.filter(({ state }) => state === 'ok').map(({ id }) => id),
    pods: pods.filter(({ metadata }) => !metadata.deletionTimestamp).map(summarizePod),
    machines: machines.map(({ id, role, power, links, since }) => ({
      id,
      role,
      power,
      links,
      since,
    })),
    traffic: traffic.map(({ recent }) => recent),
  }
}

export const idOf = (object: KubeObject): string => `${object.kind}/${keyOf(object)}`
export const find = ({ objects }: RecordedState, id: string) =>
  objects.find((other) => idOf(other) === id)
export const manifestIn = ({ manifests }: RecordedState, object: KubeObject) =>
  manifests?.find((other) => idOf(other) === idOf(object))

const hasFixedName = ({ metadata: { name, generateName } }: KubeObject): boolean =>
  !generateName && name !== 'kube-root-ca.crt' && !name.startsWith('sh.helm.release.')

function summarizePod(pod: Pod): PodSummary {
  const { name, namespace, uid, generateName, labels } = pod.metadata
  const containers = pod.status.containerStatuses ?? []
  return {
    metadata: { name, namespace, uid, generateName, labels },
    ownerKind: controllerOf(pod)?.kind,
    node: pod.spec.nodeName,
    address: pod.spec.hostNetwork ? undefined : pod.status.podIP,
    restarts: containers.reduce((sum, { restartCount }) => sum + restartCount, 0),
  }
}

const signatureOf = ({ spec, inputs }: RecordedRun, inputCount: number): string =>
  `${spec.seed}/${inputs[inputCount - 1]?.at}`

/** Whether a run still has the history in which the marks were made. */
export const hasMarks = (run: RecordedRun, marks: readonly StepBoundary[]): boolean =>
  marks.every(({ signature, inputCount }) => signature === signatureOf(run, inputCount))

/** The id of the preset that gives this cluster. Undefined if there is none. */
export function presetOf(spec: ClusterSpec): string | undefined {
  const comparable = ({ calls, lateAddOns, epochMs, exam, ...rest }: ClusterSpec) =>
    omitUndefined({ ...rest, exam: exam === true })
  return presets.find((preset) =>
    jsonEqual(comparable(lessonSpecOf(preset, spec.seed, false)), comparable(spec)),
  )?.id
}
