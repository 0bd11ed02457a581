import type { ContainerStatus, Pod } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
import { microsOf } from '../../base/time'
import { formatCount, formatList } from '../../base/words'
import { shortImage } from '../pod/names'
import { podView } from '../pod/state'
import type { ActivityContext } from './activity-context'
import type { Forecast } from './caption'

const SECOND = 1_000_000
/** A pod must be unschedulable, or unready, for at least this long before it gets a caption. */
const PENDING_MIN = 3 * SECOND
const UNREADY_MIN = 25 * SECOND

type TroubleKind = 'image' | 'config' | 'program' | 'memory' | 'crash' | 'pending' | 'unready'

/** A problem that keeps a pod from running or becoming ready, described for a caption. */
export interface Trouble {
  readonly kind: TroubleKind
  /**
   * A sentence fragment for the cause, such as `nginx:1.99 doesn't exist`. The caller adds the
   * consequence.
   */
  readonly cause: string
  readonly ahead?: Forecast
}

const PULL_ERRORS = ['ErrImagePull', 'ImagePullBackOff', 'InvalidImageName', 'ErrImageNeverPull']
const KINDS_BY_PRIORITY: readonly TroubleKind[] = [
  'image',
  'config',
  'program',
  'memory',
  'crash',
  'pending',
  'unready',
]

/**
 * Returns the most important problem among the pods, with the pods that have it. Undefined if no
 * pod has a problem.
 */
export function worstTrouble(
  pods: readonly Pod[],
  context: ActivityContext,
): { readonly trouble: Trouble; readonly pods: readonly Pod[] } | undefined {
  const found = pods.flatMap((pod) => {
    const trouble = troubleOf(pod, context)
    return trouble ? [{ pod, trouble }] : []
  })
  for (const kind of KINDS_BY_PRIORITY) {
    const matching = found.filter(({ trouble }) => trouble.kind === kind)
    if (matching[0]) return { trouble: matching[0].trouble, pods: matching.map(({ pod }) => pod) }
  }
  return undefined
}

/** Returns a pod's problem. Undefined if the pod is healthy, starting normally or being deleted. */
export function troubleOf(pod: Pod, context: ActivityContext): Trouble | undefined {
  const { status, metadata } = pod
  if (metadata.deletionTimestamp || status?.phase === 'Succeeded') return undefined
  const containers = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ]
  for (const container of containers) {
    const trouble = waitingTrouble(container) ?? crashTrouble(container, pod, context)
    if (trouble) return trouble
  }
  return pendingTrouble(pod, context) ?? unreadyTrouble(pod, context)
}

function waitingTrouble({ state, image }: ContainerStatus): Trouble | undefined {
  const { reason = '', message = '' } = state?.waiting ?? {}
  if (PULL_ERRORS.includes(reason))
    return { kind: 'image', cause: pullErrorText(reason, image, message) }
  if (!reason.endsWith('ConfigError') && reason !== 'CreateContainerError') return undefined
  const [, kind, name] = /(configmap|secret) "([^"]+)" not found/.exec(message) ?? []
  const cause = name
    ? `${kind === 'secret' ? 'Secret' : 'ConfigMap'} ${name} doesn't exist`
    : `its container can't be created (${message})`
  return { kind: 'config', cause }
}

function pullErrorText(reason: string, image: string, message: string): string {
  if (reason === 'InvalidImageName') return `${image} isn't a valid image name`
  if (reason === 'ErrImageNeverPull')
    return `${image} isn't on the node, and its imagePullPolicy forbids pulling it`
  if (/pull access denied|denied|unauthorized/i.test(message)) {
    return `${image} doesn't exist or needs a password`
  }
  const isAbsent = reason === 'ImagePullBackOff' || /not found|NotFound/.test(message)
  return isAbsent && !/timeout|refused|no such host/.test(message)
    ? `${image} doesn't exist`
    : `${image} can't be pulled`
}

/** Detects a container that exited with an error and is waiting to restart, or keeps restarting. */
function crashTrouble(
  container: ContainerStatus,
  pod: Pod,
  context: ActivityContext,
): Trouble | undefined {
  const { state, lastState, name, restartCount } = container
  const isLooping = state?.waiting?.reason === 'CrashLoopBackOff'
  const last = state?.terminated ?? (isLooping ? lastState?.terminated : undefined)
  const hasFailed = pod.status?.phase === 'Failed'
  if (!last || (!isLooping && restartCount === 0 && !hasFailed)) return undefined
  if (last.exitCode === 0 && !isLooping) return undefined
  const missing = missingProgram(last.message)
  if (missing) {
    return { kind: 'program', cause: `The image ${shortImage(container.image)} has no ${missing}` }
  }
  const { countdown } = podView(pod, { nodeReady: 'True' })
  const ahead = countdown && {
    text: 'The next try is',
    endMicros: (countdown.endMs - context.lab.epochMs) * 1000,
  }
  if (last.reason === 'OOMKilled') {
    const limit = pod.spec?.containers.find((container) => container.name === name)?.resources
      ?.limits?.memory
    const allowed = limit ? ` its limit of ${limit}` : ' there is'
    return { kind: 'memory', cause: `uses more memory than${allowed}`, ahead }
  }
  if (context.hints.unhealthy.has(pod.metadata.uid ?? '')) {
    return { kind: 'crash', cause: 'keeps failing its liveness probe', ahead }
  }
  return { kind: 'crash', cause: `keeps crashing with exit code ${last.exitCode}`, ahead }
}

