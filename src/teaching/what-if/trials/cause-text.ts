// Says why a workload failed, from what was recorded during an experiment.
import type { Deployment } from '#engine/api/generated/apps-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { type Diagnosis, entryOf, objectId } from '#engine/lab/diagnosis/diagnosis'
import { longText } from '#engine/lab/diagnosis/text'
import { durationText } from '#engine/lab/explanations/words'
import {
  type Experiment,
  type Finding,
  nameOf,
  type TestedWorkload,
  type WorkloadId,
} from '../report'
import { behaviorOf } from './app-objects'
import type { FailureGroup } from './failures'
import type { PodHistory } from './pod-history'

const guessesStart = ({ id, isStandIn }: TestedWorkload, pods: PodHistory) =>
  isStandIn && pods.of(id).every(({ pod }) => behaviorOf(pod).start === undefined)

export const startText = (workload: TestedWorkload, pods: PodHistory): string =>
  `A new pod counts as ready before it listens.${guessesStart(workload, pods) ? ' How long your program needs for that is a guess.' : ''}`

export const stopText = ({ isStandIn }: TestedWorkload): string =>
  `Requests still arrive after SIGTERM, and fail ${isStandIn ? 'if your program, like its stand-in,' : 'because the program'} closes its port at once.`

/** Says why a workload lacks a pod, without a countdown. Empty if it lacks none. */
export function diagnosisText(diagnosis: Diagnosis, id: WorkloadId): string {
  const [namespace = '', kind = '', name = ''] = id.split('/')
  const entry = entryOf(diagnosis, objectId({ kind, namespace, name }))
  return entry ? longText(entry, Number.POSITIVE_INFINITY) : ''
}

interface Records {
  readonly experiment: Experiment
  readonly pods: PodHistory
  /** As of the experiment's end. */
  readonly diagnosis: Diagnosis
}

/** Explains why a workload had no pod that served. */
export function downText(
  workload: TestedWorkload,
  { experiment, pods, diagnosis }: Records,
): string {
  const { kind, losesQuorum } = experiment
  if (losesQuorum) return 'Without a quorum, nothing replaces a pod.'
  if (workload.kind === 'Pod') return 'Nothing replaces it.'
  if (kind === 'rollout' || kind === 'bad-image') {
    const { strategy } = (workload.object as Deployment).spec
    const setting = strategy?.type === 'Recreate' ? 'The strategy Recreate' : 'Its maxUnavailable'
    return `${strategy ? setting : `A ${workload.kind}`} stops an old pod before the new one is ready.`
  }
  const all = pods.of(workload.id)
  const old = all.filter(({ createdAt }) => createdAt === undefined)
  const added = all.filter(({ createdAt, deletion }) => createdAt !== undefined && !deletion)
  const [first] = added
  const needsVolume = first?.pod.status?.conditions?.some(({ message }) =>
    message?.includes("PersistentVolume's node affinity"),
  )
  const cause = `${diagnosisText(diagnosis, workload.id)}${needsVolume ? " Its volume can't move." : ''}`
  if (!first) return cause
  const hasRecovered = added.some(({ pod }) => isReady(pod))
  if (!old.some((record) => pods.isDead(record)))
    return hasRecovered ? 'Nothing serves until a new pod has started.' : cause
  const wait = `Kubernetes replaces a dead worker's pod only after ${durationText(first.createdAt ?? 0)}.`
  if (first.awaitedDisk && !hasRecovered)
    return "Its disk stays attached to the dead worker, so the new pod can't start. The taint out-of-service on that Node frees the disk."
  return hasRecovered ? wait : `${wait} ${cause}`
}

/** Describes failures that aren't due to the app. */
export function commonText({ workload = '', symptom, text = '' }: Partial<FailureGroup>): string {
  if (symptom === 'dead pod')
    return "A dead worker's pods get requests until its Node is NotReady. Retries can hide that."
  if (symptom === 'no pod')
    return `The cluster's own ${nameOf(workload)} can be left without a pod.`
  return symptom ? `Some visits fail while the cluster's own ${nameOf(workload)} moves.` : text
}

/** Returns what is guessed about a workload that has findings. */
export function guessesOf(
  workload: TestedWorkload,
  findings: readonly Finding[],
  pods: PodHistory,
): readonly string[] {
  const { id, name, guess } = workload
  const own = findings.filter((one) => one.workload === id)
  if (own.length === 0) return []
  const isTimed = own.some(({ seconds, flaw }) => seconds > 0 && flaw !== 'early stop')
  const isGuessed = isTimed && guessesStart(workload, pods)
  return [
    guess,
    own.some(({ flaw }) => flaw === 'guessed loss') &&
      `That ${name} needs the files on its emptyDir is a guess.`,
    isGuessed && `The start time of ${name} is a guess, because only a stand-in runs.`,
  ].flatMap((text) => text || [])
}