/**
 * Extracts the name of the missing executable from a container's start error. Undefined for any
 * other error.
 */
function missingProgram(message = ''): string | undefined {
  const [, name] =
    /exec: "([^"]+)": (?:executable file not found|stat .*no such file)/.exec(message) ?? []
  return name
}

function pendingTrouble(pod: Pod, context: ActivityContext): Trouble | undefined {
  if (pod.spec?.nodeName) return undefined
  const [gate] = pod.spec?.schedulingGates ?? []
  if (gate) return { kind: 'pending', cause: `its scheduling gate ${gate.name} holds it back` }
  const condition = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled')
  if (condition?.reason !== 'Unschedulable') return undefined
  const since = microsOf(condition.lastTransitionTime, context.lab.epochMs) ?? context.now
  if (context.now - since < PENDING_MIN) return undefined
  return { kind: 'pending', cause: whyUnschedulable(condition.message ?? '') }
}

/**
 * Patterns for the scheduler's FailedScheduling reasons, each with its singular and plural wording.
 */
const FILTER_REASONS: readonly (readonly [pattern: RegExp, one: string, several: string])[] = [
  [/^Too many pods/, 'has its most pods already', 'have their most pods already'],
  [/^Insufficient cpu/, 'has too little free CPU', 'have too little free CPU'],
  [/^Insufficient memory/, 'has too little free memory', 'have too little free memory'],
  [/^Insufficient/, 'lacks a resource that it asks for', 'lack a resource that it asks for'],
  [/were unschedulable/, 'is cordoned', 'are cordoned'],
  [
    /untolerated taint/,
    "has a taint that it doesn't tolerate",
    "have taints that it doesn't tolerate",
  ],
  [/node affinity\/selector/, 'lacks the labels it asks for', 'lack the labels it asks for'],
  [/pod affinity rules/, "isn't near the pods it asks for", "aren't near the pods it asks for"],
  [/anti-affinity rules/, 'runs a pod it must keep away from', 'run pods it must keep away from'],
  [/topology spread/, 'would make its pods uneven', 'would make its pods uneven'],
  [/free ports/, 'has its port in use', 'have its port in use'],
]
const FILTER_REASONS_MAX = 2

/** Summarizes the scheduler's "0/N nodes are available" message in plain words. */
function whyUnschedulable(message: string): string {
  const [, list = ''] = /nodes are available: (.*?)(?:\. |\.$|$)/.exec(message) ?? []
  const parsed = list.split(/, (?=\d)/).flatMap((part) => {
    const [, count = '', reason = ''] = /^(\d+) (?:node\(s\) )?(.*)$/.exec(part) ?? []
    const obstacle = FILTER_REASONS.find(([pattern]) => pattern.test(reason))
    return obstacle ? [{ count: Number(count), obstacle }] : []
  })
  // Masters are tainted in every cluster, so mention taints only when they are the only reason.
  const withoutTaints = parsed.filter(({ obstacle }) => !obstacle[0].test('untolerated taint'))
  const clauses = (withoutTaints.length > 0 ? withoutTaints : parsed)
    .slice(0, FILTER_REASONS_MAX)
    .map(({ count, obstacle }, index) => {
      const nodesText = index === 0 ? formatCount(count, 'node') : String(count)
      return `${nodesText} ${obstacle[count === 1 ? 1 : 2]}`
    })
  return clauses.length > 0 ? formatList(clauses) : 'no node fits'
}

function unreadyTrouble(pod: Pod, context: ActivityContext): Trouble | undefined {
  if (!context.hints.unready.has(pod.metadata.uid ?? '')) return undefined
  const ready = readyCondition(pod)
  const since = microsOf(ready?.lastTransitionTime, context.lab.epochMs) ?? context.now
  const isRunning = pod.status?.phase === 'Running' && ready?.status === 'False'
  if (!isRunning || context.now - since < UNREADY_MIN) return undefined
  return { kind: 'unready', cause: 'fails its readiness probe' }
}
